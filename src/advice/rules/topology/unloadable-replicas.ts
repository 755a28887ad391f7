import { advising, toWrite } from "../../../base/diagnostics/advice.ts";
import { textOfSpan } from "../../../base/text/source.ts";
import { groupKeys, nameInGroup } from "../../../catalog/milvus/groups.ts";
import { loadedCopies } from "../../../catalog/sizing/copies.ts";
import { inGroup, keyPath, listed, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import type { Deployment } from "../../../ir/schema.ts";
import { keyValuesOf } from "../configuration/conflicting-config-keys.ts";
import { userYaml, values } from "../yaml-examples.ts";
import { hasQueryGroups, loadGroupsOf, nodesByGroup } from "./groups.ts";

const key = groupKeys.replicas;

export const unloadableReplicas = defineRule({
  code: "unloadable-replicas",
  severity: "error",
  summary: "collections are set to have more in-memory replicas than there are nodes",
  why:
    "Each in-memory replica needs its own query node and, in Milvus 2.6 and later, its " +
    "own streaming node. Milvus will refuse to load the collection.",
  help: "Remove the setting, or make the cluster `distributed`.",
  source: "milvus-io/milvus internal/querycoordv2/utils/meta.go; milvus-io/milvus#46925",
  messages: {
    few: message`each collection is set to have ${"copies"} in-memory replicas, but the cluster only has ${"nodes"}`,
  },
  examples: {
    wrong: "distributed < querynode x4 { copies 2 }; streamingnode x1 >",
    right: "distributed < querynode x4 { copies 2 }; streamingnode x2 >",
  },
  check(context) {
    const { deployment, report } = context;
    const values = keyValuesOf(deployment);
    if (!values.has(key)) return;
    const copies = loadedCopies(values);
    const holders = holdersOf(deployment, copies);
    const few = holders.filter(({ count, needed }) => count < needed);
    if (few.length === 0) return;
    const enough = few
      .map(({ role, needed, group }) => inGroup(group, `${role} x${needed}`))
      .join("; ");
    const at = keyPath(context, key);
    const mark = ["components", "mixcoord", "resourceGroup"] as const;
    const words = context.written(at);
    const setting = words && textOfSpan(words).startsWith("copies") ? " in `copies`" : "";
    const streaming = holders.find(({ role }) => role === "streamingnode");
    const note =
      streaming && !few.includes(streaming) ? " There are already enough streaming nodes." : "";
    report("few", {
      at: words === undefined && context.written(mark) ? mark : at,
      params: {
        copies,
        nodes: listed(few.map(({ role, group, count }) => `${nameInGroup(role, group)} x${count}`)),
      },
      ...(deployment.mode === "distributed" &&
        advising`Use ${toWrite(enough)}, or lower the number of in-memory replicas${setting}.${note}`),
    });
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    isTolerated: true,
    help:
      "Lower `queryCoord.clusterLevelLoadReplicaNumber`, " +
      "or run at least that many replicas of each role named above.",
    examples: {
      wrong: values(userYaml("queryCoord: { clusterLevelLoadReplicaNumber: 2 }")),
      right: values(
        "queryNode: { replicas: 2 }",
        "streamingNode: { replicas: 2 }",
        userYaml("queryCoord: { clusterLevelLoadReplicaNumber: 2 }"),
      ),
    },
  },
});

interface Holder {
  readonly role: string;
  readonly group?: string | undefined;
  readonly count: number;
  readonly needed: number;
}

/** Query nodes count in the groups that collections load into, and streaming nodes in the whole cluster. */
function holdersOf(deployment: Deployment, copies: number): readonly Holder[] {
  const groups = hasQueryGroups(deployment) ? loadGroupsOf(deployment) : undefined;
  const roles = new Set(milvusComponents(deployment).map(({ role }) => role));
  return [...roles].flatMap((role): Holder[] => {
    const nodes = nodesByGroup(deployment, role);
    if (role === "querynode" && groups !== undefined)
      return [...nodes].map(([name, { resourceGroup: group, count }]) => {
        const named = groups.filter((one) => one === name).length;
        return { role, group, count, needed: groups.length === 1 ? named * copies : named };
      });
    if (!["querynode", "streamingnode", "standalone"].includes(role)) return [];
    const all = [...nodes.values()];
    const count = all.reduce((sum, one) => sum + one.count, 0);
    return [
      { role, group: all.length === 1 ? all[0]?.resourceGroup : undefined, count, needed: copies },
    ];
  });
}
