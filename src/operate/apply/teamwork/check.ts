/** Checks a plan against the one that was reviewed, and against what has been applied before. */

import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import { type Plan, withFindings } from "../plan.ts";
import { refuseFailedChange } from "./failed-change.ts";
import { refuseStalePlan } from "./stale-plan.ts";
import { checkUndoneWork } from "./undone-work.ts";

/** Returns the plan with the findings of these checks, and puts it into the report. */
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
  const repeated = await refuseFailedChange(session, plan);
  report.plan = { ...checked, refusals: [...stale, ...checked.refusals, ...repeated] };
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
