import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { sizingOf } from "./workload-exceeds-memory.ts";

export const workloadExceedsStandalone = defineRule({
  code: "workload-exceeds-standalone",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the workload is too large for a standalone instance",
  why: "A standalone instance does all its work in one process, so it can't scale beyond one host.",
  help:
    "Change `standalone` to `distributed` after the cluster's name. To migrate an existing standalone " +
    "instance, back it up and restore the " +
    "backup into the new cluster.",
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
    const see = [{ at: ["mode"] as const, message: "the cluster is standalone" }];
    if (scale.standalone === "is-too-small") report("beyond", { at, params, see });
    if (scale.standalone === "distributed-is-recommended")
      report("large", { at, params, see, severity: "warning" });
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});
