/**
 * Decides when the guard of the build stops `apply`. The guard compares with earlier output, which may never have been
 * applied. So it has the last word only where the cluster cannot show where its data is.
 */

import { changeCodes } from "../../../review/changes/diagnostics.ts";
import { type BuildPlan, planBuild } from "../../../review/guard/plan.ts";
import { refusalCodeOf } from "../codes/index.ts";
import type { Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import { seriesCodes } from "../refusals.ts";
import type { Outcome } from "../report.ts";
import type { Session } from "./session.ts";

/** Returns the build without the refusals that rest on earlier output. */
export async function planWithoutEarlierOutput({ planned }: Session): Promise<BuildPlan> {
  const { plan, request } = planned;
  return plan.isRefused ? await planBuild({ ...request, asksCluster: true }) : plan;
}

/** Returns whether earlier output refuses a plan that the cluster alone would let through. */
export function isStoppedByEarlierOutput({ planned }: Session, plan: Plan): boolean {
  if (!planned.plan.isRefused || plan.refusals.length > 0) return false;

  // Only earlier output records that an `allow` is used up.
  const reliesOnAllow = plan.difference.changes.some(({ rank }) => rank === "data");
  return plan.presence !== "whole" || reliesOnAllow;
}

/** Returns a refusal if a stopped cluster would get another release series. Only earlier output has its version. */
export function refuseUnseenUpgrade({ request, planned }: Session, plan: Plan): readonly Refusal[] {
  const isInPlace = request.procedure === "--upgrade in-place";
  if (plan.presence === "whole" || plan.refusals.length > 0 || isInPlace) return [];

  const upgrade = planned.plan.folders
    .flatMap(({ verdict }) => verdict?.differences ?? [])
    .flatMap(({ changes }) => changes)
    .find(({ code }) => seriesCodes.includes(code));
  if (upgrade === undefined) return [];

  const reason = `the program has another release series than the earlier output (${upgrade.message})`;
  const remedy = [
    "The volumes of a stopped cluster would be upgraded without a way back.",
    "Start the cluster with its old version, edit the version again, and run `milvusc apply --upgrade copy`.",
    "If there is no data that you need, run `milvusc apply --upgrade in-place`.",
  ];
  return [{ code: refusalCodeOf(upgrade), reason, remedy }];
}

/** Returns the warnings for earlier output that points to a cluster in another place. */
export function warnOfEarlierOutput(session: Session, plan: Plan): readonly string[] {
  const { folders } = session.planned.plan;
  const differences = folders.flatMap(({ verdict }) => verdict?.differences ?? []);

  if (plan.presence !== "none") {
    const changes = differences.flatMap((difference) => difference.changes);
    const rename = changes.find(({ code }) => code === "renamed-cluster");
    if (rename === undefined) return [];
    return [`the earlier output is for another place, which was not looked at (${rename.message})`];
  }

  const hasEarlierOutput =
    differences.some(({ before }) => before?.stamp !== undefined) ||
    folders.some(({ outputs }) => outputs.some(({ states }) => states[0]?.before !== undefined));
  if (!hasEarlierOutput || plan.refusals.length > 0) return [];
  return [
    `earlier output exists, but nothing is installed in ${session.installer.subject}. ` +
      "That is normal after `destroy`. If the cluster runs elsewhere, name its `context` in the target block.",
  ];
}

/** Returns the outcome of a run that the guard refuses, and prints the guard's findings. */
export async function refuseBuild(session: Session, build: BuildPlan): Promise<Outcome> {
  await session.builder.printRefusal(build);

  const refusals = build.folders
    .flatMap(({ diagnostics }) => diagnostics)
    .filter(({ severity }) => severity === "error")
    .map((error) => ({
      code: refusalCodeOf(error),
      reason: error.message,
      remedy: error.help ? [error.help] : [],
    }));
  const forFiles: Refusal = {
    code: "files-in-the-way",
    reason: "the build would overwrite files that were edited, or that milvusc did not write",
    remedy: ["Run `milvusc build`, which names the files."],
  };
  session.report.refusals = refusals.length > 0 ? refusals : [forFiles];
  return "refused";
}

/** Prints the warnings of the build. The changes from earlier output are left out, as the plan replaces them. */
export async function reportBuild({ builder, planned }: Session, build: BuildPlan): Promise<void> {
  const ofGuard = build.folders
    .flatMap((folder) => folder.diagnostics)
    .filter(({ code }) => !Object.hasOwn(changeCodes, code) && code !== "unused-allow");
  await builder.printWarnings([...planned.diagnostics, ...ofGuard], build.warnings);
}
