/**
 * The estimate of Milvus' sizing tool for an index (milvus-io/milvus.io src/utils/sizingTool.ts). Clusters and their
 * claims have sizes that follow from it, so it must not change. README.md says how it works with load.ts.
 */
import type { Workload } from "../../ir/schema.ts";
import type { KeyValues } from "../keys/values.ts";
import { indexKindOf, isOnDisk, rowSizeOf, vectorBytes } from "./indexes.ts";
import { bm25Bytes, isMapped, sparseBytes } from "./load.ts";

export interface Estimate {
  readonly memoryBytes: number;
  readonly diskBytes: number;
  /** The raw vectors that Milvus keeps beside the index. */
  readonly besideBytes: number;
}

/** Returns undefined for the indexes and types of vectors that the tool lacks. */
function toolEstimateOf(workload: Workload): Partial<Estimate> | undefined {
  const { vectors, dimensions, type = "float32", index } = workload;
  if (type !== "float32" || dimensions === 0) return undefined;

  const parameter = (name: string, usual: number): number =>
    Number(index.parameters[name] ?? usual);
  const raw = vectors * 4 * dimensions;
  const centres = parameter("nlist", 128) * 4 * dimensions;
  const links = parameter("max-degree", 56) / dimensions;

  switch (indexKindOf(index.name)?.name) {
    case "flat":
      return { memoryBytes: raw };
    case "ivf_flat":
      return { memoryBytes: raw + centres };
    case "ivf_sq8":
      return { memoryBytes: raw / 4 + centres, besideBytes: raw };
    case "ivf_rabitq":
      return { memoryBytes: (raw * (1 + parameter("refine", 0))) / 32 + centres, besideBytes: raw };
    case "scann":
      return parameter("raw-data", 0)
        ? { memoryBytes: (raw * 9) / 8 }
        : { memoryBytes: raw / 8, besideBytes: raw };
    case "hnsw":
      return { memoryBytes: raw * (1 + (2 * parameter("m", 30)) / dimensions) };
    case "diskann":
      return { memoryBytes: raw / 4, diskBytes: raw * (1 + links) };
    case "aisaq":
      return { memoryBytes: 16 * 2 ** 20, diskBytes: raw * (1 + 56 * 0.125 + links) };
    default:
      return undefined;
  }
}

/** Whether the tool can describe all of the workload. */
export function isKnownToTool(workload: Workload): boolean {
  return toolEstimateOf(workload) !== undefined && !workload.sparse && !workload.bm25;
}

/** Returns the tool's estimate. What the tool lacks counts with its bytes per row. */
export function estimateOf(workload: Workload, version: string): Estimate {
  const { vectors } = workload;
  const { memory, disk = 0, largestDisk = disk, lacksVectors } = rowSizeOf(workload, version);
  const dense = toolEstimateOf(workload) ?? {
    memoryBytes: vectors * memory,
    diskBytes: vectors * largestDisk,
    besideBytes: lacksVectors ? vectors * vectorBytes(workload) : 0,
  };

  const { memoryBytes = 0, diskBytes = 0, besideBytes = 0 } = dense;
  const sparse = vectors * sparseBytes(workload);
  return {
    memoryBytes: memoryBytes + sparse + vectors * bm25Bytes(workload),
    diskBytes,
    besideBytes: besideBytes + sparse,
  };
}

/** Returns the files that query nodes map from their disks by this estimate (`queryNode.mmap` in milvus.yaml). */
export function mappedBytesOf(workload: Workload, version: string, values: KeyValues): number {
  const { memoryBytes, besideBytes } = estimateOf(workload, version);
  const index = isMapped(values, "vectorIndex") && !isOnDisk(workload) ? memoryBytes : 0;
  const beside = isMapped(values, "vectorField") ? besideBytes : 0;
  const scalars = isMapped(values, "scalarField") ? workload.vectors * workload.scalarBytes : 0;
  return index + beside + scalars;
}
