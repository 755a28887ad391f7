/** The steps of an upgrade, in the order in which they are run. */
import { lineName, lineOf } from "../catalog/version.ts";
import { type Commands, shellWord, untilFailure } from "../changes/shell.ts";
import { isSame } from "../changes/view.ts";
import { listed } from "../rules/queries.ts";
import type { SourceFile } from "../text/source.ts";
import { changeNotes, externalNotes, externalStores } from "./notes.ts";
import { platforms } from "./platforms/index.ts";
import type { Platform } from "./platforms/platform.ts";
import type { Stop } from "./stops.ts";

/** Shell commands with a description. */
export interface Action {
  readonly text: string;
  readonly commands: Commands;
}

export interface Step {
  readonly title: string;
  /** Remarks to print before the edits and commands. */
  readonly notes: readonly string[];
  /** Changes to the source files, as unified diffs. */
  readonly edits: readonly { readonly file: string; readonly difference: string }[];
  readonly commands: Commands;
  /** How long the step takes, and what clients notice. */
  readonly effect: string;
  readonly check: Action;
  readonly back: Action;
}

/** Supplied by the CLI. */
export interface Tools {
  /** The `milvusc build` command line for this cluster. */
  readonly build: string;
  /** Returns a unified diff between two versions of a file. */
  readonly difference: (before: string, after: string, file: string) => string;
}

/** Builds the steps of the plan. `stops` starts with the running cluster, followed by one entry per upgrade. */
export function stepsFor(stops: readonly Stop[], tools: Tools): readonly Step[] {
  const [running, ...others] = stops as [Stop, ...Stop[]];
  const platform = platforms[running.view.emitted.target] as Platform;
  const hasData = running.resolved.deployment.components.some(({ volumes }) =>
    volumes.some(({ persistent }) => persistent),
  );
  const way: Way = { ...tools, running, copy: versionOf(running), platform, hasData };
  const steps = [lookStep(way), copyStep(way)];
  const firstUpgrade = steps.length;
  for (const [index, after] of others.entries())
    steps.push(upgradeStep(stops[index] as Stop, after, index === 0, way));
  return [
    ...steps.map((step, index) => shortened(step, steps, firstUpgrade, index)),
    ...(hasData ? [cleanStep(way)] : []),
  ];
}

/** Replaces repeated rollback instructions with "As in step N." */
function shortened(step: Step, steps: readonly Step[], from: number, index: number): Step {
  const same = steps.findIndex(
    ({ back }, at) => at >= from && at < index && isSame(back, step.back),
  );
  return same === -1 ? step : { ...step, back: { text: `As in step ${same + 1}.`, commands: [] } };
}

interface Way extends Tools {
  readonly running: Stop;
  /** The name of the data copy used for rollback. */
  readonly copy: string;
  readonly platform: Platform;
  /** Whether the deployment stores any data itself, and not only in external stores. */
  readonly hasData: boolean;
}

function versionOf({ resolved }: Stop): string {
  return resolved.deployment.milvusVersion;
}

function lookStep({ running, build, platform }: Way): Step {
  return {
    title: "Look at what runs",
    notes: [
      "If you build with other options, or apply files of your own, add them to the commands of all steps.",
    ],
    edits: [],
    commands: [`${build} --check`, ...platform.look(running.view)],
    effect: "",
    check: {
      text:
        "The first command shows no differences, and everything is healthy. " +
        "Count the rows of your collections, to compare them later.",
      commands: [],
    },
    back: { text: "", commands: [] },
  };
}

function copyStep({ running, copy, platform, hasData }: Way): Step {
  return {
    title: "Stop Milvus and copy its data",
    notes: [
      ...(hasData ? [`This needs ${platform.needs}.`] : []),
      ...externalNotes(running.resolved),
    ],
    edits: [],
    commands: untilFailure([
      ...platform.stop(running.view),
      ...(hasData ? platform.copy(running.view, copy) : []),
    ]),
    effect: `Milvus is down from here to the end of the next step.${hasData ? ` ${platform.copying}` : ""}`,
    check: { text: "No command reports an error.", commands: [] },
    back: {
      text: "Start Milvus again. Nothing has changed.",
      commands: untilFailure(platform.resume(running.view)),
    },
  };
}

function upgradeStep(before: Stop, after: Stop, isFirst: boolean, way: Way): Step {
  const { running, copy, build, platform, difference, hasData } = way;
  const [from, to] = [versionOf(before), versionOf(after)];
  const edits = changedFiles(before.sources, after.sources).map(([old, now]) => ({
    file: old.name,
    difference: difference(old.text, now.text, old.name),
  }));
  const roles = after.resolved.deployment.components.map(({ role }) => role);
  const first = (lineOf(to).upgrade?.first ?? []).filter(
    (role) => lineName(from) !== lineName(to) && roles.includes(role),
  );
  const files = listed(changedFiles(running.sources, after.sources).map(([{ name }]) => name));
  return {
    title: from === to ? "Merge the coordinators" : `Upgrade to Milvus ${to}`,
    notes: [
      ...changeNotes(before, after),
      ...edits
        .slice(edits[0]?.file === running.sources[0]?.name ? 1 : 0)
        .map(({ file }) => `This also changes other files that import ${file}.`),
    ],
    edits,
    commands: untilFailure([
      ...(isFirst ? [] : platform.stop(before.view)),
      build,
      ...platform.start(before.view, after.view, first),
    ]),
    effect:
      `Milvus is down until the end, as \`build\` warns: ${platform.starting}, and longer the more collections ` +
      "it loads.",
    check: {
      text:
        `Everything is healthy and runs Milvus ${to}. The collections have as many rows as before, and a search ` +
        "finds them.",
      commands: platform.look(after.view),
    },
    back: {
      text:
        `Undo all changes in ${files}, then bring the copy back. What was written since then is lost. Without the ` +
        "copy there is no way back: an older Milvus may not read the data of a newer one.",
      commands: untilFailure([
        ...(hasData ? platform.restore(running.view, copy) : platform.stop(after.view)),
        ...externalStores(running.resolved)
          .filter(({ isQueue }) => !isQueue)
          .map(
            ({ where }) =>
              `echo ${shellWord(`Bring back your copy of ${where}, then press Enter.`)}; read -r answer`,
          ),
        build,
        ...platform.start(running.view, running.view, []),
      ]),
    },
  };
}

function changedFiles(
  before: readonly SourceFile[],
  after: readonly SourceFile[],
): readonly (readonly [SourceFile, SourceFile])[] {
  return before.flatMap((old, index) => {
    const now = after[index];
    return now === undefined || now.text === old.text ? [] : [[old, now] as const];
  });
}

function cleanStep({ running, copy, platform }: Way): Step {
  return {
    title: "Delete the copy",
    notes: ["Do this when you are sure that you will not go back, for example after a week."],
    edits: [],
    commands: untilFailure(platform.forget(running.view, copy)),
    effect: "",
    check: { text: "", commands: [] },
    back: { text: `None. Without the copy, you cannot go back to Milvus ${copy}.`, commands: [] },
  };
}
