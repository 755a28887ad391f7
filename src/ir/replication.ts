/** Questions about the role that copies a cluster's log to another cluster. */
import type { Component, Deployment } from "./schema.ts";

export const replicatorRole = "cdc";

/** The name of the other cluster among the external services. */
export const peerName = "other-site";

export function isReplicator({ product, role }: Pick<Component, "product" | "role">): boolean {
  return product === "milvus" && role === replicatorRole;
}

export function replicatorOf({
  components,
}: Pick<Deployment, "components">): Component | undefined {
  return components.find(isReplicator);
}
