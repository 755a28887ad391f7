/** Kafka without ZooKeeper: every member is both broker and controller. */
import { addressText } from "../../ir/queries.ts";
import type { Check, Component, Template, Variable } from "../../ir/schema.ts";
import { systemAuthorities } from "../../ir/trust.ts";
import type {
  ClusterContext,
  DefaultSizes,
  ExternalChoice,
  OutsideAddress,
  Plan,
  PlannedComponent,
  Product,
  SelectedDependency,
  Sizes,
} from "../catalog.ts";
import { imageOf } from "../images.ts";
import {
  atMost,
  confined,
  emptyFolder,
  gibibyte,
  health,
  mebibytes,
  memoryOf,
  peerEndpoint,
  plannedProcess,
  planOf,
  seededFolder,
  tcpEndpoint,
  volume,
} from "../processes.ts";
import { isAtLeastMillions, processSize } from "../sizing/footprint.ts";
import { printReserve } from "../stores/reserve.ts";
import { kafkaDelay, kafkaRetention } from "../stores/retention.ts";
import {
  addresses,
  authorityPath,
  clientLogins,
  each,
  ownHost,
  ownNumber,
  queueVariables,
  text,
  variable,
} from "../variables.ts";
import { replacesSystemBundle } from "./cloud-stores.ts";

const name = "kafka";
const brokerPort = 9092;
const controllerPort = 9093;
const outsidePort = 9094;
const volumePath = "/var/lib/kafka/data";

/** Half of the memory goes to the heap. The rest is left for the page cache, which Kafka relies on. */
const heapShare = 0.5;

const base64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/**
 * Kafka's cluster ID: 16 bytes as 22 base64 characters. Derived only from the cluster name, because it must be
 * identical on all members and never change.
 */
export function clusterId(cluster: string): string {
  const bits = [1, 2, 3, 4]
    .map((seed) => fnv1a(`${seed}:${cluster}`).toString(2).padStart(32, "0"))
    .join("");
  // The first bit is 0, so that the id starts with a letter and cannot be read as a command line option.
  const padded = `0${bits.slice(1)}0000`;
  return (padded.match(/.{6}/g) ?? []).map((six) => base64[Number.parseInt(six, 2)]).join("");
}

/** The 32-bit FNV-1a hash. */
function fnv1a(input: string): number {
  let hash = 0x811c9dc5;
  for (const character of input)
    hash = Math.imul(hash ^ (character.codePointAt(0) ?? 0), 0x01000193) >>> 0;
  return hash;
}

