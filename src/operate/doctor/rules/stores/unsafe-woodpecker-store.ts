import { namesOf } from "../../evidence/evidence.ts";
import { unsafeLogMembersOf } from "../../evidence/woodpecker.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const unsafeWoodpeckerStore = defineSystemRule({
  code: "unsafe-woodpecker-store",
  severity: "warning",
  harm: "data",
  effect: "none",
  summary: "Woodpecker keeps its log on an object store with several members",
  symptoms: ["acknowledged rows are missing after a node upgrade"],
  why:
    "A member that returns does not catch up. While the next one is away, the store reports parts of the log " +
    "as absent, and Milvus drops those rows.",
  help:
    "Stop Milvus before you take members down in turn, as a drain does: see `milvusc explain drain`. " +
    "To end the risk, move to Kafka or Pulsar, or to a cloud's object store.",
  source: "measured: milvusc explain verification",
  messages: {
    unsafe: message`Woodpecker's log loses rows if the members of ${"store"} restart in turn`,
  },
  check(system, report) {
    const members = unsafeLogMembersOf(system);
    const [first] = members;
    if (first === undefined) return;

    report("unsafe", {
      at: serviceSpanOf(first),
      seen: [`the log is spread over ${namesOf(members)}`],
      params: { store: first.component },
    });
  },
});
