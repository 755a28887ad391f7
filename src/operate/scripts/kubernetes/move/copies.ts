/** Decides what a migration within one namespace copies. The printed plan and the stages both start from this. */

import { unusedDisks } from "../../../../review/changes/kinds/data.ts";
import type { Comparison } from "../../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../../review/changes/platform.ts";
import { changedPvcs, keptPvcs, type Pvc } from "../../../../review/changes/procedures/pvcs.ts";
import type { Mount } from "../../../../view/view.ts";
import { planStoreMove, type StoreMove } from "./stores.ts";

export interface PlannedCopies {
  /** The stores that get other replicas or another product. */
  readonly stores: readonly StoreMove[];
  /** The other PVCs that get another size or storage class. */
  readonly pvcs: readonly Pvc[];
  /**
   * Set if the old and the new files have the same stores and PVCs. The change may have been built earlier without
   * being applied, so the migration compares all of them with the running cluster.
   */
  readonly comparesWithCluster: boolean;
}

/** Returns the copies, or the reason why only a backup can move the data. */
export function planCopies(comparison: Comparison): PlannedCopies | ProcedureObstacle {
  const { before, after, changedStores, kept, isOtherInstallation } = comparison;
  if (isOtherInstallation) return { reason: "the cluster's namespace or name changes" };
  if (before.folder !== after.folder) return { reason: "the output folder changes" };
  if (kept.flatMap(unusedDisks).length > 0)
    return { reason: "a data store would use different PVCs" };

  const changed = changedPvcs(comparison);
  const comparesWithCluster = changedStores.length + changed.length === 0;
  const attempts = (comparesWithCluster ? kept : changedStores).map((change) =>
    planStoreMove(comparison, change),
  );
  const obstacle = attempts.find((attempt) => "reason" in attempt);
  if (obstacle && !comparesWithCluster) return obstacle;

  const stores = attempts.flatMap((attempt) => ("reason" in attempt ? [] : attempt));
  const pvcs = comparesWithCluster ? keptPvcs(comparison) : changed;
  if (stores.length + pvcs.length === 0) return { reason: "the cluster has no PVCs" };

  // A store whose number of replicas changes gets new PVCs anyway, so its PVCs are not copied a second time.
  const replaced = listReplacedClaims(comparison);
  return { stores, pvcs: pvcs.filter(({ name }) => !replaced.includes(name)), comparesWithCluster };
}

/** Returns the PVC names, without the pod's number, of the stores that get other replicas or another product. */
export function listReplacedClaims({ changedStores }: Comparison): readonly string[] {
  return changedStores.flatMap(({ before }) => before.disks.map(({ source }) => source.text));
}

/** Returns a line for each copy. */
export function describeCopies({ stores, pvcs }: PlannedCopies): readonly string[] {
  const disk = ({ size, storageClass }: Mount): string =>
    `${size?.text} (${storageClass ? `storage class ${storageClass.text}` : "default storage class"})`;
  return [
    ...stores.map(({ summary }) => summary),
    ...pvcs.map(({ name, before, after }) => `PVC ${name}: from ${disk(before)} to ${disk(after)}`),
  ];
}
