import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { sizingOf } from "./workload-exceeds-memory.ts";

export const unpublishedSizing = defineRule({
  code: "unpublished-sizing",
  severity: "warning",
  summary: "the workload is beyond what the Milvus sizing tool covers",
  why: "The sizes are extrapolated from smaller clusters, and may be wrong.",
  help: "Test with a sample of your data, and then set the sizes yourself.",
  source: "milvus-io/milvus.io src/parts/sizingCommon/formSection.tsx",
  messages: {
    beyond: message`Milvus publishes no sizing rules ${"because"}`,
  },
  examples: {
    wrong: "distributed < workload { vectors 2G; dim 768 }; storage minio { disk 24Ti } >",
    right: "distributed < workload { vectors 500M; dim 768 }; storage minio { disk 24Ti } >",
  },
  check({ deployment, report }) {
    const scale = sizingOf(deployment)?.scale;
    if (scale?.isBeyondRules !== true) return;
    report("beyond", { at: ["workload", "vectors"], params: { because: scale.because } });
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});
