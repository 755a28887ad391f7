import { tellingLines } from "../../evidence/evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf } from "../../system.ts";

export const failedWrite = defineSystemRule({
  code: "failed-write",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "a step of `doctor --write` fails, and no rule knows why",
  symptoms: ["inserts, flushes or loads fail or hang, while Milvus lists its collections"],
  why: "The doctor did what a client does, so clients fail at the same step.",
  help: "Remove the cause that Milvus names. If it names none, read the log, and run the doctor again.",
  source: "the doctor's own request",
  messages: { failed: message`Milvus fails at the step "${"step"}" of a scratch collection` },
  check(system, report) {
    const step = system.write?.steps.find(({ outcome }) => outcome === "failed");
    if (step === undefined) return;
    const member = milvusOf(system).find(({ reads }) => reads);
    report("failed", {
      at: serviceSpanOf(member),
      seen: [step.text ?? "", ...tellingLines(system.members, system)],
      commands: member && [logs(system, member)],
      params: { step: step.name },
    });
  },
});
