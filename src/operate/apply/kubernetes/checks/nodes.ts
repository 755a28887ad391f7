/** Warns about pods that no present node can take. It refuses nothing, because an autoscaler may add one. */

import { groupBy, listed } from "../../../../base/text/lists.ts";
import { fieldsOf, listOf } from "../../../../compiler/read/fields.ts";
import type { KubeObject } from "../../../running/kubernetes/objects.ts";
import type { Findings } from "../../installer.ts";
import { startsPods } from "./planned-rollout.ts";
import { formatResource, type PodSpec, parseAmount, parsePodSpec, sumResources } from "./pods.ts";
import type { Situation } from "./situation.ts";

/** Returns a warning for each reason why new pods would not even fit on an empty node. */
export function checkNodes({ rollouts, live, forbidden }: Situation): Partial<Findings> {
  const starting = rollouts.filter(startsPods).map(({ wanted }) => wanted);
  if (starting.length === 0) return {};
  if (forbidden.includes("nodes"))
    return { unchecked: ["whether the pods fit a node: you may not list nodes"] };

  const nodes = live.filter(({ kind }) => kind === "Node");
  const byReason = groupBy(starting, (workload) => findMisfit(parsePodSpec(workload), nodes));
  const warnings = [...byReason].flatMap(([reason, workloads]) => {
    const names = listed(workloads.map(({ metadata }) => metadata.name));
    return reason
      ? `No node can run ${names}: ${reason}. The new pods stay pending until such a node is added.`
      : [];
  });
  return { warnings };
}

function findMisfit(pod: PodSpec, nodes: readonly KubeObject[]): string | undefined {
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
    const capacity = ({ status }: KubeObject): number =>
      parseAmount(fieldsOf(status?.allocatable)[resource]);
    const largest = formatResource(key, Math.max(...candidates.map(capacity)));
    candidates = candidates.filter((node) => capacity(node) >= amount);
    if (candidates.length === 0)
      return `a pod requests ${formatResource(key, amount)} of ${resource}, and the largest node has ${largest}`;
  }
  return undefined;
}

function listBlockingTaints({ tolerations }: PodSpec, node: KubeObject): readonly string[] {
  return listOf(node.spec?.taints)
    .map(fieldsOf)
    .filter((taint) => {
      const isTolerated = tolerations.some(
        ({ key, operator, value, effect }) =>
          (!key || key === taint.key) &&
          (!effect || effect === taint.effect) &&
          (operator === "Exists" || (value || undefined) === taint.value),
      );
      return taint.effect !== "PreferNoSchedule" && !isTolerated;
    })
    .map(({ key }) => String(key));
}
