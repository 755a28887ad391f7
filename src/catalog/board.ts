/** The Grafana dashboard of a monitored cluster. The playground only downloads this file when it needs it. */

import type { Monitoring } from "../ir/schema.ts";
import board from "./board.json" with { type: "json" };
import type { ServerFacts } from "./catalog.ts";
import { hasMetric } from "./milvus/exported-metrics.ts";

export type DiskMetrics = NonNullable<ServerFacts["diskMetrics"]>;
type Query = { readonly expr: string };

/** The dashboard with the metrics of this object store, and without lines that would stay empty. */
export function boardFor(milvusVersion: string, disk: DiskMetrics): Monitoring["board"] {
  const sendLatency = "milvus_proxy_mutation_send_latency_bucket";
  const isRecorded = ({ expr }: Query): boolean =>
    hasMetric(milvusVersion, sendLatency) || !expr.includes(sendLatency);
  const withDisk = (query: Query): Query => ({
    ...query,
    expr: query.expr
      .replace("$objects_free", () => disk.free)
      .replace("$objects_total", () => disk.total),
  });
  const panels = board.panels.map((panel) =>
    panel.targets ? { ...panel, targets: panel.targets.filter(isRecorded).map(withDisk) } : panel,
  );
  return { ...board, panels } as Monitoring["board"];
}
