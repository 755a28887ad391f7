/** Gives each refusal of a plain `apply` its next step. An option is offered only if its own decision would run it. */

import { comparisonOf } from "../../../review/changes/pair.ts";
import { changedPvcs } from "../../../review/changes/procedures/pvcs.ts";
import type { Session } from "../../apply/flow/session.ts";
import type { Refusal } from "../../apply/installer.ts";
import type { Plan } from "../../apply/plan.ts";
import { isRelocation, seriesCodes } from "../../apply/refusals.ts";
import { type Decision, describeCopyTime, type ProcedureSession } from "./cluster.ts";
import { refuseOtherCheckout } from "./other-checkout.ts";
import { decideOption, readCluster } from "./procedure.ts";
import { refuseInPlace } from "./upgrade.ts";
import { withNextEdit } from "./versions.ts";

type Revision = Partial<Pick<Refusal, "reason" | "remedy">>;
type Revise = (cluster: ProcedureSession, plan: Plan, refusal: Refusal) => Promise<Revision>;

const revisions: Readonly<Record<string, Revise>> = {
  ...Object.fromEntries(seriesCodes.map((code) => [code, offerUpgrade])),
  "older-milvus": offerRollback,
  "data-left-behind": offerMove,
  "refused-claim": offerNewClaims,
  "immutable-field": offerNewClaims,
  "unexpandable-claim": offerLargerClaims,
};

/** Returns the refusals, with the upgrade, rollback or move that leads on. */
export async function withRemedies(
  session: Session,
  plan: Plan,
  refusals: readonly Refusal[],
): Promise<readonly Refusal[]> {
  if (!refusals.some(({ code }) => code in revisions)) return refusals;

  const cluster = await readCluster(session);
  const revised: Refusal[] = [];
  for (const refusal of refusals) {
    const revision = await revisions[refusal.code]?.(cluster, plan, refusal);
    revised.push({ ...refusal, ...revision, code: refusal.code });
  }
  return await withNextEdit(cluster, revised);
}

/** record/texts.ts tells how to start a stopped cluster, so that is no obstacle here. */
function findObstacle(decision: Decision): Refusal | undefined {
  const refusal = decision.kind === "refuse" ? decision.refusal : undefined;
  return refusal?.code === "not-installed" ? undefined : refusal;
}

async function offerUpgrade(cluster: ProcedureSession): Promise<Revision> {
  const leap = await refuseInPlace(cluster);
  return leap ?? findObstacle(await decideOption(cluster, "--upgrade copy")) ?? {};
}

/** An old checkout and an undone upgrade look alike, so the step that loses nothing stays first. */
async function offerRollback(
  cluster: ProcedureSession,
  _: Plan,
  { remedy }: Refusal,
): Promise<Revision> {
  const decision = await decideOption(cluster, "--rollback");
  const copy = decision.kind === "run" ? decision.procedure.restores : undefined;
  if (copy === undefined) return {};

  const loss = `discard everything written since ${describeCopyTime(cluster, copy)}`;
  return {
    remedy: [...remedy, `To roll back the upgrade and ${loss}, run \`milvusc apply --rollback\`.`],
  };
}

function adviseOnMove(decision: Decision): Revision {
  if (decision.kind === "skip") return {};

  const obstacle = findObstacle(decision);
  if (obstacle === undefined)
    return {
      remedy: [
        "To make this change and keep your data, run `milvusc apply --move`. It copies the data to the " +
          "new storage, and Milvus will be down during the migration.",
      ],
    };
  if (obstacle.code !== "unscripted-move") return { remedy: obstacle.remedy };

  const byBackup =
    "Revert the change, because milvusc can't migrate this data automatically. To migrate it with " +
    "a backup, see `milvusc explain moving-data`.";
  return { remedy: [byBackup] };
}

async function offerMove(cluster: ProcedureSession, plan: Plan): Promise<Revision> {
  const decision = await decideOption(cluster, "--move");
  if (decision.kind === "run") return adviseOnMove(decision);

  // Other risks, such as another encryption key, keep the remedy of their kind.
  if (!plan.difference.changes.some(isRelocation)) return {};
  return refuseOtherCheckout(cluster, plan) ?? adviseOnMove(decision);
}

/** Other fields are immutable too, and keep their own remedy. */
async function offerNewClaims(
  cluster: ProcedureSession,
  { installedView }: Plan,
): Promise<Revision> {
  const changed = installedView ? changedPvcs(comparisonOf(installedView, cluster.built.view)) : [];
  return changed.length === 0 ? {} : await offerLargerClaims(cluster);
}

async function offerLargerClaims(cluster: ProcedureSession): Promise<Revision> {
  return adviseOnMove(await decideOption(cluster, "--move"));
}
