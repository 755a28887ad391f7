/**
 * Chooses how to move a store's data if its files cannot be copied as they are. That is the case if the store gets
 * another number of replicas, or is replaced by another product, such as MinIO by SeaweedFS.
 */
import { isLikeMinio, productOf } from "../../catalog/products.ts";
import type { StoreChange } from "../../review/changes/pair.ts";
import { changedNames } from "../../view/compare-stores.ts";

/** `snapshot` saves and restores a snapshot of etcd. `mirror` copies all buckets over the S3 API. */
export type ContentCopy = "snapshot" | "mirror";

/** Returns undefined if only a backup can move the data. Each platform has the commands for both methods. */
export function contentCopyFor({ before, after }: StoreChange): ContentCopy | undefined {
  const [from, to] = [before.product, after.product];
  if (changedNames(before, after).length > 0) return undefined;
  if (from === "etcd" && to === "etcd") return "snapshot";
  if (isLikeMinio(from) && isLikeMinio(to)) return "mirror";
  const products = [from, to];
  const areServers = products.every((name) => productOf(name)?.server !== undefined);
  return areServers && from !== to && products.includes("seaweedfs") ? "mirror" : undefined;
}
