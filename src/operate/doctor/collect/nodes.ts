/** Converts the nodes and the PersistentVolumes that `kubectl get` prints. */

import { topologyKeys } from "../../../ir/target-settings.ts";
import { kubernetesCommands } from "../../cluster/commands.ts";
import { kinds, type Node, type Pod, type Volume } from "../../cluster/kubernetes/kinds.ts";
import {
  admits,
  countDomains,
  coversPod,
  isNodeReady,
  matchesSelector,
  zoneOf,
} from "../../cluster/kubernetes/nodes.ts";
import { ownerOf } from "../../cluster/kubernetes/pods.ts";
import { oneOrList } from "../../cluster/kubernetes/reader.ts";
import type { Container, Objects } from "../../cluster/observations/observations.ts";
import type { PodPlace, UnreadyNode, VolumeReach } from "../../cluster/observations/placement.ts";
import { subject } from "../../cluster/observations/skipped-checks.ts";
import { parsed } from "../../cluster/output.ts";
import { type ReadSession, timeOf } from "../../cluster/session.ts";

/** Returns where the pod runs, and where it could. `nodes` is undefined if they could not be listed. */
export function locatePod({ spec = {} }: Pod, nodes: readonly Node[] | undefined): PodPlace {
  const node = nodes?.find(({ metadata }) => metadata.name === spec.nodeName);

  const apart = spec.affinity?.podAntiAffinity;
  const preferred = apart?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const keys = [
    ...(spec.topologySpreadConstraints ?? []),
    ...(apart?.requiredDuringSchedulingIgnoredDuringExecution ?? []),
    ...preferred.map(({ podAffinityTerm }) => podAffinityTerm),
  ].map(({ topologyKey }) => topologyKey);

  return {
    host: spec.nodeName,
    zone: node && zoneOf(node),
    spread: (["zone", "host"] as const).find((unit) => keys.includes(topologyKeys[unit])),
    open: nodes && countDomains(nodes.filter((candidate) => admits(candidate, spec))),
    hostReadyAt: readinessChangeOf(node),
    isCordoned: node?.spec?.unschedulable,
  };
}

function readinessChangeOf(node: Node | undefined): number | undefined {
  return timeOf(node?.status?.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime);
}

/** Fills in the `budget` of each place, if a drain may be waiting for one of the pods. */
export async function readBudgets(
  containers: readonly Container[],
  pods: readonly Pod[],
  session: ReadSession,
): Promise<void> {
  if (!containers.some(({ pod }) => pod?.place?.isCordoned)) return;

  const budgets = await session.read(
    oneOrList(kinds.budget),
    subject("disruption-budgets"),
    kubernetesCommands.get,
    ["poddisruptionbudgets"],
  );
  for (const budget of budgets ?? []) {
    const { desiredHealthy: needed, expectedPods: expected } = budget.status ?? {};
    if (!needed || !expected) continue;

    const names = pods.filter((pod) => coversPod(budget, pod)).map(({ metadata }) => metadata.name);
    for (const { name, pod } of containers)
      if (pod?.place && names.includes(name))
        pod.place.budget = { name: budget.metadata.name, needed, expected };
  }
}

/** Returns the node with those of `pods` that it ran, or undefined if it ran none. */
export function describeUnreadyNode(
  name: string,
  nodes: readonly Node[] | undefined,
  pods: readonly Pod[],
): UnreadyNode | undefined {
  const ownPods = pods.filter(
    ({ spec, status }) =>
      spec?.nodeName === name && status?.phase !== "Succeeded" && status?.phase !== "Failed",
  );
  if (ownPods.length === 0) return undefined;

  const node = nodes?.find(({ metadata }) => metadata.name === name);
  return {
    name,
    since: readinessChangeOf(node),
    isInferred: node === undefined || undefined,
    pods: ownPods.map(({ metadata }) => {
      const owner = ownerOf(metadata);
      // A StatefulSet waits until the old pod is gone, which only the kubelet can confirm.
      const isReplaced = owner.kind !== "StatefulSet" && Boolean(metadata.deletionTimestamp);
      return { name: metadata.name, service: owner.name, isReplaced: isReplaced || undefined };
    }),
  };
}

/** Drivers have labels of their own, such as `topology.topolvm.io/node` and `openebs.io/nodeid`. */
const hostLabel = /^metadata\.name$|\/(?:hostname|node|nodename|nodeid)$/i;

/** Returns from where the volume can be mounted, or undefined if its affinity names neither a host nor a zone. */
function reachOf({ spec }: Volume, nodes: readonly Node[]): VolumeReach | undefined {
  const selector = spec?.nodeAffinity?.required;
  const requirements = (selector?.nodeSelectorTerms ?? [])
    .flatMap(({ matchExpressions, matchFields }) => [matchExpressions, matchFields])
    .flatMap((list) => list ?? [])
    .filter(({ operator }) => operator === "In");
  const placesBy = (label: RegExp): string[] =>
    requirements.filter(({ key }) => label.test(key)).flatMap(({ values }) => values ?? []);

  const [hosts, zones] = [placesBy(hostLabel), placesBy(/zone$/)];
  if (selector && hosts.length + zones.length === 0) return undefined;

  const unit = hosts.length > 0 ? "host" : "zone";
  const homes = nodes.filter((node) => matchesSelector(node, selector));
  // The label of a host may differ from the name of its node.
  const hostNames = homes.length > 0 ? homes.map(({ metadata }) => metadata.name) : hosts;
  return {
    unit: selector ? unit : undefined,
    places: unit === "host" ? hostNames : zones,
    state: bestStateOf(homes),
    isRetained: spec?.persistentVolumeReclaimPolicy === "Retain" || undefined,
  };
}

function bestStateOf(nodes: readonly Node[]): VolumeReach["state"] {
  if (nodes.length === 0) return "absent";

  const ready = nodes.filter(isNodeReady);
  if (ready.length === 0) return "unready";
  return ready.every(({ spec }) => spec?.unschedulable) ? "cordoned" : "ready";
}

/** Returns the PVCs of pods that may have to move: those that wait, and those that are spread. */
export function selectMovableClaims(
  claims: Objects["claims"],
  containers: readonly Container[],
): Objects["claims"] {
  const mounts = containers
    .filter(({ state, pod }) => state === "created" || pod?.place?.spread !== undefined)
    .flatMap((container) => container.mounts);
  return claims.filter(({ name }) => mounts.some(({ source }) => source === name));
}

/** Fills in `reach`. */
export async function readVolumes(
  claims: Objects["claims"],
  nodes: readonly Node[],
  session: ReadSession,
): Promise<void> {
  const names = claims.flatMap(({ volume }) => volume ?? []);
  if (names.length === 0) return;

  const ended = await session.run(kubernetesCommands.volumes, [names]);
  session.note(subject("volume-locations"), ended);
  const { data: volumes = [] } = oneOrList(kinds.volume).safeParse(parsed(ended.output));
  for (const claim of claims) {
    const volume = volumes.find(({ metadata }) => metadata.name === claim.volume);
    claim.reach = volume && reachOf(volume, nodes);
  }
}
