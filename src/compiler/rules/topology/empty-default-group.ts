import { isTrue } from "../../catalog/keys/values.ts";
import { groupKeys, milvusDefaultGroup } from "../../catalog/milvus/groups.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { defineRule, message } from "../rule.ts";
import { hasQueryGroups, nodesByGroup, overriddenProperties } from "./groups.ts";

export const emptyDefaultGroup = defineRule({
  code: "empty-default-group",
  severity: "note",
  summary: "all query nodes are in groups, so Milvus' own default group has none",
  why:
    `Milvus puts such a load into ${milvusDefaultGroup}, and refuses it. ` +
    "A client that names neither a number nor a group gets the groups that the program chooses. " +
    overriddenProperties,
  help: "Pass both `resource_groups` and `replica_number`, or neither. Or add a `querynode` outside of the groups.",
  source:
    "milvus-io/milvus internal/querycoordv2, getDefaultResourceGroupsAndReplicaNumber, load_config_watcher.go",
  messages: {
    empty: message`a client cannot load a collection if it names ${"names"}`,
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
        names: hasDefaults ? "a number of replicas, but no resource group" : "no resource group",
      },
      ...(!hasDefaults && {
        why: `The empty ${groupKeys.load} leaves such a load in ${milvusDefaultGroup}.`,
      }),
    });
  },
  yaml: { via: "never", reason: "A YAML file does not show the groups that clients have created." },
});
