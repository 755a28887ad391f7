/** The part of a workload that query nodes map from their disks (`queryNode.mmap` in milvus.yaml). */

import type { Workload } from "../../model/schema.ts";
import { isTrue, type KeyValues } from "../keys/values.ts";
import { groupKeys } from "../milvus/groups.ts";
import { diskIndexes, indexKindOf } from "./indexes.ts";

export interface Mapped {
  /** The size of the mapped files, for one copy. */
  readonly diskBytes: number;
  /** The part of `Footprint.loadingBytes` that need not stay in memory. */
  readonly savedBytes: number;
}

/** Milvus loads the vectors beside these indexes, because they only have approximations. */
function lacksVectors({ name, parameters }: Workload["index"]): boolean {
  return (
    name === "ivf_sq8" || name === "ivf_rabitq" || (name === "scann" && !parameters["raw-data"])
  );
}

export function mappedOf(workload: Workload, values: KeyValues): Mapped {
  const { vectors, dimensions, scalarBytes, index } = workload;
  // `mmapEnabled` overrides the keys for each kind (milvus-io/milvus pkg/util/paramtable/component_param.go @2.6.16).
  const maps = (kind: string) =>
    [`mmap.${kind}`, "mmap.mmapEnabled", "mmapEnabled"].some((key) =>
      isTrue(values.get(`queryNode.${key}`)),
    );
  const size = indexKindOf(index.name)?.size({ vectors, dimensions, parameters: index.parameters });
  const ofIndex =
    maps("vectorIndex") && !diskIndexes.includes(index.name) ? (size?.memoryBytes ?? 0) : 0;
  const ofVectors = maps("vectorField") && lacksVectors(index) ? vectors * dimensions * 4 : 0;
  const ofScalars = maps("scalarField") ? vectors * scalarBytes : 0;
  return {
    diskBytes: ofIndex + ofVectors + ofScalars,
    savedBytes: ofIndex * 1.15 + ofScalars,
  };
}

/** How many times Milvus loads each collection, unless a client asks for another number. */
export function loadedCopies({ has, get }: KeyValues): number {
  const copies = has(groupKeys.replicas) ? Number(get(groupKeys.replicas)) : 1;
  return Number.isSafeInteger(copies) && copies > 1 ? copies : 1;
}

/** An estimate: with less than this share of the mapped data in the page cache, most searches wait for the disk. */
export const cachedShare = 0.25;

/** The share of a disk that data may fill: the default of `diskHighWatermarkRatio`. */
export const usableDisk = 0.8;
