import { message } from "../../../compiler/passes/rule.ts";
import { variable } from "../../../view/cluster/disks.ts";
import { resolvedOf } from "../../../view/value.ts";
import { storeOf } from "../../../view/view.ts";
import { kafkaWithDisk } from "../../rules/yaml-examples.ts";
import { defineFileRule } from "../rule.ts";

const names = ["KAFKA_AUTO_CREATE_TOPICS_ENABLE", "KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE"];

function withKafka(creates: boolean) {
  return {
    kafka: [
      ...kafkaWithDisk,
      "KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092",
      `${names[0]}: "${creates}"`,
    ],
    standalone: ["MQ_TYPE: kafka", "KAFKA_BROKER_LIST: kafka:9092"],
  };
}

export const uncreatedTopics = defineFileRule({
  code: "uncreated-topics",
  severity: "warning",
  harm: "start",
  summary: "Kafka doesn't create the topics that Milvus needs",
  why: "Milvus never creates its topics. It will wait for them, unless you have created each one yourself.",
  help: "Remove this setting, or set it to true.",
  source: "milvus-io/milvus pkg/streaming/walimpls/impls/kafka/builder.go @2.6.28",
  messages: { off: message`"${"name"}" won't create topics automatically` },
  examples: { wrong: withKafka(false), right: withKafka(true) },
  check({ view, servers, report }) {
    if (storeOf(view, "queue")?.product !== "kafka") return;

    for (const server of servers.filter(({ product }) => product === "kafka")) {
      const setting = variable(server, ...names);
      if (setting && resolvedOf(setting)?.toLowerCase() === "false")
        report("off", {
          at: setting.at ?? server.at,
          component: server.component,
          params: { name: server.name },
        });
    }
  },
});
