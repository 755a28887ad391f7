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
  summary: "a MinIO or Silo server is still catching up on writes that it missed",
  symptoms: [
    "a MinIO pod is running but isn't ready",
    "a drain waits, although the previous node is back",
  ],
  ...healingAdvice,
  source: "measured: milvusc explain verification",
  messages: {
    healing: message`the object store is still healing (catching up on missed writes) on ${"who"}`,
  },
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
