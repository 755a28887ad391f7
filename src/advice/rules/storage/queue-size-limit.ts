import { findBroker, findSizeLimit, settingsOfBroker } from "../../../catalog/stores/retention.ts";
import { write } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";

const program = (bytes: string): string =>
  `storage kafka { variables { KAFKA_LOG_RETENTION_BYTES "${bytes}" } }`;

export const queueSizeLimit = defineRule({
  code: "queue-size-limit",
  severity: "warning",
  summary: "the message queue has a size limit, so it can delete rows that Milvus hasn't flushed",
  why:
    "Milvus keeps accepting rows when flushing falls behind, such as during a bulk load or an object store " +
    "outage. It then skips whatever the queue has deleted, without reporting an error.",
  background: "If the limit is set with `env`, milvusc only checks its default value.",
  help:
    'Set the size limit to "-1", so that the queue only deletes by age. Its disk must then be large ' +
    "enough for all writes in the retention period. See `milvusc explain queue-disk`.",
  source: "milvus-io/milvus#53581; measured by bench/cluster/events.py",
  messages: {
    size: message`the size limit in ${"setting"} lets ${"queue"} delete rows that Milvus hasn't flushed yet`,
  },
  examples: { wrong: program("4294967296"), right: program("-1") },
  check({ deployment, targets, report }) {
    const broker = findBroker(deployment);
    const limit = broker && findSizeLimit(settingsOfBroker(broker, targets));
    if (broker === undefined || limit === undefined) return;

    report("size", {
      at: ["components", broker.name, "variables", limit.name],
      component: broker.group,
      harm: "data",
      params: { setting: limit.name, queue: broker.product },
      fixes: [write(`${limit.name} "-1"`)],
    });
  },
  yaml: { via: "yaml-rules" },
});