/** The full set of settings: as soon as one KAFKA_ variable is set, the image ignores its defaults. */
function variables(cluster: string, count: number, memoryBytes: number): Variable[] {
  const copies = String(Math.min(3, count));
  const inSync = count >= 3 ? "2" : "1";
  const heap = mebibytes(memoryBytes, heapShare);
  const voters = each(name, ownNumber, "@", ownHost, `:${controllerPort}`);
  return [
    variable("KAFKA_NODE_ID", [ownNumber]),
    variable("KAFKA_PROCESS_ROLES", "broker,controller"),
    variable("KAFKA_LISTENERS", `PLAINTEXT://:${brokerPort},CONTROLLER://:${controllerPort}`),
    variable("KAFKA_ADVERTISED_LISTENERS", text("PLAINTEXT://", ownHost, `:${brokerPort}`)),
    variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"),
    variable("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
    variable("KAFKA_INTER_BROKER_LISTENER_NAME", "PLAINTEXT"),
    variable("KAFKA_CONTROLLER_QUORUM_VOTERS", [voters]),
    variable("CLUSTER_ID", clusterId(cluster)),
    // A subfolder, because Kafka does not start if its folder contains the `lost+found` of a new disk.
    variable("KAFKA_LOG_DIRS", `${volumePath}/logs`),
    // Milvus relies on automatic topic creation, so its topics use these two defaults.
    variable("KAFKA_DEFAULT_REPLICATION_FACTOR", copies),
    variable("KAFKA_MIN_INSYNC_REPLICAS", inSync),
    variable("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", copies),
    variable("KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR", copies),
    variable("KAFKA_TRANSACTION_STATE_LOG_MIN_ISR", inSync),
    variable("KAFKA_MESSAGE_MAX_BYTES", "10485760"),
    variable("KAFKA_REPLICA_FETCH_MAX_BYTES", "10485760"),
    variable("KAFKA_NUM_PARTITIONS", "1"),
    variable("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
    ...Object.entries(kafkaRetention).map(([key, value]) => variable(key, value)),
    kafkaDelay,
    // With this variable, the image logs only to stdout. It never deletes its server.log (KafkaDockerWrapper.scala).
    variable("KAFKA_LOG4J_ROOT_LOGLEVEL", "INFO"),
    variable("KAFKA_HEAP_OPTS", `-Xms${heap}m -Xmx${heap}m`),
  ];
}

/**
 * Readiness checks the client port, which opens only after the controller has accepted the broker (apache/kafka
 * core/src/main/scala/kafka/server/BrokerServer.scala). Liveness checks the controller port, which opens at startup.
 * Kafka's CLI tools would start a JVM for each check, which is too slow on machines with few cores.
 */
const kafkaHealth: Component["health"] = health(
  { ready: { kind: "tcp", port: brokerPort }, alive: { kind: "tcp", port: controllerPort } },
  90,
);

/**
 * A new Kafka does not sync this file, and cannot start again if a power cut empties it (BootstrapDirectory.java).
 * Variables can move it within the volume.
 */
const bootstrapSync = `find ${volumePath} -name bootstrap.checkpoint -exec sync {} +`;

/** Milvus writes only to a broker that is ready, and the image keeps its own command. */
const syncingCheck: Check = {
  kind: "exec",
  command: [
    "bash",
    "-c",
    `${printReserve(volumePath)}${bootstrapSync} 2>/dev/null; exec 3<>/dev/tcp/127.0.0.1/${brokerPort}`,
  ],
};

const defaultSizes = (): DefaultSizes => ({
  requirements: atMost(gibibyte),
  diskBytes: 300 * gibibyte,
  source:
    "measured with Kafka 3.9.1: 400 MB resident with a heap of 512 MiB; disk of " +
    "zilliztech/milvus-helm values.yaml",
});

function plan(context: ClusterContext, count: number, sizes: Sizes): Plan {
  const { requirements } = sizes;
  const component = plannedProcess({
    name,
    count,
    image: sizes.image ?? imageOf(name, context.line.name),
    user: { uid: 1000, gid: 1000 },
    // The start script writes the configuration (docker/resources/common-scripts/configure), and Java writes logs
    // (bin/kafka-run-class.sh). All users may read the other files (docker/jvm/Dockerfile).
    confinement: confined(seededFolder("/opt/kafka/config"), emptyFolder("/opt/kafka/logs")),
    capabilities: [],
    shell: "bash",
    variables: variables(
      context.queue.clusterName ?? context.cluster,
      count,
      memoryOf(requirements, gibibyte),
    ),
    endpoints: [tcpEndpoint("broker", brokerPort), peerEndpoint("controller", controllerPort)],
    health: context.queue.syncs
      ? { ...kafkaHealth, inside: syncingCheck, otherReady: syncingCheck }
      : kafkaHealth,
    volumes: [volume(volumePath, sizes, defaultSizes())],
    requirements,
    stopSeconds: 60,
  });
  const why = "replicates partitions and elects a controller";
  return planOf(component, ["broker", "controller"], why);
}

/** Adds a listener that advertises the external address, since clients connect to whatever a broker advertises. */
function advertise(component: PlannedComponent, outside: OutsideAddress): PlannedComponent {
  const additions: Readonly<Record<string, string>> = {
    KAFKA_LISTENERS: `,OUTSIDE://:${outsidePort}`,
    KAFKA_ADVERTISED_LISTENERS: `,OUTSIDE://${outside.host}:${outside.port}`,
    KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: ",OUTSIDE:PLAINTEXT",
  };
  const extended = component.variables.map((one) => {
    const addition = additions[one.name];
    return addition === undefined ? one : { ...one, value: appended(one.value, addition) };
  });
  const endpoints = [...component.endpoints, tcpEndpoint("outside", outsidePort)];
  return { ...component, variables: extended, endpoints };
}

function appended(value: Template, addition: string): Template {
  return typeof value === "string" ? value + addition : [...value, addition];
}

function clientVariables(
  context: ClusterContext,
  { count, external, credentials }: SelectedDependency,
): Variable[] {
  const brokers =
    external === undefined
      ? addresses(name, count, brokerPort)
      : external.endpoints.map(addressText).join(",");
  const authority = authorityOf(context, external);
  return [
    ...queueVariables(context, name),
    variable("KAFKA_BROKER_LIST", brokers),
    ...(external === undefined ? [] : security(external, credentials)),
    // Milvus reads the CA only if `kafka.ssl.enabled` is set (kafka_client.go @2.6.16).
    ...(authority === undefined
      ? []
      : [variable("KAFKA_SSL_ENABLED", "true"), variable("KAFKA_SSL_TLS_CA_CERT", authority)]),
  ];
}

/** Returns the file or folder with Kafka's CAs, unless librdkafka finds them in the image's bundle. */
function authorityOf(
  { objects }: ClusterContext,
  external: ExternalChoice | undefined,
): string | undefined {
  if (external?.authority !== undefined) return authorityPath(name);
  return external?.tls && replacesSystemBundle(objects.external) ? systemAuthorities : undefined;
}

/** Milvus 2.2 and early 2.3 ignore KAFKA_SECURITY_PROTOCOL unless a user is set (kafka_client.go @2.3.0). */
function security(
  { tls, saslMechanism = "PLAIN" }: ExternalChoice,
  credentials: SelectedDependency["credentials"],
): Variable[] {
  if (credentials === undefined) return tls ? [variable("KAFKA_SECURITY_PROTOCOL", "SSL")] : [];
  return [
    variable("KAFKA_SECURITY_PROTOCOL", tls ? "SASL_SSL" : "SASL_PLAINTEXT"),
    variable("KAFKA_SASL_MECHANISMS", saslMechanism),
    variable(clientLogins.queue.user, credentials.user),
    variable(clientLogins.queue.password, credentials.password),
  ];
}

export const kafka: Product = {
  name,
  kind: "queue",
  summary: "Kafka (KRaft)",
  source:
    "apache/kafka docker/examples/docker-compose-files/cluster/combined, " +
    "docker/resources/common-scripts",
  supports: () => true,
  members: { least: 1, most: 9 },
  voters: "Kafka controllers",
  // With 3 or more members, each message has 3 replicas and a write needs 2 of them, so one member can fail.
  // The port opens before the replicas of its partitions are in sync again.
  joinSeconds: 30,
  survives: (members) => (members >= 3 ? 1 : 0),
  defaultSizes,
  sizeFor: (footprint) => {
    const disk = Math.max(Math.ceil(footprint.rawBytes / gibibyte), 20);
    return processSize(footprint, isAtLeastMillions(footprint, 100) ? [4, 16, disk] : [2, 8, disk]);
  },
  plan,
  clientVariables,
  clientEndpoints: () => ({ component: name, endpoints: ["broker"] }),
  advertise,
  ownSettings: () => ["cluster-name"],
  external: { settings: ["credentials", "sasl"], tls: ["ca"] },
  exposable: ["broker"],
  otherImages: ["kafka-native"],
  managedKeys: ["kafka.brokerList", "mq.type"],
  addressKey: "kafka.brokerList",
  securityKeys: ["kafka.ssl.enabled", "kafka.securityProtocol"],
  variables: {
    messageLimit: "KAFKA_MESSAGE_MAX_BYTES",
    folders: ["KAFKA_LOG_DIRS", "KAFKA_METADATA_LOG_DIR"],
    javaMemory: ["KAFKA_HEAP_OPTS"],
    advertised: ["KAFKA_ADVERTISED_LISTENERS"],
    copies: {
      names: [
        "KAFKA_DEFAULT_REPLICATION_FACTOR",
        "KAFKA_MIN_INSYNC_REPLICAS",
        "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR",
        "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
        "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR",
      ],
      storedBy: name,
    },
  },
};
