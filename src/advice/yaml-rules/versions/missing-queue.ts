import { isAtLeast } from "../../../catalog/version.ts";
import { currentText } from "../../../view/value.ts";
import { settingOf, storeOf } from "../../../view/view.ts";
import { missingQueue } from "../../rules/versions/missing-queue.ts";
import { defineYamlCheck } from "../rule.ts";

export const missingQueueInYaml = defineYamlCheck(missingQueue, {
  via: "view",
  examples: {
    wrong: {},
    right: { standalone: "MQ_TYPE: rocksmq" },
  },
  check({ view, version, hasSettings, roles: [role], report }) {
    const queue = storeOf(view, "queue")?.product ?? "";
    const type = currentText(settingOf(view, "mq.type")) || "default";
    if (!role || !hasSettings || type !== "default" || !isAtLeast(version ?? "0.0.0", "2.3.0"))
      return;
    report("inFile", {
      at: role.at,
      params: { queue },
      why:
        "Milvus picks the queue itself, and its choice varies between versions and doesn't " +
        "always match its documentation.",
      help:
        `Set the environment variable MQ_TYPE to ${queue}. With any other queue, Milvus ` +
        "wouldn't find its existing messages.",
    });
  },
});
