/** Values of the Pulsar charts. They always run separate processes, with a proxy for the brokers. */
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

/** Processes in the chart for a component of Pulsar. */
export function pulsarParts({ role }: Component): readonly PulsarPart[] {
  return partsByRole[role] ?? [];
}

/** Keys of the chart values that each have a separate image. */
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
 * Volumes of a process. Brokers have none, and the volume of a bookie is divided into journal and ledgers. `smallest`
 * is the size of ZooKeeper's volume in GiB if the program has none for it.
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
    // One part in five is for the journal, because its data is deleted after it is written to ledgers.
    const journal = Math.max(1, Math.floor(total / 5));
    return { persistence, journal: volume(journal), ledgers: volume(total - journal) };
  }
  const total = Math.max(smallest, Math.floor(bytes / gibibyte));
  // If all processes share the volume, one part in four is for ZooKeeper, which stores only metadata.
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

/** Whether a setting belongs to this process. */
function concerns(part: PulsarPart, key: string): boolean {
  const isFrame = key.startsWith("netty");
  if (key === "PULSAR_MEM") return true;
  return part === "bookkeeper" ? isFrame : part === "broker" && !isFrame;
}
