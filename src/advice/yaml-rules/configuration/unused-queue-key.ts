import { storeOf } from "../../../view/view.ts";
import { queues, shared, unusedQueueKey } from "../../rules/configuration/unused-queue-key.ts";
import { defineYamlCheck } from "../rule.ts";

export const unusedQueueKeyInYaml = defineYamlCheck(unusedQueueKey, {
  via: "view",
  examples: {
    wrong: { standalone: "KAFKA_BROKER_LIST: kafka.internal:9092" },
    right: {},
  },
  check({ view, hasSettings, report }) {
    const queue = storeOf(view, "queue")?.product ?? "";
    const written = [...view.settings.values()].filter(
      ({ from }) => from === "variable" || from === "file",
    );
    for (const other of hasSettings ? queues.filter((name) => name !== queue) : []) {
      const { key, at } =
        written.find(
          ({ key, value }) =>
            key.startsWith(`${other}.`) && !shared.includes(key) && value.text !== "",
        ) ?? {};
      if (key && at)
        report("unused", {
          at,
          params: { key, queue },
          help: `Remove the key. To use ${other} in a new cluster, select it with \`mq.type\` (MQ_TYPE).`,
        });
    }
  },
});
