/** `apply --rollback` and `apply --delete-copy`: the two uses of a copy. */

import { listed } from "../../../base/text/lists.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Rolling } from "../../../review/changes/platform.ts";
import { createCopyingJob } from "../../scripts/upgrade/job.ts";
import { externalStores } from "../../scripts/upgrade/notes.ts";
import { createRollingJob } from "../../scripts/upgrade/rolling-job.ts";
import {
  applyCommand,
  type Cluster,
  type Decision,
  describeCopyTime,
  type Procedure,
  toRefuse,
  toRun,
} from "./cluster.ts";
import { chooseRollback, refuseStopped, settledCodes } from "./decisions.ts";
import { createDeletionJob, withInstalledRoles } from "./jobs.ts";
import { renderJob } from "./script-run.ts";
import { type Copy, describeCopy, describeStorage } from "./state.ts";
import { compileProgram } from "./versions.ts";

/** Returns the way back to the version that the program has again. */
export async function decideRollback(cluster: Cluster): Promise<Decision> {
  const { emitted, state, copies, built, reader } = cluster;
  const version = built.resolved.deployment.milvusVersion;
  const choice = chooseRollback(state, copies, version);
  if (choice.kind === "refuse" || choice.kind === "skip") return choice;
  if (state.roles.length === 0 && state.lock?.from === undefined)
    return toRefuse(refuseStopped(state));

  const newer = state.roles.find((role) => role.version !== undefined && role.version !== version);
  const installed = withInstalledRoles(emitted.running, newer?.version ?? version, state.roles);
  const { rolling } = emitted.platform;
  if (rolling && state.lock?.job === "rolling upgrade" && choice.kind === "cancel")
    return toRun(await cancelRolling(cluster, rolling, installed));

  const running = withInstalledRoles(emitted.running, version, []);
  const script = renderJob(createCopyingJob({ ...emitted, running, later: [installed] }));
  if (choice.kind === "cancel") return toRun(cancelCopy(cluster, script));

  const differences = (await reader.compareDisks?.(choice.copy)) ?? [];
  if (differences.length === 0) return toRun(restoreCopy(cluster, choice.copy, script));
  return toRefuse({
    code: "edit-not-undone",
    reason: "a rollback brings the PVCs back as they were, and the program has other ones",
    remedy: [
      "Write the old values as `disk` and `storage-class`, and run `milvusc apply --rollback`:",
      ...differences.map((difference) => `  ${difference}`),
    ],
  });
}

function restoreCopy(cluster: Cluster, copy: Copy, script: string): Procedure {
  const loss = `All writes since ${describeCopyTime(cluster, copy)} are lost.`;
  const external = externalStores(cluster.emitted.running);
  const manualTask =
    external.length > 0 ? `bring back your copy of ${listed(external)}` : undefined;

  return {
    name: "rollback",
    restores: copy,
    heading: `rollback to Milvus ${copy.version}, which loses the newer data`,
    question: `${loss} Roll back ${cluster.installer.subject}?`,
    notes: [
      `${loss} Users, roles and passwords go back to that time too. The copy serves only this one rollback.`,
    ],
    steps: [
      "verify the copy, and count the rows",
      "stop Milvus, and DELETE its data",
      `bring back ${describeCopy(copy)}`,
      ...(manualTask ? [`wait while you ${manualTask}`] : []),
      `write the files, start Milvus ${copy.version}, and count the rows again`,
    ],
    manualTask,
    settles: settledCodes.rollback,
    script,
    words: ["rollback"],
    afterwards: [
      `The copy is used up. To free its space, run \`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack: [],
  };
}

function cancelCopy({ built, installer }: Cluster, script: string): Procedure {
  const version = built.resolved.deployment.milvusVersion;
  return {
    name: "rollback",
    heading: `the upgrade from Milvus ${version} is cancelled`,
    question: `Cancel the upgrade of ${installer.subject}?`,
    notes: ["The upgrade has not touched the data, so the data stays as it is."],
    steps: [`write the files, start Milvus ${version}, and count the rows`],
    settles: settledCodes.rollback,
    script,
    words: ["cancel"],
    afterwards: [],
    wayBack: [],
  };
}

async function cancelRolling(cluster: Cluster, rolling: Rolling, view: View): Promise<Procedure> {
  const program = await compileProgram(cluster);
  const before = program.current;
  const version = before.resolved.deployment.milvusVersion;
  const context = { ...cluster.emitted, ...program, rolling, before, after: { ...before, view } };

  return {
    name: "rollback",
    heading: `the rolling upgrade from Milvus ${version} is cancelled`,
    question: `Cancel the upgrade of ${cluster.installer.subject}?`,
    notes: [],
    steps: [
      "check that no pod of the new version has started",
      `write the files, and give each role Milvus ${version} again`,
    ],
    settles: settledCodes.rollback,
    isRolling: true,
    script: renderJob(createRollingJob(context)),
    words: ["cancel", "clean"],
    afterwards: [],
    wayBack: [
      "If a new pod has started, finish the upgrade, or restore the backup: see `milvusc explain backups`.",
    ],
  };
}

/** Returns the deletion of all copies. It applies nothing of the program. */
export function decideDeletion({ emitted, state, copies, installer }: Cluster): Decision {
  if (copies.length === 0) return { kind: "skip", why: "the cluster has no copy" };

  if (state.roles.length === 0) return toRefuse(refuseStopped(state));

  const version = state.roles[0]?.version ?? emitted.running.milvus.text;
  const running = withInstalledRoles(emitted.running, version, state.roles);
  const subjects = copies.map(describeCopy);
  return toRun({
    name: "deletion",
    heading: "the copies are deleted, and Milvus keeps running",
    question: `DELETE ${listed(subjects)} in ${installer.subject}?`,
    notes: ["Afterwards, there is no way back but a backup."],
    steps: ["check that Milvus is running", ...subjects.map((subject) => `DELETE ${subject}`)],
    deleted: copies.flatMap(({ objects }) => objects.map(describeStorage)),
    script: renderJob(createDeletionJob({ ...emitted, running }, copies)),
    words: ["delete-copy"],
    afterwards: [],
    wayBack: [],
  });
}
