import { currentVerdictsOf } from "../../evidence/data-check.ts";
import { ago } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf, nameOf } from "../../system.ts";

export const uncheckedData = defineSystemRule({
  code: "unchecked-data",
  severity: "warning",
  effect: "none",
  summary: "the data check could not do all its work",
  symptoms: ["`data check: not checked`", "`data check: warning`"],
  why: "Milvus may then start on stores that do not belong together, and delete objects.",
  help: "Remove the obstacle that the line names. `milvusc explain data-check` says what the check needs.",
  source: "milvusc explain data-check",
  messages: { unchecked: message`the data check does not fully protect ${"who"}` },
  check(system, report) {
    for (const member of milvusOf(system)) {
      const verdict = currentVerdictsOf(member).find(
        ({ kind }) => kind === "unchecked" || kind === "warning",
      );
      if (verdict === undefined) continue;
      report("unchecked", {
        at: serviceSpanOf(member),
        seen: [`${nameOf(member)} logged ${ago(verdict.entry.last, system)}:`, ...verdict.lines],
        params: { who: nameOf(member) },
      });
      return;
    }
  },
});
