/** Finds pods that no present node can take. That is a warning, unless a running pod would stop for one of them. */

import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { listed, uniqueBy } from "../../../../base/text/lists.ts";
import type { Node, Volume } from "../../../cluster/kubernetes/kinds.ts";
import { milvusIn } from "../../../cluster/kubernetes/namespace.ts";
import { listBlockingTaints, matchesSelector } from "../../../cluster/kubernetes/nodes.ts";
import { findSame, isWorkload, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import type { Findings, Refusal } from "../../installer.ts";
import { parseNodes } from "../unready-nodes.ts";
import { type PlannedPod, planPods, takesRoom } from "./planned-pods.ts";
import { type Rollout, startsPods, stopsReadyPod } from "./planned-rollout.ts";
import { formatResource, parseAmount, parsePodSpec, selectPods, sumResources } from "./pods.ts";
import { sum } from "./quotas.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "node-fit": {
    effect: "none",
    text: message`whether the pods fit on the nodes`,
    why: message`you don't have permission to list nodes`,
  },
  "volume-reach": {
    effect: "none",
    text: message`whether ${"names"} can still reach the same volumes from another node`,
    why: message`you don't have permission to get persistentvolumes`,
  },
  "no-fitting-node": {
    effect: "none",
    text: message`no node can run ${"names"}: ${"reason"}. The new pods will stay pending until a suitable node is
      added.`,
  },
  "pods-do-not-fit": {
    effect: "none",
    text: message`the pods won't all fit on the nodes: ${"shortage"}. Some will stay pending until you add a node,
      or ${"remedy"}.`,
  },
  "pods-may-not-fit": {
    effect: "none",
    text: message`the pods may not fit on the nodes: ${"rest"}. If one stays pending, add a node, or ${"remedy"}.`,
  },
});

/** Returns a finding for each reason why new pods would stay pending. `admitted` has the results of their dry run. */
export function checkNodes(
  situation: Situation,
  admitted: ReadonlyMap<string, KubeObject> = new Map(),
): Partial<Findings> {
  const { rollouts, live, forbidden, removed } = situation;
  if (!rollouts.some(startsPods)) return {};
  if (forbidden.includes("nodes")) return { unchecked: [notice("node-fit")] };

  const nodes = parseNodes(live);
  const pods = rollouts.flatMap((rollout) =>
    planPods(rollout, live, admitted.get(rollout.wanted.metadata.name)),
  );
  const starting = pods.filter(({ rollout }) => startsPods(rollout));

  // The steps stop a standalone instance or a coordinator before the roles that replace it have started.
  const replacesRole = removed.some((object) => object.status?.readyReplicas && milvusIn(object));
  // If pods run although no node is listed, the server hides its nodes, and nothing is known about them.
  const vital = starting.filter(
    ({ rollout, predecessor }) =>
      nodes.length > 0 &&
      ((predecessor !== undefined && stopsReadyPod(rollout)) ||
        (replacesRole && milvusIn(rollout.wanted) !== undefined)),
  );

  const misfits = [...Map.groupBy(starting, (pod) => findMisfit(pod, nodes))].flatMap(
    ([reason, group]) =>
      reason
        ? { names: namePods(group), reason, isHarmful: group.some((pod) => vital.includes(pod)) }
        : [],
  );
  const unchecked = checkUnreadVolumes(starting, nodes);
  if (misfits.length > 0)
    return {
      unchecked,
      warnings: misfits
        .filter(({ isHarmful }) => !isHarmful)
        .map(({ names, reason }) => notice("no-fitting-node", { names, reason })),
      refusals: misfits
        .filter(({ isHarmful }) => isHarmful)
        .map(({ names, reason }) => refuse(`no node can run ${names}: ${reason}`)),
    };

  const crowding = findCrowding(vital, listStayingPods(situation), nodes);
  if (crowding) return { unchecked, warnings: [], refusals: [refuse(crowding)] };

  const isFirstStart = rollouts.every((rollout) => rollout.live === undefined);
  return { unchecked, warnings: checkSums(pods, nodes, isFirstStart) };
}

function refuse(reason: string): Refusal {
  return {
    code: "unschedulable-pod",
    reason,
    remedy: [
      "A running pod would be stopped, and its replacement would stay pending. Fix the node " +
        "labels, tolerations or",
      "resource requests, unless an autoscaler will add a suitable node.",
    ],
  };
}

function namePods(pods: readonly PlannedPod[]): string {
  return listed([...new Set(pods.map(({ rollout }) => rollout.wanted.metadata.name))]);
}

/** A volume that couldn't be read only matters if its pod has to leave the node on which it runs. */
function checkUnreadVolumes(
  pods: readonly PlannedPod[],
  nodes: readonly Node[],
): readonly Notice[] {
  const moving = pods.filter((pod) => {
    const host = pod.predecessor && parsePodSpec(pod.predecessor).nodeName;
    const home = nodes.find(({ metadata }) => metadata.name === host);
    return pod.hasUnreadVolume && home !== undefined && findMisfit(pod, [home]) !== undefined;
  });
  return moving.length > 0 ? [notice("volume-reach", { names: namePods(moving) })] : [];
}

