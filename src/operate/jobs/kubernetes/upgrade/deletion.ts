/** Deletes rollback copies, and the spare PVCs that finished migrations have left. */

import type { Copy } from "../../../apply/procedures/state.ts";
import { Failure } from "../../../cluster/tools.ts";
import type { DeletionTask, Job, JobRun, Stage } from "../../job.ts";
import { deleteObject } from "../changes.ts";
import { closeSite } from "../ending.ts";
import { deletePod } from "../pods.ts";
import { findObject, type Site } from "../site.ts";
import { listSpares, nameSpare, stateKey } from "../spares.ts";
import { forgetStop } from "../stopping.ts";
import { findUsers, readMilvusState } from "../workloads.ts";
import {
  adviseNext,
  finishUpgrade,
  isUnfinished,
  lockUpgrade,
  matchClaims,
  openUpgradeSite,
} from "./course.ts";
import { adoptRecordFiles } from "./migrations/record-files.ts";
import { deleteRecord, readRecord, toSuffix } from "./record.ts";
import { deleteSnapshot, deleteTrialSnapshots, listSnapshots } from "./snapshots.ts";

export async function createDeletionJob(task: DeletionTask, run: JobRun): Promise<Job> {
  const site = await openUpgradeSite(run, task, task.running.milvus.text);
  const siteOf = ({ version }: Copy): Site => ({
    ...site,
    suffix: version ? toSuffix(version) : "spare",
  });
  const toStage = (copy: Copy): Stage =>
    copy.version === undefined
      ? { name: "delete the old data from a migration", run: () => deleteKeptSpares(site, copy) }
      : {
          name: `delete the rollback copy of Milvus ${copy.version}`,
          async run() {
            await adoptRecordFiles(siteOf(copy));
            await deleteCopy(siteOf(copy), matchClaims(task.running));
            run.print("Deleted the rollback copy.");
          },
        };

  return {
    async open() {
      const suffixes = [site, ...task.copies.map(siteOf)].map(({ suffix }) => suffix);
      await lockUpgrade(site, "upgrade", suffixes);
      await run.confirmPlan();
      // A script also deletes what an interrupted run has left of a copy that has no record.
      const unrecorded: Copy = {
        version: task.running.milvus.text,
        time: undefined,
        state: "making",
        objects: [],
      };
      return (task.copies.length > 0 ? task.copies : [unrecorded]).map(toStage);
    },
    checkLock: () => site.lock.check(),
    async close(hasFailed) {
      await closeSite(site, hasFailed, async () => undefined);
      if (!hasFailed) adviseNext(site);
    },
  };
}

/** DELETES the rollback copy of the site's version. Throws unless Milvus runs on its own data. */
export async function deleteCopy(site: Site, isOwnClaim: (name: string) => boolean): Promise<void> {
  const record = await readRecord(site);
  if (record.state === "restoring")
    throw new Failure("can't delete the rollback copy, because a rollback is unfinished", [
      "Nothing was deleted.",
    ]);
  await requireRunning(site, "the rollback copy may be");
  if (isUnfinished(site) && site.lock.data.unfinished === site.suffix) await finishUpgrade(site);

  await deletePod(site);
  await deleteCopies(
    site,
    (name) => isOwnClaim(name) || record.claims.some(({ claim }) => claim === name),
  );
  await deleteTrialSnapshots(site, isOwnClaim);
  await forgetStop(site);
  // The record goes last, so that a later run finds what is left. `requireCopies` refuses a half-deleted copy.
  await deleteRecord(site);
}

/** A clone of a copy has its labels, so the name must be that of a copy too. */
async function deleteCopies(site: Site, isCopied: (claim: string) => boolean): Promise<void> {
  for (const claim of (await listSpares(site)).filter(isCopied))
    await deleteObject(site, `pvc/${nameSpare(site, claim)}`);
  await deleteSnapshotsOf(site, isCopied);
}

/** DELETES the snapshots that are the copies of these PVCs. */
export async function deleteSnapshotsOf(
  site: Site,
  isCopied: (claim: string) => boolean,
): Promise<void> {
  const end = `-${site.suffix}`;
  for (const snapshot of await listSnapshots(site)) {
    const { name } = snapshot.metadata;
    if (name.endsWith(end) && isCopied(name.slice(0, -end.length)))
      await deleteSnapshot(site, snapshot);
  }
}

async function deleteKeptSpares(site: Site, { objects }: Copy): Promise<void> {
  await requireRunning(site, "the spare PVCs may be");
  for (const { name } of objects) {
    const spare = await findObject(site, `pvc/${name}`);
    if (spare === undefined) continue;

    const isKept = spare.metadata.annotations?.[stateKey] === "kept";
    if (!isKept || (await findUsers(site, name)).length > 0)
      throw new Failure(`PVC ${name} is in use again, so it wasn't deleted`);
    await deleteObject(site, `pvc/${name}`, { uid: spare.metadata.uid });
    site.run.print(`Deleted PVC ${name}.`);
  }
}

async function requireRunning(site: Site, subject: string): Promise<void> {
  if ((await readMilvusState(site)) !== "running")
    throw new Failure(`Milvus isn't running, so ${subject} the only copy of your data`, [
      "Nothing was deleted.",
    ]);
}
