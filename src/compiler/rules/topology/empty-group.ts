import { isTrue } from "../../catalog/keys/values.ts";
import { groupKeys } from "../../catalog/milvus/groups.ts";
import { hasGroups } from "../../model/groups.ts";
import { keyPath, keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { inGroup, listed } from "../queries.ts";
import { defineRule, message } from "../rule.ts";
import { hasQueryGroups, loadGroupsOf, nodesByGroup } from "./groups.ts";

const groups = "querynode; group hot { querynode }";

export const emptyGroup = defineRule({
  code: "empty-group",
  severity: "error",
  summary: "the configuration needs nodes that a resource group does not have",
  why: "Milvus cannot load a collection into a group without nodes.",
  help: "Name another group, or add the nodes to this one.",
  source:
    "milvus-io/milvus internal/querycoordv2/utils/meta.go, meta/replica_manager.go; milvus-io/milvus#49552",
  messages: {
    named: message`${"key"} names the group "${"group"}", which has no ${"role"}`,
    isolated: message`resource groups share no streaming nodes, but the group "${"group"}" has no streamingnode`,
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
          help: `Name a group with query nodes: ${listed([...searchers.keys()])}.`,
        });
    const primary = values.get(groupKeys.log);
    if (primary && !writers.has(primary))
      report("named", {
        at: keyPath(context, groupKeys.log),
        params: { key: groupKeys.log, group: primary, role: "streamingnode" },
        why: "The key chooses the streaming nodes that write the log.",
      });
    if (!isTrue(values.get(groupKeys.isolation))) return;
    for (const [group, { name, resourceGroup }] of searchers)
      if (!writers.has(group))
        report("isolated", {
          at: keyPath(context, groupKeys.isolation),
          see: [{ at: ["components", name], message: "its query nodes" }],
          params: { group },
          why: "A replica then uses only the streaming nodes of its own group, and cannot be searched without one.",
          help: `Write \`${inGroup(resourceGroup, "streamingnode")}\`, or remove the key.`,
        });
  },
  yaml: { via: "never", reason: "A YAML file does not show the groups that clients have created." },
});
