/** Reads the label selectors of Kubernetes: which pods of the cluster they select, and whom else. */

import { templateOf } from "../../../advice/yaml-rules/pods.ts";
import { entriesAt, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View, Workload } from "../../../view/view.ts";

export interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

export const instanceLabel = "app.kubernetes.io/instance";

/** Returns the requirements of a plain map of labels, such as the selector of a Service. */
export function readLabels(node: YamlNode | undefined, field: string): readonly Requirement[] {
  return entriesAt(node, field).map(([key, { value }]) => ({
    key,
    operator: "In",
    values: [String(value)],
  }));
}

/** Returns the requirements of `matchLabels` and `matchExpressions`. */
export function readSelector(selector: YamlNode | undefined): readonly Requirement[] {
  const expressions = itemsAt(selector, "matchExpressions").flatMap((expression) => {
    const [key, operator] = [textAt(expression, "key"), textAt(expression, "operator")];
    const values = itemsAt(expression, "values").map(({ value }) => String(value));
    return key && operator ? { key, operator, values } : [];
  });
  return [...readLabels(selector, "matchLabels"), ...expressions];
}

const mostAlternatives = 100;

/** Returns lists of conditions, of which one must hold: `name in (a, b)` becomes `[["name=a"], ["name=b"]]`. */
export function listAlternatives(
  requirements: readonly Requirement[],
): readonly (readonly string[])[] {
  let alternatives: readonly (readonly string[])[] = [[]];
  for (const { key, operator, values } of requirements) {
    const isExpanded = operator === "In" && alternatives.length * values.length <= mostAlternatives;
    const conditions = isExpanded
      ? values.map((value) => `${key}=${value}`)
      : [[key, operator, ...values.toSorted()].join(" ")];
    alternatives = alternatives.flatMap((earlier) =>
      conditions.map((condition) => [...earlier, condition]),
    );
  }
  return alternatives;
}

/** Whether the pods of a workload meet all requirements. */
export function selectsPods(
  requirements: readonly Requirement[],
  workload: Workload,
  view: View,
): boolean {
  return requirements.every(({ key, operator, values }) => {
    const labels = findLabelValues(key, workload, view);
    if (labels === "unknown") return true;

    const isMet = operator.endsWith("In")
      ? labels.some((label) => values.includes(label))
      : labels.length > 0;
    return operator.includes("Not") ? !isMet : isMet;
  });
}

/** The values that a label may have. The pods of an installer are not in the files, so they get its usual labels. */
function findLabelValues(
  key: string,
  workload: Workload,
  view: View,
): readonly string[] | "unknown" {
  const { name, component, product, isInstalled, node } = workload;
  if (!isInstalled) return [textAt(templateOf(workload), "metadata", "labels", key) ?? []].flat();

  const hasOwnChart = workload.values !== undefined && product !== "woodpecker";
  switch (key.replace("app.kubernetes.io/", "")) {
    case "name":
    case "app":
      return hasOwnChart
        ? [textAt(node, "nameOverride") ?? name, component]
        : [textAt(view.root, "nameOverride") ?? "milvus", component];
    case "component":
      return hasOwnChart ? "unknown" : [component];
    case "instance":
    case "release": {
      const release = resolvedOf(view.place.release);
      return release === undefined ? "unknown" : [release, `${release}-${component}`];
    }
    case "managed-by":
      return ["Helm", "milvus-operator"];
    default:
      return [node, view.root].flatMap(
        (part) => textAt(part, "podLabels", key) ?? textAt(part, "labels", key) ?? [],
      );
  }
}
