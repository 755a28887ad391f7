/** Decides before a change whether `apply` would revert it if it failed, and to which revision. */

import { findGuardedChanges } from "../../../review/changes/compare.ts";
import { guardOf } from "../../../review/changes/guards.ts";
import { isOnlyAbout } from "../../../review/changes/subject.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Diagnosis } from "../../doctor/diagnosis.ts";
import { loadPlatform } from "../../platforms/index.ts";
import type { Plan } from "../plan.ts";
import { type Archive, haveSameFiles, type RevisionFiles } from "../record/archive.ts";
import type { SavedRevision } from "../record/format.ts";
import type { History } from "../record/history.ts";
import { describeRevision } from "../record/revision.ts";
import { findLastWorking } from "../record/revisions.ts";
import { changesCluster } from "../steps/step.ts";
import { collectSessionFiles, readArchive } from "./revisions.ts";
import { describeSearchTest, prepareSearchTest, type SearchTest } from "./search-test.ts";
import type { Session } from "./session.ts";

/** The revision to which a failed change is reverted. */
export interface Fallback {
  readonly revision: SavedRevision;
  readonly files: RevisionFiles;
  /** The run continues an interrupted one, so a Milvus that is down now was brought down by the same change. */
  readonly isInherited: boolean;
}

interface Prospect {
  readonly fallback?: Fallback;
  /** What the plan says about a failure. */
  readonly note?: string;
}

/** After this long, a cluster that is down may have worked since the interrupted run, and failed for another reason. */
const continuedSeconds = 3600;

const noRevert = "If this change fails, milvusc won't revert it";

const alreadyBroken = `${noRevert}, because Milvus already has a problem and the change may be the repair.`;

/** Returns the note of a plan whose change is final. `why` is a clause. */
export function describeFinalChange(why: string): string {
  return `This change cannot be undone automatically, because ${why}. If it fails, milvusc won't revert it.`;
}

/** What a run knows before it shows its plan, so that the plan only promises what will happen. */
export interface Outlook extends Prospect {
  readonly before?: Diagnosis | undefined;
  readonly searches?: SearchTest | undefined;
}

export async function lookAhead(session: Session, plan: Plan): Promise<Outlook> {
  const { request, doctor } = session;
  const prospect = await findFallback(session, plan);
  const { fallback, note } = prospect;
  const mayUnload = plan.presence !== "none" && plan.difference.changes.length > 0;
  const promises = fallback !== undefined && request.reverts;
  if (!(mayUnload || fallback) || (request.isDryRun && !promises)) return prospect;

  const [before, searches] = await Promise.all([
    plan.steps.length > 0 ? doctor.diagnoseBefore() : undefined,
    prepareSearchTest(session, fallback?.isInherited === true),
  ]);
  if (fallback?.isInherited === false && before && isBroken(before))
    return { before, searches, ...(promises && { note: alreadyBroken }) };
  return {
    ...prospect,
    before,
    searches,
    ...(promises && note && { note: `${note} ${describeSearchTest(searches)}` }),
  };
}

/** Returns what would happen if the change failed. `--no-revert` only removes the promise, not the way back. */
async function findFallback(session: Session, plan: Plan): Promise<Prospect> {
  const { history, presence, steps, difference } = plan;
  if (history === undefined || presence === "none") return {};
  if (!changesCluster(steps) && findInterrupted(session, history) === undefined) return {};

  const [former, next] = [history.last.milvus, history.wanted.milvus];
  if (former !== undefined && next !== undefined && former !== next)
    return {
      note: describeFinalChange(
        `Milvus ${former} may not be able to read data that Milvus ${next} has used`,
      ),
    };
  if (session.request.setsRootPassword || difference.changes.some(changesRootPassword))
    return { note: describeFinalChange("milvusc doesn't keep the old root password") };

  const archive = history.survey.revisions.length > 0 ? await readArchive(session) : {};
  const prospect = await weighFallback(session, history, archive);
  if (steps.length === 0)
    return prospect.fallback?.isInherited ? { fallback: prospect.fallback } : {};
  return prospect.fallback && !session.request.reverts ? { fallback: prospect.fallback } : prospect;
}

