/** Checks a plan against the one that was reviewed, and against what other people have applied. */

import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import { type Plan, withFindings } from "../plan.ts";
import { refuseStalePlan } from "./stale-plan.ts";
import { checkUndoneWork } from "./undone-work.ts";

/** Returns the plan with the findings of both checks, and puts it into the report. */
export async function withTeamFindings(
  session: Session,
  plan: Plan,
  isRollback = false,
): Promise<Plan> {
  const { report } = session;
  report.plan = plan;
  if (plan.refusals.length > 0) return plan;

  const stale = await refuseIfStale(session, plan);
  const checked = withFindings(plan, await checkUndoneWork(session, plan, isRollback));
  report.plan = { ...checked, refusals: [...stale, ...checked.refusals] };
  return report.plan;
}

/**
 * Returns a refusal if the report's plan isn't the one that `--plan` names. `latest` has the cluster's revisions, so a
 * run can ask again under the lock.
 */
export async function refuseIfStale(session: Session, latest: Plan): Promise<readonly Refusal[]> {
  const { built, installer, report, request } = session;
  const saved = latest.history?.survey ?? (await installer.records.read());
  report.inputs = { files: built.files, revisions: saved?.revisions ?? [] };
  if (request.reviewed === undefined) return [];

  const refusal = refuseStalePlan(session, request.reviewed);
  return refusal ? [refusal] : [];
}
