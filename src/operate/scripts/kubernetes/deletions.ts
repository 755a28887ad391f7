/** Finds the settings with which Kubernetes, a chart or the operator deletes data. */

import type { DeletingSetting } from "../../../review/changes/platform.ts";
import { quoteObject } from "../../../review/changes/sentences.ts";
import {
  flagAt,
  get,
  itemsAt,
  leavesOf,
  spanOfNode,
  textAt,
  type YamlNode,
} from "../../../view/node.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";

export function deletions(view: View): readonly DeletingSetting[] {
  return [...purges(view), ...claimPolicies(view), ...operatorPolicies(view)];
}

/**
 * Finds `purge` on Milvus' bucket. With it, MinIO's chart runs `mc rm -r --force` in a hook after each upgrade
 * (templates/_helper_create_bucket.txt).
 */
function purges({ stores, workloads }: View): readonly DeletingSetting[] {
  const store = stores.find(({ kind }) => kind === "objects");
  const node = workloads.find(
    (one) => one.isInstalled && store?.workloads.includes(one.name),
  )?.node;
  const single = get(node, "defaultBucket");
  const buckets = single && flagAt(single, "enabled") ? [single] : itemsAt(node, "buckets");
  const used = resolvedOf(store?.names.bucket);
  return buckets.flatMap((one) => {
    const name = textAt(one, "name") ?? "bucket";
    if (!flagAt(one, "purge") || name !== (used ?? name)) return [];
    const message = `\`purge\` will delete everything in bucket "${name}"`;
    return {
      object: "objects",
      message,
      when: "applied",
      at: spanOfNode(get(one, "purge") ?? one),
    };
  });
}

const occasions = { whenDeleted: "deleted", whenScaled: "scaled down" };

/** Finds retention policies that delete PVCs, in a StatefulSet or in the values of a chart that passes them on. */
function claimPolicies({ workloads }: View): readonly DeletingSetting[] {
  return workloads.flatMap(({ name, node, isInstalled }) => {
    const policy = get(
      isInstalled ? node : get(node, "spec"),
      "persistentVolumeClaimRetentionPolicy",
    );
    if (isInstalled && !flagAt(policy, "enabled")) return [];
    return Object.entries(occasions).flatMap(([key, occasion]) => {
      const value = get(policy, key);
      const message = `\`${key}: Delete\` will delete the PVCs of ${quoteObject(name)} when it is ${occasion}`;
      return value?.value === "Delete"
        ? { object: name, message, when: "later", at: value.at }
        : [];
    });
  });
}

/**
 * Finds `pvcDeletion` in the operator's resource. It takes effect with `deletionPolicy: Delete`, and for the disk of a
 * built-in queue without any policy (zilliztech/milvus-operator pkg/controllers/milvus.go, Finalize).
 */
function operatorPolicies({ root }: View): readonly DeletingSetting[] {
  const all = get(root, "spec", "dependencies");
  const deletesPvcs = (section: YamlNode | undefined) =>
    flagAt(section, "pvcDeletion") &&
    (textAt(section, "deletionPolicy") === "Delete" || flagAt(section, "enabled"));
  return leavesOf(all).flatMap(([path, { at }]) => {
    if (path.at(-1) !== "pvcDeletion" || !deletesPvcs(get(all, ...path.slice(0, -1)))) return [];
    const message = `\`pvcDeletion\` will delete the ${path[0]} PVCs when the Milvus resource is deleted`;
    return { object: path[0] ?? "", message, when: "later", at };
  });
}
