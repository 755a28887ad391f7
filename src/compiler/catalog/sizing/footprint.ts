/** Calculates the total memory and disk that a workload needs. */
import type { Workload } from "../../model/schema.ts";
import type { Footprint, Sized } from "../catalog.ts";
import { findKey } from "../configuration.ts";
import { gibibyte as gib } from "../processes.ts";
import { diskIndexes, indexKindOf } from "./indexes.ts";

/** Formats bytes as GiB with one decimal, which is precise enough to compare a size with a threshold. */
export function formatGib(bytes: number): string {
  return `${Math.round((bytes / gib) * 10) / 10}Gi`;
}

/** Size of vectors and scalars without an index: 4 bytes for each dimension (sizingToolCommon.ts, rawDataSize). */
export function rawBytes({ vectors, dimensions, scalarBytes }: Workload): number {
  return vectors * (4 * dimensions + scalarBytes);
}

/**
 * Estimates memory as (index + two segments) * 1.15 + scalars (sizingTool.ts, memoryAndDiskCalculator). On-disk indexes
 * omit the segments. Scalars count in full, because the program does not say whether they are memory-mapped.
 */
export function footprintOf(workload: Workload, version: string): Footprint | undefined {
  const { vectors, dimensions, scalarBytes, index } = workload;
  const kind = indexKindOf(index.name);
  if (kind === undefined) return undefined;
  const { memoryBytes, diskBytes } = kind.size({
    vectors,
    dimensions,
    parameters: index.parameters,
  });
  const segmentMib = Number(findKey(version, "dataCoord.segment.maxSize")?.key.default);
  const segments = diskIndexes.includes(kind.name) ? 0 : 2 * segmentMib;
  const loadingBytes = (memoryBytes + segments * 2 ** 20) * 1.15 + vectors * scalarBytes;
  const what = `${formatCount(vectors)} vectors of ${dimensions} dimensions with ${kind.name.toUpperCase()}`;
  return {
    rawBytes: rawBytes(workload),
    loadingBytes,
    diskBytes,
    because: `${what} need ${formatGib(loadingBytes)} of memory`,
  };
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

export const smallestFootprint: Footprint = {
  rawBytes: 0,
  loadingBytes: 0,
  diskBytes: 0,
  because: "the smallest workload",
};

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
