import { products } from "../../../catalog/products.ts";
import { atKey } from "../../../compiler/passes/fixes.ts";
import { dependencyOf, readSettings } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

/** The names of all message queues, which are also their section names in milvus.yaml. */
export const queues = products.filter(({ kind }) => kind === "queue").map(({ name }) => name);
/** Keys that Milvus reads with every queue (milvus-io/milvus#51095). */
export const shared = ["pulsar.maxMessageSize"];

export const unusedQueueKey = defineRule({
  code: "unused-queue-key",
  severity: "warning",
  summary: "a Milvus setting belongs to a message queue that isn't in use",
  why: "Milvus only reads the settings of the message queue that it uses.",
  help: "Remove the key.",
  source: "milvus-io/milvus configs/milvus.yaml; milvus-io/milvus#18493",
  messages: { unused: message`"${"key"}" has no effect, because the message queue is ${"queue"}` },
  examples: {
    wrong: "distributed < milvus 2.5.27; storage pulsar; config { kafka.readTimeout 20 } >",
    right: "distributed < milvus 2.5.27; storage pulsar >",
  },
  check({ deployment, report }) {
    const queue = dependencyOf(deployment, "queue").product;
    for (const { key } of readSettings(deployment)) {
      const other = queues.find((name) => name !== queue && key.startsWith(`${name}.`));
      if (other === undefined || shared.includes(key)) continue;
      report("unused", { ...atKey(key), params: { key, queue } });
    }
  },
  yaml: { via: "yaml-rules" },
});
