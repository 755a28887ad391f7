/** Says when a run adds a revision to the saved state, and when it writes that revision's outcome. */

import { toolVersion } from "../../../base/version.ts";
import { Failure } from "../../cluster/tools.ts";
import type { Plan } from "../plan.ts";
import {
  type Archive,
  collectFiles,
  haveSameFiles,
  packArchive,
  type RevisionFiles,
  unpackArchive,
} from "../record/archive.ts";
import type { SavedRevision } from "../record/format.ts";
import { addRevision, isManualReturn, withOutcome } from "../record/revisions.ts";
import { summarizeChanges } from "../wording/summary.ts";
import { readCheckout } from "./history.ts";
import { catchFailure, type Session, withLock } from "./session.ts";

interface Description extends Pick<SavedRevision, "action" | "summary" | "restores" | "fallback"> {
  /** The revision that a revert undoes. One write says that it has failed, and that the revert has begun. */
  readonly failed?: number;
}

/** Returns what a revision of this run stores. */
export function collectSessionFiles({ built, cluster, installer }: Session): RevisionFiles {
  return collectFiles(built, cluster, installer.overlaid);
}

/** Returns the stored files, or undefined if the user may not read them. */
export async function readArchive({ installer }: Session): Promise<Archive | undefined> {
  const stored = await installer.records.readArchive();
  return stored && unpackArchive(stored.packed);
}

/**
 * Stores the files of this run, and returns the list with its revision, which the caller must save. It holds the lock.
 * A second call in the same run changes nothing.
 */
export async function beginRevision(
  session: Session,
  revisions: readonly SavedRevision[],
  { failed, ...description }: Description,
): Promise<SavedRevision[]> {
  const { report } = session;
  if (revisions.some(({ number }) => number === report.revision)) return [...revisions];

  const all = addRevision(failed ? withOutcome(revisions, failed, "failed") : revisions, {
    ...readCheckout(session),
    milvusc: toolVersion,
    outcome: "unfinished",
    ...description,
  });
  report.revision = (all.at(-1) as SavedRevision).number;
  if (description.action !== "stop") await saveFiles(session, all, report.revision);
  return all;
}

/** A user who may not write Secrets can still apply manifests, but has nothing to revert to. */
async function saveFiles(
  session: Session,
  revisions: readonly SavedRevision[],
  current: number,
): Promise<void> {
  const save = async (): Promise<void> => {
    const stored = await readArchive(session);
    if (stored === undefined) throw new Failure("you don't have permission to read Secrets");

    const kept = Object.entries(stored).filter(([key]) =>
      revisions.some(({ number, action }) => number === Number(key) && action !== "stop"),
    );
    const files = collectSessionFiles(session);
    await session.installer.records.writeArchive(
      packArchive({ ...Object.fromEntries(kept), [current]: files }),
    );
  };
  const failure = await catchFailure(save());
  if (failure)
    session.output.error(
      `warning: couldn't save the files of revision ${current}, so milvusc won't be able to return to it: ` +
        `${failure.message}\n`,
    );
}

/** Returns what `milvusc history` says about a run with this plan. */
export function describeRun({ request, built, restored }: Session, plan: Plan): Description {
  const version = built.resolved.deployment.milvusVersion;
  const former = plan.history?.record?.cluster.milvus ?? plan.history?.last.milvus;
  const changes = summarizeChanges(plan, version);

  if (restored)
    return {
      action: "apply",
      summary: `return to revision ${restored.number}`,
      restores: restored.number,
    };
  if (request.procedure === "--move") return { action: "migration", summary: "migrate the data" };
  if (request.procedure === "--rollback")
    return { action: "rollback", summary: `roll back to Milvus ${version}` };
  if (former !== undefined && former !== version)
    return { action: "upgrade", summary: `change Milvus from ${former} to ${version}` };
  if (request.procedure?.startsWith("--upgrade"))
    return { action: "upgrade", summary: `upgrade to Milvus ${version}` };
  if (request.setsRootPassword) return { action: "password", summary: "change the root password" };
  return { action: "apply", summary: changes };
}

/** Writes the outcome of a revision, which is this run's unless `number` is given. The caller holds the lock. */
export async function endRevision(
  { installer: { records }, report }: Session,
  outcome: SavedRevision["outcome"],
  number = report.revision,
): Promise<void> {
  if (number === undefined) return;
  const record = await records.read();
  if (record?.revisions === undefined) return;

  await records.replace({ ...record, revisions: withOutcome(record.revisions, number, outcome) });
}

/** Does what `endRevision` does, for a run that has released the lock to wait for searches. */
export async function recordOutcome(
  session: Session,
  outcome: SavedRevision["outcome"],
  number = session.report.revision,
): Promise<void> {
  if (number !== undefined) await saveHistory(session, () => endRevision(session, outcome, number));
}

/** After a run without steps has seen Milvus work, makes sure that the last revision is what runs. */
export async function recordWorking(session: Session, plan: Plan): Promise<void> {
  const { installer, built } = session;
  const last = plan.history?.survey.revisions.at(-1);
  const archive = await readArchive(session);

  const isLast =
    last !== undefined &&
    last.action !== "stop" &&
    !isManualReturn(last) &&
    (archive === undefined || haveSameFiles(collectSessionFiles(session), archive[last.number]));
  if (isLast) {
    if (last.outcome !== "succeeded") await recordOutcome(session, "succeeded", last.number);
    return;
  }

  await saveHistory(session, async () => {
    const record = await installer.records.read();
    if (record === undefined || record.revisions?.at(-1)?.number !== last?.number) return;

    const summary = `record the running Milvus ${built.resolved.deployment.milvusVersion}`;
    const all = await beginRevision(session, record.revisions ?? [], { action: "apply", summary });
    const revisions = withOutcome(all, session.report.revision as number, "succeeded");
    await installer.records.replace({ ...record, revisions });
  });
}

/** The cluster is the same whether or not this works, and the next `apply` makes up for it. */
async function saveHistory(session: Session, write: () => Promise<void>): Promise<void> {
  const failure = await catchFailure(withLock(session, write));
  session.installer.tools.stopIfInterrupted();
  if (failure)
    session.output.error(`warning: couldn't update the cluster's history: ${failure.message}\n`);
}
