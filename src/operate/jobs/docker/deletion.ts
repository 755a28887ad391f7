/** DELETES the rollback copies of a Compose project, and the old data of its migrations. */

import { isWithin } from "../../../base/text/posix-paths.ts";
import type { Copy } from "../../apply/procedures/state.ts";
import type { Volume } from "../../cluster/docker/objects.ts";
import type { Project } from "../../cluster/docker/project.ts";
import { Failure } from "../../cluster/tools.ts";
import type { DeletionTask, Job, JobRun } from "../job.ts";
import { CopyVolume } from "./copy-volume.ts";
import { eraseLocation, fingerprintOf, hasFiles, isFolder, listMounts } from "./locations.ts";
import { Site } from "./site.ts";

export function createDeletion(
  { running, copies }: DeletionTask,
  run: JobRun,
  project: Project,
): Job {
  const site = new Site(run, project.engine, project.name, [running]);
  return {
    async open() {
      await site.open(`upgrade from ${running.milvus.text}`);
      await run.confirmPlan();
      return copies.map((copy) => ({
        name: copy.version ? `delete the copy of Milvus ${copy.version}` : "delete the old data",
        run: () => (copy.version ? deleteCopy(site, copy.version, copy) : deleteOldData(site)),
      }));
    },
    checkLock: () => site.lock.check(),
    close: () => site.close(),
  };
}

async function deleteCopy(site: Site, version: string, { objects }: Copy): Promise<void> {
  const { engine, lock, run } = site;
  const copy = new CopyVolume(site, version, objects[0]?.name);
  await copy.read();
  if (copy.state === "restoring")
    throw new Failure("can't delete the rollback copy, because a rollback is unfinished");
  if ((copy.state !== undefined || lock.isUnfinished) && !(await site.isServing()))
    throw new Failure(
      "Milvus isn't running, so the rollback copy may be the only copy of your data. Nothing was deleted",
    );

  await lock.finish();
  await copy.empty();
  await engine.tools.read([engine.program, "volume", "rm", copy.name]);
  run.print("Deleted the rollback copy.");
}

/** Deletes what `recordOldLocation` has noted, unless something has used it since. */
async function deleteOldData(site: Site): Promise<void> {
  const { engine, project } = site;
  if (!(await site.isServing()))
    throw new Failure(
      "Milvus isn't running, so the old data may be the only copy you have. Nothing was deleted",
    );

  const names = (await engine.volumeNames()).filter((name) => name.includes("-milvusc-moved-"));
  const records = (await engine.volumes(names)).filter(
    ({ Labels }) => Labels?.["milvusc.moved"] === project,
  );
  let isAllDeleted = true;
  for (const record of records) isAllDeleted = (await deleteIfUnused(site, record)) && isAllDeleted;
  if (!isAllDeleted)
    throw new Failure("some old data was kept", [
      "If you don't need its rows, delete it yourself and run this command again.",
    ]);
}

async function deleteIfUnused(site: Site, { Name, Labels }: Volume): Promise<boolean> {
  const { engine, run } = site;
  const location = String(Labels?.["milvusc.location"]);
  const isMounted = (await engine.containers())
    .flatMap(listMounts)
    .some((mount) => isWithin(mount.location, location));
  const isUnchanged = (await fingerprintOf(site, location)) === Labels?.["milvusc.fingerprint"];
  if (isMounted || (!isUnchanged && (await hasFiles(site, location)))) {
    run.print(
      `Kept ${location}, because it has changed since the migration or a container mounts it.`,
    );
    return false;
  }

  await eraseLocation(site, location);
  for (const volume of isFolder(location) ? [Name] : [location, Name])
    await engine.tools.read([engine.program, "volume", "rm", volume]);
  run.print(`Deleted the old data in ${location}.`);
  return true;
}
