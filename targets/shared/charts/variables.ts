/** Which variables a chart takes for a dependency or for Attu, and which it needs in addition for Milvus. */
import { apacheKafkaDefaults } from "../../../src/catalog/charts/opinions.ts";
import type { Component, Variable } from "../../../src/ir/schema.ts";
import { knownText, onlySecret, refersToComponents } from "../kubernetes/text.ts";
import { type Installation, type Placed, slotsOf } from "./installation.ts";
import { pulsarProxyPorts } from "./slots.ts";

/** Variables that Bitnami's charts always set, with the key that holds the value (templates/statefulset.yaml). */
export const variableKeys: ReadonlyMap<string, string> = new Map([
  ["ETCD_AUTO_COMPACTION_MODE", "autoCompactionMode"],
  ["ETCD_AUTO_COMPACTION_RETENTION", "autoCompactionRetention"],
  ["ETCD_LOG_LEVEL", "logLevel"],
  ["KAFKA_HEAP_OPTS", "heapOpts"],
  ["KAFKA_CFG_MESSAGE_MAX_BYTES", "maxMessageBytes"],
  ...(
    "allowEveryoneIfNoAclFound authorizerClassName autoCreateTopicsEnable defaultReplicationFactor " +
    "deleteTopicEnable logFlushIntervalMessages logFlushIntervalMs logRetentionBytes logRetentionHours " +
    "logSegmentBytes numIoThreads numNetworkThreads numPartitions numRecoveryThreadsPerDataDir " +
    "offsetsTopicReplicationFactor socketReceiveBufferBytes socketRequestMaxBytes socketSendBufferBytes " +
    "superUsers transactionStateLogMinIsr transactionStateLogReplicationFactor zookeeperConnectionTimeoutMs"
  )
    .split(" ")
    .map((key) => [`KAFKA_CFG_${key.replace(/[A-Z]/g, "_$&").toUpperCase()}`, key] as const),
]);

/** Variables for Kafka's KRaft mode. They are dropped, because the chart runs Kafka with ZooKeeper. */
const kafkaIdentity = new RegExp(
  "^CLUSTER_ID$|^KAFKA_(?:NODE_ID|PROCESS_ROLES|LISTENERS|ADVERTISED_LISTENERS|LOG_DIRS|" +
    "LISTENER_SECURITY_PROTOCOL_MAP|CONTROLLER_\\w+|INTER_BROKER_LISTENER_NAME)$",
);

/** How Woodpecker's members find each other and the object store, which the chart decides. */
const woodpeckerIdentity = new RegExp(
  "^(?:(?:NODE|CLUSTER)_NAME|STORAGE_TYPE|(?:SERVICE|GOSSIP|METRICS)_PORT|ADVERTISE_\\w+|\\w*SEEDS|" +
    "AVAILABILITY_ZONE|MINIO_(?:ADDRESS|PORT|BUCKET|ACCESS_KEY|SECRET_KEY))$",
);

/** Settings that Pulsar's ConfigMaps already contain: writing them again would create duplicates. */
const pulsarIdentity: readonly string[] = [
  "ZOOKEEPER_SERVERS",
  "advertisedAddress",
  "clusterName",
  "configurationMetadataStoreUrl",
  "configurationStoreServers",
  "httpServerEnabled",
  "httpServerPort",
  "metadataStoreUrl",
  "zkServers",
  "zookeeperServers",
];

export function passedVariables({ component, slot }: Placed): readonly Variable[] {
  const login = Object.values(component.login ?? {});
  return component.variables.filter(({ name, value }) => {
    switch (slot.kind) {
      case "brokers":
        if (apacheKafkaDefaults.get(name) === value) return false;
        return !kafkaIdentity.test(name) && !refersToComponents(value);
      // A Secret overrides the plain text that the chart writes.
      case "log":
        return !woodpeckerIdentity.test(name) || onlySecret(value) !== undefined;
      // The charts of MinIO and Pulsar take only texts.
      case "objects":
        return login.includes(name) || knownText(value) !== undefined;
      case "messages":
        return !pulsarIdentity.includes(name) && knownText(value) !== undefined;
      // The chart sets only the address of Milvus.
      case "console":
        return refersToComponents(value);
      default:
        return true;
    }
  });
}

/**
 * The variables of a Milvus role. For a Service named `pulsar` in the namespace, Kubernetes sets PULSAR_PORT to
 * `tcp://…`, which Milvus would take for `pulsar.port` (zilliztech/milvus-operator#504). Neither installer can turn
 * these service links off, but a variable of the pod wins over them. Each role has MINIO_PORT anyway.
 */
export function roleVariables({ variables }: Component, layout: Installation): readonly Variable[] {
  const port = { name: "PULSAR_PORT", value: String(pulsarProxyPorts[0]) };
  const isNeeded =
    slotsOf(layout, "messages").length > 0 && variables.every(({ name }) => name !== port.name);
  return isNeeded ? [...variables, port] : variables;
}
