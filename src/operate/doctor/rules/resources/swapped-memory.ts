import { formatAmount } from "../../../../ir/quantity.ts";
import { type Member, milvusOf, quoteName } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import { describeFill, findFullNodes, isSwapping, memoryOf } from "../../evidence/room.ts";
import { defineSystemRule, message } from "../../rule.ts";
import { adviseOnMemory, memorySpanOf } from "./queries.ts";

const adviceWithRoom =
  "There's free memory now, so an earlier spike or another process caused the swapping. If searches are " +
  "slow, give the container or its host more memory. To disable swap, see `milvusc explain linux-server`.";

export const swappedMemory = defineSystemRule({
  code: "swapped-memory",
  severity: "warning",
  effect: "replaces",
  summary: "a query node, streaming node or standalone instance is using swap",
  symptoms: ["searches are slow, and the host's disk is busy"],
  why:
    "Searches have to wait for the disk. Milvus doesn't count swap as used memory, so it keeps loading data " +
    "beyond its limit until swap is also full and the kernel kills it.",
  help: "Raise the memory limit, give the host more memory, or release collections that you don't search.",
  source: "milvus-io/milvus pkg/util/hardware/mem_info.go @2.6.20",
  messages: { found: message`some of the memory used by ${"who"} has been swapped to disk` },
  check(system, report) {
    const swapping = milvusOf(system).filter(isSwapping);
    const fullNodes = findFullNodes(system).map(({ node }) => node);

    for (const nodes of Map.groupBy(swapping, ({ service }) => service).values()) {
      const fullNode = nodes.find((node) => fullNodes.includes(node));
      const node = fullNode ?? nodes[0];
      if (node === undefined) continue;

      report("found", {
        at: memorySpanOf(node),
        seen: nodes.flatMap(describeSwap),
        ...(fullNode ? adviseOnMemory(system, fullNode) : { help: adviceWithRoom }),
        params: { who: namesOf(nodes) },
      });
    }
  },
});

function describeSwap(node: Member): readonly string[] {
  const [fill, swap] = [memoryOf(node), node.memory?.swap];
  if (fill === undefined || swap === undefined) return [];
  return [`${quoteName(node)} uses ${describeFill(fill)}, including ${formatAmount(swap)} in swap`];
}
