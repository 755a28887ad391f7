import { autoscalingRoles } from "../../catalog/roles.ts";
import { write } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const unsafeAutoscaling = defineRule({
  code: "unsafe-autoscaling",
  severity: "error",
  summary: "a role that cannot follow its load has a range of replicas",
  why: "Only one coordinator or standalone works at a time, and writes wait whenever a streaming node comes or goes.",
  help: `Write a fixed number. A range is for ${autoscalingRoles.join(", ")}.`,
  source: "milvus-io/milvus configs/milvus.yaml (enableActiveStandby, streaming.walBalancer)",
  messages: { role: message`${"role"} cannot be scaled automatically` },
  examples: {
    wrong: "distributed < streamingnode x2..4 >",
    right: "distributed < querynode x2..8 >",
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
  yaml: { via: "never", reason: "The view does not show it." },
});
