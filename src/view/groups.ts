/** Finds the resource groups in a view. */

import { fieldsOf } from "../base/fields.ts";
import { normalizeKey } from "../catalog/configuration.ts";
import {
  groupKeys,
  isGroupRole,
  milvusDefaultGroup,
  nameInGroup,
} from "../catalog/milvus/groups.ts";
import { groupVariable } from "../ir/groups.ts";
import { resolvedOf, type Value } from "./value.ts";
import { type Group, settingOf, type View, type Workload } from "./view.ts";

/** The value that puts a node into a resource group, which may be Milvus' default group. */
export function labelOf({ component, variables }: Workload): string | undefined {
  if (!isGroupRole(component)) return undefined;
  return resolvedOf(variables.get(groupVariable)?.value) || undefined;
}

/** Undefined for nodes outside of groups. */
export function resourceGroupOf(workload: Workload): string | undefined {
  const label = labelOf(workload);
  return label === milvusDefaultGroup ? undefined : label;
}

/** The name that a program has for the workload: `querynode-hot` in a group, and otherwise its `component`. */
export function nameInProgram(workload: Workload): string {
  return nameInGroup(workload.component, resourceGroupOf(workload));
}

/** One workload for each resource group into which an installer splits this one. They keep its name. */
export function byResourceGroup(workload: Workload): readonly Workload[] {
  const { groups = [], definition } = workload;
  const label = ({ variables }: Group): string | undefined =>
    variables?.get(groupVariable)?.value.text;
  if (!isGroupRole(workload.component) || !groups.some(label)) return [workload];
  const { groups: own, ...shared } = fieldsOf(definition);
  return [...Map.groupBy(groups, label).values()].map((same) => ({
    ...workload,
    at: same[0]?.at ?? workload.at,
    groups: same,
    count: same.reduce((sum, { count }) => sum + count, 0),
    variables: new Map([...workload.variables, ...(same[0]?.variables ?? [])]),
    definition: { ...shared, groups: same.map(({ name }) => fieldsOf(own)[name]) },
  }));
}

/** One of the coordinator's defaults for loading. */
export function loadDefault(view: View, key: "load" | "replicas" | "override"): Value | undefined {
  const coordinator = view.workloads.find(({ component }) => component === "mixcoord");
  const own = view.roleSettings?.get(coordinator?.name ?? "");
  return own?.get(normalizeKey(groupKeys[key]))?.value ?? settingOf(view, groupKeys[key]);
}
