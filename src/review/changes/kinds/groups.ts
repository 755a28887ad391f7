/** Changes of Milvus' resource groups, the sets of query nodes into which collections are loaded. */
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { counted } from "../../../base/text/lists.ts";
import { isTrue } from "../../../catalog/keys/values.ts";
import { groupKeys, milvusDefaultGroup, withoutGroup } from "../../../catalog/milvus/groups.ts";
import { handoverRoles } from "../../../catalog/milvus/handover.ts";
import { smallestShare } from "../../../catalog/sizing/copies.ts";
import { byResourceGroup, loadDefault, resourceGroupOf } from "../../../view/groups.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { copiesOf } from "../room.ts";
import { topic } from "../subject.ts";

const notice = defineNotices({
  "kept-replicas": {
    effect: "none",
    text: message`to unload the extra in-memory replicas, add \`copies ${"count"}\` to the \`querynode\` block.
      In your own YAML, set both ${"replicasKey"} and ${"loadKey"}`,
  },
});

const exampleWithGroups = (first: string, second: string): string =>
  `distributed < milvus 2.6.27; group a { ${first}querynode }; group b { ${second}querynode } >`;

export const movedCollections = defineChange({
  code: "moved-collections",
  rank: "outage",
  summary: "collections are loaded into other resource groups",
  why:
    "The coordinator will move every collection that was loaded without an explicit replica number. " +
    "Searches may fail until the collection is loaded in its new group.",
  source: "milvus-io/milvus internal/querycoordv2/load_config_watcher.go",
  example: {
    target: "k8s",
    before: exampleWithGroups("default; ", ""),
    after: exampleWithGroups("", "default; "),
  },
  find({ before, after, isOtherInstallation }) {
    const [from, to] = [before, after].map(loadGroupsOf);
    // The coordinator moves nothing if the new files name no default groups to load collections into.
    if (isOtherInstallation || (from || milvusDefaultGroup) === to || !to) return [];
    return [
      {
        subjects: topic("collections"),
        message: `loaded collections will move from resource group "${from || milvusDefaultGroup}" to "${to}"`,
        causes: [["components", "mixcoord", "resourceGroup"]],
      },
    ];
  },
});

export const changedCopies = defineChange({
  code: "changed-copies",
  rank: "restart",
  summary: "the number of in-memory replicas changes",
  why:
    "The query nodes are divided among the in-memory replicas, and each replica needs enough memory for all " +
    "loaded data. With only one replica, searches stop while a failed node's data is reloaded.",
  source: "milvus-io/milvus internal/querycoordv2/load_config_watcher.go",
  example: {
    target: "k8s",
    before: "distributed < milvus 2.6.27; querynode x4; streamingnode x2 >",
    after: `distributed < milvus 2.6.27; querynode x4; streamingnode x2; config { ${groupKeys.replicas} 2 } >`,
  },
  find({ before, after, isOtherInstallation }) {
    const [from, to] = [copiesOf(before), copiesOf(after)];
    const becomesForced = to > 1 && forcesCopies(after) && !forcesCopies(before);
    const isKnown = !Number.isNaN(from) && !Number.isNaN(to);
    if (isOtherInstallation || !isKnown) return [];

    const lacking = findLackingRole(after, to);
    if (lacking && !findLackingRole(before, from)) return [describeLackingNodes(lacking, to)];
    if (from === to && !becomesForced) return [];
    if (to < from && !setsCopies(after)) return [describeKeptCopies(after, from, to)];

    const change =
      from === to
        ? `Milvus will load ${to} in-memory replicas of each collection, even if a client asks for only one`
        : `Milvus will load ${counted(to, "in-memory replica")} of each collection instead of ${from}`;
    return [
      {
        subjects: topic("collections"),
        message: change + describeRoom(after, to),
        causes: [["configuration", from === to ? groupKeys.override : groupKeys.replicas]],
      },
    ];
  },
});

/** Milvus changes the copies of loaded collections only if it is given both their number and their groups. */
export function setsCopies(view: View): boolean {
  return Number(currentText(loadDefault(view, "replicas"))) > 0 && loadGroupsOf(view) !== "";
}

/** Each copy needs a query node, and a streaming node if the cluster has any. */
function findLackingRole({ workloads }: View, copies: number): string | undefined {
  const countOf = (role: string): number =>
    workloads.reduce((sum, { component, count }) => sum + (component === role ? count : 0), 0);
  return handoverRoles.find((role) => countOf(role) > 0 && countOf(role) < copies);
}

function describeLackingNodes(role: string, copies: number): FoundChange {
  return {
    subjects: topic("collections"),
    message: `there won't be enough ${role} nodes for ${copies} in-memory replicas`,
    rank: "outage",
    why: "Each in-memory replica needs its own node, and Milvus refuses to load a collection otherwise.",
    help: `Run at least ${copies} ${role} nodes, or use fewer in-memory replicas.`,
    causes: [
      ["components", role, "count"],
      ["configuration", groupKeys.replicas],
    ],
  };
}

function describeKeptCopies(after: View, from: number, to: number): FoundChange {
  const lacking = findLackingRole(after, from);
  const kept = `collections that are already loaded will keep their ${from} in-memory replicas`;

  return {
    subjects: topic("collections"),
    message: lacking ? `${kept}, but there won't be enough ${lacking} nodes for that many` : kept,
    ...(lacking && {
      rank: "outage",
      why: "Searches may fail while an in-memory replica can't be loaded.",
    }),
    caveats: [
      notice("kept-replicas", {
        count: to,
        replicasKey: groupKeys.replicas,
        loadKey: groupKeys.load,
      }),
    ],
    causes: [["components", "querynode"]],
  };
}

function forcesCopies(view: View): boolean {
  return isTrue(currentText(loadDefault(view, "override")));
}

/** Returns no text for resource groups, in which each copy has nodes of its own. */
function describeRoom({ workloads }: View, copies: number): string {
  const nodes = workloads
    .filter(({ component }) => component === "querynode")
    .flatMap(byResourceGroup);
  const total = nodes.reduce((sum, { count }) => sum + count, 0);
  if (copies === 1 || total < copies || nodes.some(resourceGroupOf)) return "";

  const share = counted(smallestShare(total, copies), "node");
  return `, and will divide the ${total} query nodes among them, so one full copy of the data must fit on ${share}`;
}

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
    "Without these query nodes, the collections in their resource group can't be searched. " +
    "Load them into another group first.";
  return withoutGroup(component) === "querynode" && hasGroups ? { why } : {};
}
