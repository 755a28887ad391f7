import { startScriptFile } from "../../../../compiler/model/start-script.ts";
import { currentVerdictsOf } from "../../evidence/data-check.ts";
import { ago } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf, nameOf } from "../../system.ts";

export const uncheckedData = defineSystemRule({
  code: "unchecked-data",
  severity: "warning",
  effect: "none",
  summary: "the data check is not running, or could not do all its work",
  symptoms: ["`data check: not checked`", "`data check: warning`"],
  why: "Milvus may then start on stores that do not belong together, and delete objects.",
  help: "Remove the obstacle that the line names. `milvusc explain data-check` says what the check needs.",
  source: "milvusc explain data-check",
  messages: {
    unchecked: message`the data check does not fully protect ${"who"}`,
    absent: message`the data check is not running in ${"who"}`,
  },
  check(system, report) {
    const unprotected = milvusOf(system).find(({ lacksDataCheck }) => lacksDataCheck);
    if (unprotected !== undefined)
      report("absent", {
        at: serviceSpanOf(unprotected),
        seen: [`${nameOf(unprotected)} started Milvus without the start script`],
        params: { who: nameOf(unprotected) },
        effect: "replaces",
        help:
          `Run \`kubectl apply -f ${startScriptFile}\` in the output folder, and then restart the Milvus pods. ` +
          "If your own Helm values set `volumes` or `volumeMounts`, they must repeat the generated entries.",
      });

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
