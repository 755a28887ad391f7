import { groupRoles, isGroupRole } from "../../../catalog/milvus/groups.ts";
import { hasFeature, lineOf, stableVersion } from "../../../catalog/version.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unsupportedGroup = defineRule({
  code: "unsupported-group",
  severity: "error",
  summary: "this Milvus version can't assign a node to a resource group at startup",
  why: "The node would ignore its group, and serve the collections of all groups.",
  help: "Upgrade Milvus (see `milvusc explain upgrades`), or move the role out of the group.",
  source: "milvus-io/milvus#46402, #48632",
  messages: {
    early: message`Milvus ${"version"} can't put ${"role"} in a resource group, because that needs Milvus ${"first"} or
      later`,
  },
  examples: {
    wrong: "distributed < milvus 2.5.27; storage pulsar; querynode; group hot { querynode x2 } >",
    right: "distributed < storage pulsar; querynode; group hot { querynode x2 } >",
  },
  check({ deployment, report }) {
    const version = deployment.milvusVersion;
    const known: readonly string[] = lineOf(version).roles.distributed;
    for (const { name, role, resourceGroup } of milvusComponents(deployment)) {
      // `unsupported-role` reports a role that this version does not have.
      if (resourceGroup === undefined || !isGroupRole(role) || !known.includes(role)) continue;
      if (hasFeature(version, groupRoles[role])) continue;
      const first = lineOf(stableVersion).features[groupRoles[role]] ?? "";
      report("early", { at: ["components", name], params: { version, role, first } });
    }
  },
  yaml: {
    via: "never",
    reason:
      "In YAML files, the variable that sets a node's group is also a label, which older " +
      "Milvus versions can use to filter nodes.",
  },
});
