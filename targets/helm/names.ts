/** Names in the chart: sections of the values, objects and labels. */

import type { Chart } from "../../src/catalog/charts/index.ts";
import type { Component } from "../../src/ir/schema.ts";
import {
  isPulsar,
  type PulsarSection,
  partName,
  pulsarSections,
  roleFields,
  roleSection,
} from "../shared/charts/slots.ts";

/** Sections of Milvus roles, switched on by `enabled` or `streaming.enabled`. */
export const roleSections: readonly string[] = Object.keys(roleFields).map(roleSection);
/** The section of a standalone Milvus. It has no `enabled`: it is used if `cluster.enabled` is false. */
export const standaloneSection = "standalone";
export const streamingSection = "streamingNode";
export const metadataSection = "etcd";
export const objectSection = "minio";
export const consoleSection = "attu";

/**
 * Picks the Pulsar subchart. A cluster with a Pulsar 2 image stays on the older subchart, because the newer one uses
 * different volumes (milvus-io/web-content v2.6.x/site/en/adminGuide/use-pulsar-v2.md).
 */
export function pulsarSection(chart: Chart, components: readonly Component[]): PulsarSection {
  const [older, newer] = pulsarSections;
  const isOld = components.some((one) => isPulsar(one) && /:2\.\d[^:/]*$/.test(one.image));
  return chart.reads(newer, "enabled") && !isOld ? newer : older;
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

/** Longest name of a Helm release. */
export const longestRelease = 53;

/** The prefix of the chart's object names, as in `milvus.fullname` (templates/_helpers.tpl). */
export function fullName(release: string, name = "milvus"): string {
  return partName(release, name);
}

/** Storage types of Woodpecker inside Milvus: the object store or the local disk. */
export const logStorage = { objects: "minio", disk: "local" } as const;