/** Returns the pods of the namespace that the steps surely leave where they are. Those of a Job end by themselves. */
function listStayingPods({ rollouts, removed, live }: Situation): readonly KubeObject[] {
  const mayLosePods = ({ live: workload, replicas, isTemplateChanged }: Rollout): boolean =>
    isTemplateChanged || replicas < Number(workload?.spec?.replicas ?? 1);
  const going = [
    ...rollouts.filter(mayLosePods).flatMap((rollout) => rollout.live ?? []),
    ...removed.filter(isWorkload).flatMap((workload) => findSame(live, workload) ?? []),
  ].flatMap((workload) => selectPods(workload, live));

  return live
    .filter((object) => object.kind === "Pod" && takesRoom(object) && !going.includes(object))
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.kind !== "Job");
}

/** Pods, and the only nodes on which they can run. */
interface Pool {
  readonly pods: readonly PlannedPod[];
  readonly nodes: readonly Node[];
}

/** Returns, for the eligible nodes of each pod, all pods that can run nowhere else. */
function listPools(pods: readonly PlannedPod[], nodes: readonly Node[]): readonly Pool[] {
  const demands = pods
    .map((pod) => ({ pod, pool: nodes.filter((node) => findMisfit(pod, [node]) === undefined) }))
    .filter(({ pool }) => pool.length > 0);

  return uniqueBy(demands, ({ pool }) => pool.map(({ metadata }) => metadata.name).join()).map(
    ({ pool }) => {
      const eligible = new Set(pool);
      const confined = demands.filter((demand) => demand.pool.every((node) => eligible.has(node)));
      return { pods: confined.map(({ pod }) => pod), nodes: pool };
    },
  );
}

/** Returns why these pods can't all start beside the `staying` ones, which the scheduler never moves out of the way. */
function findCrowding(
  pods: readonly PlannedPod[],
  staying: readonly KubeObject[],
  nodes: readonly Node[],
): string | undefined {
  const specs = staying.map(parsePodSpec);
  for (const pool of listPools(pods, nodes)) {
    // A pod with a PriorityClass may preempt those of another class.
    const fixed = specs.filter(({ priorityClassName }) =>
      pool.pods.every(({ priorityClass }) => !priorityClass || priorityClass === priorityClassName),
    );
    const byNode = Map.groupBy(fixed, ({ nodeName }) => nodeName);

    for (const resource of new Set(pool.pods.flatMap(listRequested))) {
      const taken = pool.nodes.map(({ metadata }) =>
        sum(
          (byNode.get(metadata.name) ?? []).map(
            (spec) => sumResources(spec).get(`requests.${resource}`) ?? 0,
          ),
        ),
      );
      const free = pool.nodes.map((node, index) =>
        Math.max(0, readCapacity(node, resource) - (taken[index] ?? 0)),
      );
      const shortage = findShortage(resource, listRequests(pool, resource), free);
      if (shortage === undefined) continue;

      const others = `, because other pods in the namespace already take ${formatResource(resource, sum(taken))}`;
      return `the new pods of ${namePods(pool.pods)} won't fit: ${shortage}${sum(taken) > 0 ? others : ""}`;
    }
  }
  return undefined;
}

function listRequested({ amounts }: PlannedPod): readonly string[] {
  return [...amounts.keys()].flatMap((key) => /^requests\.(.*)/.exec(key)?.[1] ?? []);
}

function listRequests({ pods }: Pool, resource: string): readonly number[] {
  return pods.map(({ amounts }) => amounts.get(`requests.${resource}`) ?? 0);
}

/** Warns if the cluster's pods wouldn't even fit on empty nodes. */
function checkSums(
  pods: readonly PlannedPod[],
  nodes: readonly Node[],
  isFirstStart: boolean,
): readonly Notice[] {
  const lasting = pods.filter(({ rollout }) => isWorkload(rollout.wanted));
  const pools = listPools(lasting, nodes);

  return Object.entries(remedies).flatMap(([resource, remedy]) => {
    const demands = pools.map((pool) => ({
      requests: listRequests(pool, resource),
      capacities: pool.nodes.map((node) => readCapacity(node, resource)),
    }));

    const [shortage] = demands.flatMap(
      ({ requests, capacities }) => findShortage(resource, requests, capacities) ?? [],
    );
    if (shortage) return notice("pods-do-not-fit", { shortage, remedy });

    const [rest] = demands.flatMap(
      ({ requests, capacities }) => findSmallRest(resource, requests, sum(capacities)) ?? [],
    );
    return rest && isFirstStart ? notice("pods-may-not-fit", { rest, remedy }) : [];
  });
}

/** The requests of the control plane, DNS and the network plugin on the one node of kind, rounded up. */
const systemRequests: Readonly<Record<string, number>> = { cpu: 1, memory: 300 * 2 ** 20 };

