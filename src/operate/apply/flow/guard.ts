/**
 * Says what `apply` takes from earlier output, which may never have been applied: it stands in for a missing record,
 * and it is the only sign of a cluster in another place.
 */

import {
  defineNotices,
  message,
  type Notice,
  uniqueNotices,
} from "../../../base/diagnostics/notice.ts";
import { changeCodes } from "../../../review/changes/diagnostics.ts";
import type { Difference } from "../../../review/changes/difference.ts";
import { type Snapshot, sideOf } from "../../../review/changes/files/snapshot.ts";
import { warnOfOtherRelease } from "../../../review/changes/other-release.ts";
import { concernsData } from "../../../review/guard/data-warnings.ts";
import { type BuildPlan, planBuild } from "../../../review/guard/plan.ts";
import { isSameResolved } from "../../../view/value.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Plan } from "../plan.ts";
import type { Summary } from "../record/format.ts";
import type { Survey } from "../record/records.ts";
import { summarizeView } from "../record/summary.ts";
import { isFromEdit } from "../wording/warnings.ts";
import type { Session } from "./session.ts";

const notice = defineNotices({
  "output-for-other-place": {
    effect: "none",
    text: message`the previously generated files are for a different location, which milvusc didn't inspect
      (${"rename"})`,
  },
  "nothing-installed": {
    effect: "none",
    text: message`this Milvus cluster has been built before, but nothing is installed in ${"place"}. If it runs
      somewhere else, set \`context\` in the target block.`,
  },
});

/** Returns the build without the refusals that rest on earlier output. */
export async function planWithoutEarlierOutput({ planned }: Session): Promise<BuildPlan> {
  const { plan, request } = planned;
  return plan.isRefused ? await planBuild({ ...request, asksCluster: true }) : plan;
}

/** Returns the previously generated files, unless they equal the new ones. */
export function findEarlierOutput(session: Session): Snapshot | undefined {
  return listDifferences(session).find((difference) => difference.before?.stamp)?.before;
}

/** Returns what the earlier output deploys, if its disks are among those that `survey` can see. */
export async function summarizeEarlierOutput(
  session: Session,
  survey: Survey,
): Promise<Summary | undefined> {
  const before = findEarlierOutput(session);
  const view = before && (await sideOf(before)).value;
  const { view: now } = session.built;
  const isVisible =
    view?.target === now.target &&
    view.context === now.context &&
    isSameResolved(view.place.namespace, now.place.namespace) &&
    isSameResolved(view.place.release, now.place.release);
  if (!isVisible) return undefined;

  const folder = before?.baseFolder?.path ?? ".";
  return summarizeView(view, (path) => survey.resolveFolder(absolutePath(path, folder)));
}

/** Returns whether earlier output refuses a plan that the cluster and its record let through. */
export function isStoppedByEarlierOutput({ planned }: Session, plan: Plan): boolean {
  const { refusals, difference, history } = plan;
  if (!planned.plan.isRefused || refusals.length > 0) return false;

  // Plain commands use an `allow` up without telling the record.
  const reliesOnAllow = difference.changes.some(({ rank }) => rank === "data");
  const mayRunElsewhere = history?.source === "nothing" && history.earlier === undefined;
  return reliesOnAllow || mayRunElsewhere;
}

function listDifferences({ planned }: Session): readonly Difference[] {
  return planned.plan.folders.flatMap(({ verdict }) => verdict?.differences ?? []);
}

/** Returns the warnings for earlier output that came from another release, or is for a cluster in another place. */
export function warnOfEarlierOutput(session: Session, plan: Plan): readonly Notice[] {
  const ofRelease = listDifferences(session).flatMap(({ before }) => warnOfOtherRelease(before));
  return [...uniqueNotices(ofRelease), ...warnOfOtherPlace(session, plan)];
}

function warnOfOtherPlace(session: Session, plan: Plan): readonly Notice[] {
  const { folders } = session.planned.plan;
  const differences = listDifferences(session);

  if (plan.presence !== "none" || plan.history?.source === "record") {
    const changes = differences.flatMap((difference) => difference.changes);
    const rename = changes.find(({ code }) => code === "renamed-cluster");
    if (rename === undefined) return [];
    return [notice("output-for-other-place", { rename: rename.message })];
  }

  const hasEarlierOutput =
    differences.some(({ before }) => before?.stamp !== undefined) ||
    folders.some(({ outputs }) => outputs.some(({ states }) => states[0]?.before !== undefined));
  const hasData = plan.history !== undefined && plan.history.existing.length > 0;
  // On this computer, `build` and then a first `apply` is the usual way.
  const isLocal = plan.history?.survey.checkout?.isLocal;
  if (!hasEarlierOutput || hasData || isLocal || plan.refusals.length > 0) return [];
  return [notice("nothing-installed", { place: session.installer.subject })];
}

/** Prints the warnings of the build. The changes from earlier output are left out, as the plan replaces them. */
export async function reportBuild(
  { builder, planned, request }: Session,
  build: BuildPlan,
): Promise<void> {
  const ofGuard = build.folders
    .flatMap((folder) => folder.diagnostics)
    .filter(({ code }) => !Object.hasOwn(changeCodes, code) && code !== "unused-allow");
  const all = [...planned.diagnostics, ...ofGuard];

  // A rollback undoes an edit, and so brings back only what the user has seen.
  const isUndo = request.procedure === "--rollback";
  const inFull = all.filter(
    (diagnostic) => concernsData(diagnostic) || (!isUndo && isFromEdit(diagnostic, planned.plan)),
  );
  const brief = all.filter((diagnostic) => !inFull.includes(diagnostic));
  await builder.printWarnings(inFull, brief, build.warnings);
}
