/**
 * Finds changes of the size or storage class of a PersistentVolumeClaim (PVC, or "claim") that Helm or the operator
 * updates directly. These are the PVCs of a standalone or a single MinIO in the chart, and those of the operator's
 * etcd. Any other StatefulSet cannot change its PVCs, which refused.ts reports.
 */

import { isSame } from "../../../base/fields.ts";
import { formatBytes, parseQuantity } from "../../../ir/quantity.ts";
import { isSameResolved } from "../../../view/value.ts";
import type { Mount, Workload } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import { quoteObject } from "../sentences.ts";
import { partsNamed } from "../subject.ts";

interface KeptClaim {
  readonly workload: Workload;
  readonly before: Mount;
  readonly after: Mount;
}

function keptClaims({ before, after, isOtherInstallation }: Comparison): readonly KeptClaim[] {
  if (isOtherInstallation) return [];
  const claimsOf = ({ mounts }: Workload) =>
    mounts.filter(({ kind, isExternal }) => kind === "claim" && !isExternal);
  return before.workloads.flatMap((old) => {
    const workload = after.workloads.find(({ name }) => name === old.name);
    if (workload === undefined || !isSame(old.fixed, workload.fixed)) return [];
    return claimsOf(old).flatMap((claim) => {
      const now = claimsOf(workload).find(({ source }) => isSameResolved(source, claim.source));
      return now === undefined ? [] : { workload, before: claim, after: now };
    });
  });
}

/** The claims that grow if `sign` is 1, or shrink if it is -1. */
function resizedClaims(comparison: Comparison, sign: 1 | -1): readonly FoundChange[] {
  return keptClaims(comparison).flatMap(({ workload, before, after }) => {
    const [from, to] = [before, after].map(({ size }) => parseQuantity(size?.text));
    if (from === undefined || to === undefined || Math.sign(to - from) !== sign) return [];
    return {
      subjects: partsNamed(workload.name),
      message:
        `the PVC of ${quoteObject(workload.name)} ${sign > 0 ? "will grow" : "can't shrink"} from ` +
        `${formatBytes(from)} to ${formatBytes(to)}`,
      causes: [["components", workload.component, "volumes"]] as const,
      claimFields: ["size"] as const,
      at: after.size?.at,
    };
  });
}

const undo = "Revert the change, or copy the data into a new PVC. See `milvusc explain disks`.";
const source =
  "kubernetes.io/docs/concepts/storage/persistent-volumes, Expanding Persistent Volumes Claims";

export const refusedClaim = defineChange({
  code: "refused-claim",
  rank: "refused",
  summary: "a PVC shrinks, or its storage class changes",
  why: "Kubernetes will reject this PVC but update the other objects, so the change will only be partly applied.",
  help: undo,
  source,
  example: {
    target: "helm",
    before: "standalone < milvus 2.6.27; standalone { disk 50Gi } >",
    after: "standalone < milvus 2.6.27; standalone { disk 10Gi } >",
  },
  find: (comparison) => [
    ...resizedClaims(comparison, -1),
    ...keptClaims(comparison)
      .filter(({ before, after }) => !isSameResolved(before.storageClass, after.storageClass))
      .map(({ workload, after }) => ({
        subjects: partsNamed(workload.name),
        message: `the PVC of ${quoteObject(workload.name)} can't switch to a different storage class`,
        causes: [["targets", comparison.after.target, ""]] as const,
        claimFields: ["class"] as const,
        at: after.storageClass?.at,
      })),
  ],
});

export const grownClaim = defineChange({
  code: "grown-claim",
  rank: "restart",
  summary: "a PVC grows",
  why: "The volume will be expanded while the pod keeps running.",
  help: "The PVC's storage class must have `allowVolumeExpansion: true`. See `milvusc explain disks`.",
  source,
  example: {
    target: "helm",
    before: "standalone < milvus 2.6.27; standalone { disk 50Gi } >",
    after: "standalone < milvus 2.6.27; standalone { disk 80Gi } >",
  },
  find: (comparison) => resizedClaims(comparison, 1),
});
