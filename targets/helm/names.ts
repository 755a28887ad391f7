/** Names in the chart: sections of the values, objects and labels. */
import type { Chart } from "../../src/catalog/charts/index.ts";
import { roleFields } from "../../src/emit/kubernetes/charts.ts";
import { type PulsarPart, pulsarParts } from "../../src/emit/kubernetes/pulsar.ts";
import { isMilvus } from "../../src/model/queries.ts";
import type { Component } from "../../src/model/schema.ts";

/** The place of a component in the chart's values. */
export type Slot =
  /** A Milvus role. All roles have sections with the same keys. */
  | { readonly kind: "role"; readonly section: string; readonly label: string }
  | StoreSlot
  /** Pulsar. The chart has no standalone Pulsar, so one component may map to several processes. */
  | { readonly kind: "messages"; readonly parts: readonly PulsarPart[] };

/** Maps each product, except Milvus and Pulsar, to its slot kind. The keys are also section names in the values. */
const stores = {
  etcd: "metadata",
  minio: "objects",
  kafka: "brokers",
  woodpecker: "log",
  attu: "console",
} as const;

type StoreKind = (typeof stores)[keyof typeof stores];
export const storeKinds: readonly StoreKind[] = Object.values(stores);

export type StoreSlot = {
  readonly [K in StoreKind]: { readonly kind: K; readonly section: string };
}[StoreKind];

/** Undefined if the chart cannot deploy the component. */
export function slotOf(component: Component): Slot | undefined {
  const { product, role } = component;
  if (isMilvus(component)) return { kind: "role", section: roleSection(role), label: role };
  if (isPulsar(component)) return { kind: "messages", parts: pulsarParts(component) };
  const kind = Object.entries(stores).find(([name]) => name === product)?.[1];
  return kind && { kind, section: product };
}

function roleSection(role: string): string {
  return (roleFields[role] ?? role).replace(/Coord$/, "Coordinator");
}

/** Sections of Milvus roles, switched on by `enabled` or `streaming.enabled`. */
export const roleSections: readonly string[] = Object.keys(roleFields).map(roleSection);
/** The section of a standalone Milvus. It has no `enabled`: it is used if `cluster.enabled` is false. */
export const standaloneSection = "standalone";
export const streamingSection = "streamingNode";
export const proxySection = "proxy";
export const objectSection = "minio";
export const kafkaSection = "kafka";

/** The two Pulsar sub-charts, the older one first. */
export const pulsarSections = ["pulsar", "pulsarv3"] as const;

export type PulsarSection = (typeof pulsarSections)[number];

/**
 * Picks the Pulsar subchart. A cluster with a Pulsar 2 image stays on the older subchart, because the newer one uses
 * different volumes (milvus-io/web-content v2.6.x/site/en/adminGuide/use-pulsar-v2.md).
 */
export function pulsarSection(chart: Chart, components: readonly Component[]): PulsarSection {
  const [older, newer] = pulsarSections;
  const isOld = components.some((one) => isPulsar(one) && /:2\.\d[^:/]*$/.test(one.image));
  return chart.reads(newer, "enabled") && !isOld ? newer : older;
}

export function isPulsar({ product }: Component): boolean {
  return product === "pulsar";
}

/** Sections of everything besides Milvus that a chart may start by default. */
export const extraSections: readonly string[] = [
  "etcd",
  "minio",
  ...pulsarSections,
  "kafka",
  "woodpecker",
  "attu",
  "cdc",
];

/** Sections of external dependencies by product. */
export const externalSections: Readonly<Record<string, string>> = {
  etcd: "externalEtcd",
  s3: "externalS3",
  gcs: "externalS3",
  azure: "externalS3",
  pulsar: "externalPulsar",
  kafka: "externalKafka",
};

/** A distributed cluster that uses Woodpecker must enable this section, even if Woodpecker runs inside Milvus. */
export const woodpeckerSection = "woodpecker";

