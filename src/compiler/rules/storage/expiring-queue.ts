import { findAge, findBroker, settingsOfBroker } from "../../catalog/stores/retention.ts";
import { formatDuration } from "../../model/quantity.ts";
import { atVariable } from "../fixes.ts";
import { defineRule, message } from "../rule.ts";

/** A fault that begins on a Friday evening should not cost rows before Monday. */
const leastSeconds = 72 * 3600;

const example = (hours: number): string =>
  `storage kafka { variables { KAFKA_LOG_RETENTION_HOURS "${hours}" } }`;

export const expiringQueue = defineRule({
  code: "expiring-queue",
  severity: "note",
  summary: "the message queue deletes messages after less than three days",
  why:
    "A row is only in the queue until Milvus flushes it. If Milvus is stopped or cannot flush for longer than the " +
    "queue keeps messages, the row is lost without an error.",
  help:
    "Remove the variable, so that the queue keeps a week of writes. " +
    "Its disk must hold them: see `milvusc explain disks`.",
  source: "milvus-io/milvus#53581; pkg/streaming/walimpls/impls/kafka/builder.go",
  messages: {
    age: message`${"queue"} deletes rows after ${"age"}, even if Milvus has not flushed them`,
  },
  examples: { wrong: example(1), right: example(168) },
  check({ deployment, report }) {
    const broker = findBroker(deployment);
    const age = broker && findAge(broker.product, settingsOfBroker(broker));
    if (broker === undefined || age === undefined || age.seconds >= leastSeconds) return;

    report("age", {
      ...atVariable(broker.name, age.name),
      component: broker.name,
      params: { queue: broker.product, age: formatDuration(age.seconds) },
    });
  },
  yaml: {
    via: "never",
    reason:
      "Kafka and Pulsar also take their retention from files, and from settings of each topic.",
  },
});
