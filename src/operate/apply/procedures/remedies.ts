/** Gives the refusals of a plain `apply` their remedies. An option is offered only if its own decision would run it. */

import { comparisonOf } from "../../../review/changes/pair.ts";
import { changedPvcs } from "../../../review/changes/procedures/pvcs.ts";
import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import { seriesCodes } from "../refusals.ts";
import { type Cluster, type Decision, readSettledPlan } from "./cluster.ts";
import { decideOption, readCluster } from "./procedure.ts";
import { refuseInPlace } from "./upgrade.ts";
import { withNextEdit } from "./versions.ts";

type FindRemedy = (cluster: Cluster, refusal: Refusal) => Promise<readonly string[]>;

const remedies: Readonly<Record<string, FindRemedy>> = {
  ...Object.fromEntries(seriesCodes.map((code) => [code, offerUpgrades])),
  "older-milvus": offerRollback,
  "data-left-behind": offerMove,
  "other-project": offerRename,
  "refused-claim": offerNewClaims,
  "unexpandable-claim": offerLargerClaims,
  "immutable-field": offerNewClaims,
};

/** Returns the refusals, with the upgrade, rollback or move that leads on. */
export async function withRemedies(
  session: Session,
  refusals: readonly Refusal[],
): Promise<readonly Refusal[]> {
  if (!refusals.some(({ code }) => code in remedies)) return refusals;

  const cluster = await readCluster(session);
  const completed: Refusal[] = [];
  for (const refusal of refusals) {
    const remedy = (await remedies[refusal.code]?.(cluster, refusal)) ?? refusal.remedy;
    completed.push({ ...refusal, remedy });
  }
  return await withNextEdit(cluster, completed);
}

/** record/texts.ts tells how to start a stopped cluster. */
function needsStart(decision: Decision): boolean {
  return decision.kind === "refuse" && decision.refusal.code === "not-installed";
}

function afterStart(option: string): string {
  return `Once the cluster runs, you can make the edit again, and run \`milvusc apply ${option}\`.`;
}

async function offerUpgrades(cluster: Cluster, { remedy }: Refusal): Promise<readonly string[]> {
  if (cluster.state.roles.length === 0) return [afterStart("--upgrade copy")];

  const leap = await refuseInPlace(cluster);
  if (leap) return leap.remedy;

  const copy = await decideOption(cluster, "--upgrade copy");
  if (copy.kind !== "run") return copy.kind === "refuse" ? copy.refusal.remedy : remedy;

  const rolling = await decideOption(cluster, "--upgrade rolling");
  return [
    "Choose how to upgrade (`milvusc explain upgrades`):",
    "  milvusc apply --upgrade copy      # stops Milvus, and copies its data for a rollback",
    ...(rolling.kind === "run"
      ? ["  milvusc apply --upgrade rolling   # replaces the roles one by one"]
      : []),
    "  milvusc apply --upgrade in-place  # makes no copy, for data that you can make again",
  ];
}

async function offerRollback(cluster: Cluster, { remedy }: Refusal): Promise<readonly string[]> {
  const decision = await decideOption(cluster, "--rollback");
  if (needsStart(decision))
    return [...remedy, `${afterStart("--rollback")} That loses the newer data.`];

  const copy = decision.kind === "run" ? decision.procedure.restores : undefined;
  if (copy === undefined) return remedy;

  return [
    ...remedy,
    `To go back, and lose all writes since ${copy.time}, run \`milvusc apply --rollback\`.`,
  ];
}

const moveOffer = "To move the data, run `milvusc apply --move`.";

const moveAfterStart =
  "Once the cluster runs, make the edit again, to see whether milvusc can move the data.";

async function offerRename(cluster: Cluster, { remedy }: Refusal): Promise<readonly string[]> {
  const { kind } = await decideOption(cluster, "--move");
  return kind === "run" ? [moveOffer, ...remedy] : remedy;
}

async function offerMove(cluster: Cluster, { remedy }: Refusal): Promise<readonly string[]> {
  const decision = await decideOption(cluster, "--move");
  if (decision.kind === "skip") return remedy;
  if (needsStart(decision)) return [moveAfterStart, ...remedy];
  return [...(decision.kind === "run" ? [moveOffer] : decision.refusal.remedy), ...remedy];
}

/** Other fields are immutable too, and keep their own remedy. */
async function offerNewClaims(cluster: Cluster, { remedy }: Refusal): Promise<readonly string[]> {
  const { installedView } = await readSettledPlan(cluster, []);
  const changed = installedView ? changedPvcs(comparisonOf(installedView, cluster.built.view)) : [];
  if (changed.length === 0) return remedy;

  const decision = await decideOption(cluster, "--move");
  if (decision.kind === "skip") return remedy;
  if (needsStart(decision)) return [moveAfterStart, ...remedy];
  return decision.kind === "run" ? [moveOffer] : decision.refusal.remedy;
}

/** The first line says when a PVC can grow, and the others offer the move. */
async function offerLargerClaims(
  cluster: Cluster,
  { remedy }: Refusal,
): Promise<readonly string[]> {
  const decision = await decideOption(cluster, "--move");
  return decision.kind === "refuse" ? [...remedy.slice(0, 1), ...decision.refusal.remedy] : remedy;
}
