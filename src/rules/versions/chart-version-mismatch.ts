import { compareVersions, lineOf, readVersion } from "../../catalog/version.ts";
import { writtenChartOf } from "../../model/target-settings.ts";
import { write } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";
import { values } from "../yaml-examples.ts";

/** Older charts cannot start streaming nodes and mixcoord. */
const firstWithStreaming = "5.0.0";

export const chartVersionMismatch = defineRule({
  code: "chart-version-mismatch",
  severity: "error",
  summary: "the Helm chart does not support this Milvus version",
  why: "A chart made for another Milvus version may not start the right roles.",
  help: "Change `chart` in `target helm`.",
  source: "zilliztech/milvus-helm gh-pages:index.yaml; milvus-io/milvus#50217",
  messages: {
    form: message`"${"chart"}" is not a chart version`,
    old: message`chart ${"chart"} does not support Milvus ${"line"}: use a version from ${"first"} to ${"last"}`,
    other: message`chart ${"chart"} is not made for Milvus ${"line"}: use a version from ${"first"} to ${"last"}`,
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
        why: "The names of the values differ between charts, so milvusc must know the exact version.",
        help: `Write three numbers, e.g. \`chart ${lineOf(deployment.milvusVersion).charts.used}\`.`,
      });
      return;
    }
    const { name: line, charts, roles } = lineOf(deployment.milvusVersion);
    const { first, last, supportsNewerCharts = false } = charts;
    const params = { chart, line, first, last };
    const fixes = [write(`chart ${last}`)];
    const isOld = compareVersions(chart, first) < 0;
    const hasStreaming = roles.distributed.includes("streamingnode");
    if (hasStreaming && compareVersions(chart, firstWithStreaming) < 0)
      report("old", { at, params, fixes });
    else if (isOld || (!supportsNewerCharts && compareVersions(chart, last) > 0))
      report("other", { at, params, fixes, severity: "warning" });
  },
  yaml: {
    via: "view",
    help: "Install that chart with `helm upgrade --version`.",
    examples: {
      wrong: values("# milvusc:place chart=4.2.58"),
      right: values("# milvusc:place chart=5.0.19"),
    },
    check({ view: { chart, milvus }, version, report }) {
      if (
        version === undefined ||
        chart === undefined ||
        readVersion(chart.text).kind !== "version"
      )
        return;
      const {
        name: line,
        charts: { first, last },
        roles,
      } = lineOf(version);
      // A chart that is only assumed fits the version.
      if (
        !roles.distributed.includes("streamingnode") ||
        compareVersions(chart.text, firstWithStreaming) >= 0
      )
        return;
      const at = chart.at ?? milvus.at;
      if (at)
        report("old", {
          at,
          params: { chart: chart.text, line, first, last },
          severity: "warning",
        });
    },
  },
});
