/** Lists the PersistentVolumeClaims (PVCs) that the files of a cluster name. */

import { uniqueBy } from "../../../base/text/lists.ts";
import type { Mount, View, Workload } from "../../../view/view.ts";
import { instanceOf, isMilvus } from "./workloads.ts";

/** Returns the PVC names of the stores and of `more`, without the pod's number: `data-etcd` for `data-etcd-0`. */
export function claimsOf({ stores }: View, more: readonly Mount[] = []): readonly string[] {
  const disks = stores.flatMap((store) => store.disks).filter(({ kind }) => kind === "claim");
  return [...new Set([...disks, ...more].map(({ source }) => source.text))];
}

/** Returns whether a PVC of this name belongs to one of the stores. */
export function isStoreClaim(view: View, name: string): boolean {
  return claimsOf(view).some((stem) => stem === name || stem === name.replace(/-\d+$/, ""));
}

export interface CreatedClaim {
  /** A regular expression for the whole name, for JavaScript and for `grep -E`. */
  readonly pattern: string;
  /** The cluster or the Helm release that its label names. */
  readonly instance: string;
}

/** The number of a StatefulSet's member. A longer one is a date, as in the name of somebody's copy. */
export const ordinal = "[0-9]{1,3}";

/** Returns the PVCs that the files create, directly or through a StatefulSet. */
export function listCreatedClaims(view: View): readonly CreatedClaim[] {
  const claims = [...view.workloads, ...view.neighbours].flatMap((workload) => {
    const hasOwnRelease = view.target === "operator" && !isMilvus(workload);
    const instance = instanceOf(view) + (hasOwnRelease ? `-${workload.product}` : "");
    return workload.mounts
      .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
      .map((mount) => ({ pattern: matchClaims(view, workload, mount), instance }));
  });
  return uniqueBy(claims, ({ pattern }) => pattern);
}

function matchClaims(view: View, workload: Workload, { source }: Mount): string {
  const name = source.text.replace(/[^\w-]/g, "\\$&");
  const isSingleMinio =
    workload.product === "minio" && workload.values?.value("mode")?.text !== "distributed";
  const isNumbered = view.values
    ? !isMilvus(workload) && !isSingleMinio
    : !Object.hasOwn(view.others, `PersistentVolumeClaim ${source.text}`);
  return isNumbered ? `${name}-${ordinal}` : name;
}
