/** Writes the job of an upgrade's script: what it knows of the cluster, and a function for each named step. */

import { pathWord, shellWord } from "../../../base/text/shell.ts";
import { lineName, lineOf } from "../../../compiler/catalog/version.ts";
import type { View } from "../../../compiler/read/view.ts";
import type {
  OutputLocation,
  UpgradeContext,
  UpgradeSetup,
} from "../../../review/changes/platform.ts";
import {
  commentLines,
  type ScriptPlace,
  strictMode,
} from "../../../review/changes/procedures/script.ts";
import { type Commands, folderIn, indented } from "../../../review/changes/shell.ts";
import { buildLine } from "./commands.ts";

export interface JobStep {
  /** The argument that runs the step, such as `delete-copy`. */
  readonly name: string;
  /** What the step does, for the list at the top of the script. */
  readonly summary: string;
  readonly commands: Commands;
}

export interface UpgradeJob extends UpgradeSetup {
  readonly location: OutputLocation;
  /** Sentences for the top of the script. */
  readonly summary: readonly string[];
  readonly steps: readonly JobStep[];
}

/** Returns the job of an upgrade that stops Milvus, and copies its data for a rollback. */
export function createCopyingJob(context: UpgradeContext): UpgradeJob {
  const { running, later, platform } = context;
  const { commands, affected } = platform.upgrade;
  const { byCopy, byRollback } = affected(context);
  const [from, to] = [running, later.at(-1)].map((view) => view?.milvus.text);

  const upgrades = later.map((after, index): JobStep => {
    const before = later[index - 1] ?? running;
    return {
      name: nameUpgradeStep(after, later),
      summary: `builds the edited cluster file and starts Milvus ${after.milvus.text}`,
      commands: commands.upgrade(before, after, findFirstRoles(before, after)),
    };
  });

  return {
    ...commands.setUp(context),
    location: context,
    summary: [`This script upgrades Milvus from ${from} to ${to}. ${byCopy}`, byRollback],
    steps: [
      {
        name: "check",
        summary:
          "checks that the copy can be made and estimates the downtime, without stopping anything",
        commands: commands.copy(context, "check"),
      },
      {
        name: "copy",
        summary:
          "stops Milvus and copies its data. It DELETES the copy from a cancelled or rolled-back upgrade",
        commands: commands.copy(context, "copy"),
      },
      {
        name: "cancel",
        summary: "starts the old Milvus version again, unless the upgrade has already begun",
        commands: commands.cancel,
      },
      ...upgrades,
      {
        name: "rollback",
        summary: `DELETES the current data, restores the copy and the old files, and starts Milvus ${from}`,
        commands: commands.rollBack(context),
      },
      {
        name: "delete-copy",
        summary: "DELETES the rollback copy and the old files, if Milvus is running",
        commands: commands.clean,
      },
    ],
  };
}

/** Returns the name of the step that starts `version`. It has the number only if there are several such steps. */
export function nameUpgradeStep(version: View, later: readonly View[]): string {
  return later.length === 1 ? "upgrade" : `upgrade-${version.milvus.text}`;
}

/** The roles that Milvus wants started before the others, in an upgrade to another release series. */
export function findFirstRoles(before: View, after: View): readonly string[] {
  const [from, to] = [before.milvus.text, after.milvus.text];
  if (lineName(from) === lineName(to)) return [];

  const roles = after.workloads.map(({ component }) => component);
  return (lineOf(to).upgrade?.first ?? []).filter((role) => roles.includes(role));
}

/** Returns the text of a job, up to its function `main`. */
export function renderUpgradeJob(job: UpgradeJob, place: ScriptPlace): string {
  const { variables, helpers, steps, location } = job;
  const toFunctionName = ({ name }: JobStep): string => `run_${name.replace(/\W/g, "_")}`;

  const functions = [
    { name: "describe_cluster", commands: variables },
    { name: "build_files", commands: [`(cd "$home" && ${buildLine(location)} "$@")`] },
    ...helpers,
    ...steps.map((step) => ({ ...step, name: toFunctionName(step) })),
    {
      name: "run_steps",
      commands: [
        job.opening,
        "for step_name; do",
        "  case $step_name in",
        ...steps.map((step) => `    ${step.name}) ${toFunctionName(step)} ;;`),
        "  esac",
        "done",
      ],
    },
    { name: "main", commands: writeMain(job, place) },
  ];

  const paragraphs = [
    writeHeader(job, place).flatMap(commentLines),
    [allowUnquotedWords, ...strictMode],
    ...functions.map(({ name, commands }) =>
      commands.length === 1
        ? [`${name}() { ${commands[0]}; }`]
        : [`${name}() {`, ...indented(commands), "}"],
    ),
  ];
  return paragraphs.map((lines) => lines.join("\n")).join("\n\n");
}

const allowUnquotedWords =
  "# shellcheck disable=SC2043,SC2046,SC2086 # The job's unquoted words have no spaces.";

function writeHeader({ summary, steps }: UpgradeJob, { fileName }: ScriptPlace): readonly string[] {
  const width = Math.max(...steps.map(({ name }) => name.length));
  return [
    ...summary,
    "",
    `Run a step with: sh ${pathWord(fileName)} STEP`,
    ...steps.map((step) => `  ${step.name.padEnd(width)}  ${step.summary}`),
    "",
    "Each step locks the cluster, and is safe to interrupt and run again. For help, run: milvusc " +
      "explain upgrades",
  ];
}

function writeMain({ steps, location }: UpgradeJob, { folder }: ScriptPlace): Commands {
  const home = `"$(dirname -- "$0")"${folder === "" ? "" : `/${shellWord(folder)}`}`;
  const output = folderIn(location.rebuild, location.folder);
  return [
    `check_step_names ${shellWord(steps.map(({ name }) => name).join(" "))} "$@"`,
    `CDPATH='' cd -P -- ${home}`,
    "started_in=$OLDPWD home=$PWD",
    ...(output === "." ? [] : [`mkdir -p ${pathWord(output)}; CDPATH='' cd ${pathWord(output)}`]),
    "describe_cluster",
    'supervise run_steps "$@"',
  ];
}
