import { formatAmount } from "../../../../ir/quantity.ts";
import { type Member, milvusOf, quoteName, type System } from "../../../cluster/system.ts";
import { namesOf } from "../../evidence/evidence.ts";
import {
  describeFill,
  type Fill,
  findFullNodes,
  isSwapping,
  lacksRoomToCompact,
  thresholdsOf,
} from "../../evidence/room.ts";
import { edit, writeSetting } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { adviseOnMemory, isLowOnSpace, memorySpanOf } from "./queries.ts";

const gibibyte = 2 ** 30;

export const lowRoom = defineSystemRule({
  code: "low-room",
  severity: "warning",
  effect: "replaces",
  summary: "a query node or standalone instance is nearly out of memory or local disk space",
  symptoms: ["none yet: searches keep working until the next load or the next inserts"],
  why:
    "Milvus stops loading segments at 90% of its memory or 95% of its local disk. It keeps accepting inserts " +
    "until the kernel kills it, and after that the collections may no longer fit.",
  background:
    "Milvus 2.5.6 and later report an index build up to two minutes late, so during a bulk load, run `milvusc " +
    "doctor` again before you act.",
  help: "Raise the limit, add query nodes, or release collections that you don't search.",
  source: "milvus-io/milvus internal/querynodev2/segments/segment_loader.go @2.6.11",
  messages: { low: message`the ${"resource"} on ${"who"} is nearly full` },
  check(system, report, earlier) {
    const hasReported = (...codes: readonly string[]): boolean =>
      earlier.some(({ code, severity }) => codes.includes(code) && severity === "error");
    const shortages = [
      ...(hasReported("out-of-memory", "exhausted-memory") ? [] : findFullNodes(system))
        // `swapped-memory` has the same remedy.
        .filter(({ node }) => !isSwapping(node))
        .map((shortage) => ({ ...shortage, resource: "memory" as const })),
      ...findFullDisks(system)
        .filter(({ fill }) => fill.isLimit || !earlier.some(({ code }) => code === "full-disk"))
        .map((shortage) => ({ ...shortage, resource: "disk" as const })),
    ];

    const groups = Map.groupBy(shortages, ({ node, resource }) => `${node.service} ${resource}`);
    for (const [first, ...others] of groups.values()) {
      if (first === undefined) continue;
      const { node, fill, resource } = first;
      const { refusal } = thresholdsOf(node, system, resource);
      report("low", {
        at: resource === "memory" ? memorySpanOf(node) : serviceSpanOf(node),
        seen: [
          `${quoteName(node)} uses ${describeFill(fill)}`,
          fill.isLimit
            ? `Milvus stops loading data at ${refusal}% of that limit`
            : "that's all the host has available for this container",
          ...(resource === "memory" && lacksRoomToCompact(node, fill, system)
            ? ["the next compaction (a merge of segments) may need more memory than is free"]
            : []),
        ],
        ...(resource === "memory"
          ? adviseOnMemory(system, node)
          : adviseOnDisk(system, node, fill)),
        params: { resource, who: namesOf([node, ...others.map((other) => other.node)]) },
      });
    }
  },
});

function findFullDisks(system: System): readonly { node: Member; fill: Fill }[] {
  return milvusOf(system).flatMap((node) => {
    const fill = node.localDisk;
    if (fill === undefined) return [];
    const { used, size, isLimit } = fill;
    const isFull = isLimit
      ? 100 * used >= thresholdsOf(node, system, "disk").warning * size
      : isLowOnSpace({ size, free: size - used });
    return isFull ? { node, fill } : [];
  });
}

function adviseOnDisk(system: System, node: Member, { size, isLimit }: Fill): { help: string } {
  if (!isLimit) return { help: "Free up space on that disk, enlarge it, or release collections." };

  const wanted = formatAmount(Math.ceil((2 * size) / gibibyte) * gibibyte);
  const raise = edit(
    system,
    writeSetting(system, node, `disk ${wanted}`),
    `set its volume size (and LOCAL_STORAGE_SIZE, if you use it) to ${wanted}`,
  );
  return { help: `To give it more disk space, ${raise}.` };
}
