/** Gives PVCs another size or storage class. A PVC keeps its name, so it's copied to its spare and back. */

import type { Pvc } from "../../../../review/changes/procedures/pvcs.ts";
import { type Disk, withDisks } from "../../../apply/kubernetes/disks/requests.ts";
import { referTo } from "../../../apply/kubernetes/removal.ts";
import { type KubeObject, kubeObject } from "../../../cluster/kubernetes/objects.ts";
import { parsed } from "../../../cluster/output.ts";
import { Failure } from "../../../cluster/tools.ts";
import { createObject, deleteObject, handBack } from "../changes.ts";
import { findObject, type Site } from "../site.ts";
import {
  annotateSpare,
  deleteSpare,
  describeClaim,
  keepSpare,
  listClaims,
  nameSpare,
  readDisk,
  readSpareState,
  restoreClaim,
  saveClaim,
} from "../spares.ts";
import { stopStores } from "../stopping.ts";
import { prepareSpare } from "../trials.ts";
import { findClaimTemplate, isSameDisk, requireUnused, toDisk } from "./expected.ts";

/** One PVC that this run replaces. */
export interface ClaimMove {
  readonly name: string;
  /** Without a class, the new PVC gets that of its spare. */
  readonly disk: Disk;
  /** The PVC now and afterwards, for the quotas. Undefined if an earlier run has already deleted the original. */
  readonly exchange?: { readonly old: KubeObject; readonly now: KubeObject };
}

/** Returns the PVCs of that name that have another size or class than the files. Each gets a spare, which is tried. */
export async function prepareClaims(site: Site, pvc: Pvc): Promise<readonly ClaimMove[]> {
  const moves: ClaimMove[] = [];
  for (const name of await listClaims(site, [pvc.name])) {
    const move = await prepareClaim(site, name, pvc);
    if (move) moves.push(move);
  }
  return moves;
}

async function prepareClaim(site: Site, name: string, pvc: Pvc): Promise<ClaimMove | undefined> {
  const disk = toDisk(pvc.after);
  const state = await readSpareState(site, name);
  if (state === "only") {
    await requireUnused(site, name, [name]);
    return { name, disk };
  }

  const claim = await findObject(site, `pvc/${name}`);
  if (claim === undefined) return undefined;

  const old = readDisk(claim);
  const storageClass = disk.storageClass ?? (await chooseClass(site, pvc, claim));
  const wanted = { ...old, size: disk.size, storageClass };
  if (isSameDisk(old, wanted)) {
    if (state === "unfinished") await deleteSpare(site, name);
    return undefined;
  }

  const describe = (one: Disk): string => `${one.size} (class ${one.storageClass ?? "none"})`;
  site.run.print(`PVC ${name} will change from ${describe(old)} to ${describe(wanted)}.`);
  await prepareSpare(site, name, 2, wanted);
  return { name, disk, exchange: { old: claim, now: describeClaim(`${name}-trial`, wanted) } };
}

/** If the files name no class, a PVC keeps its own. But if the old files named one, it gets the default class. */
async function chooseClass(site: Site, pvc: Pvc, claim: KubeObject): Promise<string | undefined> {
  const disk = readDisk(claim);
  if (!(await findClaimTemplate(site, pvc.name))?.storageClass) return disk.storageClass;

  const wanted = { ...disk, ...toDisk(pvc.after) };
  const trial = site.namespace.withLabels(describeClaim(`${claim.metadata.name}-trial`, wanted));
  return readDisk(await createObject(site, trial, "--dry-run=server")).storageClass;
}

/** Copies the PVC to its spare, DELETES it, creates it anew, and copies the data back. Milvus must have stopped. */
export async function moveClaim(site: Site, { name, disk }: ClaimMove): Promise<void> {
  const state = await readSpareState(site, name);
  await stopStores(site, [name]);

  if (state === "unfinished") await saveClaim(site, name);
  else if (state === "only")
    await annotateSpare(site, name, { "milvusc/milvus": site.notes.stopped ?? "" });
  else throw new Failure(`someone has changed or deleted PVC ${nameSpare(site, name)}`);

  await restoreClaim(site, name, disk.storageClass ? disk : { size: disk.size });
  await keepSpare(site, name);
}

/** Returns the live StatefulSet that creates these PVCs, with the disk of the files. Undefined if it has that. */
export async function planTemplate(site: Site, pvc: Pvc): Promise<KubeObject | undefined> {
  const disk = toDisk(pvc.after);
  const template = await findClaimTemplate(site, pvc.name);
  if (template === undefined || isSameDisk(template, disk)) return undefined;

  const { status: _, ...owner } = template.owner;
  const { resourceVersion: __, ...metadata } = owner.metadata;
  return withDisks({ ...owner, metadata }, (name) => (name === pvc.name ? disk : undefined));
}

/**
 * A StatefulSet can't change the template of its PVCs, so it's created anew. That isn't left to the installation,
 * because the operator fails for good if the StatefulSet of etcd is missing.
 */
export async function replaceTemplate(site: Site, pvc: Pvc): Promise<void> {
  const statefulSet = await planTemplate(site, pvc);
  if (statefulSet === undefined) return;

  await site.lock.update({ statefulset: JSON.stringify(statefulSet) });
  await finishTemplate(site);
}

/** Creates the StatefulSet that `replaceTemplate` has put into the lock, if any. Its pods and PVCs stay. */
export async function finishTemplate(site: Site): Promise<void> {
  const manifest = site.lock.data.statefulset;
  if (!manifest) return;

  const statefulSet = kubeObject.safeParse(parsed(manifest)).data;
  if (statefulSet?.kind !== "StatefulSet")
    throw new Failure(`the key "statefulset" in the cluster's lock is damaged`);

  await deleteObject(site, referTo(statefulSet), { propagation: "Orphan" });
  await createObject(site, statefulSet);
  await handBack(site, referTo(statefulSet));
  await site.lock.update({ statefulset: "" });
}
