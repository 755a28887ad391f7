import { milvusOf } from "../../../cluster/system.ts";
import { tellingLines } from "../../evidence/evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const failedWrite = defineSystemRule({
  code: "failed-write",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "a step of `milvusc doctor --write` failed for an unknown reason",
  symptoms: ["inserts, flushes or loads fail or hang, although Milvus can list its collections"],
  why: "The test sends the same requests as a client, so your clients will fail at the same step.",
  help:
    "Fix the problem that Milvus reports above. If it doesn't report one, read the logs, then run " +
    "`milvusc doctor` again.",
  source: "the test requests of `milvusc doctor`",
  messages: {
    failed: message`the write test failed at the "${"step"}" step, in a temporary collection`,
  },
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
