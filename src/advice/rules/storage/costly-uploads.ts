import { syncIntervalKey } from "../../../catalog/milvus/corrections.ts";
import { isCloudHost } from "../../../catalog/stores/clouds.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, externalOf, valueOfKey } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { YamlExample } from "../../../compiler/passes/yaml.ts";
import { parseDuration } from "../../../ir/quantity.ts";

const usualSeconds = 0.2;

const onAmazon =
  'storage woodpecker; external s3 "s3.eu-west-1.amazonaws.com:443" { bucket "all" }';

const yamlExample = (...more: readonly string[]): YamlExample => ({
  minio: [],
  standalone: [
    "depends_on: { etcd: { condition: service_healthy } }",
    "MQ_TYPE: woodpecker",
    "MINIO_ADDRESS: s3.eu-west-1.amazonaws.com:443",
    "MINIO_REGION: eu-west-1",
    'MINIO_USE_SSL: "true"',
    ...more,
  ],
});

export const costlyUploads = defineRule({
  code: "costly-uploads",
  severity: "warning",
  summary: "Woodpecker uploads to a cloud object store more often than the default",
  why: "Each busy channel uploads one object per interval, and most cloud providers charge for every upload.",
  help: "Remove this setting to get the default of 200ms. For faster writes, send more rows in each insert.",
  source: "milvus-io/milvus pkg/streaming/walimpls/impls/wp/builder.go @2.6.11",
  messages: {
    short: message`Milvus will upload its write-ahead log to ${"host"} every ${"interval"}, which can be expensive`,
  },
  examples: { wrong: `${onAmazon}; config { ${syncIntervalKey} 30ms }`, right: onAmazon },
  check({ deployment, report }) {
    const queue = dependencyOf(deployment, "queue");
    const host = externalOf(deployment, "objects")?.addresses[0]?.host;
    // As a service, Woodpecker has an interval of its own.
    if (queue.product !== "woodpecker" || queue.placement === "deployed" || host === undefined)
      return;

    const isCloud =
      isCloudHost(host) || ["gcs", "azure"].includes(dependencyOf(deployment, "objects").product);
    const interval = valueOfKey(deployment, syncIntervalKey);
    if (isCloud && interval && (parseDuration(interval) ?? usualSeconds) < usualSeconds)
      report("short", { ...atKey(syncIntervalKey), params: { host, interval } });
  },
  yaml: {
    via: "program",
    needs: ["settings"],
    examples: {
      wrong: yamlExample("WOODPECKER_LOGSTORE_SEGMENTSYNCPOLICY_MAXINTERVAL: 30ms"),
      right: yamlExample(),
    },
  },
});
