/** What a change does to one cluster: the changes with their causes, what `allow` accepts, and the way out. */
import type { Diagnostic } from "../diagnostics/diagnostic.ts";
import type { Resolved } from "../model/origins.ts";
import type { Span } from "../text/source.ts";
import { acceptanceOf } from "./allow.ts";
import { changeOf, compareViews, worstRank } from "./compare.ts";
import { commonDoubts, harmlessDoubts, type Readable } from "./doubts.ts";
import { hiddenBy, overridden, uncompared } from "./files/neighbours.ts";
import type { Pair } from "./files/pairing.ts";
import { type Snapshot, sideOf, sourcesOf } from "./files/snapshot.ts";
import type { Change, Rank } from "./kind.ts";
import { unknownData } from "./kinds/data.ts";
import { checksData, type Side } from "./pair.ts";
import type { Procedure } from "./platform.ts";
import type { Rebuild } from "./shell.ts";

/** The changes of one cluster for one target. */
export interface Difference {
  readonly cluster: string;
  readonly target: string;
  readonly before: Snapshot | undefined;
  readonly after: Snapshot | undefined;
  readonly rank: Rank;
  /** Why nothing was compared, for example because the cluster is new. */
  readonly note?: string;
  /** The worst change first. */
  readonly changes: readonly Change[];
  /** Commands that apply the change without losing data. Only set if data moves. */
  readonly procedure?: Procedure;
  /** The command that makes the data check start Milvus after an accepted loss. */
  readonly accept?: string | undefined;
  /** What limits the comparison. */
  readonly warnings: readonly string[];
  /** Errors in files that could not be read. */
  readonly diagnostics: readonly Diagnostic[];
}

/** `earlier` has all old files, also those that deploy no Milvus. */
export async function differenceOf(
  pair: Pair,
  rebuild: Rebuild,
  earlier: readonly Snapshot[],
): Promise<Difference> {
  const { before, after } = pair;
  const { cluster, target } = after ?? before;
  const warnings = after?.resolved
    ? [
        ...(await hiddenBy(after, earlier)),
        ...(before ? [] : uncompared(after, earlier)),
        ...(await overridden(after)),
      ]
    : [];
  const plain = {
    cluster,
    target,
    before,
    after,
    rank: "nothing",
    changes: [],
    warnings,
    diagnostics: [],
  } as const;
  if (after === undefined)
    return { ...plain, note: "no longer built. The running cluster is not changed" };
  const now = await sideOf(after);
  const missing = `no Milvus found${now.hidden ? `: ${now.hidden}` : ""}`;
  if (before === undefined)
    return { ...plain, note: now.value ? "new" : missing, diagnostics: now.diagnostics };
  const old = await sideOf(before);
  if (old.value === undefined || now.value === undefined) {
    const [problem] = [...old.diagnostics, ...now.diagnostics];
    const file = problem?.primary.source ?? sourcesOf(old.value ? after : before)[0];
    const hidden = (old.value ? now : old).hidden;
    const why =
      problem?.message ?? hidden ?? "no Milvus found; for one file of several, name their folder";
    const message = `${file?.name} cannot be read (${why})`;
    const change = changeOf(unknownData, { object: "all data", message, causes: [] });
    const diagnostics = problem === undefined ? [] : [problem];
    return { ...plain, rank: "data", changes: [explained(change, before, after)], diagnostics };
  }
  const isOurs = after.resolved !== undefined && (before.resolved ?? before.stamp) !== undefined;
  // A build does not change the user's files beside its output, so what they leave open stays as it is.
  const doubts =
    isOurs && !before.within?.isCommit
      ? commonDoubts(old.value, now.value)
      : harmlessDoubts(readable(before, old.value), readable(after, now.value));
  const settled = [...new Set(doubts.map(({ why }) => why))];
  const platform = await after.entry.platform();
  const { comparison, changes } = compareViews(old.value, now.value, platform, settled);
  const difference = {
    ...plain,
    rank: worstRank(changes),
    changes: changes.map((change) => explained(change, before, after)),
    warnings: [
      ...warnings,
      ...settled.map((why) => `the same before and after, but not read: ${why}`),
    ],
  };
  const has = (codes: readonly string[]) => changes.some(({ code }) => codes.includes(code));
  const isChecked = !comparison.isElsewhere && checksData(now.value);
  const accept = isChecked && has(emptying) ? platform.accept?.(now.value) : undefined;
  // The commands rebuild a program, and rely on the names in our own files and on one output folder.
  if (!isOurs || !has(moving) || before.within?.given.folder !== undefined)
    return { ...difference, accept };
  const { procedureFor } = await import("./procedures/procedure.ts");
  return { ...difference, accept, procedure: procedureFor(comparison, rebuild, platform) };
}

const otherStore = ["moved-metadata", "moved-objects", "moved-queue", "moved-volume"];
const emptying = [...otherStore, "recreated-store"];
const moving = [...otherStore, "moved-files", "renamed-cluster"];

function readable(snapshot: Snapshot, view: Side): Readable {
  const [main] = sourcesOf(snapshot);
  const read = (path: string) => {
    const file = main && snapshot.within?.given.load?.(path, main);
    return file && "name" in file ? file.text : undefined;
  };
  // The view counts relative folders from the output folder, and the main file may be further down.
  return { view, read: (path) => read(path.replace(`./${view.folder}`, "./")) };
}

const usedUp =
  "The `allow` came with an earlier change and is used up. To accept this one, write a new reason.";

function explained(change: Change, before: Snapshot, after: Snapshot): Change {
  const { resolved } = after;
  const acceptance = acceptanceOf(change, before, after);
  const help = (resolved && change.advice) ?? change.help;
  return {
    ...change,
    at: resolved === undefined ? change.at : causeOf(change, resolved),
    ...(help !== undefined && { help: acceptance?.isUsedUp ? `${help} ${usedUp}` : help }),
    allowed: acceptance?.isUsedUp ? undefined : acceptance?.reason,
  };
}

/** The source span that caused a change, if known. */
function causeOf({ causes }: Change, { origins }: Resolved): Span | undefined {
  for (const cause of causes) {
    const path = cause.join("/");
    const isStart = /[/:.]$/.test(path);
    for (const [one, origin] of origins.entries())
      if (origin.kind === "written" && (isStart ? one.startsWith(path) : one === path))
        return origin.span;
  }
  return undefined;
}
