/** The procedure of `milvusc apply`: read, check, show, ask, lock, try, run, wait, and ask the doctor. */

import { isChange } from "../../review/guard/file-states.ts";
import type { BuildPlan } from "../../review/guard/plan.ts";
import { Timeout } from "../apply/carry-out.ts";
import { describeAccess } from "../apply/flow/access.ts";
import { readWholePlan } from "../apply/flow/changed-meaning.ts";
import { conclude } from "../apply/flow/conclusion.ts";
import { lookAhead, type Outlook } from "../apply/flow/fallback.ts";
import { createRun } from "../apply/flow/finding.ts";
import {
  isStoppedByEarlierOutput,
  planWithoutEarlierOutput,
  reportBuild,
  warnOfEarlierOutput,
} from "../apply/flow/guard.ts";
import { checkLoadedReplicas, checkSecretsInUse, weighOutages } from "../apply/flow/outages.ts";
import { recordEnd, recordStart, refreshRecord } from "../apply/flow/record.ts";
import { refuseBuild } from "../apply/flow/refused-build.ts";
import { describeRun, recordOutcome, recordWorking } from "../apply/flow/revisions.ts";
import { weighRoom } from "../apply/flow/room.ts";
import {
  catchFailure,
  isAgreed,
  refuse,
  refuseDeletion,
  requireSamePlan,
  type Session,
  tryOut,
  withLock,
} from "../apply/flow/session.ts";
import { describeDryRun, refuseRank } from "../apply/flow/verdict.ts";
import { type Plan, withFindings } from "../apply/plan.ts";
import { explainRefusals } from "../apply/record/texts.ts";
import { renderPlan } from "../apply/render.ts";
import type { Outcome } from "../apply/report.ts";
import { printPasswordCommand } from "../apply/secrets/generation.ts";
import { secretKeyOf } from "../apply/secrets/store.ts";
import { printStep } from "../apply/steps/print.ts";
import { refuseIfStale, withTeamFindings } from "../apply/teamwork/check.ts";
import { settledCodes, settlePlan } from "./planning/decisions.ts";
import { adviseOnUpgrade, findUpgradedVersion, withUpgradeNotes } from "./planning/notes.ts";
import { takeBaseline, verifyResult } from "./planning/verify.ts";
import { describeUneditedFile, openRequestedRevision, revertChange } from "./revert.ts";

export async function applyCluster(session: Session): Promise<Outcome> {
  const { request, output, installer, planned, report } = session;
  const deletion = await refuseDeletion(session);
  if (deletion) return refuse(session, [deletion]);

  const build = await planWithoutEarlierOutput(session);
  if (request.revision !== undefined && session.restored === undefined)
    return await applyRevision(session, build, request.revision);
  if (build.isRefused) return refuseBuild(session, build);
  await reportBuild(session, build);

  const option = request.procedure;
  if (option !== undefined) {
    const { runProcedure } = await import("./planning/procedure.ts");
    const outcome = await runProcedure(session, option);
    // The lock of a procedure that has failed stays until that is finished, and so its revision is unfinished too.
    if (outcome === "applied") await recordOutcome(session, "succeeded");
    if (outcome !== undefined) return outcome;
  }

  // What a job has half changed is no ground for a plan.
  const locked = await installer.lock.refusal();
  if (locked) return refuse(session, [locked]);

  const plan = await readPlan(session);
  if (isStoppedByEarlierOutput(session, plan)) return refuseBuild(session, planned.plan);

  const noted = await withUpgradeNotes(session, await checkPlan(session, plan));
  const checked = await withTeamFindings(session, noted);
  if (checked.refusals.length > 0) {
    // The remedies are procedures, which only apply the cluster file.
    const { withRemedies } = await import("./planning/remedies.ts");
    const refusals = session.restored
      ? checked.refusals
      : await withRemedies(session, plan, checked.refusals);
    return refuse(session, explainRefusals(refusals, plan));
  }

  const outlook = await lookAhead(session, plan);
  report.plan = { ...checked, notes: checked.notes.concat(outlook.note ?? []) };

  // Whoever sets --fail-on wants to see the changes that reach it.
  output.print(renderPlan(report.plan, report.folder, output.style));
  const ofRank = await refuseRank(session, checked);
  if (ofRank) return refuse(session, [ofRank]);
  if (request.isDryRun) {
    const lastLine = describeDryRun(checked);
    if (lastLine) output.print(`\n${lastLine}\n`);
    return "planned";
  }

  return plan.steps.length > 0
    ? await changeCluster(session, plan, outlook)
    : await keepCluster(session, plan, outlook);
}

