/**
 * The memory and local disk that a release of Milvus needs to load one copy of the workloads. Source: milvus-io/milvus
 * internal/querynodev2/segments/segment_loader.go and internal/core/src/index/IndexFactory.cpp @2.6.11.
 */
import type { Workload } from "../../ir/schema.ts";
import { isTrue, type KeyValues } from "../keys/values.ts";
import { isAtLeast } from "../version.ts";
import { isOnDisk, rowSizeOf, vectorBytes } from "./indexes.ts";

export interface Load {
  /** The memory of all nodes together, at rest. */
  readonly heldBytes: number;
  /** The page cache for mapped indexes and scalars. Without it, the data loads, but most searches wait for the disk. */
  readonly cacheBytes: number;
  /** What the loader demands on top of `heldBytes`, on each node, while it loads the largest segment. */
  readonly segmentBytes: number;
  /** The local files of all nodes together. */
  readonly diskBytes: number;
  /** The same, if clients build their indexes with the parameters that take the most room. */
  readonly largestDiskBytes: number;
  /** The index files in the object store. */
  readonly indexBytes: number;
}

/** The loader refuses a segment above these shares of a node's memory and disk. */
export const loaderLimits = { memory: 0.9, disk: 0.95 } as const;

/** What a node at rest holds beside its data, whatever their amount. */
export const idleBytes = 128 * 2 ** 20;

/** A node that loads also has a batch of downloads (DEFAULT_FIELD_MAX_MEMORY_LIMIT in core/src/common/Consts.h). */
export const overheadBytes = idleBytes + 128 * 2 ** 20;

/** The row ID, the timestamp, the primary key and its index. */
const systemBytes = 40;

/** Smaller segments get no index. */
const unindexedRows = 1024;

/** An estimate: with less than this share of the mapped data in the page cache, most searches wait for the disk. */
export const cachedShare = 0.25;

/** Returns the memory limit that `nodes` nodes need in total. Each must have room for a whole segment. */
export function memoryFor({ heldBytes, segmentBytes }: Load, nodes: number): number {
  const dataBytes = Math.max(heldBytes, nodes * segmentBytes);
  return (dataBytes + nodes * (overheadBytes + segmentBytes)) / loaderLimits.memory;
}

/** Returns how much data a node with this memory limit can hold. 0 if one segment exceeds it. */
export function roomOfNode({ segmentBytes }: Load, limitBytes: number): number {
  const room = limitBytes * loaderLimits.memory - overheadBytes - segmentBytes;
  return room < segmentBytes ? 0 : room;
}

export function loadOf(workloads: readonly Workload[], version: string, values: KeyValues): Load {
  const loads = joinAlike(workloads).map((workload) =>
    combine(
      candidatesOf(workload).map((candidate) => indexLoadOf(candidate, version, values)),
      Math.max,
    ),
  );
  const segmentBytes = Math.max(0, ...loads.map((load) => load.segmentBytes));
  return { ...combine(loads, (a, b) => a + b), segmentBytes };
}

/** Joins the workloads that differ only in their name and amount, so that splitting one changes no size. */
export function joinAlike(workloads: readonly Workload[]): readonly Workload[] {
  const byShape = new Map<string, Workload>();
  for (const { name, vectors, collections = 0, queriesPerSecond, ...shape } of workloads) {
    const { parameters, ...index } = shape.index;
    const key = JSON.stringify([{ ...shape, index }, Object.entries(parameters).sort()]);
    const earlier = byShape.get(key);
    byShape.set(key, {
      ...shape,
      vectors: vectors + (earlier?.vectors ?? 0),
      collections: collections + (earlier?.collections ?? 0),
    });
  }
  return [...byShape.values()];
}

/** A workload that names no index must fit both HNSW and AUTOINDEX. */
function candidatesOf(workload: Workload): readonly Workload[] {
  const automatic = { ...workload, index: { name: "autoindex", parameters: {} } };
  return workload.index.isDefault ? [workload, automatic] : [workload];
}

function combine(loads: readonly Load[], join: (a: number, b: number) => number): Load {
  const of = (field: keyof Load): number => loads.reduce((sum, load) => join(sum, load[field]), 0);
  return {
    heldBytes: of("heldBytes"),
    cacheBytes: of("cacheBytes"),
    segmentBytes: of("segmentBytes"),
    diskBytes: of("diskBytes"),
    largestDiskBytes: of("largestDiskBytes"),
    indexBytes: of("indexBytes"),
  };
}

