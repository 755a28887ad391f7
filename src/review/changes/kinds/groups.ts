/** Changes of Milvus' resource groups, the sets of query nodes into which collections are loaded. */
import { milvusDefaultGroup, withoutGroup } from "../../../compiler/catalog/milvus/groups.ts";
import { byResourceGroup, loadDefault, resourceGroupOf } from "../../../compiler/read/groups.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { View } from "../../../compiler/read/view.ts";
import { defineChange } from "../kind.ts";

const exampleWithGroups = (first: string, second: string): string =>
  `distributed < milvus 2.6.27; group a { ${first}querynode }; group b { ${second}querynode } >`;

export const movedCollections = defineChange({
  code: "moved-collections",
  rank: "outage",
  summary: "collections are loaded into other resource groups",
  why:
    "The coordinator moves each collection that was loaded without a number of replicas. Searches can fail until " +
    "it is loaded there.",
  source: "milvus-io/milvus internal/querycoordv2/load_config_watcher.go",
  example: {
    target: "k8s",
    before: exampleWithGroups("default; ", ""),
    after: exampleWithGroups("", "default; "),
  },
  find({ before, after, isOtherInstallation }) {
    const [from, to] = [before, after].map(loadGroupsOf);
    // The coordinator moves nothing if the new files name no default groups to load collections into.
    if (isOtherInstallation || from === to || !to) return [];
    return [
      {
        object: "collections",
        message: `from ${from || milvusDefaultGroup} to ${to}`,
        causes: [["components", "mixcoord", "resourceGroup"]],
      },
    ];
  },
});

function loadGroupsOf(view: View): string {
  return currentText(loadDefault(view, "load")).split(",").sort().join(", ");
}

/** Returns why removing the query nodes of a resource group is an outage. Empty for all other components. */
export function explainLostGroup(
  component: string,
  before: View,
  after: View,
): { readonly why?: string } {
  const hasGroups = [before, after].some(({ workloads }) =>
    workloads.flatMap(byResourceGroup).some(resourceGroupOf),
  );
  const why =
    "The collections of this resource group cannot be searched without it. Load them into another group first.";
  return withoutGroup(component) === "querynode" && hasGroups ? { why } : {};
}
