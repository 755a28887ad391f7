/** The stages that check, stop Milvus and make the rollback copy, and the one that starts the old Milvus again. */

import { layOutRelease } from "../../../../../targets/helm/layout.ts";
import { listed } from "../../../../base/text/lists.ts";
import { findChart } from "../../../apply/helm/chart.ts";
import { milvusIn } from "../../../cluster/kubernetes/namespace.ts";
import { Failure } from "../../../cluster/tools.ts";
import { claimsOf } from "../../../scripts/kubernetes/claims.ts";
import { isMilvus } from "../../../scripts/kubernetes/workloads.ts";
import { externalStores } from "../../../scripts/upgrade/notes.ts";
import type { Stage, UpgradeTask } from "../../job.ts";
import { announceWorkloads, checkMilvus, checkRestart, checkRights } from "../checks.ts";
import { describeEstimates } from "../estimate.ts";
import { readPodSettings, runPod } from "../pods.ts";
import { findObject, requireObject, type Site } from "../site.ts";
import {
  deleteSpare,
  deleteSpares,
  findSpare,
  listClaims,
  nameSpare,
  readDisk,
  requireReplaceable,
  saveClaim,
  selectCopies,
  stateKey,
} from "../spares.ts";
import {
  readGeneration,
  requireStopped,
  startMilvus,
  startStores,
  stopMilvus,
  stopStores,
} from "../stopping.ts";
import { findStoppableOwner, prepareSpare } from "../trials.ts";
import { findOtherImages, listMilvus, readTag } from "../workloads.ts";
import {
  finishUpgrade,
  isUnfinished,
  matchClaims,
  noteUnfinished,
  type Progress,
} from "./course.ts";
import { deleteCopy, deleteSnapshotsOf } from "./deletion.ts";
import {
  type CopiedClaim,
  type CopyRecord,
  deleteRecord,
  nameRecord,
  readRecord,
  recordCopy,
  recordState,
  selectClaims,
} from "./record.ts";
import {
  awaitSnapshot,
  deleteSnapshot,
  deleteTrialSnapshots,
  findSnapshot,
  findSnapshotObstacle,
  listSnapshots,
  saveSnapshot,
} from "./snapshots.ts";

const stopping: Progress = {
  step: "stop Milvus",
  next: "Run the copy step again. To start Milvus without upgrading, run the cancel step.",
  verb: "copy",
};

/** The stage of `upgrade.sh check`. It stops nothing. */
export function checkStages(site: Site, task: UpgradeTask): readonly Stage[] {
  const run = async (): Promise<void> => {
    if (isUnfinished(site))
      throw new Failure("the upgrade has already begun, so there is nothing to check");
    await prepareCopies(site, task);
    site.run.print("All checks passed.");
  };
  return [{ name: "check", run }];
}

export function copyStages(site: Site, task: UpgradeTask): readonly Stage[] {
  let claims: readonly CopiedClaim[] | undefined;
  const names = (): readonly string[] => claims?.map(({ claim }) => claim) ?? [];
  // The three stages are one unit: the copy is only valid if Milvus has been stopped since before it.
  const isSkipped = (): boolean => claims === undefined;

  return [
    {
      name: "check",
      isDone: () => hasCurrentCopy(site, task),
      async run() {
        await deleteUsedCopy(site, task);
        claims = await prepareCopies(site, task);
        await site.run.confirmStop();
      },
    },
    {
      name: "stop Milvus and its data stores",
      isDone: isSkipped,
      async run(step) {
        await noteUnfinished(site, { ...stopping, step });
        await stopMilvus(site);
        await stopStores(site, names());
      },
    },
    {
      name: "copy the data",
      isDone: isSkipped,
      async run(step) {
        await site.lock.update({ step });
        await saveCopies(site, claims ?? []);
        await finishCopy(site, task);
      },
    },
  ];
}

/** Returns whether an interrupted run has made a copy that still has all rows, or has already begun to upgrade. */
async function hasCurrentCopy(site: Site, { verbs }: UpgradeTask): Promise<boolean> {
  if (!isUnfinished(site)) return false;

  const { state, generation } = await readRecord(site);
  if (state === "changed") return verbs.includes("upgrade");
  return state === "copied" && generation === (await readGeneration(site));
}

/** A rollback has used that copy, and the old version has run on the data since. */
async function deleteUsedCopy(site: Site, { running }: UpgradeTask): Promise<void> {
  if (isUnfinished(site) || (await readRecord(site)).state !== "restored") return;
  await requireOldVersion(site);
  await deleteCopy(site, matchClaims(running));
}