function findSmallRest(
  resource: string,
  requests: readonly number[],
  capacity: number,
): string | undefined {
  const reserve = systemRequests[resource] ?? 0;
  if (sum(requests) === 0 || sum(requests) + reserve <= capacity + tolerance) return undefined;

  const [requested, available, reserved] = [sum(requests), capacity, reserve].map((amount) =>
    formatResource(resource, amount),
  );
  return (
    `they request ${requested} of ${resource} out of ${available} available, and Kubernetes system ` +
    `pods often need about ${reserved} more`
  );
}

/** In production, a lower limit of CPU is a warning, but a lower request is not. */
const remedies = {
  memory: "reduce the memory sizes or the number of replicas",
  cpu: "reduce the replicas or the CPU requests (`cpu 1..2` requests 1 core and allows 2)",
};

/** Sums of thousandths of a core are not exact. */
const tolerance = 1e-6;

function findShortage(
  resource: string,
  requests: readonly number[],
  amounts: readonly number[],
): string | undefined {
  const capacities = amounts.map((amount) => amount + tolerance);
  const format = (amount: number): string => formatResource(resource, amount);
  const have =
    amounts.length === 1
      ? "the only eligible node has"
      : `the ${amounts.length} eligible nodes have`;
  if (sum(requests) > sum(capacities))
    return `they request ${format(sum(requests))} of ${resource} in total, but ${have} ${format(sum(capacities))}`;

  for (const size of new Set(requests.filter((request) => request > 0))) {
    const pods = requests.filter((request) => request >= size).length;
    const places = sum(capacities.map((capacity) => Math.floor(capacity / size)));
    if (pods === 1 && places === 0)
      return (
        `one pod requests ${format(size)} of ${resource}, ` +
        `but ${have} at most ${format(Math.max(...capacities))} each`
      );
    if (pods > places)
      return (
        `${pods} pods request at least ${format(size)} of ${resource} each, but ${have} space for ` +
        `only ${places} of them`
      );
  }
  return undefined;
}

function readCapacity({ status }: Node, resource: string): number {
  return parseAmount(status?.allocatable?.[resource]);
}

/** Returns why none of the nodes would take the pod, even if they were empty. */
function findMisfit(pod: PlannedPod, nodes: readonly Node[]): string | undefined {
  if (nodes.length === 0) return "the Kubernetes cluster has no nodes";

  const { rules, volumes, amounts } = pod;
  const labels = Object.entries(rules.nodeSelector ?? {});
  const labelled = nodes.filter(({ metadata }) =>
    labels.every(([key, value]) => metadata.labels?.[key] === value),
  );
  if (labelled.length === 0)
    return `no node is labelled ${listed(labels.map((pair) => pair.join("=")))}`;

  const required = rules.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  let selected = labelled.filter((node) => matchesSelector(node, required));
  if (selected.length === 0) return "no node matches the required node affinity";

  for (const volume of volumes) {
    selected = selected.filter((node) =>
      matchesSelector(node, volume.spec?.nodeAffinity?.required),
    );
    if (selected.length === 0)
      return `its volume can only be mounted on nodes with ${describeReach(volume)}, and no eligible node has that`;
  }

  const nameTaints = (tainted: readonly Node[]): string =>
    listed([...new Set(tainted.flatMap((node) => listBlockingTaints(rules, node)))]);
  let candidates = selected.filter((node) => listBlockingTaints(rules, node).length === 0);
  if (candidates.length === 0) return `the pods don't tolerate the taint ${nameTaints(selected)}`;

  for (const resource of listRequested(pod)) {
    const amount = amounts.get(`requests.${resource}`) ?? 0;
    const isLargeEnough = (node: Node): boolean =>
      readCapacity(node, resource) + tolerance >= amount;
    const largest = Math.max(...candidates.map((node) => readCapacity(node, resource)));
    candidates = candidates.filter(isLargeEnough);
    if (candidates.length > 0) continue;

    const [wanted, offered] = [amount, largest].map((value) => formatResource(resource, value));
    const taints = nameTaints(selected.filter(isLargeEnough));
    return (
      `one pod requests ${wanted} of ${resource}, but the largest eligible node only has ${offered}` +
      (taints && `. A larger node has the taint ${taints}, which the pods don't tolerate`)
    );
  }
  return undefined;
}

/** Returns a text such as `topology.kubernetes.io/zone=a`. */
function describeReach({ spec }: Volume): string {
  const terms = (spec?.nodeAffinity?.required?.nodeSelectorTerms ?? []).map(
    ({ matchExpressions, matchFields }) =>
      [...(matchExpressions ?? []), ...(matchFields ?? [])]
        .map(({ key, operator, values }) =>
          operator === "In"
            ? `${key}=${values?.join("|")}`
            : [key, operator, ...(values ?? [])].join(" "),
        )
        .join(" and "),
  );
  return terms.join(" or ");
}
