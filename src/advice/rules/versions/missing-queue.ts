import { addStatements } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { standalone, withoutStores } from "../examples.ts";
import { shouldLeaveWoodpecker } from "../survival/unsafe-woodpecker-store.ts";

export const missingQueue = defineRule({
  code: "missing-queue",
  severity: { development: "off", test: "off", production: "warning" },
  summary: "a production cluster doesn't specify its message queue",
  why:
    "The default queue depends on the Milvus version. If an upgrade changes the queue, data that " +
    "hasn't been flushed is lost.",
  help: "Specify the message queue in a `storage` statement.",
  source: "milvus-io/milvus#52475, #50217, #49584",
  messages: {
    open: message`no message queue is specified, so Milvus will use the default, ${"queue"}`,
    inFile: message`no message queue is specified, so Milvus will use the default, ${"queue"}`,
  },
  examples: {
    wrong:
      `${withoutStores}; standalone { cpu 2; memory 8Gi }; storage etcd { cpu 1 }, minio { cpu 1; memory 4Gi; ` +
      'credentials secret "minio" } >',
    right: `${standalone}; standalone { cpu 2; memory 8Gi } >`,
  },
  check({ deployment, environment, origins, report }) {
    const queue = dependencyOf(deployment, "queue");
    if (origins.get(["dependencies", "queue"])?.kind !== "default") return;
    // If the Milvus version is unset too, `unpinned-version` covers both version and queue.
    if (origins.get(["milvusVersion"])?.kind === "default") return;
    if (shouldLeaveWoodpecker(deployment, environment)) return;
    report("open", {
      at: [],
      params: { queue: queue.product },
      help: `Add \`storage ${queue.product}\` to keep this queue in later versions.`,
      fixes: [addStatements(`storage ${queue.product}`)],
    });
  },
  yaml: { via: "yaml-rules" },
});
