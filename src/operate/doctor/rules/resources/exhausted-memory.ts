import { describe, logged, namesOf } from "../../evidence/evidence.ts";
import { quotaStatesOf } from "../../evidence/requests.ts";
import { findFullNodes } from "../../evidence/room.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { adviseOnMemory, memorySpanOf } from "./queries.ts";

/** From 2.6 on, Milvus reserves memory and disk in one step, and does not say which has failed. */
const diskAdvice =
  'If the log says "failed to reserve loading resource", the local disk may be full instead. In that case, ' +
  "raise `disk`.";

export const exhaustedMemory = defineSystemRule({
  code: "exhausted-memory",
  severity: "error",
  effect: "replaces",
  summary: "Milvus refuses to load data or accept writes, because its memory is nearly full",
  symptoms: [
    "`load_collection` fails or never returns",
    "`memory quota exceeded`",
    "`memory to high water level`",
  ],
  why: "Milvus stops loading data at 90% memory usage, and stops accepting writes at 95%.",
  help: `Raise the memory limit, add query nodes, or release collections that you don't search. ${diskAdvice}`,
  source: "milvus-io/milvus#32621, milvus-io/milvus#33913",
  messages: {
    found: message`there isn't enough free memory on ${"who"} to load data or accept writes`,
  },
  check(system, report) {
    const found = logged(system, "exhausted-memory");
    const isDenied = quotaStatesOf(system).includes("MemoryQuotaExhausted");
    if (found.length === 0 && !isDenied) return;

    // Coordinators and proxies only repeat what a node has told them.
    const own = found.filter(({ member }) => /node$|^standalone$/.test(member.component));
    const nodes =
      own.length > 0
        ? own.map(({ member }) => member)
        : findFullNodes(system).map(({ node }) => node);
    const [node] = nodes;
    const mayBeDisk = found.some(({ entry }) => entry.text.includes("from caching layer"));
    report("found", {
      ...(mayBeDisk && { why: `Milvus stops loading data at 90% memory usage. ${diskAdvice}` }),
      at: node && memorySpanOf(node),
      seen:
        found.length > 0
          ? describe(own.length > 0 ? own : found, system)
          : ["the Milvus coordinator reports the quota state MemoryQuotaExhausted"],
      ...(node && adviseOnMemory(system, node)),
      params: { who: node ? namesOf(nodes) : "a Milvus node" },
    });
  },
});
