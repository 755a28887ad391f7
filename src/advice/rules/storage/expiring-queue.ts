import { outlastsStops } from "../../../catalog/stores/long-stop.ts";
import { findAge, findBroker, settingsOfBroker } from "../../../catalog/stores/retention.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { formatDuration } from "../../../ir/quantity.ts";

/** A fault that begins on a Friday evening should not cost rows before Monday. */
const leastSeconds = 72 * 3600;

const example = (hours: number): string =>
  `storage kafka { variables { KAFKA_LOG_RETENTION_HOURS "${hours}" } }`;

export const expiringQueue = defineRule({
  code: "expiring-queue",
  severity: { development: "off", test: "off", production: "note" },
  // A short time that the user has set is reported in each environment.
  hasOwnSeverities: true,
  summary: "the message queue can delete rows before Milvus has flushed them",
  why:
    "Until Milvus flushes a row to the object store, the message queue has the only copy. If Milvus is " +
    "stopped, or can't flush, for longer than the queue's retention, the row is lost without an error.",
  help: "Flush every collection before you stop the cluster for a long time. See `milvusc explain stopping`.",
  source: "milvus-io/milvus#53581; pkg/streaming/walimpls/impls/kafka/builder.go",
  messages: {
    stop: message`${"queue"} deletes old messages, so stopping the cluster for a long time can lose the most recent
      rows`,
    age: message`${"queue"} will delete rows after ${"age"}, even if Milvus hasn't flushed them yet`,
  },
  examples: { wrong: example(1), right: example(168) },
  check({ deployment, targets, report }) {
    const broker = findBroker(deployment);
    if (broker === undefined) return;

    const { name: component, product: queue } = broker;
    const age = findAge(queue, settingsOfBroker(broker, targets));
    if (age !== undefined && age.seconds < leastSeconds) {
      report("age", {
        ...atVariable(component, age.name),
        component,
        severity: "note",
        params: { queue, age: formatDuration(age.seconds) },
        help:
          "Remove the variable, so that the queue keeps a week of writes. Its disk " +
          "must be large enough for them. See `milvusc explain queue-disk`.",
      });
      return;
    }

    const isSafe = (targets.length > 0 ? targets : ["compose"]).every((target) =>
      outlastsStops(broker, deployment, target),
    );
    if (!isSafe) report("stop", { at: ["dependencies", "queue"], component, params: { queue } });
  },
  yaml: {
    via: "never",
    reason:
      "Kafka and Pulsar can also get their retention from configuration files and per-topic settings.",
  },
});
