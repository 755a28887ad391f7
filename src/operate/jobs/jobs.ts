/** Chooses the job that does a task on the cluster's platform. */

import type { Job, JobRun, Task } from "./job.ts";

export async function createJob(task: Task, run: JobRun): Promise<Job> {
  const { cluster } = run.session;

  if (cluster.kind === "project") {
    if (task.kind === "move")
      return await (await import("./docker/move.ts")).createMove(task, run, cluster);
    if (task.kind === "delete-copy")
      return (await import("./docker/deletion.ts")).createDeletion(task, run, cluster);
    if (task.kind !== "upgrade") throw new Error("Compose has no rolling upgrade");
    return new (await import("./docker/upgrade.ts")).ComposeUpgrade(task, run, cluster);
  }

  if (task.kind === "move")
    return new (await import("./kubernetes/move/job.ts")).NamespaceMove(task, run);

  if (task.kind === "rolling upgrade")
    return await (await import("./kubernetes/upgrade/rolling.ts")).createRollingJob(task, run);
  if (task.kind === "delete-copy")
    return await (await import("./kubernetes/upgrade/deletion.ts")).createDeletionJob(task, run);
  return await (await import("./kubernetes/upgrade/job.ts")).createUpgradeJob(task, run);
}
