/** Finds the pods that wait for a node which is not ready. Waiting for them is of no use. */
import { listed } from "../../../base/text/lists.ts";
import { kinds, type Node, type Pod } from "../../cluster/kubernetes/kinds.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  hasLostKubelet,
  nameUnreadyNodes,
  selectedNodeKey,
} from "../../cluster/kubernetes/nodes.ts";
import { conditionOf, type KubeObject } from "../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../cluster/kubernetes/pods.ts";
import { Failure } from "../../cluster/tools.ts";
import { isReady } from "./checks/pods.ts";

export function parseNodes(live: readonly KubeObject[]): readonly Node[] {
  return live
    .filter(({ kind }) => kind === "Node")
    .flatMap((node) => kinds.node.safeParse(node).data ?? []);
}

function parsePod(pod: KubeObject): Pod {
  return kinds.pod.safeParse(pod).data ?? { metadata: pod.metadata };
}

function selectUnready(live: readonly KubeObject[]): readonly KubeObject[] {
  return live.filter((object) => object.kind === "Pod" && !isReady(object) && !hasEnded(object));
}

/** Returns the nodes and PVCs that may explain the unready pods among `running`, as far as the user may read them. */
export async function readSuspectNodes(
  namespace: Namespace,
  running: readonly KubeObject[],
  isOverdue: (pod: KubeObject) => boolean,
): Promise<readonly KubeObject[]> {
  const find = async (kind: string, names: readonly string[]): Promise<readonly KubeObject[]> => {
    const named = [...new Set(names)].map((name) => ({
      apiVersion: "v1",
      kind,
      metadata: { name },
    }));
    return named.length === 0 ? [] : (await namespace.tryFind(named)).objects;
  };

  const pods = selectUnready(running).filter(
    (pod) => isOverdue(pod) || isUnschedulable(pod) || hasLostKubelet(parsePod(pod)),
  );
  const claims = await find(
    "PersistentVolumeClaim",
    pods.filter(isUnschedulable).flatMap(nameClaims),
  );
  const nodes = await find(
    "Node",
    pods.flatMap((pod) => nameNeededNode(pod, claims) ?? []),
  );
  return [...claims, ...nodes];
}

/** Returns each pod among `live` that waits for a node which is not ready, with the name of that node. */
export function findStrandedPods(live: readonly KubeObject[]): ReadonlyMap<KubeObject, string> {
  const pods = selectUnready(live);
  const unready = nameUnreadyNodes(parseNodes(live), pods.map(parsePod));
  return new Map(
    pods.flatMap((pod) => {
      const node = nameNeededNode(pod, live);
      return node !== undefined && unready.includes(node) ? [[pod, node] as const] : [];
    }),
  );
}

function isUnschedulable(pod: KubeObject): boolean {
  return conditionOf(pod, "PodScheduled")?.status === "False";
}

function nameClaims(pod: KubeObject): readonly string[] {
  const volumes = parsePod(pod).spec?.volumes ?? [];
  return volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
}

/** A pod that was drained has no node, and waits for that of its volume. */
function nameNeededNode(pod: KubeObject, live: readonly KubeObject[]): string | undefined {
  if (!isUnschedulable(pod)) return parsePod(pod).spec?.nodeName;

  const claims = nameClaims(pod);
  return live
    .filter(
      ({ kind, metadata }) => kind === "PersistentVolumeClaim" && claims.includes(metadata.name),
    )
    .map(({ metadata }) => metadata.annotations?.[selectedNodeKey])
    .find(Boolean);
}

/** Returns a clause such as `the node node2 is not ready`. */
export function describeUnreadyNodes(nodes: Iterable<string>): string {
  const names = [...new Set(nodes)].sort();
  return names.length === 1
    ? `node "${names[0]}" isn't ready`
    : `nodes ${listed(names)} aren't ready`;
}

/** Throws if all of these pods are on nodes that are not ready. They may still run there, so no step may follow. */
export function stopIfAllStranded(pods: readonly KubeObject[]): void {
  const stranded = findStrandedPods(pods);
  if (pods.length === 0 || stranded.size < pods.length) return;

  const names = listed(pods.map(({ metadata }) => metadata.name));
  throw new Failure(`${describeUnreadyNodes(stranded.values())}, so ${names} can't be stopped`, [
    "Bring the node back. If its machine is permanently off, run `kubectl delete node` instead.",
    "Then run this command again.",
  ]);
}
