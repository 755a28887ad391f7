import { namesOf } from "../../evidence/evidence.ts";
import { unsafeLogMembersOf } from "../../evidence/woodpecker.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unsafeWoodpeckerStore = defineSystemRule({
  code: "unsafe-woodpecker-store",
  severity: "warning",
  harm: "data",
  effect: "none",
  summary: "Woodpecker stores its write-ahead log in an object store with several servers",
  symptoms: ["acknowledged rows are missing after a node upgrade"],
  why:
    "An object store server doesn't catch up on the writes that it missed while it was down. When the next " +
    "server goes down, parts of the log appear to be missing, and Milvus drops those rows.",
  help:
    "Stop Milvus before you take the servers down one at a time, as node drains do (see " +
    "`milvusc explain drain`). To remove the risk, migrate to Kafka or Pulsar, or to a cloud provider's object " +
    "store.",
  source: "measured: milvusc explain verification",
  messages: {
    unsafe: message`Woodpecker, the Milvus write-ahead log, will lose rows if the ${"store"} servers restart one
      after another`,
  },
  check(system, report) {
    const members = unsafeLogMembersOf(system);
    const [first] = members;
    if (first === undefined) return;

    report("unsafe", {
      at: serviceSpanOf(first),
      seen: [`the write-ahead log is spread across ${namesOf(members)}`],
      params: { store: first.component },
    });
  },
});
