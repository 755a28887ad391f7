import { type Span, textOfSpan } from "../../../base/text/source.ts";
import { isIdle } from "../../../catalog/milvus/roles.ts";
import { lineOf } from "../../../catalog/version.ts";
import { edit, removed, safeIfPinned } from "../../../compiler/passes/fixes.ts";
import { isRole, milvusComponents } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { waitPath } from "../../../ir/origins.ts";

export const idleRole = defineRule({
  code: "idle-role",
  severity: "warning",
  summary: "a role does nothing in this Milvus version",
  why: "The process will start and report that it's healthy, but it won't open a port or do any work.",
  help: "Remove the role.",
  source: "milvus-io/milvus cmd/components/index_coord.go @2.4.0",
  messages: {
    idle: message`${"role"} does nothing in Milvus ${"line"}, because ${"successor"} has taken over its work`,
  },
  examples: {
    wrong: "distributed < milvus 2.5.27; indexcoord >",
    right: "distributed < milvus 2.5.27 >",
  },
  check({ deployment, written, report }) {
    const line = lineOf(deployment.milvusVersion);
    for (const { name, role } of milvusComponents(deployment)) {
      if (!isRole(role) || !isIdle(role, line)) continue;
      const mentions = deployment.startDependencies
        .flatMap((wait) => (wait.for === name ? (written(waitPath(wait)) ?? []) : []))
        .filter((span) => textOfSpan(span).includes(name));
      const removal = (words: Span) =>
        mentions.every(({ source }) => source === words.source)
          ? [words, ...new Set(mentions)].flatMap(removed)
          : [];
      report("idle", {
        at: ["components", name],
        params: { role, line: line.name, successor: line.successors[role] as string },
        fixes: [edit(`remove \`${role}\``, removal, safeIfPinned(deployment, written))],
      });
    }
  },
  yaml: { via: "yaml-rules" },
});
