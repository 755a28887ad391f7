/** What is monitored: the metrics of all components, alerts about them, and a dashboard. */

import { componentLabel } from "../ir/monitoring.ts";
import { isReplicator } from "../ir/replication.ts";
import type { Component, External, MetricRule, Monitoring, Template } from "../ir/schema.ts";
import alerts from "./alerts.json" with { type: "json" };
import { boardFor, type DiskMetrics } from "./board.ts";
import { minioDiskMetrics } from "./components/minio.ts";
import type { KeyValues } from "./keys/values.ts";
import { collectionRecords, memoryRecords } from "./milvus/metrics.ts";
import { replicationAlerts } from "./milvus/replication.ts";

export function monitoringOf(
  milvusVersion: string,
  components: readonly Component[],
  values: KeyValues,
  { namespace, labels }: Pick<Monitoring, "namespace" | "labels">,
  disk: DiskMetrics = minioDiskMetrics,
): Monitoring {
  const records = [
    ...memoryRecords(milvusVersion, components, values),
    ...collectionRecords(milvusVersion, components),
  ];

  const products = new Set(components.map(({ product }) => product));
  const used = alerts.filter((group) => group.products.some((name) => products.has(name)));
  return {
    namespace,
    labels,
    rules: [
      { name: "processes", rules: processCounts(components) },
      // In one group, an alert sees what was recorded in the same evaluation.
      ...used.map(({ products: [name = ""], rules }) => ({
        name,
        rules: name === "milvus" ? [...records, ...rules] : rules,
      })),
      ...(components.some(isReplicator)
        ? [{ name: "standby", rules: [...replicationAlerts] }]
        : []),
    ],
    board: boardFor(milvusVersion, disk),
  };
}

/** Records the expected and the running number of processes, because a process that is down reports no metrics. */
function processCounts(components: readonly Component[]): MetricRule[] {
  const expected = components.filter(hasMetrics).map(({ name, count }) => ({
    record: "cluster:processes:expected",
    expr: `vector(${count})`,
    labels: { [componentLabel]: name },
  }));
  const expr = `count by (${componentLabel}) (up{$cluster} == 1)`;
  return [...expected, { record: "cluster:processes:running", expr }, restartLoops];
}

/**
 * Exists for a process with three restarts in 20 minutes, of which one is recent. A replaced pod is a new series, and
 * does not count. A corrected clock also changes the time of the start, but does not reset the CPU time.
 */
const restartLoops: MetricRule = {
  record: "cluster:processes:restarts",
  expr:
    "changes(process_start_time_seconds{$cluster}[20m]) >= 3 and " +
    "resets(process_cpu_seconds_total{$cluster}[10m]) > 0",
};

function hasMetrics({ endpoints }: Pick<Component, "endpoints">): boolean {
  return endpoints.some(({ metrics }) => metrics !== undefined);
}

/** The external service that receives alerts. Its host is `*` if the URL is unknown at compile time. */
export function alertReceiver(alert: Template | undefined): External | undefined {
  if (alert === undefined) return undefined;
  const url = urlOf(alert);
  const [host, isPlain] = [url?.hostname ?? "*", url?.protocol === "http:"];
  const port = Number(url?.port) || (isPlain ? 80 : 443);
  return { name: receiverName, addresses: [{ host, port }], tls: !isPlain };
}

export const receiverName = "alerts";

/** Parses a template as a URL. For an environment variable, parses its default value, if any. */
export function urlOf(text: Template): URL | undefined {
  const [part] = typeof text === "string" ? [text] : text;
  const known = typeof part === "object" && part.kind === "environment" ? part.default : part;
  return typeof known === "string" && URL.canParse(known) ? new URL(known) : undefined;
}
