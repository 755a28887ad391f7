/** Writes upgrade.sh and move.sh: a plan for people to read, and the call of milvusc that carries it out. */

import { pathWord, shellWord } from "../../base/text/shell.ts";
import {
  commentLines,
  type ScriptPlace,
  stampedScript,
} from "../../review/changes/procedures/script.ts";
import {
  buildCommand,
  type Commands,
  folderIn,
  indented,
  type Rebuild,
  refuse,
} from "../../review/changes/shell.ts";
import type { Change, UpgradeChange } from "./launch.ts";

export interface ScriptedMove {
  readonly change: Extract<Change, { kind: "move" }>;
  readonly rebuild: Rebuild;
  /** The subfolder of the new files. */
  readonly folder: string;
  readonly summary: readonly string[];
}

export interface ScriptedUpgrade {
  readonly change: Omit<UpgradeChange, "hash">;
  readonly rebuild: Rebuild;
  /** What will be stopped, copied and deleted. */
  readonly summary: readonly string[];
  readonly steps: readonly ScriptStep[];
}

export interface ScriptStep {
  /** The argument that runs the step, such as `delete-copy`. */
  readonly name: string;
  readonly summary: string;
  /** Set if the step doesn't change this cluster, and so is no stage of its upgrade. */
  readonly commands?: Commands;
}

const fitsOneChange =
  "The script only fits this change. If the cluster file or milvusc has changed since, generate it again.";

export function renderMoveScript(moves: readonly ScriptedMove[], place: ScriptPlace): string {
  const run = `sh ${pathWord(place.fileName)}`;
  const header = [
    ...moves.flatMap(({ change, summary }) => [
      `This script applies a change to cluster "${change.cluster}" and migrates its data.`,
      ...summary,
      "",
    ]),
    `  ${run} check  only runs the checks and estimates the downtime`,
    `  ${run}        migrates the data`,
    `  ${run} back   abandons an unfinished migration, and starts Milvus as it was before`,
    "",
    `The migration locks the cluster, and is safe to interrupt and run again. ${fitsOneChange}`,
  ];
  const calls = moves.flatMap((move, index) => [
    "",
    ...carryFiles(move),
    ...callOf(move.change, move.rebuild, index === moves.length - 1),
  ]);
  return render(header, place, [`"" | check | back`, "[check | back]"], calls);
}

export function renderUpgradeScript(
  { change, rebuild, summary, steps }: ScriptedUpgrade,
  hash: string,
  place: ScriptPlace,
): string {
  const names = steps.map(({ name }) => name);
  const width = Math.max(...names.map(({ length }) => length));
  const header = [
    ...summary,
    "",
    `Run a step with: sh ${pathWord(place.fileName)} STEP`,
    ...steps.map((step) => `  ${step.name.padEnd(width)}  ${step.summary}`),
    "",
    `Each step locks the cluster, and is safe to interrupt and run again. ${fitsOneChange}`,
  ];
  const ownSteps = steps.flatMap(({ name, commands }) =>
    commands ? ["", `if [ "$1" = ${name} ]; then`, ...indented([...commands, "exit"]), "fi"] : [],
  );
  const usage = `STEP. The steps are: ${names.join(" ")}`;
  return render(
    header,
    place,
    [names.join(" | "), usage],
    [...ownSteps, "", ...callOf({ ...change, hash }, rebuild)],
  );
}

function render(
  header: readonly string[],
  { folder }: ScriptPlace,
  [pattern, usage]: readonly [string, string],
  commands: Commands,
): string {
  const lines = [
    ...[...header, "For help, run: milvusc explain scripts"].flatMap(commentLines),
    "",
    "set -eu",
    'case "$*" in',
    `  ${pattern}) ;;`,
    `  *) echo "Usage: sh $0 ${usage}" >&2; exit 2 ;;`,
    "esac",
    `command -v milvusc >/dev/null || ${refuse("This script needs milvusc on the PATH.")}`,
    `CDPATH='' cd -P -- "$(dirname -- "$0")"${folder === "" ? "" : `/${shellWord(folder)}`}`,
    ...commands,
  ];
  return stampedScript(`${lines.join("\n")}\n`);
}

/** The last call replaces the shell, so that a signal to the script reaches milvusc. */
function callOf(change: Change, rebuild: Rebuild, isLast = true): Commands {
  const { target: targets = [] } = rebuild.options;
  const whole = targets.length > 1 ? { ...change, targets } : change;
  return [
    `MILVUSC_CHANGE=${shellWord(JSON.stringify(whole))} \\`,
    `  MILVUSC_SCRIPT="$0" MILVUSC_STEP="$*" ${isLast ? "exec " : ""}${applyCall(rebuild, change.target)}`,
  ];
}

/** Returns a script's call of milvusc. It gets the arguments of the build that writes the files, and one target. */
export function applyCall({ files, options, out }: Rebuild, target: string): string {
  const build = buildCommand(files, { ...options, target: [target], out: [out] });
  return build.replace("milvusc build", "milvusc apply");
}

/** The cluster needs the same passwords and overrides in its new folder. */
function carryFiles({ change, rebuild, folder }: ScriptedMove): Commands {
  if (change.target !== "compose" || change.oldFolder === folder) return [];

  const [from, to] = [change.oldFolder, folder].map((name) => pathWord(folderIn(rebuild, name)));
  return [
    "# The generated files move to another folder, so copy your own files there.",
    `mkdir -p ${to}`,
    `for file in ${from}/.env ${from}/secrets ${from}/*compose.override.y*ml; do`,
    `  [ ! -e "$file" ] || [ -e ${to}/"\${file##*/}" ] || cp -Rp "$file" ${to}`,
    "done",
  ];
}
