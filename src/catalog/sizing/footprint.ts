/** The totals from which Milvus' sizing tool derives the size of each role and store. */
import type { Workload } from "../../ir/schema.ts";
import type { Footprint, Sized } from "../catalog.ts";
import { findKey } from "../configuration.ts";
import { gibibyte as gib } from "../processes.ts";
import { estimateOf } from "./estimate.ts";
import { isOnDisk } from "./indexes.ts";
import { joinAlike, rowBytes, segmentKeys } from "./load.ts";

/** Formats bytes as GiB with one decimal, which is precise enough to compare a size with a threshold. */
export function formatGib(bytes: number): string {
  return `${Math.round((bytes / gib) * 10) / 10}Gi`;
}

export function sumOf(workloads: readonly Workload[], amount: (one: Workload) => number): number {
  return workloads.reduce((sum, workload) => sum + amount(workload), 0);
}

/** Size of vectors and scalars without an index (sizingToolCommon.ts, rawDataSize). */
export function rawBytes(workloads: readonly Workload[]): number {
  return sumOf(workloads, (workload) => workload.vectors * rowBytes(workload));
}

/** The factor that the tool puts on indexes and segments. */
export const toolMargin = 1.15;

/** The terms of `loadingBytes`. */
interface Terms {
  readonly indexBytes: number;
  readonly segmentsBytes: number;
  readonly scalarBytes: number;
}

/**
 * Estimates memory as (index + two segments) * 1.15 + scalars (sizingTool.ts, memoryAndDiskCalculator). On-disk indexes
 * omit the segments. Scalars count in full, because the program does not say whether they are memory-mapped.
 */
export function footprintOf(workloads: readonly Workload[], version: string): Footprint & Terms {
  const joined = joinAlike(workloads);
  const indexBytes = sumOf(joined, (workload) => estimateOf(workload, version).memoryBytes);
  const scalars = sumOf(joined, ({ vectors, scalarBytes }) => vectors * scalarBytes);
  const segmentMib = Number(findKey(version, segmentKeys.memory)?.key.default);
  const segmentsBytes = workloads.every(isOnDisk) ? 0 : 2 * segmentMib * 2 ** 20;

  const loadingBytes = (indexBytes + segmentsBytes) * toolMargin + scalars;
  return {
    indexBytes,
    segmentsBytes,
    scalarBytes: scalars,
    rawBytes: rawBytes(joined),
    loadingBytes,
    diskBytes: sumOf(joined, (workload) => estimateOf(workload, version).diskBytes),
    because: `${describeData(workloads)} need ${formatGib(loadingBytes)} of memory`,
  };
}

/** Returns the footprint for stores. Their claims must not shrink when an upgrade changes what AUTOINDEX builds. */
export function storeFootprintOf(workloads: readonly Workload[], version: string): Footprint {
  const steady = workloads.map((workload) =>
    workload.index.name === "autoindex"
      ? { ...workload, index: { name: "hnsw", parameters: { m: 18 } } }
      : workload,
  );
  return footprintOf(steady, version);
}

/** Such as `50M vectors of 768 dimensions with HNSW`, or `75M vectors in 2 workloads`. */
export function describeData(workloads: readonly Workload[]): string {
  const count = formatCount(sumOf(workloads, ({ vectors }) => vectors));
  const [workload] = workloads;
  if (workload === undefined || workloads.length > 1)
    return `${count} vectors in ${workloads.length} workloads`;

  const { dimensions, type, index } = workload;
  if (dimensions === 0) return `${count} sparse vectors`;
  const vectors = type === undefined ? "vectors" : `${type} vectors`;
  return `${count} ${vectors} of ${dimensions} dimensions with ${index.name.toUpperCase()}`;
}

/** `50M`, `1.5k`. */
export function formatCount(count: number): string {
  for (const [unit, size] of [["G", 1e9] as const, ["M", 1e6] as const, ["k", 1e3] as const])
    if (count >= size) return `${Math.round((count / size) * 10) / 10}${unit}`;
  return String(count);
}

/** Converts the Milvus sizing tool's unit, millions of 768-dimensional vectors, to bytes. */
export function millionsOf768(millions: number): number {
  return millions * 1e6 * 768 * 4;
}

/**
 * Builds the size of one dependency process. Callers take their numbers from `dependencyCalculator` in the Milvus
 * sizing tool, where "GB" means GiB.
 */
export function processSize(
  { rawBytes: raw }: Footprint,
  [cores, memoryGib, diskGib]: readonly [number, number, number],
): Sized {
  return {
    cpuMillicores: cores * 1000,
    memoryBytes: memoryGib * gib,
    diskBytes: diskGib * gib,
    because: `${formatGib(raw)} of raw data`,
  };
}

export function isAtLeastMillions({ rawBytes: raw }: Footprint, millions: number): boolean {
  return raw >= millionsOf768(millions);
}

/** What a member of each store gets in production, without a `workload`. */
export const smallestStoreSizes = {
  metadata: { cpuMillicores: 1000, memoryBytes: 2 * gib },
  objects: { cpuMillicores: 1000, memoryBytes: 4 * gib },
  queue: { cpuMillicores: 1000, memoryBytes: 4 * gib },
} as const;
