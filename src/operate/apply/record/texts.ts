/** What a plan says about a cluster whose Milvus is not installed, while its data exists. */

import { listed } from "../../../base/text/lists.ts";
import { isSame } from "../../../compiler/read/fields.ts";
import type { Difference } from "../../../review/changes/difference.ts";
import { type Change, isUnaccepted, summarize } from "../../../review/changes/kind.ts";
import type { Refusal } from "../installer.ts";
import { downgradeCodes, seriesCodes } from "../refusals.ts";
import type { History } from "./history.ts";
import { listDisks } from "./records.ts";

const mostNames = 4;

/** Their remedies are an upgrade, a rollback, a move or a request to Milvus. */
const needRunningCluster = [
  ...downgradeCodes,
  ...seriesCodes,
  "data-left-behind",
  "refused-claim",
  "first-start-setting",
];

/** Returns the heading in place of "new". Undefined if there is no sign of data. */
export function describeStart({ source, existing }: History): string | undefined {
  if (source === "record") return "starts again, with its data";
  return existing.length > 0 ? "starts on existing data of an unknown version" : undefined;
}

/** Returns the note that says what the program was compared with. */
export function describeHistory(history: History): readonly string[] {
  const { source, last, existing } = history;
  if (isOfOtherProject(history)) return [];
  if (source === "record")
    return [
      `The cluster is stopped. Its record says that ${nameMilvus(last)} has run on the data.`,
    ];
  if (source === "workloads" || existing.length === 0) return [];

  const hidden = existing.length - mostNames;
  const names = hidden > 1 ? [...existing.slice(0, mostNames), `${hidden} more`] : existing;
  const lines = [
    `No record says which Milvus has run on ${listed(names)}.`,
    ...(source === "output" ? ["Only the earlier output could be compared."] : []),
    "Make sure that the program has the version and the stores that ran last.",
  ];
  return [lines.join("\n")];
}

/** Returns the refusals with the remedies that the history of the data calls for. */
export function explainRefusals(
  refusals: readonly Refusal[],
  {
    difference: { changes },
    history,
  }: { readonly difference: Difference; readonly history?: History | undefined },
): readonly Refusal[] {
  if (history === undefined) return refusals;
  const outdated = changes.filter(isUnaccepted).filter(({ code }) => code === "outdated-data");

  return refusals.map((refusal) => {
    if (refusal.code === "data-left-behind" && outdated.length > 0) return refuseOutdated(outdated);
    if (refusal.code === "data-left-behind" && hasRunOnOldData(history))
      return { ...refusal, remedy: returnToMovedData };
    if (refusal.code === "data-left-behind" && undoesPlainCommands(history))
      return { ...refusal, remedy: [afterPlainCommands, ...refusal.remedy] };
    return needRunningCluster.includes(refusal.code) ? startFirst(refusal, history) : refusal;
  });
}

const afterPlainCommands =
  "The program has the stores that were applied last, and plain commands have installed others since. " +
  "If that was a mistake, and nobody has written rows to those, write the `allow` below.";

function undoesPlainCommands({ source, record, last, wanted }: History): boolean {
  const [recorded, installed, written] = [record?.cluster, last, wanted].map((summary) =>
    JSON.parse(JSON.stringify(summary?.stores ?? [])),
  );
  return source === "workloads" && isSame(recorded, written) && !isSame(installed, written);
}

function hasRunOnOldData({ last, outdated }: History): boolean {
  return listDisks(last).some(({ source }) => outdated.includes(source));
}

/** Returns a refusal if a move would copy the old data of an earlier one, perhaps in place of the newer rows. */
export function refuseOutdatedSource(history: History | undefined): Refusal | undefined {
  if (history === undefined || !hasRunOnOldData(history)) return undefined;

  const reason = "the cluster runs on the old location of a move";
  const remedy = [...returnToMovedData, "Then run `milvusc apply`."];
  return { code: "outdated-data", reason, remedy };
}

const returnToMovedData = [
  "Plain commands have started Milvus on the old location of a move, so each location may have rows of its own.",
  "To return to the moved data, and give up what was written to the old location since, write into the cluster:",
  '  allow data-left-behind "REASON"',
];

function refuseOutdated(changes: readonly Change[]): Refusal {
  return {
    code: "outdated-data",
    reason: `the program names the old location of a move (${summarize(changes)})`,
    remedy: [
      "Pull the commit that has the move, or write the new location into the program.",
      "To move the data back, first delete the old data with that program: see `milvusc explain moving-data`.",
      "To give up all writes since the move, write into the cluster:",
      '  allow data-left-behind "REASON"',
    ],
  };
}

function startFirst(refusal: Refusal, history: History): Refusal {
  const { source, last, survey } = history;
  if (source === "workloads" || source === "nothing" || isOfOtherProject(history)) return refusal;

  // Earlier output may be of any commit, so its version is no advice.
  const version =
    source === "output" || last.milvus === undefined ? "" : `, with \`milvus ${last.milvus}\``;
  const start = `The cluster is stopped. First start it: apply the program that ran last${version}.`;
  const doubt =
    source === "output"
      ? "If this program is the one that ran last, delete the earlier output, and run `milvusc build --new-cluster`."
      : survey.holder &&
        "Only if plain commands have run this program since, or the data is gone, delete the record: " +
          survey.holder.deletion;
  return { ...refusal, remedy: [start, ...refusal.remedy, ...(doubt ? [doubt] : [])] };
}

/** The containers of that project were not looked at, so it may be running. */
function isOfOtherProject({ last, wanted }: History): boolean {
  return last.place.project !== wanted.place.project;
}

function nameMilvus({ milvus }: History["last"]): string {
  return milvus === undefined ? "a Milvus without a version" : `Milvus ${milvus}`;
}
