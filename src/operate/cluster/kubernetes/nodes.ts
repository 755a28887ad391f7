/** What the doctor and `apply` ask about nodes: which are ready, and which can take a pod or reach a volume. */
import { topologyKeys } from "../../../ir/target-settings.ts";
import type { DisruptionBudget, Node, NodeSelector, Pod, Scheduling } from "./kinds.ts";

/** The scheduler notes in a PVC for which node its volume was made. */
export const selectedNodeKey = "volume.kubernetes.io/selected-node";

export function isNodeReady({ status }: Node): boolean {
  const conditions = status?.conditions ?? [];
  return !conditions.some((condition) => condition.type === "Ready" && condition.status !== "True");
}

/** Returns the names of the nodes that are not ready. For a node that is not among `nodes`, its pods tell. */
export function nameUnreadyNodes(nodes: readonly Node[], pods: readonly Pod[]): readonly string[] {
  const isListed = (name: string): boolean => nodes.some(({ metadata }) => metadata.name === name);
  const reported = nodes.filter((node) => !isNodeReady(node)).map(({ metadata }) => metadata.name);
  const inferred = pods
    .filter(hasLostKubelet)
    .flatMap(({ spec }) => spec?.nodeName ?? [])
    .filter((name) => !isListed(name));
  return [...new Set([...reported, ...inferred])].sort();
}

/**
 * Returns whether the control plane has withdrawn the pod's readiness. It changes only the condition `Ready`, so the
 * containers of a dead node stay ready for ever. A kubelet does the same only for a readiness gate.
 */
export function hasLostKubelet({ status }: Pod): boolean {
  const [ready, containers] = ["Ready", "ContainersReady"].map((wanted) =>
    status?.conditions?.find(({ type }) => type === wanted),
  );
  return (
    containers?.status === "True" &&
    ready?.status === "False" &&
    ready.reason !== "ReadinessGatesNotReady"
  );
}

/** Returns whether the node takes new pods with these rules, if it has room. */
export function admits(node: Node, pod: Scheduling): boolean {
  const labels = Object.entries(pod.nodeSelector ?? {});
  const affinity = pod.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  return (
    isNodeReady(node) &&
    node.spec?.unschedulable !== true &&
    listBlockingTaints(pod, node).length === 0 &&
    labels.every(([key, value]) => node.metadata.labels?.[key] === value) &&
    matchesSelector(node, affinity)
  );
}

/** Returns the keys of the node's taints that keep the pod away. */
export function listBlockingTaints({ tolerations }: Scheduling, { spec }: Node): readonly string[] {
  return (spec?.taints ?? [])
    .filter((taint) => {
      const isTolerated = tolerations?.some(
        ({ key, operator, value, effect }) =>
          (!key || key === taint.key) &&
          (!effect || effect === taint.effect) &&
          (operator === "Exists" || (value || undefined) === taint.value),
      );
      return taint.effect !== "PreferNoSchedule" && !isTolerated;
    })
    .map(({ key }) => key);
}

/** Returns whether the node has the affinity of a pod or a volume. Without one, each node does. */
export function matchesSelector({ metadata }: Node, selector: NodeSelector): boolean {
  if (!selector) return true;

  const fields: Readonly<Record<string, string>> = {
    ...metadata.labels,
    "metadata.name": metadata.name,
  };
  return selector.nodeSelectorTerms.some(({ matchExpressions, matchFields }) =>
    [...(matchExpressions ?? []), ...(matchFields ?? [])].every(({ key, operator, values }) =>
      meetsRequirement(fields[key], operator, values ?? []),
    ),
  );
}

/** Returns whether the budget counts this pod. Without a selector, it counts none. */
export function coversPod({ spec }: DisruptionBudget, { metadata: { labels } }: Pod): boolean {
  if (spec?.selector === undefined) return false;

  const { matchLabels = {}, matchExpressions } = spec.selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels?.[key] === value) &&
    (matchExpressions ?? []).every(({ key, operator, values }) =>
      meetsRequirement(labels?.[key], operator, values ?? []),
    )
  );
}

function meetsRequirement(
  label: string | undefined,
  operator: string,
  values: readonly string[],
): boolean {
  if (label === undefined) return operator === "NotIn" || operator === "DoesNotExist";

  switch (operator) {
    case "In":
      return values.includes(label);
    case "NotIn":
      return !values.includes(label);
    case "Gt":
      return Number(label) > Number(values[0]);
    case "Lt":
      return Number(label) < Number(values[0]);
    default:
      return operator === "Exists";
  }
}

export function zoneOf({ metadata }: Node): string | undefined {
  return metadata.labels?.[topologyKeys.zone];
}

/** Returns how many hosts and zones these nodes are. */
export function countDomains(nodes: readonly Node[]): Record<"host" | "zone", number> {
  return { host: nodes.length, zone: new Set(nodes.flatMap((node) => zoneOf(node) ?? [])).size };
}
