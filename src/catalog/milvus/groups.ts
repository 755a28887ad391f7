/**
 * Resource groups: sets of nodes into which collections are loaded. Source: milvus-io/milvus
 * internal/querycoordv2 (meta/resource_manager.go, load_config_watcher.go, utils/meta.go) @2.6.11 and 3.0.0.
 */
import { groupVariable, hasGroups } from "../../ir/groups.ts";
import type { Variable } from "../../ir/schema.ts";
import type { ClusterContext, PlannedRole } from "../catalog.ts";
import { environmentName, normalizeKey } from "../configuration.ts";

/** Milvus' name for the group of the nodes that are in no other. */
export const milvusDefaultGroup = "__default_resource_group";

/** The roles that can be in a group, each with the feature that it needs for that. */
export const groupRoles = { querynode: "queryGroups", streamingnode: "streamingGroups" } as const;

export type GroupRole = keyof typeof groupRoles;

export function isGroupRole(role: string): role is GroupRole {
  return Object.hasOwn(groupRoles, role);
}

export const groupKeys = {
  /** Where a collection is loaded if its client names neither groups nor a number of replicas. */
  load: "queryCoord.clusterLevelLoadResourceGroups",
  replicas: "queryCoord.clusterLevelLoadReplicaNumber",
  /** Whether these two also win over what a client names. */
  override: "queryCoord.clusterLevelLoadForceOverrideUserReplicaMode",
  /** The group whose streaming nodes write the log. */
  log: "streaming.primaryResourceGroup",
  isolation: "streaming.strictResourceGroupIsolation.enabled",
} as const;

/** The first release that reads `groupKeys.replicas` and `groupKeys.load`. */
export const firstWithCopies = "2.4.7";

/** `querynode-hot` for the query nodes of the group `hot`. */
export function nameInGroup(role: string, group: string | undefined): string {
  return group === undefined ? role : `${role}-${group}`;
}

/** `querynode` for `querynode-hot`. Other names stay as they are. */
export function withoutGroup(component: string): string {
  const [role = ""] = component.split("-");
  return isGroupRole(role) ? role : component;
}

/**
 * The label of a node, or the coordinator's defaults for loading. These are variables of the coordinator and not keys
 * of the shared file, so that a change restarts no node.
 */
export function groupVariables(
  context: ClusterContext,
  { name, resourceGroup }: PlannedRole,
  roles: readonly PlannedRole[],
): readonly Variable[] {
  if (resourceGroup !== undefined) return [{ name: groupVariable, value: resourceGroup }];
  const searchers = roles.filter((one) => one.name === "querynode");
  if (!hasGroups(searchers)) return [];
  // A query node without a label joins the group with the fewest nodes, whatever their size.
  if (name === "querynode") return [{ name: groupVariable, value: milvusDefaultGroup }];
  return name === "mixcoord" ? loadVariables(context, roles) : [];
}

/** Leaves out the keys that `config` sets. Milvus moves loaded collections only if both keys have a value. */
function loadVariables({ config }: ClusterContext, roles: readonly PlannedRole[]): Variable[] {
  const written = config.get(normalizeKey(groupKeys.load));
  const groups =
    typeof written === "string" ? written.split(",").filter(Boolean) : loadGroups(roles);
  if (groups.length === 0) return [];
  return Object.entries({ [groupKeys.load]: groups.join(), [groupKeys.replicas]: groups.length })
    .filter(([key]) => !config.has(normalizeKey(key)))
    .map(([key, value]) => ({ name: environmentName(key), value: String(value) }));
}

/** The groups with `default`. Without one, the nodes outside of groups, or else the group with the most memory. */
function loadGroups(roles: readonly PlannedRole[]): readonly string[] {
  const marked = roles.flatMap((one) => (one.isDefaultGroup ? (one.resourceGroup ?? []) : []));
  if (marked.length > 0) return [...new Set(marked)];
  const searchers = roles.filter(({ name }) => name === "querynode");
  if (searchers.some(({ resourceGroup }) => resourceGroup === undefined)) return [];
  const memoryOf = ({ count, sizes: { requirements } }: PlannedRole): number =>
    count * (requirements.memory.limit ?? requirements.memory.request ?? 0);
  const [largest] = searchers.sort((a, b) => memoryOf(b) - memoryOf(a) || b.count - a.count);
  return [largest?.resourceGroup ?? milvusDefaultGroup];
}
