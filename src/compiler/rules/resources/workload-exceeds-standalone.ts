import { defineRule, message } from "../rule.ts";
import { sizingOf } from "./workload-exceeds-memory.ts";

export const workloadExceedsStandalone = defineRule({
  code: "workload-exceeds-standalone",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the workload is too large for a standalone",
  why: "A standalone does all work in one process, so it cannot scale beyond one host.",
  help: "Use `distributed`. To move the data of an existing standalone, back it up and restore it.",
  source: "milvus-io/milvus.io src/parts/sizingCommon/formSection.tsx",
  messages: {
    beyond: message`a distributed cluster is needed ${"because"}`,
    large: message`a distributed cluster is recommended ${"because"}`,
  },
  examples: {
    wrong: "workload { vectors 200M; dim 768 }",
    right: "workload { vectors 2M; dim 768 }",
  },
  check({ deployment, report }) {
    const scale = sizingOf(deployment)?.scale;
    if (deployment.mode !== "standalone" || scale === undefined || scale.isBeyondRules) return;
    const at = ["workload", "vectors"] as const;
    const params = { because: scale.because };
    const see = [{ at: ["mode"] as const, message: "standalone here" }];
    if (scale.standalone === "is-too-small") report("beyond", { at, params, see });
    if (scale.standalone === "distributed-is-recommended")
      report("large", { at, params, see, severity: "warning" });
  },
  yaml: {
    via: "never",
    reason:
      "It needs the statement `workload`, and YAML files do not say how many vectors there are.",
  },
});