/** Keys that the chart's MinIO requires in its Secret (minio templates/_helpers.tpl). */
export const objectKeys = { user: "accesskey", password: "secretkey" } as const;

const longestName = 63;
/** Maximum length of a StatefulSet name. Its pods get the label value `NAME-HASH`, which must fit in 63 characters. */
export const longestStatefulName = 52;
/** Longest name of a Helm release. */
export const longestRelease = 53;

/** The prefix of the chart's object names, as in `milvus.fullname` (templates/_helpers.tpl). */
export function fullName(release: string): string {
  return release.includes("milvus") ? release : cut(`${release}-milvus`);
}

/** Name of a subchart's objects: `RELEASE-PART`, or just the release name if it already contains `part`. */
export function partName(release: string, part: string): string {
  return release.includes(part) ? cut(release) : cut(`${release}-${part}`);
}

function cut(name: string): string {
  return name.slice(0, longestName).replace(/-$/, "");
}

/**
 * Release names must not start with this, or Kubernetes injects `MINIO_…` Service variables into every pod. Milvus
 * reads `MINIO_PORT` as a setting, and MinIO exits on unknown variables (zilliztech/milvus-helm #99).
 */
export const reservedPrefix = "minio";

/** Ports of Pulsar's proxy, through which Milvus connects to the brokers. */
export const pulsarProxyPorts = [6650, 8080] as const;

export const pulsarRecovery = "autorecovery";
export const pulsarProcesses = [
  "zookeeper",
  "bookkeeper",
  "autorecovery",
  "broker",
  "proxy",
] as const;

/** The `component` labels of Pulsar's pods. Job pods (`isTask`) have only a `job-name` label. */
export const pulsarLabels: readonly {
  readonly label: string;
  readonly part?: PulsarPart;
  readonly isTask?: true;
}[] = [
  { label: "zookeeper", part: "zookeeper" },
  { label: "bookie", part: "bookkeeper" },
  { label: "broker", part: "broker" },
  { label: "proxy" },
  { label: "recovery" },
  { label: "bookie-init", isTask: true },
  { label: "pulsar-init", isTask: true },
];

/** Connections between Pulsar's pods, with ports (templates of pulsar 2.7.8 and 3.3.0). */
export const pulsarCalls: readonly (readonly [from: string, to: string, ...ports: number[]])[] = [
  ["zookeeper", "zookeeper", 2888, 3888],
  ["bookie", "zookeeper", 2181],
  ["bookie", "bookie", 3181],
  ["broker", "zookeeper", 2181],
  ["broker", "bookie", 3181],
  ["broker", "broker", 6650, 8080],
  ["proxy", "zookeeper", 2181],
  ["proxy", "broker", 6650, 8080],
  ["recovery", "zookeeper", 2181],
  ["recovery", "bookie", 3181, 8000],
  ["bookie-init", "zookeeper", 2181],
  ["pulsar-init", "zookeeper", 2181],
  ["pulsar-init", "bookie", 3181],
];

/** Ports of Kafka's chart, which also deploys ZooKeeper. */
export const kafkaCalls = {
  keeper: "zookeeper",
  client: 2181,
  keepers: [2888, 3888],
  brokers: [9092, 9093],
} as const;

/** Storage types of Woodpecker inside Milvus: the object store or the local disk. */
export const logStorage = { objects: "minio", disk: "local" } as const;

/** Values that the chart inserts into YAML without quotes (templates/config.tpl). */
export const unquotedTexts: readonly (readonly [section: string, keys: readonly string[]])[] = [
  ["minio", ["accessKey", "secretKey", "bucketName", "rootPath", "region"]],
  ["externalS3", ["host", "bucketName", "rootPath", "cloudProvider", "region"]],
  ["externalPulsar", ["host", "namespace", "tenant"]],
  ["externalKafka", ["brokerList", "securityProtocol", "mechanisms"]],
  ["externalEtcd", ["endpoints"]],
];
