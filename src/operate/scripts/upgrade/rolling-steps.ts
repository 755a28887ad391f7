/** Writes the printed steps of a rolling upgrade. Each is one call of the script that rolling-job.ts writes. */

import { copyName } from "../../../../targets/shared/drill.ts";
import { listed } from "../../../base/text/lists.ts";
import { hasFeature, isAtLeast, lines } from "../../../catalog/version.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import type { Step } from "../../../review/changes/step.ts";
import { doctorLine, runStep } from "./commands.ts";
import type { UpgradeJob } from "./job.ts";
import { changeNotes, ownImageNotes } from "./notes.ts";
import { pausingRoles, rolesOf } from "./rolling.ts";
import { findBackup, type RollingContext } from "./rolling-job.ts";
import { editsOf, lookStep, type PlanOptions, versionOf } from "./steps.ts";
import type { ClusterVersion } from "./versions.ts";

/** Returns the steps of the plan that runs `job`. */
export function rollingSteps(
  context: RollingContext,
  job: UpgradeJob,
  options: PlanOptions,
): readonly Step[] {
  return [
    lookStep(options, ownImageNotes([context.after]), [doctorLine(options, options.context)]),
    backupStep(context),
    replaceStep(context, job, options),
    {
      title: "Delete the old files",
      notes: ["Do this after the upgrade has finished or been rolled back. The backup is kept."],
      commands: runStep("clean"),
    },
  ];
}

/** Returns the notes before the first step: which roles pause, and what a rollback loses. */
export function rollingNotes(
  before: ClusterVersion,
  after: ClusterVersion,
  { rolling }: Platform,
): readonly string[] {
  const pausing = pausingRoles(before, after);
  const hasCdc = rolesOf(after).some(({ role }) => role === "cdc");
  const statements = pausing.map((role) => `\`${role} x2\``);
  return [
    pausing.length === 0
      ? `Every role${hasCdc ? " except cdc" : ""} will always have a ready pod. Requests may be ` +
        "delayed by a few seconds while a coordinator or streaming node hands off its work."
      : "These roles will be unavailable for a time, because their old pod stops before the new one " +
        `starts: ${listed(pausing)}. Requests that need them will fail until the new pod is ready. ` +
        `To avoid that, set ${listed(statements)}, build and apply that change, and then plan the ` +
        "upgrade again. `milvusc build` shows what that change will restart.",
    ...(rolling?.whyOutOfOrder?.(before.view, after.view) === undefined
      ? []
      : [
          "The roles won't be replaced in the order that Milvus recommends, so more requests may " +
            "be delayed or fail.",
        ]),
    ...(hasCdc
      ? [
          "Replication to the standby will pause while cdc is replaced, because only one cdc pod may run at a time.",
        ]
      : []),
    `The only safe way back to Milvus ${versionOf(before)} is to restore a backup into a new ` +
      "cluster. You would lose everything written after the backup started.",
  ];
}

function backupStep({ before }: RollingContext): Step {
  return {
    title: "Make a backup",
    notes: [
      findBackup(before) === undefined
        ? "The cluster file has no `backup` statement, so the script will wait while you make a " +
          "backup with your own tools. To automate this, add `backup { to s3 … }` (see `milvusc " +
          "explain backups`), apply it, and then plan the upgrade again."
        : "Write down the backup's name, which the script prints. If `backup` has `keep`, later " +
          "backups will eventually delete this one.",
      ...restoreNotes(versionOf(before)),
    ],
    commands: runStep("backup"),
    effect: "Milvus keeps running.",
    check: { title: "No command reports an error.", commands: [] },
  };
}

/** Returns a warning if no backup leads back to this version. */
export function restoreNotes(version: string): readonly string[] {
  if (hasFeature(version, "restore")) return [];
  const first = lines
    .map(({ features }) => features.restore)
    .find((one) => one && isAtLeast(one, version));
  return [
    `milvus-backup can only restore into Milvus ${first} or later. A backup will protect your data, but won't ` +
      `let you return to Milvus ${version}. If you need that, upgrade with a rollback copy instead.`,
  ];
}

function replaceStep(context: RollingContext, job: UpgradeJob, options: PlanOptions): Step {
  const { before, after, platform, rolling } = context;
  // If the platform cannot replace the roles in the recommended order, this sentence says so.
  const whyOutOfOrder = rolling.whyOutOfOrder?.(before.view, after.view);
  const roles = rolesOf(after);
  const order =
    whyOutOfOrder ??
    `The roles are replaced in this order: ${roles.map(({ role }) => role).join(", ")}.`;
  const pausing = pausingRoles(before, after);
  const { edits, notes } = editsOf(before, after, options);
  const files = listed(edits.map(({ file }) => file));
  return {
    title: `Upgrade the roles to Milvus ${versionOf(after)}`,
    notes: [
      `${order} Kubernetes needs capacity for extra pods, because roles without GPUs start their ` +
        "new pods before they stop the old ones.",
      ...(rolling.note === undefined ? [] : [rolling.note]),
      ...changeNotes(before, after, platform),
      ...notes,
    ],
    edits,
    commands: runStep("upgrade"),
    effect:
      (pausing.length === 0
        ? "Milvus keeps running."
        : `Requests that need these roles fail while they restart: ${listed(pausing)}.`) +
      " Both versions run at the same time until this step finishes.",
    check: {
      title: `Everything is healthy and runs Milvus ${versionOf(after)}. No rows are missing, and searches find them.`,
      commands: [doctorLine(options, options.context)],
    },
    back: {
      title:
        "Don't switch this cluster back to the old image, because an older Milvus version may not " +
        `be able to read the new data. Instead, revert your changes to ${files} and restore the ` +
        `backup into a new cluster, "${copyName(before.resolved.deployment)}", which will run next ` +
        "to this one. Anything written after the backup started will be lost. Count the rows, and " +
        "then point your clients to the new address. See `milvusc explain restore`.",
      commands: job.steps.some(({ name }) => name === "restore") ? runStep("restore") : [],
    },
    cancel: {
      title:
        "The data is still untouched, for example if the new image couldn't be pulled. Revert your " +
        `changes to ${files}, and restore the old files with this command. Then run the last step.`,
      commands: runStep("cancel"),
    },
  };
}
