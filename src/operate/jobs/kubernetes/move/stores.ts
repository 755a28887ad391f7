/**
 * Replaces a store that gets other replicas or another product. Its contents go into one spare, which is named after
 * its PVCs. etcd.ts and buckets.ts fill and empty that spare.
 */

import { listed } from "../../../../base/text/lists.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import {
  referToStore,
  type StoreMove,
  type StoreWorkload,
} from "../../../scripts/kubernetes/move/stores.ts";
import { deleteObject } from "../changes.ts";
import { deletePod } from "../pods.ts";
import { findObject, requireObject, type Site } from "../site.ts";
import {
  annotateSpare,
  createSpare,
  deleteSpare,
  keepSpare,
  markVerified,
  readDisk,
  readIdentity,
  readSpareState,
  requireComplete,
} from "../spares.ts";
import { awaitWorkloads, countReplicas, requireStopped, startWorkload } from "../stopping.ts";
import { toKibibytes } from "../trials.ts";
import { createUnexpected, requireUnused, toDisk } from "./expected.ts";
import { applyObjects, selectKinds } from "./objects.ts";
import { deleteStore, deleteWorkload, listStoreClaims, namePods } from "./receivers.ts";

/** What a store still needs. With `refill`, an earlier run has deleted it, and its spare has the only copy. */
export type StoreNeed =
  { readonly kind: "none" | "refill" } | { readonly kind: "copy"; readonly old: KubeObject };

export async function readStoreNeed(site: Site, move: StoreMove): Promise<StoreNeed> {
  const { from, to } = move;
  const state = await readSpareState(site, from.claims);
  const claims = await listStoreClaims(site, to);
  if (state === "only") {
    await requireUnused(site, from.claims, claims);
    return { kind: "refill" };
  }

  const old = await findObject(site, referToStore(from));
  if (old === undefined || (isInPlace(move) && countReplicas(old) === move.replicas)) {
    if (state === "unfinished") await deleteSpare(site, from.claims);
    const store = await findObject(site, referToStore(to));
    if (store === undefined || countReplicas(store) !== move.replicas)
      throw createUnexpected(`${referToStore(from)} doesn't exist.`);
    return { kind: "none" };
  }

  // All PVCs of the new name are deleted, but only what the running store has is copied.
  const replicas = countReplicas(old);
  const expected = isInPlace(move) ? namePods(from.claims, replicas) : [];
  if (String(claims.toSorted()) !== String(expected.toSorted()))
    throw new Failure(
      `${referToStore(from)} has ${replicas} replicas, which doesn't match these PVCs: ${listed(claims)}`,
      ["Make sure that you don't need the leftover PVCs, and then delete them."],
    );

  site.run.print(
    `Migrating from ${from.name} (replicas: ${replicas}) to ${to.name} (replicas: ${move.replicas}).`,
  );
  return { kind: "copy", old };
}

/** Returns whether the new store has the workload and the PVC names of the old one. */
export function isInPlace({ from, to }: StoreMove): boolean {
  return referToStore(from) === referToStore(to);
}

export function nameFirstClaim({ kind, claims }: StoreWorkload): string {
  return kind === "statefulset" ? `${claims}-0` : claims;
}

/** Returns the KiB of each of the old store's PVCs. */
export async function readOldSize(site: Site, { from }: StoreMove): Promise<number> {
  return toKibibytes(readDisk(await requireObject(site, `pvc/${nameFirstClaim(from)}`)).size);
}

export function createStoreSpare(site: Site, move: StoreMove, size: string): Promise<void> {
  const disk = { ...toDisk(move.disk), accessModes: ["ReadWriteOnce"], size };
  return createSpare(site, move.from.claims, disk);
}

/** Starts the store if a procedure has stopped it, and waits until it's ready. */
export async function startStore(site: Site, store: StoreWorkload): Promise<void> {
  const reference = referToStore(store);
  await startWorkload(site, reference);
  await awaitWorkloads(site, [await requireObject(site, reference)], site.settings.waitSeconds);
}

/** Notes that the spare has all data of the old store, which must have stopped. */
export async function markStoreCopied(site: Site, { from }: StoreMove): Promise<void> {
  const claims = await listStoreClaims(site, from);
  const sources = [referToStore(from), ...claims.map((claim) => `pvc/${claim}`)];
  await markVerified(site, from.claims, sources, await readIdentity(site, sources));
}

/** DELETES the old store, to make room for the new one. If the new PVCs have other names, the old ones stay. */
export async function removeStore(
  site: Site,
  move: StoreMove,
  objects: readonly KubeObject[],
): Promise<void> {
  const { from, to } = move;
  await annotateSpare(site, from.claims, { "milvusc/milvus": site.notes.stopped ?? "" });
  await deletePod(site);
  await requireStopped(site);
  await requireComplete(site, from.claims);

  await site.lock.update({ final: "yes" });
  if (!isInPlace(move)) await deleteWorkload(site, from);
  await deleteStore(site, to);

  if (site.own.installer === "manifests")
    await applyObjects(site, selectKinds(objects, "ServiceAccount", "Service", "NetworkPolicy"));
}

/** Creates the new store from its objects, and waits until it's ready. */
export async function createStore(
  site: Site,
  { to }: StoreMove,
  objects: readonly KubeObject[],
): Promise<void> {
  const asHelm = site.own.installer === "helm" ? ["--server-side", "--field-manager=helm"] : [];
  await applyObjects(site, objects, ...asHelm);
  await startStore(site, to);
}

/** The data check forgets the number of replicas. It still compares the markers, which were copied with the store. */
export async function finishStore(site: Site, { from }: StoreMove): Promise<void> {
  await requireStopped(site);
  await deleteObject(site, "configmap/data-check");
  await keepSpare(site, from.claims);
}
