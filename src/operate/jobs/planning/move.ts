/** Decides what `apply --move` and move.sh migrate. */

import { isSame } from "../../../base/fields.ts";
import type { Difference } from "../../../review/changes/difference.ts";
import { sideOf } from "../../../review/changes/files/snapshot.ts";
import { type Comparison, comparisonOf } from "../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../review/changes/platform.ts";
import { mainFileHash } from "../../../review/changes/procedures/compose-variables.ts";
import { isStep, moveFor } from "../../../review/changes/procedures/procedure.ts";
import { changedPvcs } from "../../../review/changes/procedures/pvcs.ts";
import { linesOfStep, type Step } from "../../../review/changes/step.ts";
import { planBuild } from "../../../review/guard/plan.ts";
import { currentText } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { Refusal } from "../../apply/installer.ts";
import type { Plan } from "../../apply/plan.ts";
import { outdatedScript, selectOutput } from "../../apply/procedures/launch.ts";
import { openReader } from "../../apply/procedures/reader.ts";
import { listDisks } from "../../apply/record/records.ts";
import { refuseOutdatedSource } from "../../apply/record/texts.ts";
import {
  applyCommand,
  type Decision,
  type Procedure,
  type ProcedureSession,
  readSettledPlan,
  toRefuse,
  toRun,
} from "./cluster.ts";
import { ofRunningMilvus, refuseMoveBesideCopy, refuseStopped, settledCodes } from "./decisions.ts";

/** Returns the move from the earlier output to the program. Without such output, the cluster is the old side. */
export async function decideMove(cluster: ProcedureSession): Promise<Decision> {
  const { built, state } = cluster;
  const ofOutput = await findDifference(cluster);
  if (state.lock?.procedure.isUnfinished) return await findMove(cluster, ofOutput);

  const plan = await readSettledPlan(cluster, []);
  const outdatedSource = refuseOutdatedSource(plan.history);
  if (outdatedSource) return toRefuse(outdatedSource);

  const difference = hasOutdatedOutput(plan) ? undefined : ofOutput;
  const earlier = difference?.before && (await sideOf(difference.before)).value;
  if (earlier === undefined && state.roles.length === 0) return toRefuse(refuseStopped(state));

  // The old side of a move from Compose to Kubernetes is on another platform, and keeps its copies.
  const decision = await findMove(cluster, difference, plan);
  const source = earlier ?? plan.installedView ?? built.view;
  if (decision.kind !== "run" || source.target !== built.view.target) return decision;

  const refusal = (await refuseSource(cluster, source)) ?? refuseOldData(cluster, plan);
  if (refusal) return toRefuse(refusal);

  const data = await cluster.reader.describeData(source);
  const room =
    "The migration needs enough disk space for a second copy of the data that it moves. The data is " +
    `currently in ${data}.`;
  return toRun({ ...decision.procedure, notes: [...decision.procedure.notes, room] });
}

/** Returns the way back from an unfinished migration. It works whatever has become of the cluster file. */
export async function decideMoveBack(cluster: ProcedureSession): Promise<Decision> {
  const { view } = cluster.built;
  const difference = await findDifference(cluster);
  const comparison = (difference?.procedure ?? difference?.onRequest)?.script?.comparison;
  return toRun({
    name: "move",
    heading: "this will abandon the unfinished migration",
    question: `Abandon the migration of ${cluster.installer.subject}?`,
    notes: [],
    steps: [
      "check that the old data is still the valid one",
      "delete the unfinished copy, and start Milvus on the old data",
    ],
    task: { kind: "move", verb: "back", comparison: comparison ?? comparisonOf(view, view) },
    hotfixesAgainst: "earlier files",
    afterwards: [],
    wayBack: [],
  });
}

/** Returns how the earlier generated files differ from the new ones, if data has to move. */
async function findDifference({
  planned,
  request,
}: ProcedureSession): Promise<Difference | undefined> {
  const { launch } = request;
  const whole = await planBuild({ ...planned.request, hasScript: true });
  const { folders } = launch ? selectOutput(whole, launch) : whole;
  const [difference] = folders.flatMap(({ verdict }) => verdict?.moves ?? []);

  // A script lists what will be copied, and that depends on the old files too.
  const before = (difference?.procedure ?? difference?.onRequest)?.script?.comparison.before;
  const oldHash = launch?.change.kind === "move" && launch.step !== "back" && launch.change.oldHash;
  if (before && oldHash && mainFileHash(before) !== oldHash) throw outdatedScript();
  return difference;
}

/** Returns whether the cluster runs another version or on other disks than this checkout's output says. */
function hasOutdatedOutput({ history }: Plan): boolean {
  if (history?.source !== "workloads" || history.earlier === undefined) return false;

  // A folder has several spellings. The job asks the engine for the real ones.
  const [earlier, last] = [history.earlier, history.last].map((summary) => [
    summary.milvus,
    listDisks(summary)
      .map(({ source }) => source.split("/").at(-1))
      .sort(),
  ]);
  return isSame(history.earlier.place, history.last.place) && !isSame(earlier, last);
}

/** Only containers prove that the old files name the valid data, so a stopped cluster does not move. */
async function refuseSource(cluster: ProcedureSession, source: View): Promise<Refusal | undefined> {
  const isRenamed =
    currentText(source.place.project) !== currentText(cluster.built.view.place.project);
  const reader = await openReader(cluster, source);
  const [state, copies] = isRenamed
    ? await Promise.all([reader.readState(), reader.readCopies()])
    : [cluster.state, cluster.copies];

  // The lock of a rename stays with the old project.
  if (state.lock?.procedure.isUnfinished) return undefined;
  return state.roles.length === 0 ? refuseStopped(state) : refuseMoveBesideCopy(copies, isRenamed);
}

