import { isAtLeast } from "../../../catalog/version.ts";
import { addStatements } from "../../../compiler/passes/fixes.ts";
import { dependencyOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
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
  yaml: {
    via: "view",
    examples: {
      wrong: {},
      right: { standalone: "MQ_TYPE: rocksmq" },
    },
    check({ view, version, hasSettings, roles: [role], report }) {
      const queue = storeOf(view, "queue")?.product ?? "";
      const type = currentText(settingOf(view, "mq.type")) || "default";
      if (!role || !hasSettings || type !== "default" || !isAtLeast(version ?? "0.0.0", "2.3.0"))
        return;
      report("inFile", {
        at: role.at,
        params: { queue },
        why:
          "Milvus picks the queue itself, and its choice varies between versions and doesn't " +
          "always match its documentation.",
        help:
          `Set the environment variable MQ_TYPE to ${queue}. With any other queue, Milvus ` +
          "wouldn't find its existing messages.",
      });
    },
  },
});