function refuseBegun({ state }: CopyRecord): void {
  if (state === "changed" || state === "restoring")
    throw new Failure("the upgrade has already begun", ["Either continue it or roll it back."]);
}

/** Checks all that can be checked while Milvus runs, and chooses and tries the copy of each PVC. */
async function prepareCopies(site: Site, task: UpgradeTask): Promise<readonly CopiedClaim[]> {
  refuseBegun(await readRecord(site));
  await checkMilvus(site);
  await announceWorkloads(site);
  await requireOldVersion(site);
  await checkRestart(site);
  const names = await listClaims(site, claimsOf(task.running));
  await checkRights(site, names);
  for (const name of names) await checkSource(site, name);
  // If the cluster file has the new version, `apply` has tried that already.
  if (!task.verbs.includes("upgrade")) await tryLaterVersions(site, task);

  if (isUnfinished(site)) await noteUnfinished(site, stopping);
  site.notes.hasTrials = true;
  await deleteRecord(site);
  const claims: CopiedClaim[] = [];
  for (const claim of names) claims.push({ claim, method: await prepareCopy(site, claim) });
  for (const line of describeEstimates(site.notes.estimates)) site.run.print(line);
  return claims;
}

async function requireOldVersion(site: Site): Promise<void> {
  const images = await findOtherImages(site);
  if (images)
    throw new Failure(
      `this upgrade starts from ${readTag(site.own.image)}, but Milvus is running a different image`,
      images,
    );
}

/** Throws unless the PVC has data, and an earlier copy of it may be replaced. */
async function checkSource(site: Site, name: string): Promise<void> {
  const phase = (await findObject(site, `pvc/${name}`))?.status?.phase ?? "missing";
  if (phase !== "Bound") throw new Failure(`PVC ${name} is ${phase}, so there is nothing to copy`);

  const snapshot = await findSnapshot(site, name);
  const copies = [await findSpare(site, name), snapshot];
  if (copies.some((copy) => copy?.metadata.annotations?.[stateKey] === "kept"))
    throw new Failure(`PVC ${name} has a rollback copy from an earlier upgrade`, [
      "Count your rows, and then delete it with the plan's last step, or with `milvusc apply --delete-copy`.",
    ]);
  if (snapshot && snapshot.metadata.labels?.["milvusc/spare"] !== site.suffix)
    throw new Failure(
      `milvusc needs to create snapshot ${snapshot.metadata.name}, but an unrelated one already has that name`,
    );
  await requireReplaceable(site, name);
}

/** Nothing must turn out to be missing while Milvus is down. */
async function tryLaterVersions(site: Site, { later }: UpgradeTask): Promise<void> {
  const { host, built, installer } = site.run.session;
  if (site.own.installer === "helm") {
    const layout = layOutRelease(built.resolved, "helm");
    for (const version of new Set(later.flatMap(({ chart }) => chart?.text ?? []))) {
      const { file } = await findChart(installer.tools, {
        ...layout,
        chart: { ...layout.chart, version },
      });
      if (file.startsWith("./") && !built.exists(file))
        throw new Failure(`the Helm chart archive ${file.slice(2)} is missing`, [
          `Copy it into the output folder (${built.folder}).`,
        ]);
    }
  }

  // Only the first role's image is tried, because a role with GPUs may have an image that needs other nodes.
  const planned = later.flatMap(({ workloads }) => workloads.find(isMilvus)?.image?.text ?? []);
  const images = host.variable("IMAGES")?.split(/\s+/).filter(Boolean) ?? planned;
  const role = (await listMilvus(site)).find(({ object }) => milvusIn(object));
  if (role === undefined) return;

  site.notes.hasTrials = true;
  for (const image of new Set(images)) {
    site.run.print(`Checking that image ${image} can be pulled.`);
    await runPod(site, { ...readPodSettings(site, role.object), image }, { task: "true" });
  }
}

async function prepareCopy(site: Site, name: string): Promise<CopiedClaim["method"]> {
  const { run, notes, namespace } = site;
  const { machine } = namespace.tools.environment;
  const outdated = await findSnapshot(site, name);
  if (outdated) await deleteSnapshot(site, outdated);

  const claim = await requireObject(site, `pvc/${name}`);
  const began = machine.now();
  const obstacle = await findSnapshotObstacle(site, claim);
  if (obstacle !== undefined) {
    run.print(`PVC ${name} will be copied to a spare PVC, because ${obstacle}.`);
    await prepareSpare(site, name, 1);
    return "pvc";
  }

  run.print(`PVC ${name} (${readDisk(claim).size}) will be copied with a volume snapshot.`);
  const podSeconds = machine.now() - began;
  notes.estimates.push({ name, kibibytes: 0, files: 0, copies: 1, podSeconds, speed: "" });
  await findStoppableOwner(site, name);
  await deleteSpare(site, name);
  return "volumesnapshot";
}

