/** What a plan says about a cluster whose Milvus does not run, while its data exists. */

import { isSame } from "../../../base/fields.ts";
import { listed } from "../../../base/text/lists.ts";
import { lineName } from "../../../catalog/version.ts";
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
  if (source === "record") return "the cluster will start again with its existing data";
  return existing.length > 0
    ? "the cluster will start on existing data from an unknown Milvus version"
    : undefined;
}

/** Returns the note that says what the program was compared with. */
export function describeHistory(history: History): readonly string[] {
  const { source, last, existing, doubt, refusal } = history;
  if (isOfOtherProject(history)) return [];
  if (refusal)
    return [
      `The data check didn't let Milvus ${refusal.refused} start, because Milvus ${refusal.newer} has used the data.`,
    ];
  if (doubt)
    return [
      `Milvus ${doubt.newer[0].version} may already have used this data: ${nameSources(history, doubt)}.`,
    ];
  if (source === "record")
    return [
      `The cluster is stopped. Its saved state has ${nameMilvus(last)}, and doesn't include upgrades by other tools.`,
    ];
  if (source === "workloads" || existing.length === 0) return [];

  const hidden = existing.length - mostNames;
  const names = hidden > 1 ? [...existing.slice(0, mostNames), `${hidden} more`] : existing;
  const lines = [
    `There is no saved state, so milvusc doesn't know which Milvus version last used ${listed(names)}.`,
    ...(source === "output"
      ? ["It could only compare the cluster file with the previously generated files."]
      : []),
    "Make sure that the cluster file has the same Milvus version and data stores that were last running.",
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
  "The cluster file has the data stores that `milvusc apply` last installed, but someone has since " +
    "installed different ones manually.",
  "If that was a mistake, and no rows were written to those data stores, add this to the cluster file:",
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

  const reason = "the cluster is running on old data that an earlier migration left behind";
  const remedy = [...returnToMovedData, "Then run `milvusc apply`."];
  return { code: "outdated-data", reason, remedy };
}

const returnToMovedData = [
  "Someone started Milvus manually on the old location after a migration, so each location may " +
    "have rows that the other doesn't.",
  "To return to the migrated data and discard anything written to the old location since, add this " +
    "to the cluster file:",
  '  allow data-left-behind "REASON"',
];

function refuseOutdated(changes: readonly Change[]): Refusal {
  return {
    code: "outdated-data",
    reason: `the cluster file points to an old location of the data: ${summarize(changes)}`,
    remedy: [
      "Pull the commit that has the new location, or set the new location in the cluster file.",
    ],
  };
}

/** An upgrade with a copy, a rollback and a move need workloads, so a removed cluster must start first. */
function explainStopped(refusal: Refusal, history: History): Refusal {
  const { source, last, wanted, doubt } = history;
  const { code, remedy } = refusal;
  const isUpgrade = seriesCodes.includes(code);
  if (history.refusal && !doubt && code === "older-milvus")
    return { ...refusal, remedy: [`Set \`milvus ${last.milvus}\` in the cluster file.`] };
  if (doubt && code === "older-milvus") return refuseInDoubt(refusal, history, doubt);
  if (source === "nothing") return refusal;
  if (source === "workloads")
    return doubt && isUpgrade ? { ...refusal, reason: describeDoubt(history, doubt) } : refusal;
  if (doubt && (isUpgrade || code === "not-installed"))
    return refuseInDoubt(refusal, history, doubt);

  const start =
    "Milvus is stopped, and has to be running for this change. " +
    "Go back to the cluster file that was last applied, and apply it.";
  const startNewer = [
    `The cluster is stopped. To start Milvus ${wanted.milvus} without a rollback copy, run ` +
      "`milvusc apply --upgrade in-place`.",
    "To upgrade with a rollback copy, first apply the previous cluster file, with `milvus " +
      `${last.milvus}\`. Only do that if no newer Milvus version has used the data.`,
  ];
  const orForget =
    `If ${sourceTitles[source]} is out of date, ` +
    "because you've already run Milvus with these settings or have deleted its data, " +
    `${describeDismissal(source, history)}`;
  if (code === "other-milvus-line" && source === "record")
    return { ...refusal, remedy: startNewer };
  if (code === "older-milvus")
    return {
      ...refusal,
      remedy: [
        `Set \`milvus ${last.milvus}\` in the cluster file, because ${sourceTitles[source]} has that version.`,
        orForget,
      ],
    };
  if (code === "first-start-setting") return { ...refusal, remedy: [start, ...remedy] };

  const needsStart = isUpgrade || remedy.some((line) => line.includes("--move"));
  return needsStart
    ? { ...refusal, remedy: [start, "Then make your change again.", orForget] }
    : refusal;
}

/** The newest version comes first, because it can read the data of the older one. */
function refuseInDoubt({ code }: Refusal, history: History, doubt: Doubt): Refusal {
  const { last, wanted, survey, source: basis } = history;
  const [{ version, source }] = doubt.newer;
  const edit = wanted.milvus === version ? "" : `set \`milvus ${version}\` and `;
  const option =
    lineName(version) === lineName(last.milvus ?? version) ? "" : " --upgrade in-place";

  // No option accepts a skipped version, although the upgrades by hand may have gone through it.
  const isLeap = code === "skipped-version" || code === "skipped-merge";
  const start =
    isLeap && edit === "" && basis === "record"
      ? `If Milvus ${version} has used the data, delete the saved state: ${survey.holder?.deletion}`
      : `If Milvus ${version} has used the data, or you aren't sure, ${edit}run \`milvusc apply${option}\`.`;
  const undo = wanted.milvus === doubt.assumed ? "" : `set \`milvus ${doubt.assumed}\`, `;
  return {
    code,
    reason: describeDoubt(history, doubt),
    remedy: [
      start,
      `Only if you're sure that ${version} never used the data, ${undo}${describeDismissal(source, history)}`,
    ],
  };
}

const sourceTitles = {
  workloads: "the installed cluster",
  record: "milvusc's saved state",
  output: "the previously generated output",
  nothing: "the cluster file",
};

function describeDoubt(history: History, doubt: Doubt): string {
  return `milvusc can't tell which Milvus version last used the data: ${nameSources(history, doubt)}`;
}

function nameSources({ source }: History, { newer: [newest], assumed }: Doubt): string {
  return `${newest.title} has ${newest.version}, but ${sourceTitles[source]} has ${assumed}`;
}

/** Returns how to remove a source that names a wrong version, as the end of a sentence. */
function describeDismissal(source: NamedVersion["source"], { survey }: History): string {
  if (source === "record") return `delete the saved state: ${survey.holder?.deletion}`;
  if (source === "output")
    return "delete the generated files and run `milvusc build --new-cluster`.";

  const holders = source === "label" ? "objects with that label" : "containers with that version";
  return `delete the ${holders} and apply again.`;
}

/** The containers of that project were not looked at, so it may be running. */
function isOfOtherProject({ last, wanted }: History): boolean {
  return last.place.project !== wanted.place.project;
}

function nameMilvus({ milvus }: History["last"]): string {
  return milvus === undefined ? "an unknown Milvus version" : `Milvus ${milvus}`;
}
