import { startScriptFile } from "../../../../ir/start-script.ts";
import { milvusOf, quoteName } from "../../../cluster/system.ts";
import { currentVerdictsOf, explainVerdict } from "../../evidence/data-check.ts";
import { ago } from "../../evidence/evidence.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

export const uncheckedData = defineSystemRule({
  code: "unchecked-data",
  severity: "warning",
  effect: "none",
  summary: "milvusc's startup data check isn't running, or had to skip some checks",
  symptoms: ["`data check: not checked`", "`data check: warning`"],
  why:
    "The data check verifies that etcd and the object store match. Without it, Milvus may start with " +
    "mismatched data stores and delete files from the object store.",
  help: "Fix the problem in the log line above. For the data check's requirements, see `milvusc explain data-check`.",
  source: "milvusc explain data-check",
  messages: {
    unchecked: message`milvusc's startup data check can't fully protect ${"who"}${"cause"}`,
    absent: message`milvusc's startup data check isn't running in ${"who"}`,
  },
  check(system, report) {
    const unprotected = milvusOf(system).find(({ lacksDataCheck }) => lacksDataCheck);
    if (unprotected !== undefined)
      report("absent", {
        at: serviceSpanOf(unprotected),
        seen: [
          `${quoteName(unprotected)} started Milvus without the startup script that runs the data check`,
        ],
        params: { who: quoteName(unprotected) },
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
        seen: [
          `the data check in ${quoteName(member)} logged this ${ago(verdict.entry.last, system)}:`,
          ...verdict.lines,
        ],
        params: { who: quoteName(member), cause: explainVerdict(verdict) },
      });
      return;
    }
  },
});
