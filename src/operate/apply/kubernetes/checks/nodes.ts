/** Finds pods that no present node can take. That is a warning, unless a running pod would stop for one of them. */

import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { listed } from "../../../../base/text/lists.ts";
import { type Node, scheduling } from "../../../cluster/kubernetes/kinds.ts";
import { milvusIn } from "../../../cluster/kubernetes/namespace.ts";
import { listBlockingTaints, matchesSelector } from "../../../cluster/kubernetes/nodes.ts";
import { isWorkload, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import type { Findings } from "../../installer.ts";
import { parseNodes } from "../unready-nodes.ts";
import { type Rollout, startsPods, stopsReadyPod } from "./planned-rollout.ts";
import { findTemplate, formatResource, parseAmount, parsePodSpec, sumResources } from "./pods.ts";
import { sum } from "./quotas.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "node-fit": {
    effect: "none",
    text: message`whether the pods fit on the nodes`,
    why: message`you don't have permission to list nodes`,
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

/** Returns a finding for each reason why new pods would not even fit on empty nodes. */
export function checkNodes({ rollouts, live, forbidden, removed }: Situation): Partial<Findings> {
  const starting = rollouts.filter(startsPods);
  if (starting.length === 0) return {};
  if (forbidden.includes("nodes")) return { unchecked: [notice("node-fit")] };

  const nodes = parseNodes(live);
  const byReason = Map.groupBy(starting, ({ wanted }) => findMisfit(wanted, nodes));
  const misfits = [...byReason].flatMap(([reason, group]) => {
    const names = listed(group.map(({ wanted }) => wanted.metadata.name));
    return reason ? { names, reason, group } : [];
  });
  if (misfits.length === 0) return { warnings: checkSums(rollouts, nodes) };

  // The steps stop a standalone instance or a coordinator before the roles that replace it have started.
  const replacesRole = removed.some((object) => object.status?.readyReplicas && milvusIn(object));
  const causesOutage = (rollout: Rollout): boolean =>
    stopsReadyPod(rollout) || (replacesRole && milvusIn(rollout.wanted) !== undefined);

  // If pods run although no node is listed, the server hides its nodes, and nothing is known about them.
  const harmful = misfits.filter(({ group }) => nodes.length > 0 && group.some(causesOutage));
  return {
    warnings: misfits
      .filter((misfit) => !harmful.includes(misfit))
      .map(({ names, reason }) => notice("no-fitting-node", { names, reason })),
    refusals: harmful.map(({ names, reason }) => ({
      code: "unschedulable-pod",
      reason: `no node can run ${names}: ${reason}`,
      remedy: [
        "A running pod would be stopped, and its replacement would stay pending. Fix the node " +
          "labels, tolerations or",
        "resource requests, unless an autoscaler will add a suitable node.",
      ],
    })),
  };
}

/** Adds up, for the nodes of each workload, the pods that can run nowhere else. */
function checkSums(rollouts: readonly Rollout[], nodes: readonly Node[]): readonly Notice[] {
  const demands = rollouts
    .filter(({ wanted }) => isWorkload(wanted))
    .map(({ wanted, replicas }) => {
      const pod = parsePodSpec(wanted);
      const pool = nodes.filter((node) => findMisfit(wanted, [node]) === undefined);
      return { replicas, pool, amounts: sumResources(pod) };
    })
    .filter(({ pool }) => pool.length > 0);

  const isFirstStart = rollouts.every(({ live }) => live === undefined);
  return Object.entries(remedies).flatMap(([resource, remedy]) => {
    const ofPools = demands.map(({ pool }) => {
      const requests = demands
        .filter((demand) => demand.pool.every((node) => pool.includes(node)))
        .flatMap(({ replicas, amounts }) =>
          Array<number>(replicas).fill(amounts.get(`requests.${resource}`) ?? 0),
        );
      return { requests, pool };
    });

    const [shortage] = ofPools.flatMap(
      ({ requests, pool }) => findShortage(resource, requests, pool) ?? [],
    );
    if (shortage) return notice("pods-do-not-fit", { shortage, remedy });

    const [rest] = ofPools.flatMap(
      ({ requests, pool }) => findSmallRest(resource, requests, pool) ?? [],
    );
    return rest && isFirstStart ? notice("pods-may-not-fit", { rest, remedy }) : [];
  });
}

/** The requests of the control plane, DNS and the network plugin on the one node of kind, rounded up. */
const systemRequests: Readonly<Record<string, number>> = { cpu: 1, memory: 300 * 2 ** 20 };

function findSmallRest(
  resource: string,
  requests: readonly number[],
  pool: readonly Node[],
): string | undefined {
  const capacity = sum(pool.map((node) => readCapacity(node, resource)));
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
  pool: readonly Node[],
): string | undefined {
  const capacities = pool.map((node) => readCapacity(node, resource) + tolerance);
  const format = (amount: number): string => formatResource(resource, amount);
  const have =
    pool.length === 1 ? "the only eligible node has" : `the ${pool.length} eligible nodes have`;
  if (sum(requests) > sum(capacities))
    return `they request ${format(sum(requests))} of ${resource} in total, but ${have} ${format(sum(capacities))}`;

  for (const size of new Set(requests.filter((request) => request > 0))) {
    const pods = requests.filter((request) => request >= size).length;
    const places = sum(capacities.map((capacity) => Math.floor(capacity / size)));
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

function findMisfit(workload: KubeObject, nodes: readonly Node[]): string | undefined {
  if (nodes.length === 0) return "the Kubernetes cluster has no nodes";

  const pod = parsePodSpec(workload);
  const labels = Object.entries(pod.nodeSelector ?? {});
  const labelled = nodes.filter(({ metadata }) =>
    labels.every(([key, value]) => metadata.labels?.[key] === value),
  );
  if (labelled.length === 0)
    return `no node is labelled ${listed(labels.map((pair) => pair.join("=")))}`;

  const { nodeAffinity } = scheduling.safeParse(findTemplate(workload).spec).data?.affinity ?? {};
  const required = nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  const selected = labelled.filter((node) => matchesSelector(node, required));
  if (selected.length === 0) return "no node matches the required node affinity";

  let candidates = selected.filter((node) => listBlockingTaints(pod, node).length === 0);
  if (candidates.length === 0) {
    const taints = new Set(selected.flatMap((node) => listBlockingTaints(pod, node)));
    return `the pods don't tolerate the taint ${listed([...taints])}`;
  }

  const requests = [...sumResources(pod)].filter(([key]) => key.startsWith("requests."));
  for (const [key, amount] of requests) {
    const resource = key.replace("requests.", "");
    const capacity = (node: Node): number => readCapacity(node, resource);
    const largest = formatResource(key, Math.max(...candidates.map(capacity)));
    candidates = candidates.filter((node) => capacity(node) >= amount);
    if (candidates.length === 0)
      return `one pod requests ${formatResource(key, amount)} of ${resource}, but the largest node only has ${largest}`;
  }
  return undefined;
}