function indexLoadOf(workload: Workload, version: string, values: KeyValues): Load {
  const { vectors, scalarBytes } = workload;
  const { memory, disk = 0, largestDisk = disk, lacksVectors } = rowSizeOf(workload, version);
  const segmentRows = Math.min(vectors, maxSegmentBytes(values, workload) / rowBytes(workload));
  const index = indexMemoryOf(workload, version, segmentRows);
  const [files, largestFiles] = [vectors * disk, vectors * largestDisk];
  const raw = vectors * ((lacksVectors ? vectorBytes(workload) : 0) + sparseBytes(workload));
  const scalars = vectors * scalarBytes;

  const mappedIndex = isMapped(values, "vectorIndex") && !isOnDisk(workload) ? index : 0;
  const mapped = mappedIndex + (isMapped(values, "scalarField") ? scalars : 0);
  const mappedRaw = mapsRawVectors(version, values) ? raw : 0;
  const resident = index + scalars - mapped;

  // While a segment loads, it counts twice. An index on disk counts as a quarter of its files, and AISAQ hardly at all.
  const extra = files > 0 ? resident - index + largestFiles / (memory > 0 ? 4 : 1024) : resident;
  return {
    heldBytes: resident + raw - mappedRaw + vectors * systemBytes,
    cacheBytes: mapped * cachedShare,
    segmentBytes: vectors > 0 ? (extra * segmentRows) / vectors : 0,
    diskBytes: files + mapped + mappedRaw,
    largestDiskBytes: largestFiles + mapped + mappedRaw,
    indexBytes: files || index,
  };
}

/** Returns the memory of the dense and sparse indexes of all segments. */
function indexMemoryOf(workload: Workload, version: string, segmentRows: number): number {
  const { vectors } = workload;
  const { memory, clusters: [count, bytes] = [0, 0], segment = 0 } = rowSizeOf(workload, version);
  const collections = Math.min(workload.collections || 1, vectors / unindexedRows);
  const segments = Math.max(collections, vectors / (segmentRows || 1));

  // Knowhere lowers `nlist` until each cluster has 39 rows.
  const clusters = Math.min(segments * count, vectors / 39);
  const indexed = vectors * memory + clusters * bytes + segments * segment;
  const unindexed = collections * unindexedRows * vectorBytes(workload);
  return Math.max(indexed, unindexed) + vectors * (sparseBytes(workload) + bm25Bytes(workload));
}

/** Each non-zero value has a position and a float32. */
export function sparseBytes({ sparse = 0 }: Workload): number {
  return 8 * sparse;
}

/** English text has about one distinct term in 8 bytes. The index takes 6 bytes for each, and 4 for the row. */
export function bm25Bytes({ bm25, scalarBytes }: Workload): number {
  return bm25 ? (6 * scalarBytes) / 8 + 4 : 0;
}

/** The bytes of a row without an index. */
export function rowBytes(workload: Workload): number {
  return vectorBytes(workload) + sparseBytes(workload) + workload.scalarBytes;
}

export const segmentKeys = {
  memory: "dataCoord.segment.maxSize",
  disk: "dataCoord.segment.diskSegmentMaxSize",
} as const;

/** The size up to which compaction merges segments. A value that is unknown before the start counts as 1024 MiB. */
export function maxSegmentBytes(values: KeyValues, workload?: Workload): number {
  const key = workload && isOnDisk(workload) ? segmentKeys.disk : segmentKeys.memory;
  const mebibytes = Number(values.get(key));
  return (mebibytes > 0 && Number.isFinite(mebibytes) ? mebibytes : 1024) * 2 ** 20;
}

/** `mmapEnabled` overrides the keys for each kind (pkg/util/paramtable/component_param.go @2.6.16). */
export function isMapped(
  values: KeyValues,
  kind: "vectorIndex" | "vectorField" | "scalarField",
): boolean {
  const keys = [`mmap.${kind}`, "mmap.mmapEnabled", "mmapEnabled"];
  return keys.some((key) => isTrue(values.get(`queryNode.${key}`)));
}

/** Raw vectors beside an index reach the node when a client asks for them. Before 2.6, the chunk cache has them. */
function mapsRawVectors(version: string, values: KeyValues): boolean {
  if (isAtLeast(version, "2.6.0")) return isMapped(values, "vectorField");
  return isTrue(values.get("queryNode.mmap.chunkCache") ?? "true");
}

/** Tiered storage keeps only what fits, and fetches the rest. */
export function isTiered(values: KeyValues): boolean {
  return isTrue(values.get("queryNode.segcore.tieredStorage.evictionEnabled"));
}

/** Returns the memory to index the largest segment: its rows, and an index that may be as large. */
export function buildBytesOf(workloads: readonly Workload[], values: KeyValues): number {
  const segments = joinAlike(workloads).map((workload) =>
    Math.min(workload.vectors * rowBytes(workload), maxSegmentBytes(values, workload)),
  );
  return 2 * Math.max(0, ...segments);
}
