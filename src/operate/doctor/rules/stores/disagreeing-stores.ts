import { currentVerdictsOf } from "../../evidence/data-check.ts";
import { ago } from "../../evidence/evidence.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf, nameOf } from "../../system.ts";

export const disagreeingStores = defineSystemRule({
  code: "disagreeing-stores",
  severity: "error",
  effect: "none",
  summary: "the data check finds that the stores of a running Milvus no longer belong together",
  symptoms: ["`data check: warning: the stores disagree`"],
  why: "A store was emptied or replaced by an older copy. Milvus runs on, but its next start is refused.",
  help: "Bring back the data that the store had. Milvus would not come up again before that, so leave it running.",
  source: "milvusc explain data-check",
  messages: { disagree: message`the stores disagree${"cause"}` },
  check(system, report) {
    for (const member of milvusOf(system)) {
      const verdict = currentVerdictsOf(member).find(({ kind }) => kind === "disagree");
      if (verdict === undefined) continue;
      report("disagree", {
        at: serviceSpanOf(member),
        seen: [`${nameOf(member)} logged ${ago(verdict.entry.last, system)}:`, ...verdict.lines],
        commands: [logs(system, member)],
        params: { cause: verdict.entry.text.replace(/^.*?disagree|\.$/g, "") },
      });
      return;
    }
  },
});
