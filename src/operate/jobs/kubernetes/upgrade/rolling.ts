/** An upgrade that replaces the roles one by one while Milvus runs. It makes a backup instead of a rollback copy. */

import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { compareVersions } from "../../../../catalog/version.ts";
import { isComplete } from "../../../apply/kubernetes/rollout.ts";
import { readImageVersion } from "../../../apply/procedures/state.ts";
import { milvusIn } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import { isMilvus } from "../../../scripts/kubernetes/workloads.ts";
import { findBackup } from "../../../scripts/upgrade/rolling-job.ts";
import type { Job, JobRun, RollingTask, Stage } from "../../job.ts";
import { deleteObject } from "../changes.ts";
import { closeSite } from "../ending.ts";
import { findObject, requireObject, type Site, waitUntil } from "../site.ts";
import { listAllMilvusPods, listMilvus, readMilvusState, readTag } from "../workloads.ts";
import {
  adviseNext,
  finishUpgrade,
  isUnfinished,
  locateOldFile,
  lockUpgrade,
  noteUnfinished,
  openUpgradeSite,
  readOldFile,
} from "./course.ts";
import { replaceRoles } from "./roles.ts";

export async function createRollingJob(task: RollingTask, run: JobRun): Promise<Job> {
  const site = await openUpgradeSite(run, task, task.from);
  const stages: Readonly<Partial<Record<string, Stage>>> = {
    backup: { name: "make a backup", run: () => makeBackup(site, task) },
    upgrade: { name: "replace the roles", run: () => upgradeRoles(site, task) },
    cancel: { name: "return the roles to the old image", run: () => cancelRolling(site, task) },
    clean: { name: "finish the upgrade", run: () => finishRolling(site) },
  };
  return {
    async open() {
      await lockUpgrade(site, "rolling upgrade");
      await run.confirmPlan();
      return task.verbs.flatMap((verb) => stages[verb] ?? []);
    },
    checkLock: () => site.lock.check(),
    async close(hasFailed) {
      await closeSite(site, hasFailed, async () => undefined);
      if (!hasFailed) adviseNext(site);
    },
  };
}

/** Returns the name of the Job that makes the backup, if the cluster file has a `backup` statement. */
function nameBackupJob({ run, suffix }: Site): string | undefined {
  const cronJob = findBackup(run.session.built);
  return cronJob && `${cronJob}-of-${suffix}`;
}

/** Only this file tells a script's `upgrade` that the user has made a backup with their own tools. */
const markerName = "rolling";

async function makeBackup(site: Site, { verbs }: RollingTask): Promise<void> {
  const { run, namespace, lock } = site;
  if (isUnfinished(site))
    throw new Failure("the upgrade has already begun", ["Continue with the next step."]);

  const job = nameBackupJob(site);
  if (job === undefined) {
    await run.ask("Back up all collections");
    if (verbs.includes("upgrade")) return;
    const { host } = run.session;
    const marker = locateOldFile(site, markerName);
    return host.rename(host.writeTemporary(marker, "saved\n"), marker);
  }

  await deleteObject(site, `job/${job}`, { propagation: "Foreground" });
  await lock.check();
  const source = `--from=cronjob/${findBackup(run.session.built)}`;
  await namespace.tools.change(namespace.kubectl("create", "job", job, source));
  await waitUntil(site, async () => hasJobEnded(await requireObject(site, `job/${job}`)));

  const { output } = await namespace.tools.attempt(
    namespace.kubectl("logs", `job/${job}`, "--tail=20"),
  );
  if (output.trim() !== "") run.print(output.trimEnd());
  if (!(await hasBackup(site))) throw new Failure("the backup failed");
}

function hasJobEnded(job: KubeObject): boolean {
  return isComplete(job) || conditionOf(job, "Failed")?.status === "True";
}

async function hasBackup(site: Site): Promise<boolean> {
  const name = nameBackupJob(site);
  if (name === undefined) return Boolean(readOldFile(site, markerName));

  const job = await findObject(site, `job/${name}`);
  return job !== undefined && isComplete(job);
}

async function upgradeRoles(site: Site, { verbs }: RollingTask): Promise<void> {
  if (!isUnfinished(site) && !verbs.includes("backup") && !(await hasBackup(site)))
    throw new Failure("there is no backup yet", ["Run the backup step first."]);
  await rollOut(site);
}

/** From here on, two versions may be running, so the cluster stays locked for other jobs. */
async function rollOut(site: Site): Promise<void> {
  await noteUnfinished(site, {
    step: "replace the roles",
    next: "Repeat the step that upgrades the roles, or use one of its rollback options.",
  });
  await replaceRoles(site);
  await finishUpgrade(site);
}

async function cancelRolling(site: Site, { running, from }: RollingTask): Promise<void> {
  const oldTags = running.workloads.filter(isMilvus).map(({ image }) => readTag(image?.text ?? ""));
  const isNew = (object: KubeObject): boolean => {
    const image = milvusIn(object)?.image;
    if (image === undefined || oldTags.includes(readTag(image))) return false;
    // An evicted pod can be left from before an earlier upgrade.
    return compareVersions(readImageVersion(image) ?? from, from) >= 0;
  };
  // A container whose image couldn't be pulled has no ID.
  const hasStarted = (pod: KubeObject): boolean =>
    listOf(pod.status?.containerStatuses).some((status) => fieldsOf(status).containerID);

  if ((await listAllMilvusPods(site)).filter(isNew).some(hasStarted))
    throw new Failure(
      "can't cancel, because the new Milvus version has already started and may have changed the data",
      ["Nothing was changed."],
    );
  if (!isUnfinished(site) && !(await listMilvus(site)).some(({ object }) => isNew(object)))
    throw new Failure("the upgrade hasn't begun, so there is nothing to cancel");
  await rollOut(site);
}

/** A rolling upgrade is over once its roles have been replaced, and Milvus runs. The backup itself stays. */
async function finishRolling(site: Site): Promise<void> {
  const { host } = site.run.session;
  if (host.variable("GIVE_UP") !== "1") {
    const advice = [
      "If you've restored the backup into a new cluster and are abandoning this one, run: export GIVE_UP=1",
    ];
    if (isUnfinished(site)) throw new Failure("the upgrade is unfinished", advice);
    const state = await readMilvusState(site);
    if (state !== "running")
      throw new Failure(`Milvus is ${state}, so the upgrade isn't over`, advice);
  }

  const job = nameBackupJob(site);
  if (job !== undefined) await deleteObject(site, `job/${job}`, { propagation: "Foreground" });
  await finishUpgrade(site);
}
