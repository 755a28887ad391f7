/**
 * Variables that milvusc sets although no statement asks for them. `defaults chart` leaves them out. The lists name
 * what is dropped, so a gap in them costs an `omit`, and never the effect of a statement.
 */

import { kafkaDelay } from "../stores/retention.ts";

/** The charts never get these: their Kafka logs to stdout anyway, and is too old for the delay. */
export const apacheKafkaDefaults: ReadonlyMap<string, string> = new Map([
  ["KAFKA_LOG4J_ROOT_LOGLEVEL", "INFO"],
  [kafkaDelay.name, kafkaDelay.value],
]);

/** By kind of store. A store runs well with what its chart sets in their place. */
export const tuningVariables: Readonly<Record<string, readonly string[]>> = {
  metadata: [
    "ETCD_AUTO_COMPACTION_MODE",
    "ETCD_AUTO_COMPACTION_RETENTION",
    "ETCD_QUOTA_BACKEND_BYTES",
    "ETCD_SNAPSHOT_COUNT",
    "ETCD_HEARTBEAT_INTERVAL",
    "ETCD_ELECTION_TIMEOUT",
  ],
  objects: ["MINIO_FS_OSYNC"],
  brokers: [
    "KAFKA_CFG_MESSAGE_MAX_BYTES",
    "KAFKA_CFG_REPLICA_FETCH_MAX_BYTES",
    "KAFKA_CFG_NUM_PARTITIONS",
    "KAFKA_CFG_LOG_FLUSH_INTERVAL_MESSAGES",
    "KAFKA_CFG_LOG_RETENTION_HOURS",
    "KAFKA_CFG_LOG_RETENTION_BYTES",
    "KAFKA_CFG_GROUP_INITIAL_REBALANCE_DELAY_MS",
    // Milvus uses no transactions, and the chart's 1 works with any number of brokers.
    "KAFKA_CFG_TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
    "KAFKA_CFG_TRANSACTION_STATE_LOG_MIN_ISR",
  ],
  messages: [
    "nettyMaxFrameSizeBytes",
    "maxMessageSize",
    "PULSAR_GC",
    "dbStorage_writeCacheMaxSizeMb",
    "dbStorage_readAheadCacheMaxSizeMb",
    "dbStorage_rocksDB_blockCacheSize",
    "metadataStoreSessionTimeoutMillis",
    "zooKeeperSessionTimeoutMillis",
    "defaultRetentionTimeInMinutes",
    "defaultRetentionSizeInMB",
  ],
};

/** These follow from the number of members, and are dropped only with the value that the store has anyway. */
export const usualQuorums: ReadonlyMap<string, string> = new Map([
  ["KAFKA_CFG_MIN_INSYNC_REPLICAS", "1"],
  ["managedLedgerDefaultEnsembleSize", "2"],
  ["managedLedgerDefaultWriteQuorum", "2"],
  ["managedLedgerDefaultAckQuorum", "2"],
]);

/** These must fit below a memory limit that the program states. */
export const heapVariables: readonly string[] = ["KAFKA_HEAP_OPTS", "PULSAR_MEM"];

/** Variables of Milvus, with values that it has anyway, or that both installers put into its configuration. */
export const repeatedVariables: ReadonlyMap<string, RegExp> = new Map([
  ["COMMON_STORAGETYPE", /^(?:remote|minio)$/],
  ["MQ_TYPE", /./],
  ["WOODPECKER_STORAGE_TYPE", /./],
  ["WOODPECKER_CLIENT_QUORUM_QUORUM_BUFFER_POOLS", /./],
  ["ROOTCOORD_PORT", /./],
  ["MINIO_PORT", /./],
  ["PULSAR_PORT", /./],
  ["MINIO_SSL_TLS_CA_CERT", /^$/],
  // Milvus 2.2 needs the empty path to choose another queue.
  ["ROCKSMQ_PATH", /./],
  ["NATSMQ_SERVER_STORE_DIR", /./],
]);

/** The keys of the chart from which such a variable has its value. It must go if own values change one of them. */
export const sourceKeys: ReadonlyMap<string, readonly string[]> = new Map([
  ["MINIO_ACCESS_KEY_ID", ["minio.accessKey", "minio.existingSecret"]],
  ["MINIO_SECRET_ACCESS_KEY", ["minio.secretKey", "minio.existingSecret"]],
  ["MINIO_PORT", ["minio.service.port", "externalS3.port"]],
  ["MINIO_REGION", ["minio.region"]],
  ["PULSAR_PORT", ["pulsar.proxy.ports.pulsar", "pulsarv3.proxy.ports.pulsar"]],
  ["ROOTCOORD_PORT", ["rootCoordinator.service.port"]],
]);
