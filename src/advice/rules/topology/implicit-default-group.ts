import { adding } from "../../../base/diagnostics/define.ts";
import { groupKeys, milvusDefaultGroup } from "../../../catalog/milvus/groups.ts";
import { edit } from "../../../compiler/passes/fixes.ts";
import { keyPath } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { withSetting } from "../../../compiler/syntax/edit.ts";
import { hasQueryGroups, loadGroupsOf, nodesByGroup, overriddenProperties } from "./groups.ts";

const program = (mark: string): string =>
  `distributed < group hot { ${mark}querynode x2 }; group cold { querynode }; allow empty-default-group "none does" >`;

export const implicitDefaultGroup = defineRule({
  code: "implicit-default-group",
  severity: { development: "note", test: "note", production: "warning" },
  summary: "no resource group is marked `default`, so collections are loaded into the largest one",
  why:
    "milvusc chose this group because no other has more memory. If another group " +
    "grows larger, Milvus will move these collections there. " +
    overriddenProperties,
  help: "Add `default` to the group that these collections belong in.",
  source: "milvus-io/milvus internal/querycoordv2/load_config_watcher.go",
  messages: {
    largest: message`collections will be loaded into group "${"group"}" unless the client specifies a resource group`,
  },
  examples: { wrong: program(""), right: program("default; ") },
  check(context) {
    const { deployment, written, report } = context;
    if (!hasQueryGroups(deployment)) return;
    const searchers = nodesByGroup(deployment, "querynode");
    if (searchers.size < 2 || searchers.has(milvusDefaultGroup)) return;
    const mark = written(["components", "mixcoord", "resourceGroup"]);
    if (mark ?? written(keyPath(context, groupKeys.load))) return;
    const [group = ""] = loadGroupsOf(deployment);
    report("largest", {
      at: ["components", searchers.get(group)?.name ?? "", "resourceGroup"],
      params: { group },
      fixes: [edit(adding("default"), (words) => withSetting(words, "default"))],
    });
  },
  yaml: { via: "never", reason: "Only milvusc chooses a resource group by its size." },
});
