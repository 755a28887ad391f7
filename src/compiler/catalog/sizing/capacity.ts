/**
 * Calculates how many vectors fit into the memory and disks of a cluster, by the same rules that derive sizes from a
 * workload.
 */

import type { Deployment, Workload } from "../../model/schema.ts";
import { valuesByKey } from "../data-names.ts";
import { keyValues } from "../keys/values.ts";
import { diskOfNode, memoryOfNode, roomForCopy } from "./copies.ts";
import { diskNeedsOf } from "./disks.ts";
import { footprintOf, millionsOf768, smallestFootprint } from "./footprint.ts";
import { cachedShare, mappedOf } from "./mapped.ts";
import { standaloneLimits } from "./roles.ts";

export type Shape = Pick<Workload, "dimensions" | "index" | "scalarBytes">;

export const defaultShape: Shape = {
  dimensions: 768,
  index: { name: "hnsw", parameters: {} },
  scalarBytes: 0,
};

/** Returns undefined if the query node (or standalone) has no memory size, or the index has no sizing formula. */
export function vectorsThatFit(deployment: Deployment, shape: Shape): number | undefined {
  const [empty, full] = [0, 1e9].map((vectors) => needsOf(deployment, { ...shape, vectors }));
  const room = capacityOf(deployment, shape);
  if (empty === undefined || full === undefined || room === undefined) return undefined;
  // Resource use is linear in the number of vectors, so interpolate between the values for 0 and 1e9 vectors.
  const counts = room.map((bytes, index) => {
    const [least = 0, most = 0] = [empty[index], full[index]];
    return most === least ? Number.POSITIVE_INFINITY : ((bytes - least) / (most - least)) * 1e9;
  });
  return Math.max(0, Math.floor(Math.min(...counts)));
}

/** The bytes that a workload needs of each resource, in the same order as in `capacityOf`. */
function needsOf(deployment: Deployment, workload: Workload): number[] | undefined {
  const { milvusVersion } = deployment;
  const footprint = footprintOf(workload, milvusVersion);
  if (footprint === undefined) return undefined;
  const { rawBytes, loadingBytes, diskBytes } = footprint;
  const mapped = mappedOf(workload, keyValues(milvusVersion, valuesByKey(deployment)));
  const memory = loadingBytes - mapped.savedBytes * (1 - cachedShare);
  const stored = diskNeedsOf(deployment, footprint).map(({ neededBytes }) => neededBytes);
  return [memory, diskBytes + mapped.diskBytes, ...stored, rawBytes];
}

/**
 * Returns the capacities in bytes: the memory and the disk of the smallest copy, the disks of the stores, and the raw
 * data limit of a standalone.
 */
function capacityOf(deployment: Deployment, shape: Shape) {
  const { mode } = deployment;
  const memory = roomForCopy(deployment, memoryOfNode)?.bytes;
  const disk = roomForCopy(deployment, diskOfNode)?.bytes;
  if (memory === undefined || disk === undefined || !Number.isFinite(memory)) return undefined;

  return [
    memory,
    disk,
    ...diskNeedsOf(deployment, smallestFootprint).map(({ usableBytes }) => usableBytes),
    mode === "standalone"
      ? millionsOf768(standaloneLimits(shape).largest)
      : Number.POSITIVE_INFINITY,
  ];
}
