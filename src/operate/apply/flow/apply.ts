/** The procedure of `milvusc apply`: read, check, show, ask, lock, try, run, wait, and ask the doctor. */

import { isChange } from "../../../review/guard/file-states.ts";
import { type Plan, withFindings } from "../plan.ts";
import { settledCodes, settlePlan } from "../procedures/decisions.ts";
import { adviseOnUpgrade, findUpgradedVersion, withUpgradeNotes } from "../procedures/notes.ts";
import { takeBaseline, verifyResult } from "../procedures/verify.ts";
import { explainRefusals } from "../record/texts.ts";
import { renderPlan } from "../render.ts";
import type { Outcome } from "../report.ts";
import { printPasswordCommand } from "../secrets/generation.ts";
import { printStep } from "../steps/print.ts";
import { describeAccess } from "./access.ts";
import { readWholePlan } from "./changed-meaning.ts";
import { conclude } from "./conclusion.ts";
import { createRun } from "./finding.ts";
import {
  isStoppedByEarlierOutput,
  planWithoutEarlierOutput,
  reportBuild,
  warnOfEarlierOutput,
} from "./guard.ts";
import { warnOfUndoneApply } from "./history.ts";
import { checkLoadedReplicas, checkSecretsInUse, weighOutages } from "./outages.ts";
import { recordEnd, recordStart, refreshRecord } from "./record.ts";
import { refuseBuild } from "./refused-build.ts";
import { recordOutcome, recordWorking } from "./revisions.ts";
import { weighRoom } from "./room.ts";
import {
  catchFailure,
  isAgreed,
  refuse,
  refuseDeletion,
  requireSamePlan,
  type Session,
  tryOut,
  withLock,
} from "./session.ts";
import { describeDryRun, refuseRank } from "./verdict.ts";

export async function applyCluster(session: Session): Promise<Outcome> {
  const { request, output, installer, planned, report } = session;
  const deletion = await refuseDeletion(session);
  if (deletion) return refuse(session, [deletion]);

  const build = await planWithoutEarlierOutput(session);
  if (build.isRefused) return refuseBuild(session, build);
  await reportBuild(session, build);

  const option = request.procedure;
  if (option !== undefined) {
    const { runProcedure } = await import("../procedures/procedure.ts");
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

  const checked = await withUpgradeNotes(session, await checkPlan(session, plan));
  report.plan = checked;
  if (checked.refusals.length > 0) {
    const { withRemedies } = await import("../procedures/remedies.ts");
    const refusals = await withRemedies(session, plan, checked.refusals);
    return refuse(session, explainRefusals(refusals, plan));
  }

  // Whoever sets --fail-on wants to see the changes that reach it.
  output.print(renderPlan(checked, report.folder, output.style));
  const ofRank = await refuseRank(session, checked);
  if (ofRank) return refuse(session, [ofRank]);
  if (request.isDryRun) {
    const lastLine = describeDryRun(checked);
    if (lastLine) output.print(`\n${lastLine}\n`);
    return "planned";
  }

  return plan.steps.length > 0
    ? await changeCluster(session, plan)
    : await keepCluster(session, plan);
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

  const { withStoreRestarts } = await import("../kubernetes/store-restarts.ts");
  return await withStoreRestarts(plan, built.view, cluster);
}

async function checkPlan(session: Session, plan: Plan): Promise<Plan> {
  const warned = withFindings(plan, {
    warnings: [...warnOfUndoneApply(session, plan), ...warnOfEarlierOutput(session, plan)],
  });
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

async function changeCluster(session: Session, shown: Plan): Promise<Outcome> {
  const { request, builder, output, installer } = session;
  if (!(await isAgreed(session, `Apply these changes to ${installer.subject}?`))) return "declined";
  output.print("\n");

  const isUpgrade =
    request.procedure === "--upgrade in-place" || findUpgradedVersion(session, shown) !== undefined;
  const baseline = isUpgrade ? await takeBaseline(session) : undefined;
  const mayUnload = shown.presence !== "none" && shown.difference.changes.length > 0;
  const before = mayUnload ? await session.doctor.diagnoseBefore() : undefined;
  const { refusals, failure } = await withLock(session, async () => {
    const plan = await readPlan(session);
    requireSamePlan(summarizePlan(shown), summarizePlan(plan));

    const refusals = await tryOut(session);
    if (refusals.length > 0) return { refusals, failure: undefined };

    // Files and record would say that the cluster uses the secrets, so those come first.
    const first = plan.steps.filter((step) => step.action === "secret" && !step.needsReadyCluster);
    const rest = plan.steps.filter((step) => !first.includes(step));
    for (const step of first) await createRun(session).runStep(step);

    output.clearProgress();
    builder.writeFiles();
    await recordStart(session, plan);
    const failure = await catchFailure(createRun(session).carryOut(rest));
    if (failure === undefined) await recordEnd(session);
    return { refusals, failure };
  });

  if (refusals.length > 0) return refuse(session, refusals);

  const advice = adviseOnUpgrade(session, shown);
  const access = await describeAccess(session, shown);
  const conclusion = await conclude(session, {
    isUnchanged: false,
    before,
    failure,
    advice,
    onSuccess(_session, diagnosis) {
      if (access !== undefined) output.print(`\n${access(diagnosis)}\n`);
      printPasswordCommand(session);
    },
  });
  const outcome = baseline ? await verifyResult(session, conclusion, baseline) : conclusion.outcome;
  if (!conclusion.isLate)
    await recordOutcome(session, outcome === "applied" ? "succeeded" : "failed");
  return outcome;
}

/** It still waits, because an earlier run may have been interrupted while it waited. */
async function keepCluster(session: Session, plan: Plan): Promise<Outcome> {
  const { builder, output, planned } = session;
  const hasNewFiles = planned.plan.folders.some(({ states }) => states.some(isChange));
  if (hasNewFiles) {
    output.print(
      "\nThe cluster doesn't need to change. Only the generated files will be updated.\n",
    );
    if (!(await isAgreed(session, "Update the generated files?"))) return "declined";
    builder.writeFiles();
  }

  const failure = await catchFailure(createRun(session).wait(false));
  await refreshRecord(session, plan, failure === undefined);
  const steps = { isUnchanged: true, failure, onSuccess: printPasswordCommand };
  const { outcome } = await conclude(session, steps);
  if (outcome === "unchanged") await recordWorking(session, plan);
  return outcome;
}

function summarizePlan({ difference, fields, removed, refusals, steps }: Plan): unknown {
  const changes = difference.changes.map(({ subjects, message }) => [subjects, message]);
  return [changes, fields, removed, refusals, steps.map((step) => printStep(step))];
}
