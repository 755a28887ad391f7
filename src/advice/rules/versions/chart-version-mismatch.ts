import { atRisk } from "../../../base/diagnostics/data-warnings.ts";
import { chartFor } from "../../../catalog/charts/index.ts";
import { compareVersions, lineOf, readVersion } from "../../../catalog/version.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { writtenChartOf } from "../../../ir/target-settings.ts";

/** Older charts cannot start streaming nodes and mixcoord. */
export const firstWithStreaming = "5.0.0";

export const dataWarning = atRisk(
  "preview the change with `milvusc diff`, because another chart version can give a data store new, empty PVCs.",
);

export const chartVersionMismatch = defineRule({
  code: "chart-version-mismatch",
  severity: "error",
  summary: "the Helm chart version doesn't support this Milvus version",
  why: "A chart that was made for a different Milvus version may not start the right roles.",
  help: "Set `chart` in the `target helm` block to a version in that range.",
  source: "zilliztech/milvus-helm gh-pages:index.yaml; milvus-io/milvus#50217",
  messages: {
    form: message`"${"chart"}" isn't a valid Helm chart version`,
    old: message`Helm chart ${"chart"} doesn't support Milvus ${"line"}, which needs a chart from ${"first"} to
      ${"last"}`,
    unpinned: message`Milvus ${"line"} needs a Helm chart from ${"first"} to ${"last"}, but these files don't
      specify a chart version`,
    other: message`Helm chart ${"chart"} wasn't made for Milvus ${"line"}, which uses charts ${"first"} to ${"last"}`,
  },
  examples: {
    wrong: "distributed < target helm { chart 4.2.58 } >",
    right: "distributed < target helm { chart 5.0.19 } >",
  },
  check({ deployment, report }) {
    const at = ["targets", "helm", "chart"] as const;
    const chart = writtenChartOf(deployment);
    if (chart === undefined) return;
    const { kind, releases } = readVersion(chart);
    if (kind !== "version") {
      const [release = ""] = releases;
      const fixes = kind === "prefix" ? [write(`chart ${release}`, "safe")] : [];
      report("form", {
        at,
        params: { chart },
        fixes,
        why: "Value names differ between chart versions, so milvusc needs to know the exact version.",
        help: `Use a full version number, such as \`chart ${chartFor(deployment.milvusVersion)}\`.`,
      });
      return;
    }
    const { name: line, charts } = lineOf(deployment.milvusVersion);
    const params = { chart, line, first: charts.first, last: charts.last };
    const fixes = [write(`chart ${charts.last}`)];
    const variant = mismatchOf(chart, deployment.milvusVersion);
    if (variant)
      report(variant, {
        at,
        params,
        fixes,
        dataWarning,
        ...(variant === "other" && { severity: "warning" }),
      });
  },
  yaml: { via: "yaml-rules" },
});

export function mismatchOf(chart: string, version: string): "old" | "other" | undefined {
  const { charts, roles } = lineOf(version);
  const hasStreaming = roles.distributed.includes("streamingnode");
  if (hasStreaming && compareVersions(chart, firstWithStreaming) < 0) return "old";
  const isNew = !charts.supportsNewerCharts && compareVersions(chart, charts.last) > 0;
  return isNew || compareVersions(chart, charts.first) < 0 ? "other" : undefined;
}
