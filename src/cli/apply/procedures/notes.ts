/** What the plan of a plain `apply` says about upgrades and their copies. */
import { type Plan, withFindings } from "../../../apply/plan.ts";
import { mentionCopies } from "../../../apply/procedures/state.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { Failure } from "../../../running/tools.ts";
import type { Session } from "../session.ts";
import { openReader } from "./cluster.ts";

/** Returns the plan with a line on the copies that exist, and one on an upgrade that makes none. */
export async function withUpgradeNotes(session: Session, plan: Plan): Promise<Plan> {
  const notes = [...plan.notes, ...warnOfUpgrade(session, plan)];
  try {
    const copies = await (await openReader(session)).readCopies();
    return { ...plan, notes: [...notes, ...mentionCopies(copies)] };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const unchecked = [`the copies of upgrades and moves: ${error.message}`];
    return withFindings({ ...plan, notes }, { unchecked });
  }
}

function warnOfUpgrade({ built }: Session, { installedView, refusals }: Plan): readonly string[] {
  const from = installedView?.milvus.text.match(/^\d+\.\d+\.\d+/)?.[0];
  const to = built.resolved.deployment.milvusVersion;
  if (from === undefined || compareVersions(from, to) >= 0 || refusals.length > 0) return [];

  return [
    `Once Milvus ${to} has started, there is no way back to ${from}. ` +
      "To keep one, use `milvusc apply --upgrade copy`.",
  ];
}
