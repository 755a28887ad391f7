import type { LogEntry } from "../../../cluster/observations/observations.ts";
import { isServing, type Member, milvusOf, type System } from "../../../cluster/system.ts";
import { isCurrent, quoted } from "../../evidence/evidence.ts";
import { isSettling } from "../../evidence/health.ts";
import { collectionNames, readsOf } from "../../evidence/requests.ts";
import { isFailure } from "../../logs.ts";
import { logs } from "../../remedies.ts";
import { defineSystemRule, message, serviceSpanOf } from "../../rule.ts";

/**
 * How the loader and the coordinator say that they could not load a segment or open a shard. During a healthy load,
 * Milvus logs many other failures, and one more for each search that it refuses.
 */
const loadFailure =
  /failed to (?:load (?:\w+ )?(?:segment|index)|subscribe channel|create shard)|load ?segment(?: failed|Func)/i;

/** A load that is only slow outlasts a request, or waits for its turn or for its shard. */
const delay =
  /context canceled|Canceled|deadline ?exceeded|limit exceeded|delegator not found|channel not (?:available|found)/i;

const unreadableFile = /NoSuchKey|key not found|not exist|unreadable|corrupt|checksum/i;

/** By the folder of the file that cannot be read. */
const repairs = [
  [
    /index_files\//,
    "Milvus can't read an index file. First check that the object store is healthy, and that Milvus still uses " +
      "the same bucket. If so, rebuild the index, which doesn't delete any rows. In pymilvus, call " +
      "`release_collection`, `drop_index`, `create_index` and then `load_collection`.",
  ],
  [
    /(?:insert|delta|stats)_log\//,
    "Milvus can't read one of the collection's data files. First check that the object store is healthy, and " +
      "that Milvus still uses the same bucket. If so, restore a backup (see `milvusc explain restore`).",
  ],
] as const;

export const unloadedCollection = defineSystemRule({
  code: "unloaded-collection",
  severity: "error",
  effect: "none",
  mayBeEffect: true,
  summary: "a collection stays in the `Loading` state",
  symptoms: [
    "`load_collection` never returns",
    "`collection not loaded`, although Milvus is healthy",
  ],
  why: "A collection can't be searched until all its segments and indexes are loaded.",
  help: "If the logs show that loading fails, fix the problem that they report. Milvus will retry automatically.",
  source: "the test requests of `milvusc doctor`",
  messages: {
    stuck: message`${"collections"} stuck loading`,
    slow: message`${"collections"} still loading`,
  },
  check(system, report) {
    const { loading = [], progress = [] } = readsOf(system) ?? {};
    if (loading.length === 0 || !isServing(system)) return;

    const loaders = milvusOf(system).filter(({ component }) =>
      /^(?:standalone|querynode|streamingnode|querycoord|mixcoord)$/.test(component),
    );
    const progressOf = (name: string) => progress.find((load) => load.name === name);
    const stalled = loading.filter((name) => !progressOf(name)?.hasRisen);
    const failures = stalled.length > 0 ? listLoadFailures(loaders, system) : [];

    const names = failures.length > 0 ? stalled : loading;
    const shown = names.slice(0, 5).map((name) => {
      const load = progressOf(name);
      return load ? `${name} (${load.percent}%)` : name;
    });
    const state = `Milvus is still loading ${shown.join(", ")}`;
    const member = failures[0]?.member ?? loaders[0];
    const finding = {
      at: serviceSpanOf(member),
      commands: member && [logs(system, member)],
      params: { collections: collectionNames(names) },
    };

    if (failures.length > 0) {
      const quotes = failures.slice(0, 2);
      const help = quotes.map(({ entry }) => adviseRepair(entry)).find(Boolean);
      report("stuck", { ...finding, seen: [state, ...quoted(quotes, system)], help });
    } else if (!isSettling(system))
      report("slow", {
        ...finding,
        seen: [state],
        severity: "warning",
        help:
          "A large collection can take several minutes to load. Run `milvusc doctor` again, and read the logs " +
          "if there's been no progress.",
      });
  },
});

/** Returns the errors before the warnings, and of these the latest first. */
function listLoadFailures(
  loaders: readonly Member[],
  system: System,
): readonly { member: Member; entry: LogEntry }[] {
  return loaders
    .flatMap((member) => (member.log ?? []).map((entry) => ({ member, entry })))
    .filter(({ entry: { text } }) => loadFailure.test(text) && !delay.test(text))
    .filter(({ entry }) => isFailure(entry) && isLasting(entry) && system.at - entry.last < 15)
    .filter(({ member, entry }) => isCurrent(entry, member, system))
    .filter(({ member, entry }) => entry.last > (member.startedAt ?? 0) + 45)
    .sort(
      (one, other) =>
        Number(one.entry.level === "warning") - Number(other.entry.level === "warning") ||
        other.entry.last - one.entry.last,
    );
}

/** Milvus tries a load that fails again and again. Its roles stop missing each other soon after their start. */
function isLasting({ level, count, first, last }: LogEntry): boolean {
  return level === "warning" ? count >= 10 && last - first >= 60 : count >= 3 && last - first >= 5;
}

/** Returns advice that drops or restores something, only if the line names a file that cannot be read. */
function adviseRepair({ text }: LogEntry): string | undefined {
  if (!unreadableFile.test(text)) return undefined;
  return repairs.find(([folder]) => folder.test(text))?.[1];
}
