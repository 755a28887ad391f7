/** The stages that DELETE the current data, and bring back the rollback copy. */

import { listed } from "../../../../base/text/lists.ts";
import { entriesAt, get } from "../../../../view/node.ts";
import { renderObjects } from "../../../apply/helm/for-owner.ts";
import { objectsOf } from "../../../apply/kubernetes/applied.ts";
import { referTo } from "../../../apply/kubernetes/removal.ts";
import { isWorkload, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import { claimsOf } from "../../../scripts/kubernetes/claims.ts";
import { ownWorkloads } from "../../../scripts/kubernetes/own-workloads.ts";
import { setDeletionPolicies } from "../../../scripts/kubernetes/removal.ts";
import { externalStores } from "../../../scripts/upgrade/notes.ts";
import type { Stage, UpgradeTask } from "../../job.ts";
import { deleteObject, patchObject } from "../changes.ts";
import { announceWorkloads, checkMilvus, checkRights, tryCreation } from "../checks.ts";
import { installFiles } from "../install.ts";
import { findObject, type Reference, type Site } from "../site.ts";
import { listClaims, noteClaims, restoreClaim, verifySpare } from "../spares.ts";
import { awaitUnused, requireStopped, stopMilvus, stopWorkload } from "../stopping.ts";
import { findOtherImages, listMilvus, requireUnshared } from "../workloads.ts";
import { deleteTrials } from "./copy.ts";
import { finishUpgrade, isUnfinished, noteUnfinished } from "./course.ts";
import {
  type CopyRecord,
  keepCopies,
  readRecord,
  recordState,
  requireCopies,
  selectClaims,
  useUpLaterCopies,
} from "./record.ts";
import { describeRestoredClaim, restoreSnapshot } from "./snapshots.ts";

const rollingBack = { step: "roll back", next: "Run the rollback again." };

export function rollbackStages(site: Site, task: UpgradeTask): readonly Stage[] {
  const isRestored = async (): Promise<boolean> => (await readRecord(site)).state === "restored";
  return [
    { name: "verify the copy", run: () => verifyCopy(site, task) },
    {
      name: "remove Milvus and its data stores",
      isDone: isRestored,
      async run() {
        await site.run.confirmStop();
        await noteUnfinished(site, rollingBack);
        await recordState(site, "restoring");
        site.run.invalidateFiles();
        await removeWorkloads(site, task);
      },
    },
    { name: "restore the rollback copy", isDone: isRestored, run: () => restoreCopy(site, task) },
    {
      name: `start Milvus ${task.from}`,
      async run() {
        await noteUnfinished(site, rollingBack);
        await installFiles(site);
        await finishUpgrade(site);
      },
    },
  ];
}

/** Throws unless the copy is intact, and the cluster can be created again. It deletes none of the cluster. */
async function verifyCopy(site: Site, task: UpgradeTask): Promise<void> {
  const record = await readRecord(site);
  if (record.state === undefined) throw new Failure("there is no complete rollback copy");
  await requireCopies(site, record);
  if (!isUnfinished(site)) await refuseOutdated(site, record);

  // An interrupted rollback has deleted the workloads already.
  const isInstalled = (await listMilvus(site)).length > 0;
  if (isInstalled) await checkMilvus(site);
  if (record.state === "restored") return;

  const names = record.claims.map(({ claim }) => claim);
  await announceWorkloads(site);
  await requireUnshared(site, ...names);
  await checkRights(site, names, listDoomed(site, task));
  if (isInstalled && record.state !== "restoring") await requireSameClaims(site, task, names);
  await tryCreation(site, "the old workloads", await listRecreated(site));

  site.notes.hasTrials = true;
  for (const claim of selectClaims(record.claims, "pvc")) await verifySpare(site, claim);
  for (const claim of selectClaims(record.claims, "volumesnapshot"))
    await tryCreation(site, `PVC ${claim} from its snapshot`, [
      await describeRestoredClaim(site, claim),
    ]);
  await keepCopies(site, record);
  await deleteTrials(site, task);
}

/** Milvus has run on the old data since this copy was made or used, so it lacks rows that nobody has given up. */
async function refuseOutdated(site: Site, { state }: CopyRecord): Promise<void> {
  if (state === "copied")
    throw new Failure("the upgrade was cancelled, so its rollback copy is out of date");
  if (state === "restored" && (await findOtherImages(site)))
    throw new Failure("an earlier rollback already used this copy");
}

/** A rollback must not leave a store with some old and some new PVCs. */
async function requireSameClaims(
  site: Site,
  task: UpgradeTask,
  copied: readonly string[],
): Promise<void> {
  const claims = await listClaims(site, claimsOf(task.running));
  const newer = claims.find((claim) => !copied.includes(claim));
  if (newer !== undefined)
    throw new Failure(`PVC ${newer} is newer than the rollback copy`, [
      "First undo the migration that added it.",
    ]);
}

/** Returns the objects of the old files that the rollback deletes and creates again. */
async function listRecreated({ run, namespace, own }: Site): Promise<readonly KubeObject[]> {
  const { built } = run.session;
  const objects =
    own.installer === "helm" ? await renderObjects(built, namespace) : objectsOf(built.view.files);
  return objects.filter((object) => isWorkload(object) || object.kind === "Milvus");
}

function listDoomed({ own, namespace }: Site, { running }: UpgradeTask): readonly Reference[] {
  if (own.installer === "operator") return [`milvus/${namespace.instance}`];

  // A Job can't be updated, and the one that initializes Pulsar has the image of its version.
  const jobs =
    own.installer === "manifests"
      ? objectsOf(running.files).filter(({ kind }) => kind === "Job")
      : [];
  return [...own.milvus, ...own.stores, ...jobs.map(referTo)];
}

/** DELETES the workloads, but not their PVCs. */
async function removeWorkloads(site: Site, task: UpgradeTask): Promise<void> {
  const { running } = task;
  const isOperator = site.own.installer === "operator";
  if (isOperator) {
    // The operator uninstalls these stores with the resource. The object store is only stopped, because the operator
    // may not be able to install it again: see src/catalog/charts/silo.ts.
    const stores = entriesAt(running.root, "spec", "dependencies")
      .filter(([, node]) => get(node, "inCluster") !== undefined)
      .map(([name]) => name);
    const spec = { dependencies: setDeletionPolicies(stores, ["storage"]) };
    await patchObject(site, `milvus/${site.namespace.instance}`, {}, { spec });
  }

  for (const reference of listDoomed(site, task)) {
    if ((await findObject(site, reference)) === undefined) continue;
    site.run.print(`Deleting ${reference}.`);
    await deleteObject(site, reference);
  }

  const workloads = isOperator
    ? running.workloads.filter(({ product }) => product === "minio")
    : [];
  for (const store of ownWorkloads({ ...running, workloads }).stores)
    await stopWorkload(site, store);
}

async function restoreCopy(site: Site, task: UpgradeTask): Promise<void> {
  const record = await readRecord(site);
  await noteClaims(site);
  await requireCopies(site, record);
  site.notes.hasTrials = true;
  await stopMilvus(site);
  await awaitUnused(
    site,
    record.claims.map(({ claim }) => claim),
  );

  for (const claim of selectClaims(record.claims, "volumesnapshot"))
    await restoreSnapshot(site, claim);
  for (const claim of selectClaims(record.claims, "pvc")) await restoreClaim(site, claim);
  await requireStopped(site);
  await useUpLaterCopies(site);
  site.run.print("Restored the PVCs from the rollback copy.");

  await deleteTrials(site, task);
  const external = externalStores(task.running);
  if (external.length > 0) await site.run.ask(`Restore your own copy of ${listed(external)}`);
  await recordState(site, "restored");
}
