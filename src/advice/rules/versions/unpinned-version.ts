import { addStatements } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { shouldLeaveWoodpecker } from "../survival/unsafe-woodpecker-store.ts";

export const unpinnedVersion = defineRule({
  code: "unpinned-version",
  severity: { development: "warning", test: "warning", production: "error" },
  summary: "the Milvus version isn't pinned",
  why:
    "The default changes when you update milvusc. A fresh build will then use a different Milvus " +
    "version, and `milvusc build` and `milvusc apply` will refuse to update an existing cluster.",
  help: "Pin the version with a `milvus` statement.",
  source: "`milvusc explain milvus`",
  messages: {
    open: message`no Milvus version is specified, so milvusc uses its default, ${"version"}`,
    inFile: message`no Milvus version is specified`,
  },
  examples: {
    wrong: "cluster a standalone < >",
    right: "milvus 2.6.27",
  },
  check({ deployment, environment, origins, report }) {
    if (origins.get(["milvusVersion"])?.kind !== "default") return;
    const { milvusVersion } = deployment;
    // The default queue depends on the version, so the fix writes both.
    const isOpen =
      origins.get(["dependencies", "queue"])?.kind === "default" &&
      !shouldLeaveWoodpecker(deployment, environment);
    const queue = dependencyOf(deployment, "queue").product;
    const statements = [`milvus ${milvusVersion}`, ...(isOpen ? [`storage ${queue}`] : [])];
    report("open", {
      at: [],
      params: { version: milvusVersion },
      help: isOpen
        ? `Add \`${statements.join("; ")}\` to pin the version and its default message queue.`
        : `Add \`milvus ${milvusVersion}\` to pin the version.`,
      fixes: [addStatements(...statements)],
    });
  },
  yaml: { via: "yaml-rules" },
});
