/** Reads the `group` statements. */

import { compareText } from "../../base/text/lists.ts";
import { environmentName } from "../../catalog/configuration.ts";
import { type GroupRole, groupKeys, groupRoles } from "../../catalog/milvus/groups.ts";
import { groupVariable, hasGroups } from "../../ir/groups.ts";
import type { Component } from "../../ir/schema.ts";
import { type Bound, entriesOf, hasWord, lacks, textArgument } from "../bind/bound.ts";
import { type DeployContext, requireSetting } from "./context.ts";

/** The statement of a role inside a group. */
export interface GroupMember {
  readonly name: GroupRole;
  readonly resourceGroup: string;
  readonly isDefaultGroup: boolean;
  readonly bound: Bound;
}

/** Sorted by group, so that the order of the statements changes no file. */
export function groupMembers(context: DeployContext): readonly GroupMember[] {
  const groups = entriesOf(context.cluster.body, "group").filter((one) => isValid(context, one));
  return groups
    .sort((a, b) => compareText(a.key, b.key))
    .flatMap((group) => {
      const resourceGroup = textArgument(group, "name") ?? "";
      const mark = group.settings.get("default");
      const isDefaultGroup = mark !== undefined && !hasWord(mark, "off");
      if (isDefaultGroup || lacks(group.settings, "streamingnode"))
        requireSetting(context, group, "querynode", `group ${resourceGroup}`);
      return (Object.keys(groupRoles) as GroupRole[]).flatMap((name) => {
        const bound = group.settings.get(name);
        const isLoaded = isDefaultGroup && name === "querynode";
        return bound === undefined ? [] : { name, resourceGroup, isDefaultGroup: isLoaded, bound };
      });
    });
}

function isValid({ mode, report }: DeployContext, group: Bound): boolean {
  if (hasWord(group, "off")) return false;
  const at = group.words;
  if (mode === "standalone") {
    const help = "Use `distributed` instead of `standalone`, or remove the group.";
    report("wrong-mode", "standalone", { at, params: { name: "group" }, help });
    return false;
  }
  if (textArgument(group, "name") !== "default") return true;
  report("invalid-value", "wrong", {
    at,
    params: { found: "default", expected: "a name for a group" },
    help:
      'The name "default" is reserved for nodes that aren\'t in any group. Declare `querynode` outside a group, ' +
      "or choose another name.",
  });
  return false;
}

/** Records which statements decide the group of each node, and the groups that collections are loaded into. */
export function recordGroups(
  { cluster, record }: DeployContext,
  components: readonly Component[],
): void {
  if (!hasGroups(components)) return;
  const statementOf = ({ resourceGroup }: Component) => cluster.body.get(`group:${resourceGroup}`);
  for (const one of components)
    record.written(["components", one.name, "resourceGroup"], statementOf(one)?.words);
  const marks = components
    .map((one) => statementOf(one)?.settings.get("default"))
    .filter((mark) => mark !== undefined && !hasWord(mark, "off"));
  record.written(["components", "mixcoord", "resourceGroup"], marks[0]?.words);
  const reasons: Readonly<Record<string, string>> = {
    [groupVariable]: "the node joins this resource group",
    [environmentName(groupKeys.load)]:
      marks.length > 0 ? "the groups that are marked `default`" : "the group with the most memory",
    [environmentName(groupKeys.replicas)]:
      "one in-memory replica in each group that collections are loaded into",
  };
  for (const { name, variables } of components)
    for (const variable of variables) {
      const path = ["components", name, "variables", variable.name] as const;
      if (!Object.hasOwn(reasons, variable.name) || record.get(path) !== undefined) continue;
      const from = [["components", name, "resourceGroup"]] as const;
      const because = reasons[variable.name] ?? "";
      record.set(path, { kind: "derived", because, from: record.get(from[0]) ? from : [] });
    }
}
