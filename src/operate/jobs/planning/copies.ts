/** `apply --rollback` and `apply --delete-copy`: the two uses of a copy. */

import { listed } from "../../../base/text/lists.ts";
import type { View } from "../../../view/view.ts";
import type { Refusal } from "../../apply/installer.ts";
import { type Copy, describeCopy, describeStorage } from "../../apply/procedures/state.ts";
import { externalStores } from "../../scripts/upgrade/notes.ts";
import {
  applyCommand,
  type Decision,
  describeCopyTime,
  type Procedure,
  type ProcedureSession,
  toRefuse,
  toRun,
} from "./cluster.ts";
import { chooseRollback, refuseStopped, settledCodes } from "./decisions.ts";
import { withInstalledRoles } from "./installed-roles.ts";

/** Returns the way back to the version that the program has again. */
export async function decideRollback(cluster: ProcedureSession): Promise<Decision> {
  const { emitted, state, copies, built } = cluster;
  const version = built.resolved.deployment.milvusVersion;
  const choice = chooseRollback(state, copies, version);
  if (choice.kind === "refuse" || choice.kind === "skip") return choice;
  const hasBegun =
    state.lock?.from !== undefined ||
    (choice.kind === "restore" && choice.copy.state === "restoring");
  if (state.roles.length === 0 && !hasBegun) return toRefuse(refuseStopped(state));

  const newer = state.roles.find((role) => role.version !== undefined && role.version !== version);
  const installed = withInstalledRoles(emitted.running, newer?.version ?? version, state.roles);
  if (state.lock?.job === "rolling upgrade" && choice.kind === "cancel")
    return toRun(cancelRolling(cluster, installed));

  const running = withInstalledRoles(emitted.running, version, []);
  const context = { ...emitted, running, later: [installed] };
  const task = { ...context, kind: "upgrade", from: version } as const;
  if (choice.kind === "cancel")
    return toRun({ ...cancelCopy(cluster), task: { ...task, verbs: ["cancel"] } });

  const { copy } = choice;
  const refusal = await refuseOtherDisks(cluster, copy);
  if (refusal) return toRefuse(refusal);
  return toRun({ ...restoreCopy(cluster, copy), task: { ...task, verbs: ["rollback"], copy } });
}

export async function refuseOtherDisks(
  { reader }: ProcedureSession,
  copy: Copy,
): Promise<Refusal | undefined> {
  const differences = (await reader.compareDisks?.(copy)) ?? [];
  if (differences.length === 0) return undefined;
  return {
    code: "edit-not-undone",
    reason:
      "a rollback restores the PVCs as they were, but the cluster file has different disk settings",
    remedy: [
      "Set `disk` and `storage-class` back to their old values, then run `milvusc apply --rollback`:",
      ...differences.map((difference) => `  ${difference}`),
    ],
  };
}

function restoreCopy(cluster: ProcedureSession, copy: Copy): Omit<Procedure, "task"> {
  const loss = `Everything written since ${describeCopyTime(cluster, copy)} will be lost.`;
  const external = externalStores(cluster.emitted.running);
  const manualTask =
    external.length > 0 ? `restore your own copy of ${listed(external)}` : undefined;

  return {
    name: "rollback",
    restores: copy,
    heading: `this will roll back to Milvus ${copy.version} and discard newer data`,
    question: `${loss} Roll back ${cluster.installer.subject}?`,
    notes: [
      `${loss} Users, roles and passwords will also go back to that time. The rollback copy can ` +
        "only be used once.",
    ],
    steps: [
      "verify the rollback copy, and count the rows",
      "stop Milvus, and DELETE its current data",
      `restore ${describeCopy(copy)}`,
      ...(manualTask ? [`wait while you ${manualTask}`] : []),
      `write the generated files, start Milvus ${copy.version}, and count the rows again`,
    ],
    manualTask,
    settles: settledCodes.rollback,
    afterwards: [
      "The rollback copy can't be used again. To free its disk space, run " +
        `\`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack: [],
  };
}

function cancelCopy({ built, installer }: ProcedureSession): Omit<Procedure, "task"> {
  const version = built.resolved.deployment.milvusVersion;
  return {
    name: "rollback",
    heading: `this will cancel the upgrade from Milvus ${version}`,
    question: `Cancel the upgrade of ${installer.subject}?`,
    notes: ["The upgrade hasn't changed the data yet, so nothing needs to be restored."],
    steps: [`write the generated files, start Milvus ${version}, and count the rows`],
    settles: settledCodes.rollback,
    afterwards: [],
    wayBack: [],
  };
}

function cancelRolling(cluster: ProcedureSession, view: View): Procedure {
  const version = cluster.built.resolved.deployment.milvusVersion;
  return {
    name: "rollback",
    heading: `this will cancel the rolling upgrade from Milvus ${version}`,
    question: `Cancel the upgrade of ${cluster.installer.subject}?`,
    notes: [],
    steps: [
      "check that no pod has started with the new version",
      `write the generated files, and return every role to Milvus ${version}`,
    ],
    settles: settledCodes.rollback,
    isRolling: true,
    task: {
      ...cluster.emitted,
      later: [view],
      kind: "rolling upgrade",
      from: version,
      verbs: ["cancel", "clean"],
    },
    afterwards: [],
    wayBack: [
      "If a pod has already started with the new version, finish the upgrade or restore the backup " +
        "(see `milvusc explain restore`).",
    ],
  };
}

/** Returns the deletion of all copies. It applies nothing of the program. */
export function decideDeletion({ emitted, state, copies, installer }: ProcedureSession): Decision {
  if (copies.length === 0)
    return {
      kind: "skip",
      why: "the cluster has no rollback copy and no old data from a migration",
    };

  if (state.roles.length === 0) return toRefuse(refuseStopped(state));

  const version = state.roles[0]?.version ?? emitted.running.milvus.text;
  const running = withInstalledRoles(emitted.running, version, state.roles);
  const subjects = copies.map(describeCopy);
  return toRun({
    name: "deletion",
    heading: "this will delete the old copies of the data, and Milvus will keep running",
    question: `DELETE ${listed(subjects)} in ${installer.subject}?`,
    notes: ["After this, you can only go back by restoring a backup."],
    steps: ["check that Milvus is running", ...subjects.map((subject) => `DELETE ${subject}`)],
    deleted: copies.flatMap(({ objects }) => objects.map(describeStorage)),
    task: { ...emitted, running, kind: "delete-copy", copies },
    afterwards: [],
    wayBack: [],
  });
}
