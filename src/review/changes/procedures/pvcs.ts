/**
 * Kubernetes refuses to shrink a PersistentVolumeClaim (PVC), or to change its storage class. This file finds such
 * changes, and offers a script that makes them by copying the data into new PVCs.
 */

import { uniqueBy } from "../../../base/text/lists.ts";
import { parseQuantity } from "../../../ir/quantity.ts";
import { isSameResolved } from "../../../view/value.ts";
import type { Mount, Workload } from "../../../view/view.ts";
import { canApply } from "../installers.ts";
import type { Change } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { buildCommand, type Rebuild } from "../shell.ts";
import type { Step } from "../step.ts";
import { isOnlyAbout } from "../subject.ts";
import { isStep, moveFor } from "./procedure.ts";

export interface Pvc {
  /**
   * The name without the number of a StatefulSet's pod: `data-etcd` stands for `data-etcd-0`, `data-etcd-1` and so on.
   */
  readonly name: string;
  readonly workload: string;
  /** Whether a chart or the operator creates the PVC directly, and not through the template of a StatefulSet. */
  readonly isInstalled: boolean;
  readonly before: Mount;
  readonly after: Mount;
}

/** The PVCs that both the old and the new files create. There are none if the target, namespace or release changes. */
export function keptPvcs({ before, after, isOtherInstallation }: Comparison): readonly Pvc[] {
  const pvcsOf = (workload: Workload | undefined) =>
    workload?.mounts.filter(
      ({ kind, isExternal, size }) => kind === "claim" && !isExternal && size,
    );
  const all = (isOtherInstallation ? [] : before.workloads).flatMap((old) => {
    const later = pvcsOf(after.workloads.find(({ name }) => name === old.name));
    return (pvcsOf(old) ?? []).flatMap((mount) => {
      const now = later?.find(({ source }) => isSameResolved(source, mount.source));
      const isInstalled = old.isInstalled === true && old.count === 1 && old.product !== "etcd";
      const name = mount.source.text;
      return now ? { name, workload: old.name, isInstalled, before: mount, after: now } : [];
    });
  });
  return uniqueBy(all, ({ name }) => name);
}

function growthOf({ before, after }: Pvc): number {
  const [old = 0, now = 0] = [before, after].map(({ size }) => parseQuantity(size?.text));
  return now - old;
}

function needsCopy(pvc: Pvc): boolean {
  return growthOf(pvc) < 0 || !isSameResolved(pvc.before.storageClass, pvc.after.storageClass);
}

export function changedPvcs(comparison: Comparison): readonly Pvc[] {
  return keptPvcs(comparison).filter((pvc) => needsCopy(pvc) || growthOf(pvc) > 0);
}

export interface PvcProcedure {
  readonly changes: readonly Change[];
  readonly procedure?: Step | undefined;
  /**
   * Set if the old and the new files are the same. The user may have built them without replacing the PVCs, so this
   * step brings the running PVCs in line with the files.
   */
  readonly catchUp?: Step | undefined;
  /** Set if PVCs only grow. They need a copy only if their class cannot expand them, so `--script` must ask for it. */
  readonly onRequest?: Step | undefined;
}

/**
 * Returns the procedure that replaces the PVCs, if any need a copy. It also returns `changes`, in which the help of
 * each refused change of those PVCs now points to the procedure.
 */
export function pvcProcedure(
  comparison: Comparison,
  changes: readonly Change[],
  rebuild: Rebuild,
  platform: Platform,
): PvcProcedure {
  const replaced = keptPvcs(comparison).filter(needsCopy);
  if (changes.length === 0 && keptPvcs(comparison).length > 0) {
    const catchUp = moveFor(comparison, rebuild, platform);
    return isStep(catchUp) ? { changes, catchUp } : { changes };
  }
  // No script is offered while data is at risk, because the script replaces the files without checking for that.
  if (changedPvcs(comparison).length === 0 || changes.some(({ rank }) => rank === "data"))
    return { changes };
  const procedure = moveFor(comparison, rebuild, platform);
  if (!isStep(procedure)) return { changes };
  if (replaced.length === 0)
    return procedure.script ? { changes, onRequest: procedure } : { changes };
  const { files, options, out } = rebuild;
  const build = buildCommand(files, { ...options, out: [out], script: ["move.sh"] });
  const mover = procedure.worksWithApply
    ? "`milvusc apply --move`"
    : `The script that \`${build}\` writes`;
  const how = procedure.script
    ? `Don't apply the files yourself. ${mover} copies the data into new PVCs.`
    : `${procedure.title} ${procedure.commands.join(" ").replaceAll("# ", "")}`;
  const namesClass = replaced.every((pvc) => growthOf(pvc) >= 0 && !pvc.before.storageClass?.text);
  // A class gets into a StatefulSet only if that can be created again.
  const isFixed = comparison.after.workloads
    .filter(({ name }) => replaced.some(({ workload }) => workload === name))
    .some((workload) => platform.whyNotRecreated?.(comparison.after, workload) !== undefined);
  const shortcut =
    namesClass && !isFixed && canApply(comparison.after)
      ? " If the PVCs already use this storage class, a plain `milvusc apply` is enough."
      : "";
  const help = `${how}${shortcut} See \`milvusc explain disks\`.`;
  // A refused change with `needsManualStep`, such as a new root password, needs a manual step that the script lacks.
  const isSolvedByCopy = (change: Change) =>
    change.rank === "refused" &&
    !change.needsManualStep &&
    replaced.some(({ workload }) => isOnlyAbout(change, workload));
  return {
    changes: changes.map((one) => (isSolvedByCopy(one) ? { ...one, help } : one)),
    procedure,
  };
}
