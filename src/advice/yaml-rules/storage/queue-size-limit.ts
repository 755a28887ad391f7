import { findSizeLimit, hasRetention } from "../../../catalog/stores/retention.ts";
import { settingsOfServer } from "../../../view/cluster/retention.ts";
import { queueSizeLimit } from "../../rules/storage/queue-size-limit.ts";
import { kafkaWithDisk } from "../../rules/yaml-examples.ts";
import { defineYamlCheck } from "../rule.ts";
import { serversOf } from "../view-queries.ts";

const services = (bytes: string): Readonly<Record<string, readonly string[]>> => ({
  standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
  kafka: [
    ...kafkaWithDisk,
    "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092",
    `KAFKA_LOG_RETENTION_BYTES: "${bytes}"`,
  ],
});

export const queueSizeLimitInYaml = defineYamlCheck(queueSizeLimit, {
  via: "view",
  harm: "data",
  examples: { wrong: services("4294967296"), right: services("-1") },
  check(context) {
    const queue = context.stores.find(({ product }) => hasRetention(product));
    if (queue === undefined) return;

    for (const server of serversOf(context, queue)) {
      const limit = findSizeLimit(settingsOfServer(server));
      if (limit === undefined) continue;

      context.report("size", {
        at: limit.at ?? server.at,
        component: server.component,
        params: { setting: limit.name, queue: queue.product },
      });
    }
  },
});
