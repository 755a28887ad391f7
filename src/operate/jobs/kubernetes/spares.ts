/**
 * Copies a PVC into its spare, which is named PVC-suffix, and back. The spare's annotations say how far that has got.
 * Where a function takes a `name`, that is the name of the spare without the suffix.
 */

import { fieldsOf } from "../../../base/fields.ts";
import type { KubeObject } from "../../cluster/kubernetes/objects.ts";
import { Failure } from "../../cluster/tools.ts";
import { type Annotations, createObject, deleteObject, handBack, patchObject } from "./changes.ts";
import { deletePod, hasUser, type PodSettings, runPod } from "./pods.ts";
import { findObject, type Reference, requireObject, type Site } from "./site.ts";
import {
  type ClaimMetadata,
  parseClaimMetadata,
  parsePodSettings,
  printClaimMetadata,
  readClaimMetadata,
} from "./spare-notes.ts";
import { requireStopped } from "./stopping.ts";
import { isOwn, listWorkloads, mountsClaim } from "./workloads.ts";

export type SpareState =
  | "none"
  /** Another PVC has its name. */
  | "foreign"
  /** The copy isn't complete. */
  | "unfinished"
  /** The copy is complete, and the original exists. A new run copies it again. */
  | "verified"
  /** The copy is complete, and the original is gone. */
  | "only"
  /** No procedure replaces the copy. The user deletes it. */
  | "kept";

export interface Disk {
  readonly accessModes: unknown;
  readonly size: string;
  /** Without one, a new PVC gets the default class. */
  readonly storageClass: string | undefined;
}

export const stateKey = "milvusc/state";

export function nameSpare({ suffix }: Site, name: string): string {
  return `${name}-${suffix}`;
}

/** The labels of the spares and snapshots. A clone has them too, so a name must also be that of a copy. */
export function labelCopies({ suffix, namespace }: Site): Readonly<Record<string, string>> {
  return { "milvusc/spare": suffix, "milvusc/instance": namespace.instance };
}

export function selectCopies({ suffix, namespace }: Site): string {
  return `--selector=milvusc/spare=${suffix},milvusc/instance=${namespace.instance}`;
}

export function readDisk({ spec }: KubeObject): Disk {
  return {
    accessModes: spec?.accessModes,
    size: String(fieldsOf(fieldsOf(spec?.resources).requests).storage),
    storageClass: spec?.storageClassName ? String(spec.storageClassName) : undefined,
  };
}

export function describeClaim(
  name: string,
  disk: Disk,
  metadata?: Partial<ClaimMetadata>,
): KubeObject {
  return {
    apiVersion: "v1",
    kind: "PersistentVolumeClaim",
    metadata: { name, ...metadata },
    spec: {
      accessModes: disk.accessModes,
      resources: { requests: { storage: disk.size } },
      storageClassName: disk.storageClass || undefined,
    },
  };
}

export function findSpare(site: Site, name: string): Promise<KubeObject | undefined> {
  return findObject(site, `pvc/${nameSpare(site, name)}`);
}

export function annotateSpare(site: Site, name: string, annotations: Annotations): Promise<void> {
  return patchObject(site, `pvc/${nameSpare(site, name)}`, annotations);
}

/** Returns the settings with which the trial of this spare has worked. */
export async function readSpareSettings(site: Site, name: string): Promise<PodSettings> {
  return parsePodSettings(await requireObject(site, `pvc/${nameSpare(site, name)}`));
}

export async function readSpareState(site: Site, name: string): Promise<SpareState> {
  const spare = await findSpare(site, name);
  if (spare === undefined) return "none";

  const { labels = {}, annotations = {} } = spare.metadata;
  const state = annotations[stateKey];
  if (labels["milvusc/spare"] !== site.suffix) return "foreign";
  if (!state) return "unfinished";
  if (state !== "verified") return state === "kept" ? "kept" : "foreign";

  const now = await readIdentity(site, annotations["milvusc/sources"]?.split(" ") ?? []);
  return now.trim() === annotations["milvusc/identity"]?.trim() ? "verified" : "only";
}