function changesRootPassword(change: Plan["difference"]["changes"][number]): boolean {
  return change.code === "changed-login" && isOnlyAbout(change, "root password");
}

async function weighFallback(
  session: Session,
  history: History,
  archive: Archive | undefined,
): Promise<Prospect> {
  const current = collectSessionFiles(session);
  const { revisions, isReady } = history.survey;

  const interrupted = findInterrupted(session, history);
  // Other files than those of the interrupted run, or of the change that it reverted, may be a repair.
  const continued =
    interrupted?.action === "revert"
      ? [interrupted.fallback, revisions.at(-2)?.number]
      : [interrupted?.number];
  const isInherited =
    interrupted !== undefined &&
    continued.some((number) => number !== undefined && haveSameFiles(current, archive?.[number]));
  if (!isInherited && !isReady) return { note: alreadyBroken };

  const revision = isInherited
    ? revisions.find(({ number }) => number === interrupted.fallback)
    : findServing(history);
  if (revision === undefined)
    return {
      note:
        `${noRevert}, because there is no earlier revision to go back to yet. The first successful \`apply\` ` +
        "saves one, so if you've edited the cluster file, it's safer to apply it once without that edit.",
    };

  const name = `revision ${revision.number}`;
  const files = archive?.[revision.number];
  if (files === undefined) {
    const why = archive ? "are missing" : "are in a Secret that you don't have permission to read";
    return { note: `${noRevert}, because the files of ${name} ${why}.` };
  }
  if (haveSameFiles(current, files))
    return {
      note: `${noRevert}, because ${name}, which was applied last, has the same generated files.`,
    };

  const obstacle = await findObstacle(session, files);
  if (obstacle)
    return { note: describeFinalChange(`going back to ${name} would be refused: ${obstacle}`) };
  return {
    fallback: { revision, files, isInherited },
    note: `If this change fails, milvusc will revert to ${name} (${describeRevision(revision)}).`,
  };
}

/** Returns the last revision if its run has recently ended before it could succeed or revert. */
function findInterrupted({ environment }: Session, history: History): SavedRevision | undefined {
  const last = history.survey.revisions.at(-1);
  if (last?.outcome !== "unfinished" || last.fallback === undefined) return undefined;

  const age = environment.machine.now() - Date.parse(last.time) / 1000;
  return age < continuedSeconds ? last : undefined;
}

/** A revision whose workloads became ready is what serves now, even if its run gave up on a slow load. */
function findServing({ survey: { revisions, record } }: History): SavedRevision | undefined {
  const last = revisions.findLast(({ action }) => action !== "stop");
  return last?.time === record?.succeeded?.time ? last : findLastWorking(revisions);
}

/** Returns the change that a guard would stop on the way from the new files back to these. */
async function findObstacle(session: Session, files: RevisionFiles): Promise<string | undefined> {
  const { view, snapshot } = session.built;
  try {
    const earlier = await session.revisions.readView(files);
    const changes = findGuardedChanges(view, earlier, await loadPlatform(snapshot.entry));
    return changes.find((change) => !guardOf(change)?.exceptions?.apply)?.message;
  } catch (error) {
    if (error instanceof Failure) return error.message;
    throw error;
  }
}

/** Returns whether the doctor has found that a request, a load or a container fails. */
export function isBroken({ checks, containers, diagnostics }: Diagnosis): boolean {
  const failedLoads = ["unloaded-collection", "exhausted-memory"];
  const failedStarts = ["unschedulable-pod", "unpullable-image", "refused-container"];
  const essential = ["health", "request", "collections"];
  return (
    diagnostics.some(
      ({ code, severity }) =>
        severity === "error" && (failedLoads.includes(code) || failedStarts.includes(code)),
    ) ||
    checks.some(({ name, outcome }) => outcome === "failed" && essential.includes(name)) ||
    containers.some(
      ({ condition, restarts }) =>
        condition === "failing" || (condition === "down" && restarts > 0),
    )
  );
}
