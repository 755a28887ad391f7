import { isCurrent, quoted } from "../../evidence/evidence.ts";
import { isSettling } from "../../evidence/health.ts";
import { collectionNames, readsOf } from "../../evidence/requests.ts";
import { isFailure } from "../../logs.ts";
import type { LogEntry } from "../../observations.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";
import { isServing, milvusOf } from "../../system.ts";

/** Milvus tries a load that fails again and again. Its roles stop missing each other soon after their start. */
function isLasting({ level, count, first, last }: LogEntry): boolean {
  return level === "warning" ? count >= 10 && last - first >= 60 : count >= 3 && last - first >= 5;
}

export const unloadedCollection = defineSystemRule({
  code: "unloaded-collection",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "a collection stays in the state `Loading`",
  symptoms: ["`load_collection` never returns", "`collection not loaded`, while Milvus is healthy"],
  why: "Nobody can search a collection until all its segments and indexes are loaded.",
  help:
    "Remove the cause that the log names. If a file of an index is damaged, release the collection, drop the index " +
    "and create it again. If a file of its rows is damaged, restore a backup.",
  source: "the doctor's own request",
  messages: {
    stuck: message`${"collections"} stuck in loading`,
    slow: message`${"collections"} still loading`,
  },
  check(system, report) {
    const { loading = [] } = readsOf(system) ?? {};
    if (loading.length === 0 || !isServing(system)) return;
    const loaders = milvusOf(system).filter(({ component }) =>
      /^(?:standalone|querynode|streamingnode|querycoord|mixcoord)$/.test(component),
    );
    // Errors come before warnings, and of these the latest.
    const failures = loaders
      .flatMap((member) => (member.log ?? []).map((entry) => ({ member, entry })))
      .filter(({ entry }) => isFailure(entry) && isLasting(entry) && system.at - entry.last < 15)
      .filter(({ member, entry }) => isCurrent(entry, member, system))
      .filter(({ member, entry }) => entry.last > (member.startedAt ?? 0) + 45)
      .sort(
        (one, other) =>
          Number(one.entry.level === "warning") - Number(other.entry.level === "warning") ||
          other.entry.last - one.entry.last,
      );
    const member = failures[0]?.member ?? loaders[0];
    const finding = {
      at: serviceSpanOf(member),
      commands: member && [logs(system, member)],
      params: { collections: collectionNames(loading) },
    };
    const state = `Milvus reports the state Loading for ${loading.slice(0, 5).join(", ")}`;
    if (failures.length > 0)
      report("stuck", { ...finding, seen: [state, ...quoted(failures.slice(0, 2), system)] });
    else if (!isSettling(system))
      report("slow", {
        ...finding,
        seen: [state],
        severity: "warning",
        help: "A large collection needs minutes. Run the doctor again, and read the log if the state stays.",
      });
  },
});
