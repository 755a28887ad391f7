/** Changes of Milvus' resource groups, the sets of query nodes into which collections are loaded. */
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { counted } from "../../../base/text/lists.ts";
import { isTrue } from "../../../compiler/catalog/keys/values.ts";
import {
  groupKeys,
  milvusDefaultGroup,
  withoutGroup,
} from "../../../compiler/catalog/milvus/groups.ts";
import { handoverRoles } from "../../../compiler/catalog/milvus/handover.ts";
import { smallestShare } from "../../../compiler/catalog/sizing/copies.ts";
import { byResourceGroup, loadDefault, resourceGroupOf } from "../../../compiler/read/groups.ts";
import { currentText } from "../../../compiler/read/value.ts";
import type { View } from "../../../compiler/read/view.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import { copiesOf } from "../room.ts";

const notice = defineNotices({
  "kept-replicas": {
    effect: "none",
    text: message`to unload the other copies, write \`copies ${"count"}\` in the block of \`querynode\`. In
      YAML, set both ${"replicasKey"} and ${"loadKey"}`,
  },
});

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
    if (isOtherInstallation || (from || milvusDefaultGroup) === to || !to) return [];
    return [
      {
        object: "collections",
        message: `from ${from || milvusDefaultGroup} to ${to}`,
        causes: [["components", "mixcoord", "resourceGroup"]],
      },
    ];
  },
});

export const changedCopies = defineChange({
  code: "changed-copies",
  rank: "restart",
  summary: "collections are loaded more or fewer times",
  why:
    "The copies divide the query nodes among them, and each needs memory for all loaded data. " +
    "With one copy, searches stop while a lost node's data is loaded again.",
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
        ? `${to} loaded copies, now also for clients that ask for one`
        : `from ${from} to ${counted(to, "loaded copy", "loaded copies")}`;
    return [
      {
        object: "collections",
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
    object: "collections",
    message: `one of ${copies} loaded copies has no ${role}`,
    rank: "outage",
    why: "Milvus refuses to load a collection with more copies than it has nodes.",
    help: `Run at least ${copies} replicas of ${role}, or load fewer copies.`,
    causes: [
      ["components", role, "count"],
      ["configuration", groupKeys.replicas],
    ],
  };
}

function describeKeptCopies(after: View, from: number, to: number): FoundChange {
  const lacking = findLackingRole(after, from);
  const kept = `those that are loaded keep their ${from} copies`;

  return {
    object: "collections",
    message: lacking ? `${kept}, but one has no ${lacking}` : kept,
    ...(lacking && { rank: "outage", why: "Searches can fail while a copy cannot be loaded." }),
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

  return `: the data must fit ${smallestShare(total, copies)} of the ${total} query nodes`;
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
    "The collections of this resource group cannot be searched without it. Load them into another group first.";
  return withoutGroup(component) === "querynode" && hasGroups ? { why } : {};
}