/** Returns a text that changes when one of the objects is deleted. */
export async function readIdentity(site: Site, sources: readonly Reference[]): Promise<string> {
  const [first, ...others] = sources;
  const objects = first ? await site.namespace.list(first, ...others, "--ignore-not-found") : [];
  const uids = objects.map(({ metadata }) => metadata.uid);
  const times = objects.flatMap(({ metadata }) => metadata.deletionTimestamp ?? []);
  return `${uids.join(" ")} ${times.join(" ")}`;
}

/** Returns the PVCs with such a name, or NAME-N of a StatefulSet. It's enough if only the spare is left. */
export async function listClaims(site: Site, names: readonly string[]): Promise<readonly string[]> {
  const { namespace, suffix } = site;
  const workloads = (await listWorkloads(site)).filter(isOwn);
  const live = (await namespace.list("persistentvolumeclaims")).map(({ metadata: { name } }) =>
    name.endsWith(`-${suffix}`) ? name.slice(0, -suffix.length - 1) : name,
  );
  const all = [...new Set(live)].sort();

  return names.flatMap((name) => {
    const isNumbered = workloads.some((workload) => mountsClaim(workload, `${name}-0`));
    const found = all.filter((claim) =>
      isNumbered ? claim !== name && claim.replace(/-\d+$/, "") === name : claim === name,
    );
    if (found.length === 0)
      throw new Failure(`there is no PVC ${name}${isNumbered ? "-0" : ""} in ${namespace.subject}`);
    return found;
  });
}

/** Returns the names of the spares. With `isComplete`, only of those that have a complete copy. */
export async function listSpares(site: Site, isComplete = false): Promise<readonly string[]> {
  const end = `-${site.suffix}`;
  return (await site.namespace.list("persistentvolumeclaims", selectCopies(site)))
    .filter(({ metadata }) => metadata.name.endsWith(end))
    .filter(({ metadata }) => !isComplete || metadata.annotations?.[stateKey])
    .map(({ metadata }) => metadata.name.slice(0, -end.length));
}

/** Creates an empty spare. It replaces an unfinished or outdated one. */
export async function createSpare(site: Site, name: string, disk: Disk): Promise<void> {
  await deleteSpare(site, name);
  const spare = describeClaim(nameSpare(site, name), disk, { labels: labelCopies(site) });
  await createObject(site, site.namespace.withLabels(spare));
}

/** Throws unless the spare may be deleted. */
export async function requireReplaceable(site: Site, name: string): Promise<void> {
  const { namespace } = site;
  const spare = nameSpare(site, name);
  const state = await readSpareState(site, name);
  if (state === "only")
    throw new Failure(`PVC ${spare} contains the only copy of its data`, [
      "Finish the upgrade or migration that created it.",
    ]);
  if (state === "kept")
    throw new Failure(`PVC ${spare} contains a copy from an earlier run`, [
      "Count your rows. Then, to DELETE that copy, run:",
      `  ${namespace.advice(namespace.kubectl("delete", "pvc", spare))}`,
    ]);
  if (state === "foreign")
    throw new Failure(
      `milvusc needs to create PVC ${spare}, but an unrelated PVC already has that name`,
    );
}

/** DELETES the spare, unless it may have the only copy of its data. */
export async function deleteSpare(site: Site, name: string): Promise<void> {
  const spare = await findSpare(site, name);
  if (spare === undefined) return;

  await requireReplaceable(site, name);
  await deletePod(site);
  await deleteObject(site, `pvc/${spare.metadata.name}`, { uid: spare.metadata.uid });
}

/** DELETES the pod that copies, and the spares in these states. */
export async function deleteSpares(site: Site, ...states: readonly SpareState[]): Promise<void> {
  await deletePod(site);
  for (const name of await listSpares(site))
    if (states.includes(await readSpareState(site, name))) await deleteSpare(site, name);
}

