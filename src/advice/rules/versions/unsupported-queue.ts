import { dataWarnings } from "../../../base/diagnostics/data-warnings.ts";
import { listedWithOr } from "../../../base/text/lists.ts";
import { queuesOf } from "../../../catalog/products.ts";
import { lineOf } from "../../../catalog/version.ts";
import { rename } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, listed } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

export const messages = {
  unsupported: message`Milvus ${"line"} in ${"mode"} mode doesn't support ${"queue"} as its message queue, only
    ${"supported"}`,
  noSuchQueue: message`Milvus doesn't support a message queue called "${"queue"}"`,
  local: message`a distributed cluster needs Woodpecker's storage type to be "minio", not "local"`,
};

export const unsupportedQueue = defineRule({
  code: "unsupported-queue",
  severity: "error",
  summary: "the message queue doesn't work with this Milvus version or mode",
  why: "Milvus will panic at startup.",
  help: "Switch to one of those message queues.",
  dataWarning: dataWarnings.otherQueue,
  source:
    "milvus-io/milvus internal/util/dependency/factory.go @2.4.0, " +
    "internal/util/streamingutil/util/wal_selector.go @2.6.0",
  messages,
  examples: {
    wrong: "distributed < milvus 2.5.27; storage rocksmq >",
    right: "storage rocksmq",
  },
  check({ deployment, report }) {
    const { milvusVersion, mode } = deployment;
    const queue = dependencyOf(deployment, "queue");
    const supported = queuesOf(milvusVersion, mode);
    // Only the product matters here: `unsupported-woodpecker-service` checks the member count.
    if (supported.includes(queue.product)) return;

    // See `unsafe-woodpecker-store`.
    const hasMembers = dependencyOf(deployment, "objects").members > 1;
    const advisable = supported.filter((name) => name !== "woodpecker" || !hasMembers);
    report("unsupported", {
      at: ["dependencies", "queue"],
      params: {
        queue: queue.product,
        line: lineOf(milvusVersion).name,
        mode,
        supported: listed(supported),
      },
      help: `Replace ${queue.product} with ${listedWithOr(advisable)}.`,
      fixes: advisable.flatMap((name) => rename(name)),
    });
  },
  yaml: { via: "yaml-rules" },
});
