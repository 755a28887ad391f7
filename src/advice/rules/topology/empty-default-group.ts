import { isTrue } from "../../../catalog/keys/values.ts";
import { groupKeys, milvusDefaultGroup } from "../../../catalog/milvus/groups.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { hasQueryGroups, nodesByGroup, overriddenProperties } from "./groups.ts";

export const emptyDefaultGroup = defineRule({
  code: "empty-default-group",
  severity: "note",
  summary: "all query nodes are in resource groups, so Milvus's default resource group is empty",
  why:
    `Milvus will try to load the collection into ${milvusDefaultGroup}, which has no ` +
    "query nodes, and fail. If a client specifies neither a replica count nor a " +
    "group, Milvus uses the groups from the cluster file. " +
    overriddenProperties,
  help:
    "In your clients, pass both `resource_groups` and `replica_number`, or " +
    "neither. Or add a `querynode` outside the groups.",
  source:
    "milvus-io/milvus internal/querycoordv2, getDefaultResourceGroupsAndReplicaNumber, load_config_watcher.go",
  messages: {
    empty: message`loading a collection will fail if the client specifies ${"names"}`,
  },
  examples: {
    wrong: "distributed < group hot { querynode x2 } >",
    right: "distributed < querynode; group hot { querynode x2 } >",
  },
  check({ deployment, report }) {
    if (!hasQueryGroups(deployment)) return;
    const searchers = nodesByGroup(deployment, "querynode");
    const [first] = searchers.values();
    if (first === undefined || searchers.has(milvusDefaultGroup)) return;
    if (isTrue(keyValuesOf(deployment).get(groupKeys.override))) return;
    const hasDefaults = keyValuesOf(deployment).get(groupKeys.load) !== "";
    report("empty", {
      at: ["components", first.name, "resourceGroup"],
      params: {
        names: hasDefaults ? "a replica count but no resource group" : "no resource group",
      },
      ...(!hasDefaults && {
        why:
          `${groupKeys.load} is empty, so Milvus will try to load the collection ` +
          `into ${milvusDefaultGroup}, which has no query nodes.`,
      }),
    });
  },
  yaml: {
    via: "never",
    reason: "YAML files don't show the resource groups that clients have created.",
  },
});
