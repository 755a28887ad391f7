/**
 * Lists and deletes the PersistentVolumeClaims (PVCs) of a cluster. They are selected by name, because the PVCs of
 * other applications may have the same labels.
 */

import { shellWord } from "../../../base/text/shell.ts";
import type { Mount, View } from "../../../compiler/read/view.ts";
import type { Commands } from "../../../review/changes/shell.ts";
import { isMilvus, kubectl } from "./workloads.ts";

/** Returns the PVC names of the stores and of `more`, without the pod's number: `data-etcd` for `data-etcd-0`. */
export function claimsOf({ stores }: View, more: readonly Mount[] = []): readonly string[] {
  const disks = stores.flatMap((store) => store.disks).filter(({ kind }) => kind === "claim");
  return [...new Set([...disks, ...more].map(({ source }) => source.text))];
}

/** Returns commands that delete the PVCs of the stores, and the PVCs that the files create for Milvus itself. */
export function deleteClaims(view: View): Commands {
  const own = view.workloads
    .filter(isMilvus)
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, isExternal }) => kind === "claim" && !isExternal);
  const claims = claimsOf(view, own);
  if (claims.length === 0) return [];
  return [
    `claims=${shellWord(claims.join("|"))}`,
    `for one in $(${kubectl(view)} get pvc -o name | grep -Ex ".*/($claims)(-[0-9]+)?"); do`,
    `  ${kubectl(view)} delete $one`,
    "done",
  ];
}
