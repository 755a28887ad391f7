/** Which spellings of values render the same. Both rules hold only for a chart whose templates milvusc knows. */

import { usualAccount } from "../../../../targets/helm/implied.ts";
import { locatesData } from "../../../catalog/charts/data-values.ts";
import { type Chart, chartNamed, isKnownChart } from "../../../catalog/charts/index.ts";
import { isSamePath, isValueMap, type ValueMap } from "../../../ir/value-keys.ts";
import { entriesAt, flagAt, get, mapNode, type YamlNode } from "../../../view/node.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { LeafTest } from "../../import/adopt/compare.ts";
import { importTolerations, isFilled, takesShared } from "../../import/adopt/placement.ts";

function chartOf({ chart }: View): Chart {
  return chartNamed(currentText(chart));
}

/** The catalog does not have the items of lists. These are empty in all charts. */
const emptyLists = /^(?:tolerations|extraEnv|volumes|volumeMounts|topologySpreadConstraints)$/;

export function defaultsOf(view: View): LeafTest {
  const chart = chartOf(view);
  return (path, value) => {
    // The condition of a dependency counts as true if it is missing.
    if (view.hasParent && path.join() === "enabled") return value === true;
    // The program writes where it takes the data to be, also for a chart that milvusc does not know.
    if (locatesData(path) && get(view.root, ...path) === undefined)
      return value === chart.defaultOf(...path);
    // A written default may override another value of the parent chart.
    if (!isKnownChart(chart) || (view.hasParent && get(view.root, ...path))) return false;
    if (isSamePath(path, usualAccount.path) && flagAt(view.root, "serviceAccount", "create"))
      return value === usualAccount.value;
    if (Array.isArray(value)) return value.length === 0 && emptyLists.test(path.at(-1) ?? "");
    return isValueMap(value) ? chart.isMap(...path) : value === chart.defaultOf(...path);
  };
}

/** The top-level `nodeSelector` and `tolerations`, if `place` can take them over. It writes them for each role. */
export function sharedPlacement(view: View): YamlNode {
  const { root, hasParent, workloads } = view;
  const hasOtherPods =
    flagAt(root, "cdc", "enabled") ||
    workloads.some(
      ({ product, count, groups, groupNode }) =>
        product === "woodpecker" || count === 0 || groups || groupNode,
    );
  // Attu's template indents a selector of its own wrongly, and fails for two labels.
  const hasAttu = workloads.some(({ product }) => product === "attu");
  const fields = entriesAt(root).filter(([key, node]) =>
    key === "tolerations"
      ? importTolerations(node).length > 0
      : key === "nodeSelector" && isFilled(node) && !hasAttu,
  );
  return mapNode(hasOtherPods || hasParent || !isKnownChart(chartOf(view)) ? [] : fields, root.at);
}

/** Gives `sharedPlacement` to each role that has no value of its own, as the templates do. */
export function wanted(written: ValueMap, view: View): ValueMap {
  const values = { ...written };
  for (const [key] of entriesAt(sharedPlacement(view))) {
    for (const { name, node } of view.workloads.filter(takesShared))
      if (!isFilled(get(node, key)))
        values[name] = { ...(values[name] as ValueMap), [key]: written[key] };
    delete values[key];
  }
  return values;
}
