/** Values for the Pulsar charts, which always run ZooKeeper, bookies, brokers and a proxy as separate pods. */
import { formatBytes } from "../../model/quantity.ts";
import { totalBytes } from "../../model/queries.ts";
import type { Component } from "../../model/schema.ts";
import { nonEmpty, type Yaml } from "../artifact.ts";
import { splitImage } from "./charts.ts";
import type { Layout } from "./layout.ts";
import { knownText } from "./text.ts";

export type PulsarPart = "zookeeper" | "bookkeeper" | "broker";

const partsByRole: Readonly<Record<string, readonly PulsarPart[]>> = {
  zookeeper: ["zookeeper"],
  bookie: ["bookkeeper"],
  broker: ["broker"],
  standalone: ["zookeeper", "bookkeeper", "broker"],
};

/** The chart's processes that correspond to this Pulsar component. */
export function pulsarParts({ role }: Component): readonly PulsarPart[] {
  return partsByRole[role] ?? [];
}

/** Keys under `images` in the chart's values, one per process. */
const imageKeys = ["zookeeper", "bookie", "autorecovery", "broker", "proxy"] as const;

export function pulsarImages({ image }: Component, { options }: Layout) {
  return {
    images: {
      ...Object.fromEntries(imageKeys.map((name) => [name, splitImage(image)])),
      imagePullSecrets: nonEmpty(options.pullSecrets),
    },
    pulsar_metadata: { image: splitImage(image) },
  };
}

const gibibyte = 2 ** 30;

/**
 * Volume values for a Pulsar process. A bookie's disk is split into journal and ledgers.
 * `smallest` is the minimum disk size, in GiB, from which ZooKeeper's volume is calculated.
 */
export function pulsarVolumes(
  part: PulsarPart,
  component: Component,
  { options }: Layout,
  smallest: number,
) {
  if (part === "broker") return undefined;
  const bytes = totalBytes(component.volumes.filter(({ persistent }) => persistent));
  const persistence = bytes > 0;
  const volume = (gibibytes: number) => ({
    size: formatBytes(Math.max(1, Math.floor(gibibytes)) * gibibyte),
    storageClassName: options.storageClass,
  });
  if (part === "bookkeeper") {
    const total = Math.max(2, Math.floor(bytes / gibibyte));
    // The journal gets only a fifth, because its entries are deleted once they are written to the ledgers.
    const journal = Math.max(1, Math.floor(total / 5));
    return { persistence, journal: volume(journal), ledgers: volume(total - journal) };
  }
  const total = Math.max(smallest, Math.floor(bytes / gibibyte));
  // ZooKeeper stores only metadata, so it gets a quarter of a standalone Pulsar's disk size.
  return { persistence, data: volume(pulsarParts(component).length > 1 ? total / 4 : total) };
}

/** Settings that the chart's ConfigMaps already contain: writing them again would create duplicates. */
const ownSettings: readonly string[] = [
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

const quorums = [
  "managedLedgerDefaultEnsembleSize",
  "managedLedgerDefaultWriteQuorum",
  "managedLedgerDefaultAckQuorum",
];

/** Settings for Pulsar's configuration files, without addresses, which the chart sets. */
export function pulsarSettings(part: PulsarPart, component: Component): Yaml {
  const isWhole = pulsarParts(component).length > 1;
  const own = new Map<string, Yaml>();
  for (const { name, value } of component.variables) {
    const text = knownText(value);
    if (text === undefined || ownSettings.includes(name)) continue;
    const key = isWhole ? name.replace(/^PULSAR_PREFIX_/, "") : name;
    if (!isWhole || concerns(part, key)) own.set(key, text);
  }
  if (part === "broker")
    for (const key of quorums)
      if (!own.has(key)) own.set(key, String(Math.min(2, component.count)));
  return nonEmpty(own);
}

/** Whether a setting of standalone Pulsar applies to this process of the chart. */
function concerns(part: PulsarPart, key: string): boolean {
  const isFrame = key.startsWith("netty");
  if (key === "PULSAR_MEM") return true;
  return part === "bookkeeper" ? isFrame : part === "broker" && !isFrame;
}
