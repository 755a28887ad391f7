/**
 * Defaults of the Milvus chart that chart-values.txt does not hold, for the rules that need them. They are the
 * same in charts 4.0 to 5.0 (zilliztech/milvus-helm charts/milvus/values.yaml, and that of its MinIO chart).
 */

/** `PULSAR_GC` of ZooKeeper in the older Pulsar chart, without its last option, `-Dzookeeper.forceSync=no`. */
export const zookeeperOptions: readonly string[] = [
  "-Dcom.sun.management.jmxremote",
  "-Djute.maxbuffer=10485760",
  "-XX:+ParallelRefProcEnabled",
  "-XX:+UnlockExperimentalVMOptions",
  "-XX:+DoEscapeAnalysis",
  "-XX:+DisableExplicitGC",
  "-XX:+PerfDisableSharedMem",
];

/** By product, the `extraEnvVars` of a store. A written list replaces the whole list. */
export const storeVariables: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  etcd: {
    ETCD_QUOTA_BACKEND_BYTES: "4294967296",
    ETCD_HEARTBEAT_INTERVAL: "500",
    ETCD_ELECTION_TIMEOUT: "2500",
  },
  kafka: {
    KAFKA_CFG_MAX_PARTITION_FETCH_BYTES: "5242880",
    KAFKA_CFG_MAX_REQUEST_SIZE: "5242880",
    KAFKA_CFG_REPLICA_FETCH_MAX_BYTES: "10485760",
    KAFKA_CFG_FETCH_MESSAGE_MAX_BYTES: "5242880",
    KAFKA_CFG_LOG_ROLL_HOURS: "24",
  },
};
