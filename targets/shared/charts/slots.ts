/** Names in the charts: sections of the values, objects, labels and ports. */

import { isMilvus } from "../../../src/ir/queries.ts";
import type { Component } from "../../../src/ir/schema.ts";

/** The operator's field name for each Milvus role. The Helm chart's section names are derived from these. */
export const roleFields: Readonly<Record<string, string>> = {
  standalone: "standalone",
  proxy: "proxy",
  rootcoord: "rootCoord",
  datacoord: "dataCoord",
  querycoord: "queryCoord",
  indexcoord: "indexCoord",
  mixcoord: "mixCoord",
  querynode: "queryNode",
  datanode: "dataNode",
  indexnode: "indexNode",
  streamingnode: "streamingNode",
};

export type PulsarPart = "zookeeper" | "bookkeeper" | "broker";

const partsByRole: Readonly<Record<string, readonly PulsarPart[]>> = {
  zookeeper: ["zookeeper"],
  bookie: ["bookkeeper"],
  broker: ["broker"],
  standalone: ["zookeeper", "bookkeeper", "broker"],
};

/** The chart's processes that correspond to this Pulsar component. */
function pulsarParts({ role }: Component): readonly PulsarPart[] {
  return partsByRole[role] ?? [];
}

export type PulsarProcess = PulsarPart | "autorecovery" | "proxy";

/** Adds the two processes that only the charts have. They follow the settings of the bookies and of the brokers. */
export function withHelpers(parts: readonly PulsarPart[]): readonly PulsarProcess[] {
  const helpers = { zookeeper: [], bookkeeper: ["autorecovery"], broker: ["proxy"] } as const;
  return parts.flatMap((part) => [part, ...helpers[part]]);
}

/** The place of a component in the chart's values. */
export type Slot =
  /** A Milvus role. All roles have sections with the same keys. */
  | {
      readonly kind: "role";
      readonly section: string;
      readonly label: string;
      /** If the role has a Deployment for each group: the label that tells their pods apart. */
      readonly part?: { readonly key: string; readonly name: string };
    }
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

export function roleSection(role: string): string {
  return (roleFields[role] ?? role).replace(/Coord$/, "Coordinator");
}

/** The two Pulsar sub-charts, the older one first. */
export const pulsarSections = ["pulsar", "pulsarv3"] as const;

export type PulsarSection = (typeof pulsarSections)[number];

export function isPulsar({ product }: Component): boolean {
  return product === "pulsar";
}

const longestName = 63;

/** Name of a subchart's objects: `RELEASE-PART`, or just the release name if it already contains `part`. */
export function partName(release: string, part: string): string {
  return release.includes(part) ? cut(release) : cut(`${release}-${part}`);
}

function cut(name: string): string {
  return name.slice(0, longestName).replace(/-$/, "");
}

/** Ports of Pulsar's proxy, through which Milvus connects to the brokers. */
export const pulsarProxyPorts = [6650, 8080] as const;

/** The `component` labels of Pulsar's pods. */
export const pulsarLabels: Readonly<Record<PulsarProcess, string>> = {
  zookeeper: "zookeeper",
  bookkeeper: "bookie",
  broker: "broker",
  proxy: "proxy",
  autorecovery: "recovery",
};

/** Pulsar's Jobs. Their pods have only a `job-name` label. */
export const pulsarJobs = ["bookie-init", "pulsar-init"] as const;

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
