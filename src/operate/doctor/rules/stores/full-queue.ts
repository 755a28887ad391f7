import { defineLogRule, message } from "../../rule.ts";

export const fullQueue = defineLogRule({
  code: "full-queue",
  severity: "error",
  effect: "replaces",
  summary: "Pulsar rejects messages, because its backlog has reached the quota",
  symptoms: ["`ProducerBlockedQuotaExceededException`, and inserts hang"],
  why: "Pulsar keeps messages for subscriptions that earlier Milvus processes left behind.",
  help:
    "Set `subscriptionExpirationTimeMinutes` on the broker, and use `pulsar-admin topics unsubscribe` to " +
    "remove subscriptions that have no consumers.",
  source: "milvus-io/milvus#21276, milvus-io/milvus#38030",
  message: message`Pulsar is rejecting messages from ${"who"}, because its backlog is full`,
});
