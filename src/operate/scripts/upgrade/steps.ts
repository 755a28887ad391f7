/**
 * Writes the steps of an upgrade that stops Milvus: look at what runs, copy the data, upgrade to each version in turn,
 * and delete the copy. Each step is one call of upgrade.sh.
 */

import { masked, warnOfStars } from "../../../base/diagnostics/secrets/hide.ts";
import { isSame } from "../../../base/fields.ts";
import type { SourceFile } from "../../../base/text/source.ts";
import { listed } from "../../../compiler/passes/queries.ts";
import type { OutputLocation, Platform } from "../../../review/changes/platform.ts";
import type { Step } from "../../../review/changes/step.ts";
import type { View } from "../../../view/view.ts";
import { nameUpgradeStep } from "../launch.ts";
import { buildLine, doctorLine, runStep } from "./commands.ts";
import { changeNotes, externalNotes, ownImageNotes } from "./notes.ts";
import type { ClusterVersion } from "./versions.ts";

/** The options that the command line supplies: where the files are built, and how an edit is shown. */
export interface PlanOptions extends OutputLocation {
  /** The command that writes the script of this plan. */
  readonly scriptCommand: string;
  /** The value of `--context`. */
  readonly context: string | undefined;
  /** Returns a unified diff between two versions of a file. */
  readonly difference: (before: string, after: string, file: string) => string;
}

/** Builds the steps of the plan. `versions` starts with the running cluster, followed by one entry per upgrade. */
export function stepsFor(
  versions: readonly ClusterVersion[],
  platform: Platform,
  options: PlanOptions,
): readonly Step[] {
  const [start, ...others] = versions as [ClusterVersion, ...ClusterVersion[]];
  const context: PlanContext = {
    ...options,
    platform,
    sources: start.sources,
    running: start.view,
    later: others.map(({ view }) => view),
    hasData: start.view.stores.some(({ disks }) => disks.length > 0),
  };
  const steps = [lookStep(context, ownImageNotes(others), runStep("check")), copyStep(context)];
  const firstUpgrade = steps.length;
  for (const [index, after] of others.entries())
    steps.push(upgradeStep(versions[index] as ClusterVersion, after, context));
  return [
    ...steps.map((step, index) => withoutRepeatedRollback(step, steps, firstUpgrade, index)),
    cleanStep(context),
  ];
}

/** Replaces repeated rollback instructions with "As in step N." */
function withoutRepeatedRollback(
  step: Step,
  steps: readonly Step[],
  from: number,
  index: number,
): Step {
  const same = steps.findIndex(
    ({ back }, at) => at >= from && at < index && isSame(back, step.back),
  );
  return same === -1
    ? step
    : { ...step, back: { title: `Same as in step ${same + 1}.`, commands: [] } };
}

interface PlanContext extends PlanOptions {
  readonly platform: Platform;
  readonly running: View;
  readonly later: readonly View[];
  /** Whether the deployment stores any data itself, and not only in external stores. */
  readonly hasData: boolean;
  /** The program of the running cluster. */
  readonly sources: readonly SourceFile[];
}

export function versionOf({ resolved }: ClusterVersion): string {
  return resolved.deployment.milvusVersion;
}

/** Returns the first step, which writes the script. `checks` show whether the upgrade can begin. */
export function lookStep(
  options: PlanOptions,
  notes: readonly string[],
  checks: readonly string[],
): Step {
  return {
    title: "Generate the script and check the running cluster",
    notes,
    commands: [options.scriptCommand],
    check: {
      title:
        "These commands should pass, and they don't stop anything. Also count your rows, to compare later.",
      commands: [`${buildLine(options)} --check`, ...checks],
    },
  };
}

function copyStep({ running, platform, hasData }: PlanContext): Step {
  return {
    title: "Stop Milvus and copy its data",
    notes: [
      ...(hasData ? [`This needs ${platform.upgrade.needs}.`] : []),
      ...externalNotes(running),
    ],
    commands: runStep("copy"),
    effect: "Milvus will be down from this step until the end of the next step.",
    back: {
      title: "Start Milvus again. The data hasn't been changed.",
      commands: runStep("cancel"),
    },
  };
}

function upgradeStep(before: ClusterVersion, after: ClusterVersion, context: PlanContext): Step {
  const { sources, platform, later, rebuild } = context;
  const [from, to] = [versionOf(before), versionOf(after)];
  const { edits, notes } = editsOf(before, after, context);
  const files = listed(changedFiles(sources, after.sources).map(([{ name }]) => name));
  const hasOtherTargets = (rebuild.options.target?.length ?? 0) > 1;

  return {
    title: from === to ? "Merge the coordinators" : `Upgrade to Milvus ${to}`,
    notes: [...changeNotes(before, after, platform), ...notes],
    edits,
    commands: runStep(nameUpgradeStep(to, later.length)),
    effect: `Milvus takes ${platform.upgrade.starting} to start, and then loads its collections.`,
    check: {
      title:
        "Milvus should be ready and have all of its rows. If the step seems stuck, this command shows why.",
      commands: [doctorLine(context, context.context)],
    },
    back: {
      title:
        `Revert your changes to ${files}, then run this command. Everything written since the copy will be lost.` +
        (hasOtherTargets
          ? " Restore the old files for the other targets from version control."
          : ""),
      commands: runStep("rollback"),
    },
  };
}

/** The edits of the program for one step, with a note for each imported file among them. */
export function editsOf(
  before: ClusterVersion,
  after: ClusterVersion,
  { difference }: PlanOptions,
): Required<Pick<Step, "edits" | "notes">> {
  const changes = changedFiles(before.sources, after.sources).map(([old, now]) => ({
    now,
    edit: { file: old.name, difference: difference(masked(old).text, masked(now).text, old.name) },
  }));
  const edits = changes.map(({ edit }) => edit);
  const warnings = changes.flatMap(({ edit, now }) => warnOfStars(edit.difference, now));
  const notes = edits
    .filter(({ file }) => file !== before.sources[0]?.name)
    .map(({ file }) => `This also affects other cluster files that import ${file}.`);
  return { edits, notes: [...warnings, ...notes] };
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

function cleanStep(context: PlanContext): Step {
  return {
    title: context.hasData ? "Delete the rollback copy" : "Delete the upgrade's saved state",
    commands: runStep("delete-copy"),
    back: {
      title:
        "You can't roll back after this step, so wait until you're sure, for example for a week.",
      commands: [],
    },
  };
}
