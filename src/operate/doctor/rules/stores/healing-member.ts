import { namesOf } from "../../evidence/evidence.ts";
import { describeHealing, isCatchingUp } from "../../evidence/healing.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const healingMember = defineSystemRule({
  code: "healing-member",
  severity: "warning",
  effect: "none",
  summary: "a member of MinIO or Silo is still catching up",
  symptoms: [
    "a pod of MinIO runs but is not ready",
    "a drain waits after the last node has returned",
  ],
  why: "With `heal on`, a member first waits until all members reach each other. It then heals what its disk lacks.",
  help: "Wait, and take no other member down. A member stops waiting for an absent one after five minutes.",
  source: "measured: milvusc explain verification",
  messages: { healing: message`healing is not finished on ${"who"}` },
  check(system, report) {
    const members = system.members.filter(isCatchingUp);
    if (members.length === 0) return;

    report("healing", {
      at: serviceSpanOf(members[0]),
      seen: members.flatMap(describeHealing),
      params: { who: namesOf(members) },
    });
  },
});
