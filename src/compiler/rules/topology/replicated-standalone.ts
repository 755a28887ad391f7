import { edit, replaced } from "../fixes.ts";
import { milvusComponents } from "../queries.ts";
import { defineRule, message } from "../rule.ts";

export const replicatedStandalone = defineRule({
  code: "replicated-standalone",
  severity: "error",
  summary: "a standalone has several replicas",
  why: "The replicas conflict: all but one exit, or they change the same metadata.",
  help: "Use a `distributed` cluster to run several processes.",
  source: "milvus-io/milvus#28063; zilliztech/milvus-helm templates: strategy Recreate",
  messages: { several: message`a standalone cannot have ${"count"} replicas` },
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
    help: "Run one replica, or a distributed cluster.",
    examples: {
      wrong: { standalone: "deploy: { replicas: 2 }" },
      right: { standalone: "deploy: { replicas: 1 }" },
    },
  },
});
