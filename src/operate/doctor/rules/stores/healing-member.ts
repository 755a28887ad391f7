import { namesOf } from "../../evidence/evidence.ts";
import {
  describeHealing,
  explainMismatch,
  healingAdvice,
  isCatchingUp,
} from "../../evidence/healing.ts";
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
  ...healingAdvice,
  source: "measured: milvusc explain verification",
  messages: { healing: message`healing is not finished on ${"who"}` },
  check(system, report, earlier) {
    // Its remedy restarts all members, and waiting does not help.
    if (earlier.some(({ code }) => code === "refused-store-login")) return;

    const members = system.members.filter(isCatchingUp);
    if (members.length === 0) return;

    report("healing", {
      at: serviceSpanOf(members[0]),
      seen: members.flatMap(describeHealing),
      ...explainMismatch(members, system),
      params: { who: namesOf(members) },
    });
  },
});
