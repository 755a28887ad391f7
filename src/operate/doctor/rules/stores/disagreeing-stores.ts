import { milvusOf, quoteName } from "../../../cluster/system.ts";
import { currentVerdictsOf, explainVerdict } from "../../evidence/data-check.ts";
import { ago } from "../../evidence/evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const disagreeingStores = defineSystemRule({
  code: "disagreeing-stores",
  severity: "error",
  effect: "none",
  summary:
    "milvusc's startup data check found that the data stores of a running Milvus no longer match",
  symptoms: ["`data check: warning: the stores disagree`"],
  why:
    "A data store was emptied or replaced with an older copy. Milvus keeps running for now, but milvusc's " +
    "startup data check will block its next start.",
  help:
    "Restore the data that the store used to have. Leave Milvus running until then, because it won't be able " +
    "to start again.",
  source: "milvusc explain data-check",
  messages: { disagree: message`the data stores no longer match each other${"cause"}` },
  check(system, report) {
    for (const member of milvusOf(system)) {
      const verdict = currentVerdictsOf(member).find(({ kind }) => kind === "disagree");
      if (verdict === undefined) continue;
      report("disagree", {
        at: serviceSpanOf(member),
        seen: [
          `the data check in ${quoteName(member)} logged this ${ago(verdict.entry.last, system)}:`,
          ...verdict.lines,
        ],
        commands: [logs(system, member)],
        params: { cause: explainVerdict(verdict) },
      });
      return;
    }
  },
});
