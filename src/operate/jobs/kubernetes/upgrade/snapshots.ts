/** Copies a PVC with a volume snapshot, which is named PVC-suffix. Its annotation has the manifest of the PVC. */

import { fieldsOf } from "../../../../base/fields.ts";
import { type KubeObject, kubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure, failureOf } from "../../../cluster/tools.ts";
import { createObject, deleteObject, handBack } from "../changes.ts";
import { findObject, requireObject, type Site, waitUntil } from "../site.ts";
import { parseNote, readClaimMetadata } from "../spare-notes.ts";
import { deleteCheckedClaim, labelCopies, nameSpare, readDisk, selectCopies } from "../spares.ts";
import { hourSeconds, requireStopped } from "../stopping.ts";
import { toKibibytes } from "../trials.ts";

const group = "snapshot.storage.k8s.io";
const resource = `volumesnapshots.${group}`;
const purposeLabel = "milvusc/purpose";
export const manifestKey = "milvusc/pvc";

/** Returns whether Kubernetes knows snapshots, and the user may list them. Any other answer throws. */
async function hasSnapshots({ namespace }: Site): Promise<boolean> {
  const command = namespace.kubectl("get", resource, "--output=name");
  const ended = await namespace.tools.attempt(command);
  if (ended.status === 0) return true;
  if (/doesn't have a resource type|\((?:NotFound|Forbidden)\)/.test(ended.errors)) return false;
  throw failureOf(command, ended);
}

/** Returns the snapshots with the labels of this upgrade. A clone has them too. */
export async function listSnapshots(site: Site): Promise<readonly KubeObject[]> {
  return (await hasSnapshots(site)) ? await site.namespace.list(resource, selectCopies(site)) : [];
}

export async function findSnapshot(site: Site, claim: string): Promise<KubeObject | undefined> {
  if (!(await hasSnapshots(site))) return undefined;
  return await findObject(site, `volumesnapshot/${nameSpare(site, claim)}`);
}

/** DELETES a snapshot. */
export function deleteSnapshot(site: Site, { metadata: { name, uid } }: KubeObject): Promise<void> {
  return deleteObject(site, `volumesnapshot/${name}`, { uid });
}

/** DELETES the trial snapshots of the PVCs that `isOwnClaim` accepts. */
export async function deleteTrialSnapshots(
  site: Site,
  isOwnClaim: (name: string) => boolean,
): Promise<void> {
  for (const snapshot of await listSnapshots(site)) {
    const { metadata } = snapshot;
    const [, claim] = /^(.+)-trial-$/.exec(String(fieldsOf(metadata).generateName)) ?? [];
    if (metadata.labels?.[purposeLabel] === "trial" && claim !== undefined && isOwnClaim(claim))
      await deleteSnapshot(site, snapshot);
  }
}

/** Returns why the PVC can't get a snapshot, or undefined if a trial has worked. */
export async function findSnapshotObstacle(
  site: Site,
  claim: KubeObject,
): Promise<string | undefined> {
  const { namespace, settings, own } = site;
  if (!settings.usesSnapshots) return "SNAPSHOTS is 0";
  if (!(await hasSnapshots(site))) return "volume snapshots aren't available to you";
  // It sets the whole spec of this PVC at each round, and Kubernetes refuses that once the PVC has a data source.
  if (own.installer === "operator" && claim.metadata.name === `${namespace.instance}-data`)
    return "the operator can't manage a PVC that was restored from a snapshot";

  // There is no snapshot yet on which a dry run could try these.
  for (const verb of ["create", "patch", "delete"]) {
    const { status } = await namespace.tools.attempt(
      namespace.kubectl("auth", "can-i", "--quiet", verb, resource),
    );
    if (status !== 0) return `you don't have permission to ${verb} volume snapshots`;
  }
  const choice = await chooseClass(site, claim);
  if (choice === undefined)
    return "its driver has no VolumeSnapshotClass, or has several but no default";
  return await trySnapshot(site, claim, choice);
}

interface ClassChoice {
  /** Undefined leaves the choice to Kubernetes. */
  readonly name: string | undefined;
}

/** Returns the default or only class of the PVC's driver, if there is one. */
async function chooseClass(
  { namespace }: Site,
  claim: KubeObject,
): Promise<ClassChoice | undefined> {
  const { objects, forbidden } = await namespace.tryList(`volumesnapshotclasses.${group}`);
  if (forbidden.length > 0) return { name: undefined };

  const driver = claim.metadata.annotations?.["volume.kubernetes.io/storage-provisioner"];
  const classes = objects.filter((object) => fieldsOf(object).driver === driver);
  const chosen =
    classes.find(
      ({ metadata }) =>
        metadata.annotations?.["snapshot.storage.kubernetes.io/is-default-class"] === "true",
    ) ?? (classes.length === 1 ? classes[0] : undefined);
  return chosen && { name: chosen.metadata.name };
}

/** The trial stays until the real snapshot is ready, because most drivers then copy only what has changed. */
async function trySnapshot(
  site: Site,
  claim: KubeObject,
  choice: ClassChoice,
): Promise<string | undefined> {
  const { machine } = site.namespace.tools.environment;
  const { waitSeconds } = site.settings;
  let trial: KubeObject;
  try {
    trial = await createSnapshot(site, claim, choice, "trial", {
      generateName: `${claim.metadata.name}-trial-`,
    });
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    await site.lock.check();
    return "Kubernetes rejected a test snapshot";
  }

  const { name } = trial.metadata;
  const deadline = machine.now() + waitSeconds;
  let obstacle: string | undefined;
  await waitUntil(site, async () => {
    const { status } = await requireObject(site, `volumesnapshot/${name}`);
    if (status?.creationTime) return true;

    const message = String(fieldsOf(status?.error).message ?? "");
    // The controller tries again after a conflict.
    if (message && !message.includes("the object has been modified"))
      obstacle = `a test snapshot failed: ${message}`;
    else if (machine.now() >= deadline)
      obstacle = `a test snapshot didn't start within ${waitSeconds} seconds`;
    return obstacle !== undefined;
  });
  if (obstacle !== undefined) return obstacle;

  const needed = (await awaitSnapshot(site, name)).status?.restoreSize;
  const { size } = readDisk(claim);
  return toKibibytes(needed) > toKibibytes(size)
    ? `its snapshot needs ${needed}, but the PVC only requests ${size}`
    : undefined;
}

function createSnapshot(
  site: Site,
  claim: KubeObject,
  choice: ClassChoice | undefined,
  purpose: "trial" | "copy",
  metadata: object,
): Promise<KubeObject> {
  const labelled = site.namespace.withLabels({
    apiVersion: `${group}/v1`,
    kind: "VolumeSnapshot",
    metadata: { name: "", labels: { ...labelCopies(site), [purposeLabel]: purpose } },
  });
  return createObject(site, {
    ...labelled,
    metadata: { labels: labelled.metadata.labels, ...metadata },
    spec: {
      source: { persistentVolumeClaimName: claim.metadata.name },
      volumeSnapshotClassName: choice?.name,
    },
  });
}

/** Returns the snapshot once it can be restored. */
export async function awaitSnapshot(site: Site, name: string): Promise<KubeObject> {
  const reference = `volumesnapshot/${name}`;
  await waitUntil(
    site,
    async () => (await requireObject(site, reference)).status?.readyToUse === true,
    {
      seconds: hourSeconds,
      onTimeout: () => new Failure(`snapshot ${name} wasn't ready within an hour`),
    },
  );
  return await requireObject(site, reference);
}

/** Begins the snapshot. The store must have stopped, because not each store has all its writes on the disk before. */
export async function saveSnapshot(site: Site, name: string): Promise<void> {
  const claim = await requireObject(site, `pvc/${name}`);
  const { accessModes, resources, storageClassName } = claim.spec ?? {};
  const dataSource = { apiGroup: group, kind: "VolumeSnapshot", name: nameSpare(site, name) };
  const restored = {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name, ...readClaimMetadata(claim) },
    spec: { accessModes, resources, storageClassName, dataSource },
  };
  await createSnapshot(site, claim, await chooseClass(site, claim), "copy", {
    name: dataSource.name,
    annotations: { [manifestKey]: JSON.stringify(restored) },
  });
}

/** Returns the PVC that restores the snapshot. Throws unless the snapshot is ready. */
export async function describeRestoredClaim(site: Site, claim: string): Promise<KubeObject> {
  const name = nameSpare(site, claim);
  const snapshot = await findObject(site, `volumesnapshot/${name}`);
  if (snapshot?.status?.readyToUse !== true || snapshot.metadata.deletionTimestamp)
    throw new Failure(`snapshot ${name} isn't ready`);

  const restored = kubeObject.safeParse(parseNote(snapshot, manifestKey)).data;
  if (restored?.metadata.name !== claim)
    throw new Failure(
      `the annotation ${manifestKey} of snapshot ${name} doesn't describe PVC ${claim}`,
    );
  return restored;
}

/** DELETES the PVC, and creates it anew from its snapshot. */
export async function restoreSnapshot(site: Site, claim: string): Promise<void> {
  const restored = await describeRestoredClaim(site, claim);
  await requireStopped(site, claim);
  await deleteCheckedClaim(site, claim);
  await createObject(site, restored);
  await handBack(site, `pvc/${claim}`);
}
