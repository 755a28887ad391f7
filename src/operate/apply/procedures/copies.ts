/** `apply --rollback` and `apply --delete-copy`: the two uses of a copy. */

import { listed } from "../../../base/text/lists.ts";
import type { View } from "../../../compiler/read/view.ts";
import { refuseRollback, settledCodes } from "../../../operate/apply/procedures/decisions.ts";
import { createDeletionJob, withInstalledRoles } from "../../../operate/apply/procedures/jobs.ts";
import { describeCopy } from "../../../operate/apply/procedures/state.ts";
import { createCopyingJob } from "../../../operate/scripts/upgrade/job.ts";
import { externalStores } from "../../../operate/scripts/upgrade/notes.ts";
import { createRollingJob } from "../../../operate/scripts/upgrade/rolling-job.ts";
import type { Rolling } from "../../../review/changes/platform.ts";
import { projectVariables } from "../../../review/changes/procedures/compose-variables.ts";
import { applyCommand, type Cluster, type Decision, type Procedure } from "./cluster.ts";
import { renderJob } from "./script-run.ts";
import { compileProgram } from "./versions.ts";

/** Returns the way back to the version that the program has again. */
export async function decideRollback(cluster: Cluster): Promise<Decision> {
  const { emitted, state, copies, built, installer } = cluster;
  const version = built.resolved.deployment.milvusVersion;
  const refusal = refuseRollback(state, copies, version);
  if (refusal) return refusal;

  // A copy must not replace what the old Milvus has written since an earlier rollback.
  const newer = state.roles.find((role) => role.version !== undefined && role.version !== version);
  if (newer === undefined && state.lock?.from === undefined) return "no newer Milvus is installed";

  const installed = withInstalledRoles(emitted.running, newer?.version ?? version, state.roles);
  const { rolling } = emitted.platform;
  if (rolling && state.lock?.job === "rolling upgrade" && state.lock.from !== undefined)
    return await cancelRolling(cluster, rolling, installed);

  const running = withInstalledRoles(emitted.running, version, []);
  const loss = await describeLoss(cluster, version, projectVariables(installed).helper_image);
  const external = externalStores(running);
  const manualTask =
    external.length > 0 ? `bring back your copy of ${listed(external)}` : undefined;

  return {
    heading: `rollback to Milvus ${version}, with an outage`,
    question: `${loss} Roll back ${installer.subject}?`,
    notes: [loss],
    steps: [
      "verify the copy, and count the rows",
      "stop Milvus, DELETE its data, and bring the copy back, unless the upgrade has not touched the data",
      ...(manualTask ? [`wait while you ${manualTask}`] : []),
      `write the files, start Milvus ${version}, and count the rows again`,
    ],
    manualTask,
    settles: settledCodes.rollback,
    script: renderJob(createCopyingJob({ ...emitted, running, later: [installed] })),
    words: ["rollback"],
    afterwards: [
      `When you have checked your data, run \`${applyCommand(cluster, "--delete-copy")}\`.`,
    ],
    wayBack: [],
  };
}

async function describeLoss(
  { request, copies, reader }: Cluster,
  version: string,
  image: string,
): Promise<string> {
  const copy = copies.find((candidate) => candidate.version === version);
  if (copy && request.isDryRun) return `All writes since ${copy.time ?? "the copy"} are lost.`;

  const time = copy && (copy.time ?? (await reader.readCopyTime?.(version, image)));
  return time
    ? `All writes since ${time} are lost.`
    : "The copy is not complete, so the data stays as it is.";
}

async function cancelRolling(cluster: Cluster, rolling: Rolling, view: View): Promise<Procedure> {
  const program = await compileProgram(cluster);
  const before = program.current;
  const version = before.resolved.deployment.milvusVersion;
  const context = { ...cluster.emitted, ...program, rolling, before, after: { ...before, view } };

  return {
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
  if (copies.length === 0) return "the cluster has no copy";

  const version = state.roles[0]?.version ?? emitted.running.milvus.text;
  const running = withInstalledRoles(emitted.running, version, state.roles);
  const subjects = copies.map(describeCopy);
  return {
    heading: "the copies are deleted, and Milvus keeps running",
    question: `DELETE ${listed(subjects)} in ${installer.subject}?`,
    notes: ["Afterwards, there is no way back but a backup."],
    steps: ["check that Milvus is running", ...subjects.map((subject) => `DELETE ${subject}`)],
    deleted: copies.flatMap(({ objects }) => objects),
    script: renderJob(createDeletionJob({ ...emitted, running }, copies)),
    words: ["delete-copy"],
    afterwards: [],
    wayBack: [],
  };
}
