/** What the hook `milvusc-diff` adds to `diff`: its short report, and its look at the other side of a merge. */
import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import { hasStagedChanges, isMerging, mergeBaseOf, shortNameOf } from "../../base/host/git.ts";
import type { Host } from "../../base/host/host.ts";
import { pathWord, shellWord } from "../../base/text/shell.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { nameRank, withAccess } from "../../review/changes/headings.ts";
import { type Change, isAtLeastRank, ranks } from "../../review/changes/kind.ts";
import { deletedFilesNote } from "../../review/changes/kinds/deletions.ts";
import { notFollowedClause } from "../../review/changes/render.ts";
import type { ReportedFile } from "../../review/changes/reported.ts";
import { labelOf } from "../../review/changes/subject.ts";
import { uncheckedLines } from "../../review/changes/unchecked.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import { type Call, retyped } from "../command.ts";
import { outcomeOf } from "../diff/engine.ts";
import { findRange } from "./range.ts";

const notice = defineNotices({
  "undone-by-merge": {
    effect: "none",
    text: message`this merge reverts a change from the branch being merged (MERGE_HEAD)`,
  },
});

/** Returns why pre-commit has given the hook no commit to judge. "Passed" alone would be taken for an all-clear. */
export function explainEmptyRun(host: Host, ref: string): string | undefined {
  const range = findRange(host);
  if (range === undefined)
    return ref !== "HEAD" || hasStagedChanges(host) || isMerging(host)
      ? undefined
      : "nothing is staged, so no commit was compared. " +
          "In CI, run `pre-commit run --from-ref origin/main --to-ref HEAD`";

  if (range.base === undefined) return "the whole history is new, so nothing was compared";
  return range.base === range.tip ? "the range has no commit, so nothing was compared" : undefined;
}

/** Returns the report of a run that passes: a line for each notable change, and for what was not compared. */
export function briefReport(
  call: Call,
  { differences, files = [], omitted = [] }: Outcome,
): string {
  const notable = differences
    .filter(({ changes }) => changes.some(isNotable))
    .sort((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank));
  const lines = [...Map.groupBy(notable, describeWorst)].map(([worst, group]) => {
    const names = new Set(group.map(({ cluster }) => cluster));
    return `${[...names].join(", ")}: ${worst}`;
  });

  if (lines.length > 0) lines.push(`See \`${fullCommand(call)}\``);

  lines.push(
    ...differences
      .filter(({ note }) => note === deletedFilesNote)
      .map(({ cluster }) => `${cluster}: ${deletedFilesNote}`),
    ...uncheckedLines(differences),
  );
  if (lines.length === 0 && !concernsMilvus(differences, files)) return "";

  const gaps = [
    ...omitted.map((path) => `not compared: ${path}`),
    ...[notFollowedClause(files) ?? []].flat(),
  ];
  return [...lines, ...gaps].map((line) => `${line}\n`).join("");
}

/** Most commits change some file that wasn't followed, such as the manifest of another application. */
function concernsMilvus(
  differences: readonly Difference[],
  files: readonly ReportedFile[],
): boolean {
  const own = differences
    .flatMap(({ after }) => after?.found?.sources ?? [])
    .map(({ name }) => name.replaceAll("\\", "/"));
  const isOfMilvus = (file: ReportedFile): boolean =>
    file.class === "not-followed"
      ? file.kind !== undefined || own.includes(file.path)
      : file.class !== "unrelated";
  return (
    files.some(isOfMilvus) ||
    differences.some(({ warnings }) => warnings.some(({ code }) => code === "failed-render"))
  );
}

/** Returns the command that prints the whole report. It names a commit, because HEAD has the edit after the commit. */
export function fullCommand(call: Call, ref = call.value("against") ?? "HEAD"): string {
  const base = ref === "HEAD" ? shortNameOf(call.host, ref) : shellWord(ref);
  return `milvusc diff ${call.operands.map(pathWord).join(" ")} --against ${base}`;
}

function isNotable({ rank, opensAccess }: Change): boolean {
  return isAtLeastRank(rank, "outage") || opensAccess === true;
}

function describeWorst({ rank, changes }: Difference): string {
  const worst = changes.filter((change) => change.rank === rank && isNotable(change));
  const [first] = worst.map(({ message }) => message);
  const accepted = worst.every(({ allowed }) => allowed !== undefined) ? ", accepted" : "";
  const others = changes.filter(isNotable).length - 1;
  const title = withAccess(nameRank(rank, changes) + accepted, changes);
  return `${title} (${first}${others > 0 ? `, and ${others} more` : ""})`;
}

/**
 * Returns what an unfinished merge takes back of the other side's edits, which a comparison with HEAD cannot show.
 * Our own edits differ from the other side too, but they also differ from the merge base.
 */
export async function findUndoneByMerge(call: Call): Promise<Outcome | undefined> {
  const { host } = call;
  const isMergeCommit = call.value("against") === "HEAD" && isMerging(host);
  const base = isMergeCommit ? mergeBaseOf(host, "HEAD", "MERGE_HEAD") : undefined;
  if (base === undefined) return undefined;

  const compareWith = (against: string) => outcomeOf(retyped(call, { options: { against } }));
  const [sinceBase, sinceTheirs] = [await compareWith(base), await compareWith("MERGE_HEAD")];
  const keyOf = ({ cluster, target }: Difference, change: Change): string =>
    [cluster, target, change.code, labelOf(change)].join("\n");
  const own = new Set(
    sinceBase.differences.flatMap((one) => one.changes.map((change) => keyOf(one, change))),
  );

  const differences = sinceTheirs.differences.filter((one) =>
    one.changes.some((change) => change.rank === one.rank && !own.has(keyOf(one, change))),
  );
  const warnings = [notice("undone-by-merge")];
  return { differences, errors: [], warnings };
}
