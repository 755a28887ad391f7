/** What a plan says about a cluster whose Milvus does not run, while its data exists. */

import { listed } from "../../../base/text/lists.ts";
import { lineName } from "../../../compiler/catalog/version.ts";
import { isSame } from "../../../compiler/read/fields.ts";
import type { Difference } from "../../../review/changes/difference.ts";
import { type Change, isUnaccepted } from "../../../review/changes/kind.ts";
import { allowancesFor } from "../../../review/changes/report.ts";
import { summarize } from "../../../review/changes/summary.ts";
import type { Refusal } from "../installer.ts";
import { seriesCodes } from "../refusals.ts";
import type { Doubt, History, NamedVersion } from "./history.ts";
import { listDisks } from "./records.ts";

const mostNames = 4;

/** Returns the heading in place of "new". Undefined if there is no sign of data. */
export function describeStart({ source, existing }: History): string | undefined {
  if (source === "record") return "starts again, with its data";
  return existing.length > 0 ? "starts on existing data of an unknown version" : undefined;
}

/** Returns the note that says what the program was compared with. */
export function describeHistory(history: History): readonly string[] {
  const { source, last, existing, doubt } = history;
  if (isOfOtherProject(history)) return [];
  if (doubt)
    return [
      `Milvus ${doubt.newer[0].version} may have run on the data: ${nameSources(history, doubt)}.`,
    ];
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
    difference,
    history,
  }: { readonly difference: Difference; readonly history?: History | undefined },
): readonly Refusal[] {
  if (history === undefined) return refusals;
  const outdated = difference.changes
    .filter(isUnaccepted)
    .filter(({ code }) => code === "outdated-data");

  return refusals.map((refusal) => {
    if (refusal.code === "data-left-behind" && outdated.length > 0) return refuseOutdated(outdated);
    if (refusal.code === "data-left-behind" && hasRunOnOldData(history))
      return { ...refusal, remedy: returnToMovedData };
    if (refusal.code === "data-left-behind" && undoesPlainCommands(history))
      return {
        ...refusal,
        remedy: [...afterPlainCommands, ...allowancesFor(difference).map((line) => `  ${line}`)],
      };
    return isOfOtherProject(history) ? refusal : explainStopped(refusal, history);
  });
}

const afterPlainCommands = [
  "The program has the stores that `apply` installed last, and somebody has installed others by hand.",
  "If that was a mistake, and nobody has written rows to those, write into the cluster:",
];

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
  "Somebody has started Milvus by hand on the old location of a move, so each location may have rows of its own.",
  "To return to the moved data, and give up what was written to the old location since, write into the cluster:",
  '  allow data-left-behind "REASON"',
];

function refuseOutdated(changes: readonly Change[]): Refusal {
  return {
    code: "outdated-data",
    reason: `the program names the old location of a move (${summarize(changes)})`,
    remedy: ["Pull the commit that has the move, or write the new location into the program."],
  };
}

/** An upgrade with a copy, a rollback and a move need workloads, so a removed cluster must start first. */
function explainStopped(refusal: Refusal, history: History): Refusal {
  const { source, last, wanted, doubt } = history;
  const { code, remedy } = refusal;
  const isUpgrade = seriesCodes.includes(code);
  if (doubt && code === "older-milvus") return refuseInDoubt(refusal, history, doubt);
  if (source === "nothing") return refusal;
  if (source === "workloads")
    return doubt && isUpgrade ? { ...refusal, reason: describeDoubt(history, doubt) } : refusal;
  if (doubt && (isUpgrade || code === "not-installed"))
    return refuseInDoubt(refusal, history, doubt);

  const start = "The cluster is stopped. First start it: apply the program that ran last.";
  const startNewer = [
    `The cluster is stopped. To start Milvus ${wanted.milvus} without a copy of the data, ` +
      "run `milvusc apply --upgrade in-place`.",
    "For a copy, and only if no newer Milvus has run, " +
      `first apply the program that ran last, with \`milvus ${last.milvus}\`.`,
  ];
  const orForget = `Only if this program has run since, or the data is gone, ${describeDismissal(source, history)}`;
  if (code === "other-milvus-line" && source === "record")
    return { ...refusal, remedy: startNewer };
  if (code === "older-milvus")
    return {
      ...refusal,
      remedy: [`Write \`milvus ${last.milvus}\`, which ${sourceTitles[source]} has.`, orForget],
    };
  if (code === "first-start-setting") return { ...refusal, remedy: [start, ...remedy] };

  const needsStart = isUpgrade || remedy.some((line) => line.includes("--move"));
  return needsStart
    ? { ...refusal, remedy: [start, "Then make the edit again.", orForget] }
    : refusal;
}

/** The newest version comes first, because it can read the data of the older one. */
function refuseInDoubt({ code }: Refusal, history: History, doubt: Doubt): Refusal {
  const { last, wanted, survey, source: basis } = history;
  const [{ version, source }] = doubt.newer;
  const edit = wanted.milvus === version ? "" : `write \`milvus ${version}\`, and `;
  const option =
    lineName(version) === lineName(last.milvus ?? version) ? "" : " --upgrade in-place";

  // No option accepts a skipped version, although the upgrades by hand may have gone through it.
  const isLeap = code === "skipped-version" || code === "skipped-merge";
  const start =
    isLeap && edit === "" && basis === "record"
      ? `If Milvus ${version} has run, delete the record: ${survey.holder?.deletion}`
      : `If Milvus ${version} has run, or you are not sure, ${edit}run \`milvusc apply${option}\`.`;
  const undo = wanted.milvus === doubt.assumed ? "" : `write \`milvus ${doubt.assumed}\`, `;
  return {
    code,
    reason: describeDoubt(history, doubt),
    remedy: [
      start,
      `Only if it has not run on this data, ${undo}${describeDismissal(source, history)}`,
    ],
  };
}

const sourceTitles = {
  workloads: "what is installed",
  record: "the record",
  output: "the earlier output",
  nothing: "the program",
};

function describeDoubt(history: History, doubt: Doubt): string {
  return `it is unknown which Milvus has run on the data: ${nameSources(history, doubt)}`;
}

function nameSources({ source }: History, { newer: [newest], assumed }: Doubt): string {
  return `${newest.title} has ${newest.version}, and ${sourceTitles[source]} has ${assumed}`;
}

/** Returns how to remove a source that names a wrong version, as the end of a sentence. */
function describeDismissal(source: NamedVersion["source"], { survey }: History): string {
  if (source === "record") return `delete the record: ${survey.holder?.deletion}`;
  if (source === "output")
    return "delete the generated files, and run `milvusc build --new-cluster`.";

  const holders = source === "label" ? "objects with that label" : "containers of that version";
  return `delete the ${holders}, and apply again.`;
}

/** The containers of that project were not looked at, so it may be running. */
function isOfOtherProject({ last, wanted }: History): boolean {
  return last.place.project !== wanted.place.project;
}

function nameMilvus({ milvus }: History["last"]): string {
  return milvus === undefined ? "a Milvus without a version" : `Milvus ${milvus}`;
}
