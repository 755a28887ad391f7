/** The oldest releases of other tools that the output works with. The manual's table is generated from these. */
export const minimumVersions = {
  docker: "20.10.10",
  quickStartDocker: "25.0.0",
  compose: "2.26.0",
  podmanCompose: "1.5",
  podman: "5.3",
  helm: "3.14",
  helmController: "1.5",
  operator: "1.3.6",
  // 1.3.6 never starts autoscaled query nodes (zilliztech/milvus-operator#481).
  autoscalingOperator: "1.3.7",
  prometheusOperator: "0.79.1",
  pymilvus: "2.6.19",
  milvusBackup: "0.6.0",
} as const;
