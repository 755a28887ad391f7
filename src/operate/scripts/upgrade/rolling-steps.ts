/** Writes the printed steps of a rolling upgrade. Each is one call of the script that rolling-job.ts writes. */

import { listed } from "../../../base/text/lists.ts";
import { hasFeature, isAtLeast, lines } from "../../../compiler/catalog/version.ts";
import { copyName } from "../../../compiler/emit/drill.ts";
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
      notes: ["Do this when the upgrade is complete, or rolled back. The backup stays."],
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
      ? `No role pauses${hasCdc ? " but cdc" : ""}: each has a pod that is ready at all times. Requests can wait ` +
        "for some seconds while a coordinator or a streaming node hands over."
      : `These roles pause, because the old pod stops before the new one starts: ${listed(pausing)}. Requests that ` +
        `need them fail until the new pod is ready. To prevent that, write ${listed(statements)}, build and apply ` +
        "that change, and plan again. `build` says what the change itself restarts.",
    ...(rolling?.whyOutOfOrder?.(before.view, after.view) === undefined
      ? []
      : [
          "The roles do not keep the order that Milvus recommends, so more requests may wait or fail.",
        ]),
    ...(hasCdc
      ? ["Copying to a standby waits while cdc is replaced, because only one may run."]
      : []),
    `The only safe rollback to Milvus ${versionOf(before)} is to restore a backup into a new cluster. That loses all ` +
      "that was written after the backup began.",
  ];
}

function backupStep({ before }: RollingContext): Step {
  return {
    title: "Make a backup",
    notes: [
      findBackup(before) === undefined
        ? "The program has no `backup`, so the script waits while you make one with your own tools. Better: add " +
          "`backup { to s3 … }` as `milvusc explain backups` shows, apply it, and plan again."
        : "Note the name of the backup, which the script prints. If `backup` has `keep`, later backups delete it.",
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
    `milvus-backup cannot restore into Milvus ${version}, only into ${first} or newer. So a backup saves your data, ` +
      "but does not lead back to this version. An upgrade with a copy does.",
  ];
}

function replaceStep(context: RollingContext, job: UpgradeJob, options: PlanOptions): Step {
  const { before, after, platform, rolling } = context;
  // If the platform cannot replace the roles in the recommended order, this sentence says so.
  const whyOutOfOrder = rolling.whyOutOfOrder?.(before.view, after.view);
  const roles = rolesOf(after);
  const order = whyOutOfOrder ?? `The order is ${roles.map(({ role }) => role).join(", ")}.`;
  const pausing = pausingRoles(before, after);
  const { edits, notes } = editsOf(before, after, options);
  const files = listed(edits.map(({ file }) => file));
  return {
    title: `Replace the roles with Milvus ${versionOf(after)}`,
    notes: [
      `${order} Kubernetes needs room for more pods, ` +
        "because a role without GPUs starts new ones before it stops old ones.",
      ...(rolling.note === undefined ? [] : [rolling.note]),
      ...changeNotes(before, after, platform),
      ...notes,
    ],
    edits,
    commands: runStep("upgrade"),
    effect:
      (pausing.length === 0 ? "Milvus keeps running." : `Milvus pauses for ${listed(pausing)}.`) +
      " Both versions run side by side until the end.",
    check: {
      title: `Everything is healthy and runs Milvus ${versionOf(after)}. No rows are missing, and a search finds them.`,
      commands: [doctorLine(options, options.context)],
    },
    back: {
      title:
        "Do not give this cluster the old image again: an older Milvus may not read the data of a newer one. " +
        `Undo all changes in ${files}, and restore the backup into a new cluster, ` +
        `${copyName(before.resolved.deployment)}, which runs beside this one. What was written after the backup ` +
        "began is lost. Count the rows, and then give your clients the new address. See `milvusc explain backups`.",
      commands: job.steps.some(({ name }) => name === "restore") ? runStep("restore") : [],
    },
    cancel: {
      title:
        "If the image is missing, for example, nothing has touched the data. " +
        `Undo all changes in ${files}, and bring the old files back. Then run the last step.`,
      commands: runStep("cancel"),
    },
  };
}
