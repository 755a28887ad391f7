/** Labels that distinguish the metrics of one cluster from those of other clusters. */

/** The dashboards of Milvus expect these labels (milvus-io/milvus deployments/monitor/grafana @2.6.19). */
export function metricLabels(namespace: string, cluster: string): Readonly<Record<string, string>> {
  return {
    namespace,
    app_kubernetes_io_name: "milvus",
    app_kubernetes_io_instance: cluster,
  };
}

export const componentLabel = "app_kubernetes_io_component";

/** The format of metrics that come without a Content-Type. Prometheus 2 assumes it; Prometheus 3 fails unless told. */
export const fallbackProtocol = "PrometheusText0.0.4";
