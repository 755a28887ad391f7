/** Resource groups in a deployment. src/catalog/milvus/groups.ts has what Milvus does with them. */
import type { Component } from "./schema.ts";

/** A node with this variable joins the group that it names. The coordinator creates a missing group. */
export const groupVariable = "MILVUS_SERVER_LABEL_RESOURCE_GROUP";

export function hasGroups(components: readonly Pick<Component, "resourceGroup">[]): boolean {
  return components.some(({ resourceGroup }) => resourceGroup !== undefined);
}
