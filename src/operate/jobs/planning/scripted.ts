/** Decides what a step of upgrade.sh or move.sh does. It runs some of the stages of an option of `apply`. */

import { compareVersions } from "../../../catalog/version.ts";
import type { View } from "../../../view/view.ts";
import { outdatedScript } from "../../apply/procedures/launch.ts";
import { findOldestVersion } from "../../apply/procedures/state.ts";
import { Failure } from "../../cluster/tools.ts";
import {
  hashOfFiles,
  type Launch,
  nameUpgradeStep,
  type UpgradeChange,
} from "../../scripts/launch.ts";
import { planVersions } from "../../scripts/upgrade/plan.ts";
import type { Task } from "../job.ts";
import {
  type Decision,
  type Procedure,
  type ProcedureSession,
  toRefuse,
  toRun,
} from "./cluster.ts";
import { refuseOtherDisks } from "./copies.ts";
import { explainSpentCopy, settledCodes } from "./decisions.ts";
import { withInstalledRoles } from "./installed-roles.ts";
import { decideMove, decideMoveBack } from "./move.ts";
import { compileProgram, refuseLeap } from "./versions.ts";

export async function decideStep(cluster: ProcedureSession, launch: Launch): Promise<Decision> {
  const { change, step, script } = launch;
  if (change.kind !== "move") return await decideUpgradeStep(cluster, change, launch);

  const isBack = step === "back";
  if (!isBack && hashOfFiles(cluster.built.files) !== change.hash) throw outdatedScript();
  const decision = await (isBack ? decideMoveBack(cluster) : decideMove(cluster));
  if (decision.kind !== "run" || isBack) return decision;

  const { procedure } = decision;
  const { task } = procedure;
  return toRun({
    ...procedure,
    task: task.kind === "move" && step === "check" ? { ...task, verb: "check" } : task,
    afterwards: [],
    wayBack: [`To abandon it and start Milvus on the old data, run: ${script} back`],
  });
}

async function decideUpgradeStep(
  cluster: ProcedureSession,
  change: UpgradeChange,
  { step, script }: Launch,
): Promise<Decision> {
  const { emitted, state, copies } = cluster;
  const { kind, versions } = change;
  const [from] = versions;
  const isRolling = kind === "rolling upgrade";
  const toTask = (verb: string, running: View, later: readonly View[]): Task =>
    ({ ...emitted, kind, from, running, later, verbs: [verb] }) as Task;
  const settles = isRolling ? settledCodes.upgrade : settledCodes.upgradeWithCopy;
  const withOldRoles = withInstalledRoles(emitted.running, from, state.roles);

  if (step === "delete-copy") {
    const own = copies.filter(({ version }) => version === from);
    const task = { ...emitted, kind: "delete-copy", running: withOldRoles, copies: own } as const;
    return toStep({ name: "deletion", task });
  }
  if (step === "clean")
    return toStep({ name: "deletion", task: toTask(step, withOldRoles, emitted.later) });

  if (["check", "copy", "backup"].includes(step)) {
    return toStep({
      name: "upgrade",
      task: toTask(step, emitted.running, await planLaterVersions(cluster, change)),
      settles,
      isRolling,
      hotfixesAgainst: "cluster file",
      wayBack: isRolling ? [] : [`To cancel the upgrade and start Milvus, run: ${script} cancel`],
    });
  }

  if (step === "cancel" || step === "rollback") {
    requireVersion(cluster, from, "Revert your changes to the cluster file first.");
    const copy = step === "rollback" ? copies.find(({ version }) => version === from) : undefined;
    if (copy?.state === "orphaned")
      throw new Failure(`can't roll back, because ${explainSpentCopy(copy)}`);
    const refusal = copy && (await refuseOtherDisks(cluster, copy));
    if (refusal) return toRefuse(refusal);

    const newer = state.roles.find(({ version }) => version !== undefined && version !== from);
    const installed = withInstalledRoles(emitted.running, newer?.version ?? from, state.roles);
    const task = toTask(step, withInstalledRoles(emitted.running, from, []), [installed]);
    return toStep({
      name: "rollback",
      task: task.kind === "upgrade" ? { ...task, copy } : task,
      ...(copy && { restores: copy }),
      settles: settledCodes.rollback,
      isRolling,
    });
  }

  const index = versions.findIndex(
    (version, at) => at > 0 && nameUpgradeStep(version, versions.length - 1) === step,
  );
  const [before, after] = [versions[index - 1], versions[index]];
  if (before === undefined || after === undefined) throw outdatedScript();
  requireVersion(cluster, after, "Edit the cluster file as the plan shows.");

  const oldest = findOldestVersion(state.roles);
  const isOutOfOrder = (version: string): boolean =>
    compareVersions(version, before) < 0 || compareVersions(version, after) > 0;
  if (oldest !== undefined && versions.includes(oldest) && isOutOfOrder(oldest))
    throw new Failure(`the cluster is on Milvus ${oldest}`, ["Run the plan's steps in order."]);
  const leap = await refuseLeap(cluster, before);
  if (leap) return toRefuse(leap);

  const wayBack = isRolling
    ? []
    : [`To roll back, revert the cluster file and run: ${script} rollback`];
  return toStep({
    name: "upgrade",
    task: toTask(
      "upgrade",
      withInstalledRoles(emitted.running, before, state.roles),
      emitted.later,
    ),
    settles,
    isRolling,
    hotfixesAgainst: "earlier files",
    wayBack,
    afterLoss: wayBack,
  });
}

/** The script itself is the plan, so nothing is shown or asked. */
function toStep(procedure: Pick<Procedure, "name" | "task"> & Partial<Procedure>): Decision {
  return toRun({
    heading: "",
    question: "",
    notes: [],
    steps: [],
    afterwards: [],
    wayBack: [],
    ...procedure,
  });
}

/** The user may have to edit more than the plan shows before the new version starts, so only the version counts. */
function requireVersion({ built }: ProcedureSession, version: string, remedy: string): void {
  const { milvusVersion } = built.resolved.deployment;
  if (milvusVersion !== version)
    throw new Failure(
      `this step needs \`milvus ${version}\` in the cluster file, but it has Milvus ${milvusVersion}`,
      [remedy],
    );
}

/** Returns the cluster at each newer version, so that its images and charts are tried before Milvus stops. */
async function planLaterVersions(
  cluster: ProcedureSession,
  { kind, hash, versions }: UpgradeChange,
): Promise<readonly View[]> {
  const [from] = versions;
  requireVersion(cluster, from, "This step runs before you edit the cluster file.");
  if (hashOfFiles(cluster.built.files) !== hash) throw outdatedScript();

  const program = await compileProgram(cluster);
  const { sources, resolved } = program.current;
  const [to, isRolling] = [versions.at(-1) ?? from, kind === "rolling upgrade"];
  const planned = planVersions({ ...program, sources, cluster: resolved, to, isRolling });
  if ("reason" in planned) throw outdatedScript();

  const views = planned.map(({ view }) => view);
  if (views.map(({ milvus }) => milvus.text).join() !== versions.join()) throw outdatedScript();
  return views.slice(1);
}
