/** Applies the files of an earlier revision again: after a change has failed, or for `--revision`. */

import { pathWord } from "../../base/text/shell.ts";
import { fileOf } from "../../review/guard/destinations.ts";
import type { Breakdown } from "../apply/breakdown.ts";
import { readWholePlan } from "../apply/flow/changed-meaning.ts";
import { type Conclusion, conclude } from "../apply/flow/conclusion.ts";
import type { Fallback } from "../apply/flow/fallback.ts";
import { createRun, watchOf } from "../apply/flow/finding.ts";
import { recordEnd, recordStart } from "../apply/flow/record.ts";
import { readArchive, recordOutcome } from "../apply/flow/revisions.ts";
import type { SearchTest } from "../apply/flow/search-test.ts";
import { catchFailure, type Session, withLock } from "../apply/flow/session.ts";
import type { Outcome } from "../apply/report.ts";
import { Failure } from "../cluster/tools.ts";
import type { Diagnosis } from "../doctor/diagnosis.ts";

export interface FailedChange {
  readonly revision: number;
  readonly breakdown: Breakdown;
  /** What the doctor found before the change. */
  readonly before?: Diagnosis | undefined;
  readonly searches?: SearchTest | undefined;
}

/** Returns the session that applies the revision of `--revision`. */
export async function openRequestedRevision(session: Session, number: number): Promise<Session> {
  const { revisions } = await session.installer.records.survey();
  const revision = revisions.find((candidate) => candidate.number === number);
  const advice = "To list the revisions, run `milvusc history`.";
  if (revision === undefined)
    throw new Failure(`the cluster's history has no revision ${number}`, [advice]);
  if (revision.action === "stop")
    throw new Failure(`revision ${number} stopped the cluster, so it has no files to apply`, [
      advice,
    ]);

  const archive = await readArchive(session);
  const files = archive?.[number];
  if (files === undefined)
    throw new Failure(
      archive
        ? `the files of revision ${number} are missing from the saved state`
        : `the files of revision ${number} are in a Secret that you don't have permission to read`,
      ["Check out that revision's cluster file instead, and run `milvusc apply`."],
    );

  const opened = await session.revisions.open(files, session.built.resolved.deployment.allowances);
  return { ...opened, restored: revision };
}

/** Returns the reminder that the cluster file no longer describes the cluster. */
export function describeUneditedFile({ built }: Session, number: number): string {
  return (
    `The generated files are now those of revision ${number}, but ${pathWord(fileOf(built.resolved))} wasn't ` +
    "edited. Update it before you run `milvusc apply` again."
  );
}

/** Reverts a change, and waits until searches work. The run has failed whether or not that succeeds. */
export async function revertChange(
  failed: Session,
  { revision, files }: Fallback,
  change: FailedChange,
): Promise<Outcome> {
  const { output, report, environment } = failed;
  const [bad, good] = [change.revision, revision.number];
  output.error(`\nRevision ${bad} failed. Reverting to revision ${good}.\n\n`);

  // The user's own run keeps its report, and the revert has no `allow` that could accept a guarded change.
  const ownReport = { ...report, revision: undefined };
  let conclusion: Conclusion | undefined;
  let session: Session | undefined;
  const obstacle = await catchFailure(
    (async () => {
      const opened = await failed.revisions.open(files, []);
      session = { ...opened, restored: revision, report: ownReport };
      conclusion = await goBack(session, change, good);
    })(),
  );
  if (obstacle) output.failure(obstacle);

  const hasBegun = ownReport.revision !== undefined;
  if (!hasBegun) await recordOutcome(failed, "failed", bad);
  else if (session && conclusion && !conclusion.isLate)
    await recordOutcome(session, conclusion.outcome === "applied" ? "succeeded" : "failed");

  const { message, details } = change.breakdown;
  const cause = [
    `Revision ${bad} failed, because ${message}`,
    ...details.map((line) => `  | ${line}`),
  ];
  if (conclusion?.outcome !== "applied") {
    const result = hasBegun
      ? `The revert to revision ${good} hasn't brought Milvus back.`
      : `milvusc couldn't revert to revision ${good}.`;
    const advice = `To try again, run \`milvusc apply --revision ${good}\`.`;
    output.error(`\n${[...cause, `${result} ${advice}`].join("\n")}\n`);
    report.failure = `${message}. ${result}`;
    return "failed";
  }

  const outage = describeOutage(watchOf(failed).downSince, environment.machine.now());
  const result = conclusion.isConfirmed
    ? `Revision ${good} is serving again. ${outage}`
    : `Revision ${good} is running again, but milvusc couldn't check that searches work. ${outage}`;
  output.error(`\n${[...cause, result, describeUneditedFile(failed, good)].join("\n")}\n`);
  report.failure = `${message}. ${result}`;
  report.revertedTo = good;
  return "failed";
}

/** The checks before a change are left out, because this revision has just been running, and Milvus may be down. */
async function goBack(
  session: Session,
  { revision: bad, before, searches }: FailedChange,
  good: number,
): Promise<Conclusion> {
  const failure = await withLock(session, async () => {
    const { plan } = await readWholePlan(session);
    if (plan.history && plan.history.survey.revisions.at(-1)?.number !== bad)
      throw new Failure(`another run has changed the cluster since revision ${bad}`);
    const [refusal] = plan.refusals;
    if (refusal)
      throw new Failure(`the revert was refused: ${refusal.reason}`, [`code: ${refusal.code}`]);

    session.report.plan = plan;
    session.builder.writeFiles();
    const summary = `revert to revision ${good}`;
    await recordStart(session, plan, {
      action: "revert",
      summary,
      restores: good,
      fallback: good,
      failed: bad,
    });
    const ended = await catchFailure(createRun(session).carryOut(plan.steps));
    if (ended === undefined) await recordEnd(session);
    return ended;
  });
  const isCrashing = (): Promise<boolean> => createRun(session).isCrashing();
  return await conclude(session, {
    isUnchanged: false,
    before,
    searches,
    failure,
    advice: [],
    isCrashing,
  });
}

function describeOutage(downSince: number | undefined, now: number): string {
  return downSince === undefined
    ? "Each component had a ready replica whenever milvusc checked."
    : `Milvus was down for about ${Math.round(now - downSince)} seconds.`;
}
