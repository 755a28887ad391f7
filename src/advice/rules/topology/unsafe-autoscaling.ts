import { autoscalingRoles } from "../../../catalog/milvus/roles.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const unsafeAutoscaling = defineRule({
  code: "unsafe-autoscaling",
  severity: "error",
  summary: "a role that can't be autoscaled has a range of replicas",
  why:
    "Only one coordinator or standalone instance is active at a time, and writes " +
    "pause whenever a streaming node is added or removed.",
  help: `Use a fixed number of replicas. Only these roles accept a range: ${autoscalingRoles.join(", ")}.`,
  source: "milvus-io/milvus configs/milvus.yaml (enableActiveStandby, streaming.walBalancer)",
  messages: { role: message`"${"role"}" can't be autoscaled` },
  examples: {
    wrong: "distributed < streamingnode x2..4; target k8s { } >",
    right: "distributed < querynode x2..8; target k8s { } >",
  },
  check({ deployment, report }) {
    for (const { name, role, count, maxCount } of milvusComponents(deployment))
      if (maxCount !== undefined && !autoscalingRoles.includes(role))
        report("role", {
          at: ["components", name, "count"],
          params: { role },
          fixes: [write(`${role} x${count}`)],
        });
  },
  yaml: { via: "yaml-rules" },
});