/** Copies a PVC into its empty spare. Milvus and the store must have stopped. */
export async function saveClaim(site: Site, name: string): Promise<void> {
  const sources = [`pvc/${name}`];
  const metadata = readClaimMetadata(await requireObject(site, `pvc/${name}`));
  await annotateSpare(site, name, { "milvusc/metadata": printClaimMetadata(metadata) });
  const identity = await readIdentity(site, sources);
  await copyClaim(site, name, name, nameSpare(site, name));
  await markVerified(site, name, sources, identity);
}

/** Notes that the spare has all data of these objects. */
export function markVerified(
  site: Site,
  name: string,
  sources: readonly Reference[],
  identity: string,
): Promise<void> {
  return annotateSpare(site, name, {
    [stateKey]: "verified",
    "milvusc/sources": sources.join(" "),
    "milvusc/identity": identity,
    "milvusc/milvus": site.notes.stopped ?? "",
  });
}

export function keepSpare(site: Site, name: string): Promise<void> {
  return annotateSpare(site, name, { [stateKey]: "kept" });
}

/** Copies one PVC to another, of which one is the spare, and notes the listing of the files on the spare. */
export async function copyClaim(site: Site, name: string, from: string, to: string): Promise<void> {
  site.run.print(`Copying PVC ${from} to ${to}.`);
  const settings = await readSpareSettings(site, name);
  const task = hasUser(settings) ? "copy as-store" : "copy";
  const listing = await runPod(site, settings, { task, from, to }, [from, to]);
  await requireListing(site, name, listing);
  await annotateSpare(site, name, { "milvusc/listing": listing });
}

/** Compares a listing with that of the first copy, which milvusc 0.7 noted with the whole log. */
async function requireListing(site: Site, name: string, listing: string): Promise<void> {
  if (listing === "")
    throw new Failure(`couldn't verify the copy of ${name}, because the pod's log has no checksum`);

  const expected = (await findSpare(site, name))?.metadata.annotations?.["milvusc/listing"];
  if (expected && !expected.split("\n").includes(listing))
    throw new Failure(
      `the files in PVC ${nameSpare(site, name)} have changed since they were verified`,
    );
}

/** Returns the spare. Throws unless it has a complete copy, and isn't being deleted. */
export async function requireComplete(site: Site, name: string): Promise<KubeObject> {
  const spare = await findSpare(site, name);
  const state = spare?.metadata.annotations?.[stateKey];
  if (spare && !spare.metadata.deletionTimestamp && (state === "verified" || state === "kept"))
    return spare;
  throw new Failure(`there is no complete copy of PVC ${name} in ${site.namespace.subject}`);
}

/** Throws unless the spare is complete, and still has all its files. */
export async function verifySpare(site: Site, name: string): Promise<void> {
  const spare = await requireComplete(site, name);
  const task = { task: "listing /from", from: spare.metadata.name };
  await requireListing(site, name, await runPod(site, parsePodSettings(spare), task));
}

/** Notes the PVCs that this run is about to check. `deleteCheckedClaim` deletes no other. */
export async function noteClaims(site: Site): Promise<void> {
  const claims = await site.namespace.list("persistentvolumeclaims");
  site.notes.claims = new Map(claims.map(({ metadata }) => [metadata.name, metadata.uid]));
}

/** DELETES a PVC with the data of a store. The caller has made sure that there is a complete copy. */
export async function deleteCheckedClaim(site: Site, name: string): Promise<void> {
  site.run.print(`Deleting PVC ${name}.`);
  await deleteObject(site, `pvc/${name}`, { uid: site.notes.claims.get(name) ?? "none" });
}

/** DELETES the PVC, creates it anew, and fills it from its spare. It gets the spare's size and class, or these. */
export async function restoreClaim(
  site: Site,
  name: string,
  disk: Partial<Disk> = {},
): Promise<void> {
  await deletePod(site);
  await requireStopped(site, name);
  const spare = await requireComplete(site, name);
  const claim = describeClaim(name, { ...readDisk(spare), ...disk }, parseClaimMetadata(spare));

  await deleteCheckedClaim(site, name);
  await createObject(site, claim);
  await handBack(site, `pvc/${name}`);
  await copyClaim(site, name, spare.metadata.name, name);
}
