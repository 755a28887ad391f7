/** An upgrade on Kubernetes that stops Milvus and keeps a copy of its data, and the two ways back. */

import { Failure } from "../../../cluster/tools.ts";
import type { Job, JobRun, Stage, UpgradeTask } from "../../job.ts";
import { adviseResumption, checkMilvus, type Restarters } from "../checks.ts";
import { closeSite } from "../ending.ts";
import { installFiles } from "../install.ts";
import type { Site } from "../site.ts";
import { readGeneration, stopMilvus } from "../stopping.ts";
import { cancelStages, checkStages, copyStages, deleteTrials } from "./copy.ts";
import {
  adviseNext,
  finishUpgrade,
  lockUpgrade,
  noteUnfinished,
  openUpgradeSite,
} from "./course.ts";
import { adoptRecordFiles } from "./migrations/record-files.ts";
import { keepCopies, readRecord, recordState, requireCopies } from "./record.ts";
import { rollbackStages } from "./rollback.ts";

const stagesByVerb = {
  check: checkStages,
  copy: copyStages,
  upgrade: upgradeStages,
  cancel: cancelStages,
  rollback: rollbackStages,
};

export async function createUpgradeJob(task: UpgradeTask, run: JobRun): Promise<Job> {
  const site = await openUpgradeSite(run, task, task.from);
  return {
    async open() {
      await lockUpgrade(site, "upgrade");
      await run.confirmPlan();
      await adoptRecordFiles(site);
      return task.verbs.flatMap((verb) => stagesByVerb[verb](site, task));
    },
    checkLock: () => site.lock.check(),
    async close(hasFailed) {
      await closeSite(site, hasFailed, (ending) => deleteTrials(ending, task));
      if (!hasFailed) adviseNext(site);
    },
  };
}

function upgradeStages(site: Site, { later }: UpgradeTask): readonly Stage[] {
  let restarters: Restarters | undefined;
  return [
    {
      // Somebody may have started Milvus since the copy, and an intermediate version is running anyway.
      name: "keep the rollback copy, and make sure that Milvus is stopped",
      async run() {
        restarters = await keepCurrentCopy(site);
        await noteUnfinished(site, {
          step: "start the new Milvus",
          next: "Repeat the step that upgrades Milvus, or roll back.",
        });
        await recordState(site, "changed");
        await site.run.writeFiles();
        await stopMilvus(site);
      },
    },
    {
      name: `start Milvus ${later[0]?.milvus.text}`,
      async run() {
        await installFiles(site);
        await finishUpgrade(site);
        for (const line of restarters ? adviseResumption(restarters) : []) site.run.print(line);
      },
    },
  ];
}

/** Throws unless there is a complete copy that was made after Milvus last ran. Afterwards, nothing replaces it. */
async function keepCurrentCopy(site: Site): Promise<Restarters> {
  const record = await readRecord(site);
  if (record.state === "restoring" || record.state === "restored")
    throw new Failure("a rollback has used the rollback copy", [
      "Finish the rollback if it was interrupted, and then run the copy step again.",
    ]);
  if (record.state !== "copied" && record.state !== "changed")
    throw new Failure("there is no rollback copy yet", ["Run the copy step first."]);

  await requireCopies(site, record);
  const restarters = await checkMilvus(site);
  if (record.state === "copied" && record.generation !== (await readGeneration(site)))
    throw new Failure(
      "Milvus was started after the rollback copy was made, so the copy may be missing rows",
      ["Copy the data again."],
    );
  await keepCopies(site, record);
  return restarters;
}
