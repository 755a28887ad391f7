/** Values below `milvus:` belong to a chart that has Milvus' chart as a dependency, and that deploys more. */

import { flagAt, get, itemsAt, textAt, type YamlNode } from "../../../view/node.ts";
import type { Given, View } from "../../../view/view.ts";
import type { Obstacle } from "../../import/draft.ts";
import { beside } from "./other-chart.ts";

/** The Chart.yaml beside the first file, if that file has the chart's own values. */
function parentChart(view: View, given: Given): YamlNode | undefined {
  const isOwn = /(?:^|[\\/])values\.yaml$/.test(view.files[0]?.source.name ?? "");
  return isOwn ? beside(view, given, "Chart.yaml") : undefined;
}

export function parentOf(view: View, given: Given): string | undefined {
  return view.hasParent ? (textAt(parentChart(view, given), "name") ?? "parent") : undefined;
}

export function parentObstacles(view: View, given: Given): Obstacle[] {
  if (!view.hasParent) return [];
  const span = view.root.keyAt;
  const chart = parentChart(view, given);
  if (chart === undefined) {
    const what =
      "these are values for a parent chart, whose own values.yaml may change what is deployed";
    const help =
      "Pass the parent's values.yaml first, from the folder that has its Chart.yaml, and then this file.";
    return [{ what, span, help }];
  }
  const dependency = itemsAt(chart, "dependencies").find(
    (one) => (textAt(one, "alias") ?? textAt(one, "name")) === "milvus",
  );
  if (
    textAt(dependency, "name") !== "milvus" ||
    /bitnami/.test(textAt(dependency, "repository") ?? "")
  ) {
    const what =
      "Chart.yaml doesn't list the chart from zilliztech/milvus-helm as its `milvus` dependency";
    const help =
      "If requirements.yaml does, copy its `dependencies` to Chart.yaml. Other charts cannot be imported.";
    return [{ what, span: dependency?.at ?? span, help }];
  }
  const version = get(dependency, "version");
  if (
    given.chart &&
    /^\d+\.\d+\.\d+$/.test(String(version?.value)) &&
    version?.value !== given.chart
  ) {
    const what = `the parent chart uses chart ${version?.value}, not ${given.chart}`;
    return [{ what, span: version?.at, help: "Leave out --chart." }];
  }
  if (flagAt(view.root, "enabled") !== false) return [];
  const help = "Also pass the file that turns it on.";
  return [{ what: "these values turn Milvus off", span: get(view.root, "enabled")?.at, help }];
}