/** What the cluster file would change doesn't matter here, but a generated file that the user has edited does. */
async function applyRevision(session: Session, build: BuildPlan, number: number): Promise<Outcome> {
  const folders = build.folders
    .filter(({ states }) => states.some(({ state }) => state === "refused"))
    .map((folder) => ({ ...folder, diagnostics: [] }));
  if (folders.length > 0) return refuseBuild(session, { ...build, folders });

  const restored = await openRequestedRevision(session, number);
  session.output.print(`Planning a return to revision ${number}.\n\n`);
  const outcome = await applyCluster(restored);

  const [files, own] = [restored, session].map(({ built }) => JSON.stringify(built.files));
  if ((outcome === "applied" || outcome === "unchanged") && files !== own)
    session.output.print(`\n${describeUneditedFile(session, number)}\n`);
  return outcome;
}

async function readPlan(session: Session): Promise<Plan> {
  const { request } = session;
  const { installed, plan } = await readWholePlan(session);
  const isInPlace = request.procedure === "--upgrade in-place";
  const settled = isInPlace ? settlePlan(plan, installed.refusals, settledCodes.upgrade) : plan;
  return await weighRestarts(session, settled);
}

/** Compose replaces all members of a store together, which is an outage in any case. */
async function weighRestarts({ built, cluster }: Session, plan: Plan): Promise<Plan> {
  const isRolling = plan.difference.changes.some(({ code }) => code === "rolling-restart");
  if (cluster.kind === "project" || !isRolling) return plan;

  const { withStoreRestarts } = await import("../apply/kubernetes/store-restarts.ts");
  return await withStoreRestarts(plan, built.view, cluster);
}

async function checkPlan(session: Session, plan: Plan): Promise<Plan> {
  const warned = withFindings(plan, { warnings: warnOfEarlierOutput(session, plan) });
  if (warned.refusals.length > 0) return warned;
  if (plan.steps.length === 0) return withFindings(warned, await checkSecretsInUse(session, plan));

  const findings = await Promise.all([
    session.installer.check(),
    checkSecretsInUse(session, plan),
    checkLoadedReplicas(session, plan),
  ]);
  const checked = findings.reduce<Plan>(withFindings, warned);
  return await weighRoom(session, weighOutages(session, checked));
}

