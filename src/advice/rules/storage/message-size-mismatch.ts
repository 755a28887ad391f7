import { findKey } from "../../../catalog/configuration.ts";
import { productOf } from "../../../catalog/products.ts";
import { fixAt, remove, write } from "../../../compiler/passes/fixes.ts";
import {
  formatAmount,
  literalOf,
  valueOfKey,
  variableOf,
} from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { kafkaWithDisk } from "../yaml-examples.ts";

const key = "pulsar.maxMessageSize";
/**
 * The largest default of `pulsar.maxMessageSize` in any release (configs/milvus.yaml @2.4.0). Comparing against it
 * first avoids loading the large table of configuration keys to look up the actual default.
 */
const largestDefault = 5242880;

export const messageSizeMismatch = defineRule({
  code: "message-size-mismatch",
  severity: "error",
  summary: "Milvus can send larger messages than the message queue accepts",
  why:
    "The message queue will reject the larger messages, so large inserts will fail. " +
    "Despite its name, `pulsar.maxMessageSize` also applies to Kafka.",
  help: "Lower `pulsar.maxMessageSize`, or raise the message queue's limit.",
  source:
    "milvus-io/milvus#51095; zilliztech/milvus-helm values.yaml (maxMessageSize, maxMessageBytes)",
  messages: {
    large: message`Milvus sends messages of up to ${"sent"}, but ${"broker"} only accepts ${"taken"}`,
  },
  examples: {
    wrong:
      "distributed < milvus 2.5.27; storage kafka; config { pulsar.maxMessageSize 20971520 } >",
    right:
      "distributed < milvus 2.5.27; storage kafka; config { pulsar.maxMessageSize 10485760 } >",
  },
  check({ deployment, nameOf, written, report }) {
    const set = valueOfKey(deployment, key);
    for (const component of deployment.components) {
      const variable = productOf(component.product)?.variables?.messageLimit;
      if (variable === undefined) continue;
      const taken = Number(literalOf(variableOf(component, variable)));
      // Skip a limit that is missing or not a number (NaN).
      if (!(taken > 0)) continue;
      if (set === undefined && taken >= largestDefault) continue;
      const own = findKey(deployment.milvusVersion, key)?.key.default;
      const sent = Number(set ?? own ?? 0);
      if (sent <= taken) continue;
      const limitAt = ["components", component.name, "variables", variable] as const;
      const keyAt = ["configuration", key] as const;
      const limit = written(limitAt);
      report("large", {
        at: limit === undefined ? keyAt : limitAt,
        params: {
          sent: formatAmount(sent),
          broker: nameOf(component.name),
          taken: formatAmount(taken),
        },
        fixes: [
          ...fixAt(limit, remove(`\`${variable}\``)),
          ...fixAt(written(keyAt), write(`${key} ${taken}`)),
        ],
      });
    }
  },
  yaml: {
    via: "program",
    needs: ["version", "settings"],
    isTolerated: true,
    examples: {
      wrong: {
        kafka: [
          ...kafkaWithDisk,
          "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092",
          "KAFKA_MESSAGE_MAX_BYTES: 1000000",
        ],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
      right: {
        kafka: [
          ...kafkaWithDisk,
          "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092",
          "KAFKA_MESSAGE_MAX_BYTES: 10485760",
        ],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
    },
  },
});
