import { edit, replaced } from "../../../compiler/passes/fixes.ts";
import { milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const replicatedStandalone = defineRule({
  code: "replicated-standalone",
  severity: "error",
  summary: "a standalone instance has several replicas",
  why: "The replicas will conflict. Either all but one will exit, or they'll all change the same metadata.",
  help: "Use a `distributed` cluster if you need several replicas.",
  source: "milvus-io/milvus#28063; zilliztech/milvus-helm templates: strategy Recreate",
  messages: { several: message`a standalone instance can't have ${"count"} replicas` },
  examples: {
    wrong: "expose client off; standalone x2",
    right: "standalone x1",
  },
  check({ deployment, report }) {
    for (const { name, role, count } of milvusComponents(deployment)) {
      if (role !== "standalone" || count === 1) continue;
      report("several", {
        at: ["components", name, "count"],
        params: { count },
        fixes: [edit(`remove \`x${count}\``, (words) => replaced(words, "standalone"))],
      });
    }
  },
  yaml: {
    via: "program",
    harm: "data",
    isTolerated: true,
    help: "Run one replica, or switch to a distributed cluster.",
    examples: {
      wrong: { standalone: "deploy: { replicas: 2 }" },
      right: { standalone: "deploy: { replicas: 1 }" },
    },
  },
});
