import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { groupKeys } from "../../../catalog/milvus/groups.ts";
import { inGroup, keyPath, listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { hasGroups } from "../../../ir/groups.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { hasQueryGroups, loadGroupsOf, nodesByGroup } from "./groups.ts";

const groups = "querynode; group hot { querynode }";

export const emptyGroup = defineRule({
  code: "empty-group",
  severity: "error",
  summary: "a setting needs nodes that a resource group doesn't have",
  why: "Milvus can't load a collection into a resource group that has no nodes.",
  help: "Use a different group, or add the nodes to this one.",
  source:
    "milvus-io/milvus internal/querycoordv2/utils/meta.go, meta/replica_manager.go; milvus-io/milvus#49552",
  messages: {
    named: message`${"key"} refers to resource group "${"group"}", which has no ${"role"}`,
    isolated: message`resource group "${"group"}" has no streamingnode, and this setting keeps it from using another
      group's`,
  },
  examples: {
    wrong: `distributed < ${groups}; config { ${groupKeys.load} warm } >`,
    right: `distributed < ${groups}; config { ${groupKeys.load} hot } >`,
  },
  check(context) {
    const { deployment, report } = context;
    // Without `group`, clients may create groups through the API.
    if (!hasGroups(deployment.components)) return;
    const values = keyValuesOf(deployment);
    const searchers = nodesByGroup(deployment, "querynode");
    const writers = nodesByGroup(deployment, "streamingnode");
    // `empty-default-group` reports a cluster without defaults for loading.
    for (const group of hasQueryGroups(deployment) ? new Set(loadGroupsOf(deployment)) : [])
      if (!searchers.has(group) && values.get(groupKeys.load) !== "")
        report("named", {
          at: keyPath(context, groupKeys.load),
          params: { key: groupKeys.load, group, role: "querynode" },
          help: `Change the setting to a group with query nodes: ${listed([...searchers.keys()])}.`,
        });
    const primary = values.get(groupKeys.log);
    if (primary && !writers.has(primary))
      report("named", {
        at: keyPath(context, groupKeys.log),
        params: { key: groupKeys.log, group: primary, role: "streamingnode" },
        why: "This setting selects the streaming nodes that write the write-ahead log.",
      });
    if (!isTrue(values.get(groupKeys.isolation))) return;
    for (const [group, { name, resourceGroup }] of searchers)
      if (!writers.has(group))
        report("isolated", {
          at: keyPath(context, groupKeys.isolation),
          see: [{ at: ["components", name], message: "the group's query nodes" }],
          params: { group },
          why:
            "With this setting, an in-memory replica only uses streaming nodes in " +
            "its own group, and can't be searched without one.",
          ...advising`Add ${toWrite(inGroup(resourceGroup, "streamingnode"))}, or remove the setting.`,
        });
  },
  yaml: {
    via: "never",
    reason: "YAML files don't show the resource groups that clients have created.",
  },
});
