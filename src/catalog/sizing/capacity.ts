/**
 * Calculates how many vectors fit into the memory and disks of a cluster, by the same rules that derive sizes from a
 * workload.
 */

import type { Deployment, Workload } from "../../ir/schema.ts";
import { diskOfNode, memoryOfNode, roomForCopy, valuesOf } from "./copies.ts";
import { diskNeedsOf } from "./disks.ts";
import { loaderLimits, loadOf, memoryFor } from "./load.ts";
import { scaleOf } from "./roles.ts";

export type Shape = Omit<Workload, "name" | "vectors" | "collections" | "queriesPerSecond">;

export const defaultShape: Shape = {
  dimensions: 768,
  index: { name: "hnsw", parameters: {} },
  scalarBytes: 0,
};

/**
 * Returns how many vectors fit, if all workloads grow alike. Undefined if the query node (or standalone) has no memory
 * size.
 */
export function vectorsThatFit(
  deployment: Deployment,
  mix: readonly (Shape & { readonly vectors?: number })[],
): number | undefined {
  if (!Number.isFinite(roomForCopy(deployment, memoryOfNode)?.bytes)) return undefined;

  const total = mix.reduce((sum, { vectors = 1 }) => sum + vectors, 0);
  const scaledTo = (all: number): readonly Workload[] =>
    mix.map(({ vectors = 1, ...shape }) => ({ ...shape, vectors: (all * vectors) / total }));

  // More vectors never need less, so halving finds the largest number.
  let [fitting, excessive] = [0, 2 ** 44];
  while (excessive - fitting > 1) {
    const vectors = (fitting + excessive) / 2;
    if (fits(deployment, scaledTo(vectors))) fitting = vectors;
    else excessive = vectors;
  }
  return fitting;
}

function fits(deployment: Deployment, workloads: readonly Workload[]): boolean {
  const load = loadOf(workloads, deployment.milvusVersion, valuesOf(deployment));
  const memory = roomForCopy(deployment, memoryOfNode);
  const disk = roomForCopy(deployment, diskOfNode);
  if (memory === undefined || disk === undefined) return false;

  return (
    memoryFor(load, memory.nodes) + load.cacheBytes <= memory.bytes &&
    load.diskBytes <= disk.bytes * loaderLimits.disk &&
    diskNeedsOf(deployment, workloads).every((need) => need.neededBytes <= need.usableBytes) &&
    (deployment.mode !== "standalone" || scaleOf(workloads).standalone !== "is-too-small")
  );
}