async function changeCluster(
  session: Session,
  shown: Plan,
  { fallback, before, searches }: Outlook,
): Promise<Outcome> {
  const { request, builder, output, installer } = session;
  if (!(await isAgreed(session, `Apply these changes to ${installer.subject}?`))) return "declined";
  output.print("\n");

  const isUpgrade =
    request.procedure === "--upgrade in-place" || findUpgradedVersion(session, shown) !== undefined;
  const baseline = isUpgrade ? await takeBaseline(session) : undefined;
  const reverts = request.reverts && fallback !== undefined;

  const { refusals, failure } = await withLock(session, async () => {
    const plan = await readPlan(session);
    const stale = await refuseIfStale(session, plan);
    if (stale.length > 0) return { refusals: stale, failure: undefined };
    requireSamePlan(summarizePlan(shown), summarizePlan(plan));

    const refusals = await tryOut(session);
    if (refusals.length > 0) return { refusals, failure: undefined };

    // Files and record would say that the cluster uses the secrets, so those come first.
    const first = plan.steps.filter((step) => step.action === "secret" && !step.needsReadyCluster);
    const rest = plan.steps.filter((step) => !first.includes(step));
    for (const step of first) await createRun(session).runStep(step);

    output.clearProgress();
    builder.writeFiles();
    await recordStart(session, plan, {
      ...describeRun(session, plan),
      fallback: reverts ? fallback.revision.number : undefined,
    });
    const failure = await catchFailure(createRun(session, reverts).carryOut(rest));
    if (failure === undefined) await recordEnd(session);
    return { refusals, failure };
  });

  if (refusals.length > 0) return refuse(session, refusals);

  const advice = adviseOnUpgrade(session, shown);
  const access = await describeAccess(session, shown);
  const conclusion = await conclude(session, {
    isUnchanged: false,
    before,
    searches,
    failure,
    advice,
    reverts,
    fallback: fallback?.revision.number,
    isCrashing: () => createRun(session).isCrashing(),
    onSuccess(_session, diagnosis) {
      if (access !== undefined) output.print(`\n${access(diagnosis)}\n`);
      if (isNewLogin(session, shown)) printPasswordCommand(session);
    },
  });
  const { breakdown } = conclusion;
  const { revision } = session.report;
  if (fallback && breakdown && revision)
    return await revertChange(session, fallback, { revision, breakdown, before, searches });

  const outcome = baseline ? await verifyResult(session, conclusion, baseline) : conclusion.outcome;
  const works = outcome === "applied" || conclusion.isWorking;
  if (!conclusion.isLate && !(failure instanceof Timeout))
    await recordOutcome(session, works ? "succeeded" : "failed");
  return outcome;
}

function isNewLogin({ built }: Session, { presence, difference, steps }: Plan): boolean {
  const root = secretKeyOf(built.resolved.deployment.rootPassword)?.secret;
  return (
    presence === "none" ||
    difference.changes.some(({ code }) => code === "changed-login") ||
    steps.some(
      (step) =>
        step.action === "secret" && !step.needsReadyCluster && (step.secret ?? root) === root,
    )
  );
}

/** It still waits, and reverts, because an earlier run may have been interrupted while it waited. */
async function keepCluster(
  session: Session,
  plan: Plan,
  { fallback, searches }: Outlook,
): Promise<Outcome> {
  const { builder, output, planned } = session;
  const hasNewFiles = planned.plan.folders.some(({ states }) => states.some(isChange));
  if (hasNewFiles) {
    output.print(
      "\nThe cluster doesn't need to change. Only the generated files will be updated.\n",
    );
    if (!(await isAgreed(session, "Update the generated files?"))) return "declined";
    builder.writeFiles();
  }

  const reverts = session.request.reverts && fallback !== undefined;
  const failure = await catchFailure(createRun(session, reverts).wait(false));
  const isUnfinished = plan.history?.survey.revisions.at(-1)?.outcome !== "succeeded";
  await refreshRecord(session, plan, failure === undefined);
  const { outcome, breakdown } = await conclude(session, {
    isUnchanged: true,
    failure,
    reverts,
    searches,
    fallback: fallback?.revision.number,
    ...(fallback && { isCrashing: () => createRun(session).isCrashing() }),
    ...(isUnfinished && { onSuccess: printPasswordCommand }),
  });

  const revision = plan.history?.survey.revisions.at(-1)?.number;
  if (fallback && breakdown && revision) {
    session.report.failure = breakdown.message;
    const isWanted = await isAgreed(session, `Revert to revision ${fallback.revision.number}?`);
    return isWanted
      ? await revertChange(session, fallback, { revision, breakdown, searches })
      : "failed";
  }
  if (outcome === "unchanged") await recordWorking(session, plan);
  return outcome;
}

function summarizePlan({ difference, fields, removed, refusals, steps }: Plan): unknown {
  const changes = difference.changes.map(({ subjects, message }) => [subjects, message]);
  return [changes, fields, removed, refusals, steps.map((step) => printStep(step))];
}
