/** Checks that the cluster is the one that the old files describe, or one that this migration has left half done. */

import { listed } from "../../../../base/text/lists.ts";
import { familyOf } from "../../../../catalog/products.ts";
import type { Comparison } from "../../../../review/changes/pair.ts";
import { keptPvcs } from "../../../../review/changes/procedures/pvcs.ts";
import type { Mount } from "../../../../view/view.ts";
import { type Disk, listTemplates, readDisk } from "../../../apply/kubernetes/disks/requests.ts";
import type { KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { Failure } from "../../../cluster/tools.ts";
import { listReplacedClaims, type PlannedCopies } from "../../../scripts/kubernetes/move/copies.ts";
import { Unsuited } from "../../runner.ts";
import { findObject, type Site } from "../site.ts";
import { findSpare, listSpares, nameSpare, readSpareState } from "../spares.ts";
import { countReplicas, readGeneration } from "../stopping.ts";
import { toKibibytes } from "../trials.ts";
import { findOtherImages, findOwners, readTag } from "../workloads.ts";

export function createUnexpected(difference: string): Failure {
  return new Unsuited("the cluster isn't in the state that this migration starts from", [
    difference,
    "If this checkout is older than the cluster, update it and try again.",
    "If an earlier change was built but never applied, revert the later change and migrate.",
    "After that, make the later change again.",
  ]);
}

/** Returns the disk that the files ask for. */
export function toDisk({ size, storageClass }: Mount): Disk {
  return { size: size?.text ?? "", storageClass: storageClass?.text || undefined };
}

export function isSameDisk(disk: Disk, other: Disk): boolean {
  return (
    toKibibytes(disk.size) === toKibibytes(other.size) &&
    (disk.storageClass || undefined) === (other.storageClass || undefined)
  );
}

/** Returns the template of the PVCs NAME-N with its StatefulSet, if one of the cluster's creates them. */
export async function findClaimTemplate(
  site: Site,
  name: string,
): Promise<(Disk & { readonly owner: KubeObject }) | undefined> {
  const owners = await findOwners(site, `${name}-0`);
  return owners
    .flatMap(({ object }) => listTemplates(object))
    .find((template) => template.name === name);
}

/** The files may have been built, but not applied. A migration must not be an upgrade too. */
export async function checkVersion(site: Site): Promise<void> {
  const images = await findOtherImages(site);
  if (images === undefined) return;

  const wanted = readTag(site.own.image);
  throw new Unsuited(
    `the generated files have ${wanted}, but Milvus in ${site.namespace.subject} runs ${listed(images)}`,
    ["Check that this is the right cluster, or migrate the data with the version that is running."],
  );
}

/** Throws unless each store has the replicas and the disks of the old files or of the new ones. */
export async function checkStores(
  site: Site,
  comparison: Comparison,
  { stores, pvcs, comparesWithCluster }: PlannedCopies,
): Promise<void> {
  if (!comparesWithCluster || stores.length === 0)
    for (const { before, after } of [...comparison.changedStores, ...comparison.kept]) {
      const name = before.disks[0]?.source.text;
      if (name !== undefined && ["etcd", "minio"].includes(familyOf(before.product)))
        await expectReplicas(site, name, before.members, after.members);
    }
  if (comparesWithCluster) return;

  const replaced = listReplacedClaims(comparison);
  for (const { name, before, after } of keptPvcs(comparison)) {
    if (replaced.includes(name)) continue;
    const changes = pvcs.some((pvc) => pvc.name === name);
    await expectDisk(site, name, toDisk(before), toDisk(changes ? after : before));
  }
}

async function expectReplicas(site: Site, name: string, old: number, now: number): Promise<void> {
  const [owner] = await findOwners(site, `${name}-0`);
  const replicas = owner ? countReplicas(owner.object) : 0;
  if (owner && ![0, old, now].includes(replicas))
    throw createUnexpected(`${owner.reference} has ${replicas} replicas, not ${old}.`);
}

async function expectDisk(site: Site, name: string, old: Disk, now: Disk): Promise<void> {
  const template = await findClaimTemplate(site, name);
  if (template === undefined && (await findOwners(site, name)).length === 0)
    throw createUnexpected(`Nothing mounts PVC ${name}.`);

  const disk = template ?? readDisk(await findObject(site, `pvc/${name}`));
  if (disk === undefined) return;

  // Kubernetes writes the default class into a PVC, but not into a template.
  const defaultClass = template ? undefined : disk.storageClass;
  const matches = ({ size, storageClass = defaultClass }: Disk): boolean =>
    isSameDisk(disk, { size, storageClass });
  if (matches(old) || matches(now)) return;

  const describe = ({ size, storageClass }: Disk): string =>
    `${size} (${storageClass || "the default class"})`;
  throw createUnexpected(`PVC ${name} is ${describe(disk)}, but ${describe(old)} was expected.`);
}

/** An unfinished migration may have begun with another change. `handled` names the spares that this run empties. */
export async function requireCovered(site: Site, handled: readonly string[]): Promise<void> {
  for (const name of await listSpares(site, true))
    if (!handled.includes(name) && (await readSpareState(site, name)) === "only")
      throw new Unsuited(
        `PVC ${nameSpare(site, name)} has the only copy of the data from ${name}, and this change doesn't migrate it`,
      );
}

/**
 * The spare of `name` has the only copy, so these PVCs will be deleted. This throws if Milvus has run on them, because
 * only the user can tell whether they have newer rows.
 */
export async function requireUnused(
  site: Site,
  name: string,
  claims: readonly string[],
): Promise<void> {
  const { namespace } = site;
  const noted = (await findSpare(site, name))?.metadata.annotations?.["milvusc/milvus"];
  if (noted === (await readGeneration(site))) return;

  const used = (await namespace.list("persistentvolumeclaims"))
    .filter(({ metadata }) => claims.includes(metadata.name) && !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name);
  if (used.length === 0) return;

  const spare = nameSpare(site, name);
  const advise = (...words: readonly string[]): string =>
    `  ${namespace.advice(namespace.kubectl(...words))}`;
  throw new Failure(`Milvus was started while PVC ${name} was being replaced`, [
    `PVC ${spare} has the earlier data. If Milvus has all of its rows, keep the current data:`,
    advise("annotate", "--overwrite", "pvc", spare, "milvusc/state=kept"),
    "If it doesn't, DELETE what was written since then:",
    advise("delete", "--wait=false", "pvc", ...used),
    "Then run this command again.",
  ]);
}
