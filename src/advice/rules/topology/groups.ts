/** What the rules about resource groups ask. */
import { groupKeys, groupRoles, milvusDefaultGroup } from "../../../catalog/milvus/groups.ts";
import { hasFeature } from "../../../catalog/version.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { hasGroups } from "../../../ir/groups.ts";
import type { Component, Deployment } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";

/** The nodes of a role, by Milvus' name for their group. */
export function nodesByGroup(deployment: Deployment, role: string): ReadonlyMap<string, Component> {
  const nodes = milvusComponents(deployment).filter((one) => one.role === role);
  return new Map(nodes.map((one) => [one.resourceGroup ?? milvusDefaultGroup, one]));
}

/** False also if the version has no groups, which `unsupported-group` reports. */
export function hasQueryGroups(deployment: Deployment): boolean {
  return (
    hasGroups([...nodesByGroup(deployment, "querynode").values()]) &&
    hasFeature(deployment.milvusVersion, groupRoles.querynode)
  );
}

/** The groups that a collection is loaded into by default. Empty if the value is not known before the start. */
export function loadGroupsOf(deployment: Deployment): readonly string[] {
  const value = keyValuesOf(deployment).get(groupKeys.load);
  if (value === undefined) return [];
  return value === "" ? [milvusDefaultGroup] : value.split(",").map((name) => name.trim());
}

/** For the notes on where collections are loaded. */
export const overriddenProperties =
  "Each time the coordinator starts, the cluster file's groups and replica count also override those " +
  "set on a collection or database, unless the client loaded it with an explicit replica count.";