async function saveCopies(site: Site, claims: readonly CopiedClaim[]): Promise<void> {
  const withSnapshots = selectClaims(claims, "volumesnapshot");
  for (const claim of withSnapshots) await saveSnapshot(site, claim);
  for (const claim of selectClaims(claims, "pvc")) await saveClaim(site, claim);
  for (const claim of withSnapshots) await awaitSnapshot(site, nameSpare(site, claim));

  await requireStopped(site, ...claims.map(({ claim }) => claim));
  await startStores(site);
  await recordCopy(site, claims);
  site.run.print("The rollback copy is complete.");
}

async function finishCopy(site: Site, task: UpgradeTask): Promise<void> {
  const { running, later } = task;
  await deleteTrials(site, task);
  const external = externalStores(running);
  if (external.length > 0) await site.run.ask(`Copy the Milvus data in ${listed(external)}`);

  await noteUnfinished(site, {
    step: "the data is copied",
    next: "Continue with the step that upgrades Milvus.",
    verb: later.length === 1 ? "upgrade" : `upgrade-${later[0]?.milvus.text}`,
  });
  await recordState(site, "copied");
}

/** DELETES the pod that copies, the spares without a complete copy, and the trial snapshots. */
export async function deleteTrials(site: Site, { running }: UpgradeTask): Promise<void> {
  if (!site.notes.hasTrials) return;
  await deleteSpares(site, "unfinished");
  await deleteTrialSnapshots(site, matchClaims(running));
  site.notes.hasTrials = false;
}

/** The stage that gives up an upgrade which hasn't touched the data. */
export function cancelStages(site: Site, task: UpgradeTask): readonly Stage[] {
  const run = async (): Promise<void> => {
    const record = await readRecord(site);
    refuseBegun(record);
    if (record.state === "restored" && isUnfinished(site))
      throw new Failure("a rollback is unfinished", ["Finish it first."]);

    const isUnrecorded = record.generation === undefined && isUnfinished(site);
    if (isUnrecorded) await refuseLostRecord(site, task);

    if (isUnfinished(site)) await noteUnfinished(site, { ...stopping, verb: "cancel" });
    site.notes.hasTrials = true;
    await deleteTrials(site, task);
    // Without a record, `--delete-copy` wouldn't find the parts of the copy that are complete.
    if (isUnrecorded) {
      await deleteSpares(site, "verified");
      await deleteSnapshotsOf(site, matchClaims(task.running));
    }

    await startStores(site);
    await startMilvus(site);
    // A script's `cancel` has always left the installed objects as they are.
    if (site.run.script === undefined) {
      await site.run.writeFiles();
      await site.run.install();
    }
    await finishUpgrade(site);
  };
  return [{ name: "start Milvus", run }];
}

/** A copy is only kept once its record exists, and the new version starts right after that. */
async function refuseLostRecord(site: Site, { running }: UpgradeTask): Promise<void> {
  const { namespace } = site;
  const copies = [
    ...(await namespace.list("persistentvolumeclaims", selectCopies(site))),
    ...(await listSnapshots(site)),
  ];
  const end = `-${site.suffix}`;
  const kept = copies
    .map(({ metadata }) => metadata)
    .filter(({ name, annotations }) => annotations?.[stateKey] === "kept" && name.endsWith(end))
    .filter(({ name }) => matchClaims(running)(name.slice(0, -end.length)));
  if (kept.length === 0) return;

  const unlock = namespace.kubectl("delete", "configmap", `milvusc-lock-${namespace.instance}`);
  throw new Failure(
    `can't cancel, because ConfigMap ${nameRecord(site)} is missing, and the new version may have changed the data`,
    [
      `The data from before the upgrade is still in ${listed(kept.map(({ name }) => name))}.`,
      "To roll back, restore that ConfigMap from a backup of the namespace, and run this command again.",
      "To stay on the new version, delete the lock and run `milvusc apply --upgrade in-place`:",
      `  ${namespace.advice(unlock)}`,
    ],
  );
}
