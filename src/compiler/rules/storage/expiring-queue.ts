import { outlastsStops } from "../../catalog/stores/long-stop.ts";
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
  severity: { development: "off", test: "off", production: "note" },
  // A short time that the user has set is reported in each environment.
  hasOwnSeverities: true,
  summary: "the message queue can delete rows that Milvus has not flushed",
  why:
    "A row is only in the queue until Milvus flushes it. If Milvus is stopped or cannot flush for longer than the " +
    "queue keeps messages, the row is lost without an error.",
  help: "Flush each collection before a long stop. See `milvusc explain stopping`.",
  source: "milvus-io/milvus#53581; pkg/streaming/walimpls/impls/kafka/builder.go",
  messages: {
    stop: message`${"queue"} deletes messages by age, so a long stop can lose the last rows`,
    age: message`${"queue"} deletes rows after ${"age"}, even if Milvus has not flushed them`,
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
          "Remove the variable, so that the queue keeps a week of writes. " +
          "Its disk must hold them: see `milvusc explain disks`.",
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
      "Kafka and Pulsar also take their retention from files, and from settings of each topic.",
  },
});
