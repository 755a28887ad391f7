/** What the plans of a plain `apply` and of `destroy` say about upgrades and their copies. */

import { compareVersions } from "../../../compiler/catalog/version.ts";
import type { Destruction } from "../../../operate/apply/installer.ts";
import { type Plan, withFindings } from "../../../operate/apply/plan.ts";
import { describeCopy, mentionCopies } from "../../../operate/apply/procedures/state.ts";
import { Failure } from "../../../operate/running/tools.ts";
import type { Session } from "../flow/session.ts";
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

/** Returns the plan of `destroy` with the copies, which it keeps. */
export async function withKeptCopies(session: Session, plan: Destruction): Promise<Destruction> {
  const copies = await (await openReader(session)).readCopies();
  if (copies.length === 0) return plan;

  const kept = copies.map((copy) => `${copy.objects.join(", ")}: ${describeCopy(copy)}`);
  const warning =
    "the copies of upgrades and moves stay, and the commands below do not delete them. " +
    "`milvusc apply --delete-copy` does, but only while Milvus runs.";
  return { ...plan, kept: [...plan.kept, ...kept], warnings: [...plan.warnings, warning] };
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
