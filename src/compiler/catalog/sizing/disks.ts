/**
 * What a workload puts on the disks of the stores. The sizes that `workload` derives follow Milvus' sizing tool, and
 * can be smaller. They must stay so, because Kubernetes refuses to change the claim template of a running store.
 */
import { dependencyOf, totalBytes } from "../../model/queries.ts";
import type { Component, Deployment, Workload } from "../../model/schema.ts";
import { garbageShare } from "../components/seaweedfs.ts";
import { parityOf } from "../stores/object-stores.ts";
import { journalFileBytes } from "../stores/pulsar-processes.ts";
import { findBroker } from "../stores/retention.ts";
import { valuesOf } from "./copies.ts";
import { storeFootprintOf } from "./footprint.ts";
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
  const { milvusVersion } = deployment;
  const { rawBytes, loadingBytes, diskBytes } = storeFootprintOf(workloads, milvusVersion);
  const { indexBytes } = loadOf(workloads, milvusVersion, valuesOf(deployment));
  const index = Math.max(indexBytes, loadingBytes + diskBytes);

  return [objectNeed(deployment, rawBytes, index), queueNeed(deployment, rawBytes)].filter(
    (need) => need !== undefined,
  );
}

function objectNeed(deployment: Deployment, rawBytes: number, index: number): DiskNeed | undefined {
  const { product } = dependencyOf(deployment, "objects");
  const isLocal = product === "local";
  const component = deployment.components.find((candidate) =>
    isLocal ? candidate.name === "standalone" : candidate.product === product,
  );
  if (component === undefined) return undefined;

  const queue = dependencyOf(deployment, "queue").product;
  const holdsLog = queue === "woodpecker" || (isLocal && queue === "rocksmq");
  const parts = {
    rows: rawBytes,
    index,
    // Compaction writes the rows again, and the old files stay for hours (`dataCoord.gc.dropTolerance`).
    compaction: rawBytes,
    // Both logs keep each insert for three days.
    "the queue's log": holdsLog ? rawBytes : 0,
  };
  const garbage = product === "seaweedfs" ? (sumOf(parts) * garbageShare) / (1 - garbageShare) : 0;

  const dataDisks = isLocal ? 1 : component.count - parityOf(component.count);
  return needOf("objects", component, dataDisks, { ...parts, "deleted objects": garbage });
}

/** A collection has one topic by default, so further members may take none of its messages. */
function queueNeed(deployment: Deployment, rawBytes: number): DiskNeed | undefined {
  const holder =
    deployment.components.find(({ role }) => role === "bookie") ?? findBroker(deployment);
  if (holder === undefined) return undefined;

  // Pulsar spreads even one topic, with two copies of each entry.
  const dataDisks = holder.role === "bookie" ? holder.count / 2 : 1;
  return needOf("queue", holder, dataDisks, {
    "writing all the data once": rawBytes,
    "writing it a second time": rawBytes,
    "the journal": holder.role === "standalone" ? journalFileBytes : 0,
  });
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
