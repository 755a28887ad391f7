import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { workloadPath } from "../../../ir/origins.ts";
import { workloadsOf } from "../../../ir/queries.ts";

export const unusedQps = defineRule({
  code: "unused-qps",
  severity: "note",
  summary: "`qps` has no effect on the calculated sizes",
  why: "The resources that queries need depend on their filters, result limits and recall.",
  help: "Measure with real queries, and set the number of `querynode` and `proxy` replicas yourself.",
  source: "milvus-io/milvus.io src/utils/sizingTool.ts: it has no such input",
  messages: {
    unused: message`\`qps ${"qps"}\` has no effect on the calculated sizes, because the Milvus sizing tool ignores
      queries per second`,
  },
  examples: {
    wrong: "distributed < workload { vectors 1M; dim 768; qps 2000 } >",
    right: "distributed < workload { vectors 1M; dim 768 } >",
  },
  check({ deployment, report }) {
    for (const workload of workloadsOf(deployment)) {
      const qps = workload.queriesPerSecond;
      if (qps !== undefined)
        report("unused", { at: workloadPath(workload, "qps"), params: { qps } });
    }
  },
  yaml: {
    via: "never",
    reason: "It needs a `workload` statement, and YAML files don't say how many vectors you have.",
  },
});
