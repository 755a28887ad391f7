import { defineLogRule, message } from "../../rule.ts";

export const fullQueue = defineLogRule({
  code: "full-queue",
  severity: "error",
  effect: "replaces",
  summary: "Pulsar refuses messages, because its backlog has reached the quota",
  symptoms: ["`ProducerBlockedQuotaExceededException`, and inserts hang"],
  why: "Pulsar keeps messages for subscriptions that former processes of Milvus have left behind.",
  help:
    "Set `subscriptionExpirationTimeMinutes` in the broker, and remove subscriptions without " +
    "consumers with `pulsar-admin topics unsubscribe`.",
  source: "milvus-io/milvus#21276, milvus-io/milvus#38030",
  message: message`Pulsar refuses the messages of ${"who"}`,
});
