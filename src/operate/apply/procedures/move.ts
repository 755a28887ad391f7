/** `apply --move`: runs the script that `build --script` would write. */

import { readStamp } from "../../../compiler/emit/stamp.ts";
import type { Refusal } from "../../../operate/apply/installer.ts";
import { settledCodes } from "../../../operate/apply/procedures/decisions.ts";
import { createMoveEnding } from "../../../operate/apply/procedures/jobs.ts";
import { renderScript } from "../../../operate/scripts/scripts.ts";
import { comparisonOf } from "../../../review/changes/pair.ts";
import type { ProcedureObstacle } from "../../../review/changes/platform.ts";
import { joinMoves } from "../../../review/changes/procedures/joined.ts";
import { isStep, moveFor } from "../../../review/changes/procedures/procedure.ts";
import type { Step } from "../../../review/changes/step.ts";
import { planBuild } from "../../../review/guard/plan.ts";
import {
  applyCommand,
  type Cluster,
  type Decision,
  type Procedure,
  readSettledPlan,
} from "./cluster.ts";
import { renderJob } from "./script-run.ts";

/** Returns the move from the earlier output to the program. Without such output, the cluster is the old side. */
export async function decideMove(cluster: Cluster): Promise<Decision> {
  const move = await findMove(cluster);
  if (typeof move === "string" || "reason" in move || cluster.state.lock?.procedure.isUnfinished)
    return move;

  const { installedView = cluster.built.view } = await readSettledPlan(cluster, []);
  const data = await cluster.reader.describeData(installedView);
  const room = `The move needs room for a second copy of what moves. The data is in ${data}.`;
  return { ...move, notes: [...move.notes, room] };
}

async function findMove(cluster: Cluster): Promise<Decision> {
  const build = await planBuild({ ...cluster.planned.request, hasScript: true });
  const [difference] = build.folders.flatMap(({ verdict }) => verdict?.moves ?? []);
  const move = difference?.procedure ?? difference?.onRequest;
  if (move !== undefined) return describeMove(cluster, move);

  const { built, emitted, state } = cluster;
  const isOnDocker = built.view.place.project !== undefined;
  if (!state.lock?.procedure.isUnfinished) {
    const { installedView, refusals } = await readSettledPlan(cluster, []);
    const mustMove = refusals.some((refusal) =>
      settledCodes.move.some((code) => code === refusal.code),
    );
    if (installedView === undefined || !mustMove) return "no data has to move";

    const needed = moveFor(
      comparisonOf(installedView, built.view),
      emitted.rebuild,
      emitted.platform,
    );
    if (!isStep(needed) || needed.script === undefined) return refuseUnscripted(needed);
    if (isOnDocker) return missingOutput;
  } else if (isOnDocker) {
    const [hash = "none"] = listHashes(cluster);
    const script = renderJob(createMoveEnding(emitted, hash));
    return { ...toProcedure(cluster, script, []), words: ["finish"] };
  }

  // This script compares the files with what runs.
  const catchUp = moveFor(comparisonOf(built.view, built.view), emitted.rebuild, emitted.platform);
  const decision = describeMove(cluster, catchUp);
  return "reason" in decision ? decision : { ...decision, writesFilesFirst: true };
}

const missingOutput: Refusal = {
  code: "missing-output",
  reason:
    "a move on Compose needs the compose.yaml from which the cluster runs, and this checkout lacks it",
  remedy: [
    "Undo the edit, and run `milvusc apply`, which writes that file. Then edit again, and add --move.",
  ],
};

function describeMove(cluster: Cluster, move: Step | ProcedureObstacle): Procedure | Refusal {
  if (!isStep(move) || move.script === undefined) return refuseUnscripted(move);

  const { script, summary = [] } = move;
  const { name } = cluster.built.resolved.deployment;
  const job = joinMoves([{ cluster: name, summary, script, hashes: listHashes(cluster) }]);
  const description = ["A script moves the data.", ...summary].join("\n");
  return toProcedure(cluster, renderScript(job, { fileName: "move.sh", folder: "" }), [
    description,
  ]);
}

function toProcedure(cluster: Cluster, script: string, notes: readonly string[]): Procedure {
  return {
    heading: "the data moves, with an outage",
    question: `Move the data of ${cluster.installer.subject}?`,
    notes,
    steps: [
      "check the room, estimate the downtime, and count the rows",
      "stop Milvus, and copy the data",
      "write the files, start Milvus, and count the rows again",
    ],
    settles: settledCodes.move,
    script,
    words: [],
    afterwards: [
      `When you have checked your data, run \`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack: [
      "To give the move up, run `milvusc build --script move.sh`, and then `sh move.sh back`.",
    ],
  };
}

function listHashes({ built }: Cluster): readonly string[] {
  return built.files.flatMap(({ text }) => readStamp(text)?.hash ?? []);
}

function refuseUnscripted(move: Step | ProcedureObstacle): Refusal {
  const reason = "no script can make this change";
  const backup = "Move the collections with a backup: see `milvusc explain moving-data`.";
  return {
    code: "unscripted-move",
    reason: isStep(move) ? reason : `${reason}, because ${move.reason}`,
    remedy: isStep(move) ? [move.title, ...move.commands.map((line) => `  ${line}`)] : [backup],
  };
}
