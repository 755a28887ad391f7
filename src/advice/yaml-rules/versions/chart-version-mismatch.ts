import { chartFor } from "../../../catalog/charts/index.ts";
import { compareVersions, hasFeature, lineOf, readVersion } from "../../../catalog/version.ts";
import { flagAt } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import {
  chartVersionMismatch,
  dataWarning,
  firstWithStreaming,
  mismatchOf,
} from "../../rules/versions/chart-version-mismatch.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { likelyVersion } from "../view-queries.ts";

export const chartVersionMismatchInYaml = defineYamlCheck(chartVersionMismatch, {
  via: "view",
  help: "Install a chart in that range with `helm upgrade --version`.",
  examples: {
    wrong: values("# milvusc:place chart=4.2.58"),
    right: values("# milvusc:place chart=5.0.19"),
  },
  check(context) {
    const { view, report } = context;
    const { chart, milvus, isChartAssumed, chartLimit } = view;
    const isOpen = isChartAssumed && chartLimit === undefined;
    const version = isOpen ? likelyVersion(context) : context.version;
    const at = chart?.at ?? milvus.at;
    if (!version || !chart || !at || readVersion(chart.text).kind !== "version") return;
    const { name: line, charts } = lineOf(version);
    const params = { chart: chart.text, line, first: charts.first, last: charts.last };
    const variant = isOpen ? undefined : mismatchOf(chart.text, version);
    // Many run an old Milvus on a later chart of the same kind. From 4.2.0 on, charts only mount user.yaml.
    const fails =
      variant === "old" ||
      compareVersions(
        chart.text,
        hasFeature(version, "settingsFile") ? firstWithStreaming : "4.2.0",
      ) >= 0;
    if (variant && fails) report(variant, { at, params, dataWarning, severity: "warning" });
    else if (variant && compareVersions(chart.text, charts.first) < 0)
      report(variant, { at, params, dataWarning, severity: "note" });
    else if (isOpen && compareVersions(charts.last, firstWithStreaming) < 0)
      report("unpinned", {
        at,
        params,
        ...(getsNewerRoles(view) ? { severity: "warning", harm: "start" } : { severity: "note" }),
        why:
          "Without `--version`, Helm installs the newest chart, which deploys the roles and " +
          "message queue of Milvus 2.6.",
        help:
          `Install the chart with \`--version ${chartFor(version)}\`, and tell milvusc which ` +
          "chart version you use with `--chart`.",
      });
  },
});

/** Whether the newest chart deploys a streaming node, or no index node. Milvus before 2.6 cannot run so. */
function getsNewerRoles({ mode, root }: View): boolean {
  const keepsOldRoles =
    flagAt(root, "streaming", "enabled") === false && flagAt(root, "indexNode", "enabled") === true;
  return mode === "distributed" && !keepsOldRoles;
}
