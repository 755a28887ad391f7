import { message } from "../../../compiler/passes/rule.ts";
import { textAt } from "../../../view/node.ts";
import type { View, Workload } from "../../../view/view.ts";
import { manifests } from "../../rules/yaml-examples.ts";
import { isWhole } from "../pods.ts";
import { defineFileRule } from "../rule.ts";
import { lackOf } from "../view-queries.ts";

export const overlappingUpdate = defineFileRule({
  code: "overlapping-update",
  severity: "warning",
  summary: "a rolling update would start a second pod on the same data",
  why:
    "The new pod won't be able to get the volume or its lock, so the update will " +
    "hang. Two standalone instances would also conflict in etcd.",
  help: "Set `strategy: { type: Recreate }`.",
  source: "zilliztech/milvus-helm charts/milvus/templates/standalone-deployment.yaml",
  messages: {
    rolling: message`${"subject"} the RollingUpdate strategy, but only one pod at a time can use the data`,
  },
  examples: {
    wrong: manifests("  strategy: { type: Recreate }\n", ""),
    right: manifests(),
  },
  check({ view, servers, report }) {
    const lack = lackOf(servers.filter((server) => overlapsInUpdate(view, server)));
    if (lack) report("rolling", lack);
  },
});

/** Whether Kubernetes starts the next pod while the old one still has the data. */
export function overlapsInUpdate({ stores }: View, { name, component, node }: Workload): boolean {
  const hasDisk = stores
    .flatMap(({ disks }) => disks)
    .some(({ kind, workload }) => kind !== "none" && workload === name);
  return (
    textAt(node, "kind") === "Deployment" &&
    textAt(node, "spec", "strategy", "type") !== "Recreate" &&
    isWhole(node) &&
    textAt(node, "spec", "strategy", "rollingUpdate", "maxSurge") !== "0" &&
    (component === "standalone" || hasDisk)
  );
}
