/** What a workload puts on the disks of the stores, and the disks that milvusc derives from that. */
import { dependencyOf, totalBytes } from "../../ir/queries.ts";
import type { Component, Deployment, Workload } from "../../ir/schema.ts";
import type { Footprint, Product, Sized } from "../catalog.ts";
import { garbageShare } from "../components/seaweedfs.ts";
import { type KeyValues, keyValues } from "../keys/values.ts";
import type { Mode } from "../lines.ts";
import { gibibyte } from "../processes.ts";
import { parityOf } from "../stores/object-stores.ts";
import { journalFileBytes } from "../stores/pulsar-processes.ts";
import { findBroker } from "../stores/retention.ts";
import { valuesOf } from "./copies.ts";
import { formatGib, storeFootprintOf } from "./footprint.ts";
import { quantizedAutoindexSince } from "./indexes.ts";
import { loadOf } from "./load.ts";

export interface DiskNeed {
  readonly store: "objects" | "queue";
  readonly component: Component;
  /** How many of the members' disks are left after parity or copies. */
  readonly dataDisks: number;
  readonly usableBytes: number;
  readonly neededBytes: number;
  /** The bytes by what they are for. */
  readonly parts: Readonly<Record<string, number>>;
}

/** Returns the need of the object store and of the queue, unless they are external. */
export function diskNeedsOf(
  deployment: Deployment,
  workloads: readonly Workload[],
): readonly DiskNeed[] {
  const data = storedDataOf(workloads, deployment.milvusVersion, valuesOf(deployment));
  return [objectNeed(deployment, data), queueNeed(deployment, data)].filter(
    (need) => need !== undefined,
  );
}

interface StoredData {
  readonly rawBytes: number;
  readonly indexBytes: number;
}

function storedDataOf(
  workloads: readonly Workload[],
  version: string,
  values: KeyValues,
): StoredData {
  const { rawBytes, loadingBytes, diskBytes } = storeFootprintOf(workloads, version);
  const { indexBytes } = loadOf(workloads, version, values);
  return { rawBytes, indexBytes: Math.max(indexBytes, loadingBytes + diskBytes) };
}

/** One release from each side of the change to what AUTOINDEX builds. */
const referenceVersions = ["2.5.27", quantizedAutoindexSince];

/**
 * Returns the disk that each replica of an object store or a queue needs. `local` stands for a standalone instance
 * that keeps the objects itself. Kubernetes refuses to change the claim of a running store, so an upgrade of Milvus, a
 * key, another queue or further bookies must not change the result.
 */
export function leastDiskOf(
  workloads: readonly Workload[],
  { name, kind }: Pick<Product, "name" | "kind">,
  count: number,
): number {
  const all = referenceVersions.map((version) =>
    storedDataOf(workloads, version, keyValues(version, new Map())),
  );
  const data = {
    rawBytes: Math.max(...all.map(({ rawBytes }) => rawBytes)),
    indexBytes: Math.max(...all.map(({ indexBytes }) => indexBytes)),
  };

  if (kind === "objects")
    return sumOf(objectParts(name, data, true)) / (name === "local" ? 1 : count - parityOf(count));
  if (name === "kafka") return sumOf(queueParts(data, false));
  if (name !== "pulsar") return 0;
  return count === 1
    ? sumOf(queueParts(data, true))
    : sumOf(queueParts(data, false)) / (Math.min(count, 3) / 2);
}

/** Returns what Milvus' sizing tool recommends for a store. It doesn't cover the queue of a standalone instance. */
export function estimateStore(
  { kind, sizeFor }: Product,
  footprint: Footprint,
  mode: Mode,
): Sized | undefined {
  return mode === "standalone" && kind === "queue" ? undefined : sizeFor?.(footprint, mode);
}

/** Returns the size with a disk of at least `leastBytes`. `usualBytes` is the disk that it has if it names none. */
export function withLeastDisk(
  size: Sized | undefined,
  usualBytes: number | undefined,
  leastBytes: number,
): (Partial<Sized> & Pick<Sized, "because">) | undefined {
  if (leastBytes <= (size?.diskBytes ?? usualBytes ?? Number.POSITIVE_INFINITY)) return size;

  const need = `the first load needs ${formatGib(leastBytes)} on each disk`;
  const diskBytes = Math.ceil(leastBytes / gibibyte) * gibibyte;
  return { ...size, diskBytes, because: size ? `${size.because}; ${need}` : need };
}

function objectNeed(deployment: Deployment, data: StoredData): DiskNeed | undefined {
  const { product } = dependencyOf(deployment, "objects");
  const isLocal = product === "local";
  const component = deployment.components.find((candidate) =>
    isLocal ? candidate.name === "standalone" : candidate.product === product,
  );
  if (component === undefined) return undefined;

  const queue = dependencyOf(deployment, "queue").product;
  const holdsLog = queue === "woodpecker" || (isLocal && queue === "rocksmq");
  const dataDisks = isLocal ? 1 : component.count - parityOf(component.count);
  return needOf("objects", component, dataDisks, objectParts(product, data, holdsLog));
}

function objectParts(
  product: string,
  { rawBytes, indexBytes }: StoredData,
  holdsLog: boolean,
): DiskNeed["parts"] {
  const parts = {
    rows: rawBytes,
    index: indexBytes,
    // Compaction writes the rows again, and the old files stay for hours (`dataCoord.gc.dropTolerance`).
    compaction: rawBytes,
    // Both logs keep each insert for three days.
    "the queue's log": holdsLog ? rawBytes : 0,
  };
  const garbage = product === "seaweedfs" ? (sumOf(parts) * garbageShare) / (1 - garbageShare) : 0;
  return { ...parts, "deleted objects": garbage };
}

/** A collection has one topic by default, so further members may take none of its messages. */
function queueNeed(deployment: Deployment, data: StoredData): DiskNeed | undefined {
  const holder =
    deployment.components.find(({ role }) => role === "bookie") ?? findBroker(deployment);
  if (holder === undefined) return undefined;

  // Pulsar spreads even one topic, with two copies of each entry.
  const dataDisks = holder.role === "bookie" ? holder.count / 2 : 1;
  return needOf("queue", holder, dataDisks, queueParts(data, holder.role === "standalone"));
}

function queueParts({ rawBytes }: StoredData, holdsJournal: boolean): DiskNeed["parts"] {
  return {
    "writing all the data once": rawBytes,
    "writing it a second time": rawBytes,
    "the journal": holdsJournal ? journalFileBytes : 0,
  };
}

function needOf(
  store: DiskNeed["store"],
  component: Component,
  dataDisks: number,
  parts: DiskNeed["parts"],
): DiskNeed {
  const usableBytes = dataDisks * totalBytes(component.volumes);
  return { store, component, dataDisks, usableBytes, neededBytes: sumOf(parts), parts };
}

function sumOf(parts: DiskNeed["parts"]): number {
  return Object.values(parts).reduce((sum, bytes) => sum + bytes, 0);
}
