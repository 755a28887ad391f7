import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { isDataField } from "../../../catalog/charts/data-fields.ts";
import { chartNamed, lastKnownChartBefore } from "../../../catalog/charts/index.ts";
import { message } from "../../../compiler/passes/rule.ts";
import type { View } from "../../../view/view.ts";
import { values } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";

/** zilliztech/milvus-operator docs/design/nonroot-dynamic-config.md. */
const mayBeSilo =
  "The MinIO chart ignores this key. Operator versions after 1.3.8 may install a new store with Silo's chart " +
  "instead, whose keys milvusc doesn't know.";

/** Where other charts have the version. */
const imageKey =
  /^(?:image\.tag|imageTag|(?:standalone|proxy|\w+Node|\w+Coordinator)\.image(?:\.tag)?)$/;

const operatorHelp =
  "Check the values of the data store's own chart. Milvus settings (from milvus.yaml) belong in `spec.config`.";

export const unknownChartKey = defineFileRule({
  code: "unknown-chart-key",
  severity: "warning",
  isLocal: true,
  summary: "the Helm chart doesn't read a key in the values",
  why: "Helm silently ignores keys that the chart doesn't read.",
  help:
    "Remove it, or find the right key with `helm show values milvus/milvus`. If it's a setting from milvus.yaml, " +
    'move it into `extraConfigFiles."user.yaml"`.',
  source: "zilliztech/milvus-helm charts/milvus/templates",
  messages: {
    unread: message`the Helm chart doesn't read "${"key"}"`,
    image: message`the Helm chart doesn't read "${"key"}", so it will run ${"running"}`,
    newer: message`"${"key"}" is ignored, unless it was added after chart ${"known"}, the closest version that
      milvusc knows`,
  },
  examples: {
    wrong: values("queryNode: { replicaCount: 2 }"),
    right: values("queryNode: { replicas: 2 }"),
  },
  check({ view, report }) {
    const known = view.chart && lastKnownChartBefore(view.chart.text);
    const generalHelp = view.chart ? undefined : operatorHelp;
    for (const { path, at, meant: similar } of view.ignored) {
      const key = path.join(".");
      // A distributed cluster would ignore the key in `standalone` too.
      const isForOtherMode = view.mode === "distributed" && similar === `standalone.${key}`;
      const meant = isForOtherMode ? undefined : similar;
      if (view.chart && imageKey.test(key)) {
        report("image", {
          at,
          params: { key, running: describeRunning(view, view.chart.text) },
          help:
            "Remove this key, and set the version in `image.all.tag`. Use the " +
            "version that is running now, because an older one may not be able to read the data.",
        });
        continue;
      }

      report(known === undefined ? "unread" : "newer", {
        why: !view.chart && path[0] === "storage" ? mayBeSilo : undefined,
        at,
        params: { key, known: known ?? "" },
        help: meant ? `Did you mean \`${meant}\`?` : (adviseSection(view, key) ?? generalHelp),
        dataWarning: meant && isDataField(meant) ? dataWarnings.takesEffect : undefined,
      });
    }
  },
});

function describeRunning({ milvus }: View, chartVersion: string): string {
  if (milvus.kind !== "unknown") return `Milvus ${milvus.text}`;

  const chart = chartNamed(chartVersion);
  const release = String(chart.defaultOf("image", "all", "tag")).replace(/^v/, "");
  return `its default, which is Milvus ${release} in chart ${chart.keysOf}`;
}

/** Returns the help for a key that other charts or Milvus's own configuration have. */
function adviseSection({ chart, mode }: View, key: string): string | undefined {
  if (chart === undefined) return undefined;
  if (/^replica(?:s|Count)$/.test(key))
    return "Remove it, and give each role its own count, as in `queryNode.replicas: 3`.";
  if (/^(?:persistence|storageClass)$/.test(key))
    return "Set this for each data store, in `minio.persistence` and `etcd.persistence`.";
  if (mode === "distributed" && chartNamed(chart.text).reads("queryNode", key))
    return (
      "These values deploy a distributed cluster, so move it into the section of each role that needs it, " +
      `as in \`queryNode.${key}\`.`
    );
  if (key === "standalone.enabled")
    return "Remove it. To run a standalone instance, set `cluster.enabled: false`.";
  if (key === "ingress.host") return "Move it into an entry of `ingress.rules`.";
  return ["common", "quotaAndLimits", "dataCoord", "queryCoord", "rootCoord"].includes(key)
    ? 'This is a section of milvus.yaml. Move it into the text of `extraConfigFiles."user.yaml"`.'
    : undefined;
}
