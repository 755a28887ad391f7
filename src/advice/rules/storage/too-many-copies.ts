import { productOf } from "../../../catalog/products.ts";
import { plainText } from "../../../catalog/variables.ts";
import { atVariable } from "../../../compiler/passes/fixes.ts";
import { componentsByName, counted, variableOf } from "../../../compiler/passes/queries.ts";
import { defineRule, message } from "../../../compiler/passes/rule.ts";
import { kafkaWithDisk } from "../yaml-examples.ts";

const nothing = { names: [], storedBy: "" };

export const tooManyCopies = defineRule({
  code: "too-many-copies",
  severity: "error",
  summary: "the message queue is set to keep more copies of each message than it has replicas",
  why: "The message queue will refuse to create topics or write to them, and Milvus will stop at the first insert.",
  help: "Remove the variable, and milvusc will set it from the number of replicas.",
  source:
    "apache/kafka docker/examples/docker-compose-files/cluster/combined; " +
    "apache/pulsar conf/broker.conf",
  messages: {
    more: message`${"variable"} requires ${"copies"} copies of each message, but ${"holder"} only has ${"members"}`,
  },
  examples: {
    wrong:
      "distributed < milvus 2.5.27; storage kafka { variables { " +
      'KAFKA_DEFAULT_REPLICATION_FACTOR "3" } } >',
    right: "distributed < milvus 2.5.27; storage kafka >",
  },
  check({ deployment, nameOf, report }) {
    for (const component of deployment.components) {
      const { names, storedBy } = productOf(component.product)?.variables?.copies ?? nothing;
      const count = componentsByName(deployment).get(storedBy)?.count;
      for (const variable of names) {
        const copies = Number(plainText(variableOf(component, variable) ?? "0"));
        if (count === undefined || !(copies > count)) continue;
        report("more", {
          ...atVariable(component.name, variable),
          params: {
            variable,
            copies,
            holder: nameOf(storedBy),
            members: counted(count, "replica"),
          },
        });
      }
    }
  },
  yaml: {
    via: "program",
    harm: "start",
    isTolerated: true,
    help: "Lower this setting to the message queue's number of replicas, or add replicas.",
    examples: {
      wrong: {
        kafka: [...kafkaWithDisk, "KAFKA_DEFAULT_REPLICATION_FACTOR: 3"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
      right: {
        kafka: [...kafkaWithDisk, "KAFKA_DEFAULT_REPLICATION_FACTOR: 1"],
        standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
      },
    },
  },
});
