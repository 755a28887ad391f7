/** Decides which volume of a Compose project goes into which PVC when a cluster moves to Kubernetes manifests. */

import { uniqueBy } from "../../../../base/text/lists.ts";
import type { Comparison, StoreChange } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import type { Disk } from "../../../../view/view.ts";
import { type StoreStatefulSet, storeStatefulSetOf } from "./stores.ts";

/** The volumes of a store, and the StatefulSet that gets them. Both mount them at the same path. */
export interface VolumeTransfer {
  /** The first service becomes the first pod, and so on. */
  readonly services: readonly string[];
  readonly to: StoreStatefulSet;
  /** Set for an etcd with several members. Their files contain their old addresses, so a plain copy would not start. */
  readonly needsSnapshot: boolean;
}

/** Returns the transfers, or the reason why a volume can't be copied. */
export function planTransfers(
  comparison: Comparison,
): readonly VolumeTransfer[] | ProcedureObstacle {
  const attempts = comparison.kept
    .filter(({ before }) => before.disks.length > 0)
    .map((store) => planTransfer(comparison, store));
  const obstacle = attempts.find((attempt) => "reason" in attempt);
  if (obstacle) return obstacle;

  // The stores that are embedded in Milvus share one volume, which is copied only once.
  const transfers = attempts.flatMap((attempt) => ("reason" in attempt ? [] : attempt));
  return uniqueBy(transfers, ({ to }) => to.name);
}

function planTransfer(
  { before, after }: Comparison,
  { before: old, after: now }: StoreChange,
): VolumeTransfer | ProcedureObstacle {
  const to = storeStatefulSetOf(
    after.workloads.find(({ name }) => name === now.disks[0]?.workload),
  );
  const keepsItsPath = ({ kind, path, below: subfolder }: Disk) =>
    kind !== "none" && now.disks.some((disk) => disk.path === path && disk.below === subfolder);
  if (!to || !old.disks.every(keepsItsPath))
    return { reason: `${old.product} stores its files in a different path on Kubernetes` };

  const services = [...new Set(old.disks.map(({ workload }) => workload))];
  const isMounted = (service: string) =>
    before.workloads
      .find(({ name }) => name === service)
      ?.mounts.some(({ path }) => path === to.mount.path);
  if (services.length !== to.count || !services.every(isMounted))
    return { reason: `the ${old.product} volumes don't match its pods` };

  return { services, to, needsSnapshot: old.product === "etcd" && old.members > 1 };
}
