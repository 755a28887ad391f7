/** Warns about pods that no present node can take. It refuses nothing, because an autoscaler may add one. */

import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { groupBy, listed } from "../../../../base/text/lists.ts";
import type { Node } from "../../../running/kubernetes/kinds.ts";
import { listBlockingTaints } from "../../../running/kubernetes/nodes.ts";
import { isWorkload } from "../../../running/kubernetes/objects.ts";
import type { Findings } from "../../installer.ts";
import { parseNodes } from "../unready-nodes.ts";
import { type Rollout, startsPods } from "./planned-rollout.ts";
import { formatResource, type PodSpec, parseAmount, parsePodSpec, sumResources } from "./pods.ts";
import { sum } from "./quotas.ts";
import type { Situation } from "./situation.ts";

const notice = defineNotices({
  "node-fit": {
    effect: "none",
    text: message`whether the pods fit a node`,
    why: message`you may not list nodes`,
  },
  "no-fitting-node": {
    effect: "none",
    text: message`No node can run ${"names"}: ${"reason"}. The new pods stay pending until such a node is added.`,
  },
  "pods-do-not-fit": {
    effect: "none",
    text: message`The pods do not fit together: ${"shortage"}. Some stay pending until you add a node, or ${"remedy"}.`,
  },
  "pods-may-not-fit": {
    effect: "none",
    text: message`The pods may not fit: ${"rest"}. If one stays pending, add a node, or ${"remedy"}.`,
  },
});

/** Returns a warning for each reason why new pods would not even fit on empty nodes. */
export function checkNodes({ rollouts, live, forbidden }: Situation): Partial<Findings> {
  const starting = rollouts.filter(startsPods).map(({ wanted }) => wanted);
  if (starting.length === 0) return {};
  if (forbidden.includes("nodes")) return { unchecked: [notice("node-fit")] };

  const nodes = parseNodes(live);
  const byReason = groupBy(starting, (workload) => findMisfit(parsePodSpec(workload), nodes));
  const warnings = [...byReason].flatMap(([reason, workloads]) => {
    const names = listed(workloads.map(({ metadata }) => metadata.name));
    return reason ? notice("no-fitting-node", { names, reason }) : [];
  });
  return { warnings: warnings.length > 0 ? warnings : checkSums(rollouts, nodes) };
}

/** Adds up, for the nodes of each workload, the pods that can run nowhere else. */
function checkSums(rollouts: readonly Rollout[], nodes: readonly Node[]): readonly Notice[] {
  const demands = rollouts
    .filter(({ wanted }) => isWorkload(wanted))
    .map(({ wanted, replicas }) => {
      const pod = parsePodSpec(wanted);
      const pool = nodes.filter((node) => findMisfit(pod, [node]) === undefined);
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
    `they request ${requested} of ${resource} out of ${available}, ` +
    `and Kubernetes' own pods often request about ${reserved}`
  );
}

/** In production, a lower limit of CPU is a warning, but a lower request is not. */
const remedies = {
  memory: "lower sizes or replicas",
  cpu: "lower replicas or requests: `cpu 1..2` requests 1 and may use 2",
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
  const have = pool.length === 1 ? "their only node has" : `their ${pool.length} nodes have`;
  if (sum(requests) > sum(capacities))
    return `they request ${format(sum(requests))} of ${resource}, and ${have} ${format(sum(capacities))}`;

  for (const size of new Set(requests.filter((request) => request > 0))) {
    const pods = requests.filter((request) => request >= size).length;
    const places = sum(capacities.map((capacity) => Math.floor(capacity / size)));
    if (pods > places)
      return `${pods} request at least ${format(size)} of ${resource} each, and ${have} room for ${places}`;
  }
  return undefined;
}

function readCapacity({ status }: Node, resource: string): number {
  return parseAmount(status?.allocatable?.[resource]);
}

function findMisfit(pod: PodSpec, nodes: readonly Node[]): string | undefined {
  if (nodes.length === 0) return "Kubernetes has no nodes";

  const labels = Object.entries(pod.nodeSelector ?? {});
  const selected = nodes.filter(({ metadata }) =>
    labels.every(([key, value]) => metadata.labels?.[key] === value),
  );
  if (selected.length === 0)
    return `none is labelled ${listed(labels.map((pair) => pair.join("=")))}`;

  let candidates = selected.filter((node) => listBlockingTaints(pod, node).length === 0);
  if (candidates.length === 0) {
    const taints = new Set(selected.flatMap((node) => listBlockingTaints(pod, node)));
    return `the pods do not tolerate ${listed([...taints])}`;
  }

  const requests = [...sumResources(pod)].filter(([key]) => key.startsWith("requests."));
  for (const [key, amount] of requests) {
    const resource = key.replace("requests.", "");
    const capacity = (node: Node): number => readCapacity(node, resource);
    const largest = formatResource(key, Math.max(...candidates.map(capacity)));
    candidates = candidates.filter((node) => capacity(node) >= amount);
    if (candidates.length === 0)
      return `a pod requests ${formatResource(key, amount)} of ${resource}, and the largest node has ${largest}`;
  }
  return undefined;
}
