import { logged } from "../../evidence/evidence.ts";
import { quotaStatesOf } from "../../evidence/requests.ts";
import { defineSystemRule, findingOf, message, serviceSpanOf } from "../../rule.ts";
import { milvusOf } from "../../system.ts";

export const exhaustedMemory = defineSystemRule({
  code: "exhausted-memory",
  severity: "error",
  effect: "replaces",
  summary: "Milvus refuses to load or to write, because its memory is nearly full",
  symptoms: [
    "`load_collection` fails or never returns",
    "`memory quota exceeded`",
    "`memory to high water level`",
  ],
  why: "Milvus stops loading at 90 % of its memory, and stops writing at 95 %.",
  help: "Raise the memory limit, add query nodes, or release collections that nobody searches.",
  source: "milvus-io/milvus#32621, milvus-io/milvus#33913",
  messages: { found: message`${"who"} has no memory left for loading or writing` },
  check(system, report) {
    const found = logged(system, "exhausted-memory");
    if (found.length > 0) report("found", findingOf(found, system));
    else if (quotaStatesOf(system).includes("MemoryQuotaExhausted"))
      report("found", {
        at: serviceSpanOf(milvusOf(system)[0]),
        seen: ["its coordinator has the quota state MemoryQuotaExhausted"],
        params: { who: "Milvus" },
      });
  },
});