/** Returns a refusal if an earlier move has left its old data where this one would write. */
function refuseOldData(cluster: ProcedureSession, plan: Plan): Refusal | undefined {
  const isBack = plan.difference.changes.some(({ code }) => code === "outdated-data");
  const place = isBack ? "the new location" : findFilledSpare(cluster, plan);
  if (place === undefined) return undefined;

  return {
    code: "existing-copy",
    reason: `${place} still contains old data from an earlier migration`,
    remedy: [
      "Check that your rows are all there, then delete that old data with `milvusc apply --delete-copy`.",
      "Then run `milvusc apply --move`.",
    ],
  };
}

/** A PVC has only one spare, which is named after it. */
function findFilledSpare(
  { built, copies }: ProcedureSession,
  { installedView }: Plan,
): string | undefined {
  if (installedView === undefined) return undefined;

  const comparison = comparisonOf(installedView, built.view);
  const disks = comparison.changedStores.flatMap(({ before }) => before.disks);
  const moved = [
    ...changedPvcs(comparison).map(({ name }) => name),
    ...disks.map(({ source }) => source.text),
  ];
  const spare = copies
    .flatMap(({ objects }) => objects)
    .filter(({ kind }) => kind === "PersistentVolumeClaim")
    .find(({ name }) => moved.includes(name.replace(/(?:-\d+)?-spare$/, "")));
  return spare && `PVC "${spare.name}"`;
}

/** `plan` is missing in an unfinished move. */
async function findMove(
  cluster: ProcedureSession,
  difference: Difference | undefined,
  plan?: Plan,
): Promise<Decision> {
  const move = difference?.procedure ?? difference?.onRequest;
  if (move !== undefined) return describeMove(cluster, move);

  const { built, emitted } = cluster;
  const isOnDocker = built.view.place.project !== undefined;
  // A script's cluster may be on Kubernetes with files that are already new, and only the job sees what must move.
  if (plan !== undefined && (isOnDocker || cluster.request.launch === undefined)) {
    const { installedView, refusals } = plan;
    const mustMove = refusals.some((refusal) =>
      settledCodes.move.some((code) => code === refusal.code),
    );
    if (installedView === undefined || !mustMove)
      return { kind: "skip", why: "no data needs to be migrated" };

    const needed = moveFor(
      comparisonOf(installedView, built.view),
      emitted.rebuild,
      emitted.platform,
    );
    if (!isStep(needed) || needed.script === undefined) return refuseUnscripted(needed);
    if (isOnDocker) return toRefuse(missingOutput);
  } else if (isOnDocker) {
    return toRun(toProcedure(cluster, comparisonOf(built.view, built.view), []));
  }

  // This job compares the files with what runs.
  const catchUp = moveFor(comparisonOf(built.view, built.view), emitted.rebuild, emitted.platform);
  return describeMove(cluster, catchUp);
}

const missingOutput: Refusal = {
  code: "missing-output",
  reason:
    "a migration on Compose needs the compose.yaml that the cluster was started from, but this " +
    "checkout doesn't have it",
  remedy: [
    "Revert your change and run `milvusc apply` to regenerate the compose.yaml that Milvus was started from.",
    "Then make the change again and run `milvusc apply --move`.",
  ],
};

function describeMove(cluster: ProcedureSession, move: Step | ProcedureObstacle): Decision {
  if (!isStep(move) || move.script === undefined) return refuseUnscripted(move);
  return toRun(toProcedure(cluster, move.script.comparison, [(move.summary ?? []).join("\n")]));
}

function toProcedure(
  cluster: ProcedureSession,
  comparison: Comparison,
  notes: readonly string[],
): Procedure {
  return {
    name: "move",
    heading: "this will migrate the data, which causes an outage",
    question: `Migrate the data of ${cluster.installer.subject}?`,
    notes: [
      ...notes,
      "If the migration fails, milvusc won't revert it automatically. Your data is kept, and running this command " +
        "again continues the migration.",
    ],
    steps: [
      "check the free disk space, estimate the downtime, and count the rows",
      "stop Milvus, and copy the data",
      "write the generated files, start Milvus, and count the rows again",
    ],
    settles: [...settledCodes.move, ...ofRunningMilvus],
    task: { kind: "move", verb: "move", comparison },
    hotfixesAgainst: "earlier files",
    afterwards: [
      "The old data was kept. After you've checked your rows, delete it with " +
        `\`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack: [`To abandon the migration, run \`${applyCommand(cluster, "--rollback")}\`.`],
    afterLoss: [
      "The migration kept the old data, so don't run --delete-copy.",
      "To go back, restore a backup from before the migration. See `milvusc explain restore`.",
    ],
  };
}

function refuseUnscripted(move: Step | ProcedureObstacle): Decision {
  const reason = "milvusc can't migrate the data for this change automatically";
  const backup =
    "Back up the collections and restore them into a new cluster instead. See `milvusc explain moving-data`.";
  return toRefuse({
    code: isStep(move) && move.isEdit ? "data-left-behind" : "unscripted-move",
    reason: isStep(move) ? reason : `${reason}: ${move.reason}`,
    remedy: isStep(move) ? [move.title, ...linesOfStep(move).map((line) => `  ${line}`)] : [backup],
  });
}
