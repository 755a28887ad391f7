/** Finds data that a store should have, and has not. Milvus deletes the objects that its metadata does not name. */

import { once } from "../../../base/text/once.ts";
import { isLikeMinio } from "../../../catalog/products.ts";
import { checksData } from "../../../review/changes/pair.ts";
import { placeOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import type { Disk, Store } from "../../../view/view.ts";
import { absolutePath } from "../../cluster/docker/running-view.ts";
import type { Etcd, MachineFacts } from "../../cluster/observations/observations.ts";
import { type SkippedCheck, skipped, subject } from "../../cluster/observations/skipped-checks.ts";
import {
  isCoordinator,
  type Member,
  milvusOf,
  type System,
  storeOf,
  wasStopped,
} from "../../cluster/system.ts";
import { currentVerdictsOf } from "./data-check.ts";

export interface MissingFolder {
  readonly store: Store;
  readonly disk: Disk;
  readonly path: string;
  /** Otherwise it exists, and has no files. */
  readonly isGone: boolean;
}

type Folder = NonNullable<MachineFacts["folders"]>[number];

/** The data folders that are gone or empty, although the cluster has run. */
export const missingFoldersOf = once((system: System): readonly MissingFolder[] => {
  const { running, file, files, machine, members } = system;
  const folderAt = (path: string): Folder | undefined =>
    machine?.folders?.find((one) => one.path === path);
  const mountOf = ({ kind, source }: Disk): Folder | undefined =>
    kind === "folder"
      ? folderAt(absolutePath(currentText(source), files?.folder ?? ""))
      : undefined;
  // An embedded etcd has its data in a folder below the mount.
  const folderOf = (disk: Disk): Folder | undefined => {
    const mount = mountOf(disk);
    return (mount?.owner && folderAt(`${mount.path}/${disk.below}`)) || mount;
  };
  const stores = (running?.mode ? running : file)?.stores ?? [];
  const hasObjects = stores.some(
    ({ kind, disks }) =>
      kind === "objects" && disks.some((one) => folderOf(placeOf(one))?.hasFiles),
  );
  return stores.flatMap((store) => {
    const missing = store.disks.map(placeOf).flatMap((disk) => {
      const folder = folderOf(disk);
      if (folder === undefined) return [];
      const own = members.filter(({ service }) => service === disk.workload);
      const isGone = folder.owner === undefined;
      // The engine creates a folder when its container first starts, and etcd then writes to it at once.
      const isMissing =
        (isGone &&
          folder === mountOf(disk) &&
          own.some(({ startedAt }) => startedAt !== undefined)) ||
        (store.kind === "metadata" && hasObjects && (isGone || folder.hasFiles === false));
      return isMissing ? { store, disk, path: folder.path, isGone } : [];
    });
    // The other members of a store still have its data.
    return store.members > 1 && missing.length * 2 < store.disks.length ? [] : missing;
  });
});

/** The volume of etcd, if it is gone with its container, while the object store has its own. */
export function missingVolumeOf({ file, machine, members }: System): Disk | undefined {
  const exists = ({ kind, source, hasDevice }: Disk): boolean | undefined =>
    kind === "volume" && !hasDevice ? machine?.volumes?.[currentText(source)] : undefined;
  const { disks = [] } = storeOf(file, "metadata") ?? {};
  const isGone = (disk: Disk): boolean =>
    exists(disk) === false && !members.some(({ service }) => service === disk.workload);
  const isUnused = members.some(({ hasBuckets }) => hasBuckets === false);
  const hasObjects = storeOf(file, "objects")?.disks.some(exists) && !isUnused;
  return hasObjects && disks.every(isGone) ? disks[0] : undefined;
}

/** An ID starts with the time at which the coordinator that gave it out was started. */
function timeOfId(id: string): number {
  return Number(id) / 2 ** 18 / 1000;
}

/** Milvus takes its first ID a moment before it creates the default database. */
const firstStartSeconds = 5;

export interface Contents {
  /** The IDs of the collections that have files in the object store. */
  readonly stored: readonly string[];
  /** Those of them that etcd does not know, and that are not its own orphans. */
  readonly unknown: readonly string[];
  /** A collection of which etcd names files, and the object store has none. */
  readonly lost: string | undefined;
}

function etcdOf({ members }: System): Etcd | undefined {
  return members.find(({ etcd }) => etcd?.oldest)?.etcd;
}

/** The data check knows by its marks that the stores belong together, so files that etcd does not name are orphans. */
function hasPassedDataCheck(system: System): boolean {
  return milvusOf(system).some((member) => currentVerdictsOf(member)[0]?.kind === "passed");
}

/**
 * Compares etcd with the object store. Undefined if one of them could not be read. A failed compaction leaves files
 * that etcd does not name for up to a week, so such a file counts only if another etcd must have known it.
 */
export function contentsOf(system: System): Contents | undefined {
  const { oldest, createdAt, unknownCollection } = etcdOf(system) ?? {};
  const stored = system.members.find(({ collections }) => collections)?.collections;
  if (oldest === undefined || stored === undefined) return undefined;
  const lost = oldest.file !== "" && !stored.includes(oldest.file) ? oldest.file : undefined;
  if (hasPassedDataCheck(system)) return { stored, unknown: [], lost };
  // IDs grow with time, and have the same length.
  const older = stored.filter((id) => oldest.segment === "" || id < oldest.segment);
  const foreign = older.filter((id) =>
    createdAt === undefined
      ? older.length === stored.length
      : timeOfId(id) < createdAt - firstStartSeconds,
  );
  if (foreign.length > 0) return { stored, unknown: foreign, lost };
  // Milvus may have been started on an older copy of etcd. Then the collection is from before that start.
  const started = milvusOf(system).find(
    (member) => isCoordinator(member) && member.state === "running",
  );
  const isNewer =
    unknownCollection !== undefined &&
    unknownCollection > oldest.segment &&
    timeOfId(unknownCollection) < (started?.startedAt ?? Infinity) - 1;
  return { stored, unknown: isNewer ? [unknownCollection] : [], lost };
}

/** Says so if Milvus runs, and nothing shows that its etcd belongs to its objects. */
export function comparisonGaps(system: System): readonly SkippedCheck[] {
  const etcd = system.members.filter(
    ({ role, state }) => role === "metadata" && state === "running",
  );
  const isRunning = milvusOf(system).some(({ condition }) => condition === "ready");
  const isExplained =
    etcd.some((member) => member.etcd?.isUnfinished) || hasPassedDataCheck(system);
  if (etcd.length === 0 || !isRunning || isExplained || contentsOf(system) !== undefined) return [];

  const objects = storeOf(system.running ?? system.file, "objects");
  const isMinio = isLikeMinio(objects?.product) && objects?.placement === "deployed";
  const obstacle = isMinio
    ? "milvusc couldn't read both of them"
    : "milvusc can only compare etcd with a MinIO that's part of the cluster";
  const why =
    objects === undefined ? "milvusc needs your deployment files to compare them" : obstacle;
  return [skipped(subject("matching-stores"), why)];
}

/** Whether etcd knows none of the collections in the object store, and is younger than they are. */
export function isMetadataLost(system: System): boolean {
  const { stored = [], unknown = [] } = contentsOf(system) ?? {};
  const { createdAt = Infinity } = etcdOf(system) ?? {};
  const isOlder = (id: string): boolean => timeOfId(id) < createdAt - firstStartSeconds;
  return stored.length > 0 && unknown.length === stored.length && unknown.every(isOlder);
}

/** The coordinator saves a time in etcd that is this far ahead of its clock. */
const savedAheadSeconds = 3;

/** A segment that was written after Milvus last used this etcd. So etcd is an older copy. */
export function newerSegmentOf(
  system: System,
): { readonly path: string; readonly writtenAt: number; readonly usedAt: number } | undefined {
  const { usedAt, unknownSegment } = etcdOf(system) ?? {};
  if (usedAt === undefined || unknownSegment === undefined) return undefined;
  const { path, changedAt } = unknownSegment;
  // The ID shows a later run of Milvus also if the files have lost their times.
  const startedAt = timeOfId(path.split("/").at(-1) ?? "");
  const isNewer = changedAt > usedAt || startedAt > usedAt - savedAheadSeconds + 1;
  return isNewer ? { path, writtenAt: Math.max(changedAt, startedAt), usedAt } : undefined;
}

/** Whether Milvus is stopped, and no data check will compare the stores before it deletes objects. */
export function isStartUnguarded(system: System): boolean {
  const { platform, file, copied } = system;
  if (platform.tool === "kubectl" || (file !== undefined && checksData(file))) return false;
  // The copies were made while the whole cluster was stopped, and the present containers do not mount them.
  if (copied.length > 0) return false;
  return milvusOf(system).every(({ state }) => state === "exited" || state === "created");
}

/** The stopped stores that must run before Milvus does. An etcd that is empty or old has files like any other. */
export function uncomparedStoresOf(system: System): readonly Member[] {
  if (!isStartUnguarded(system)) return [];
  return system.members
    .filter(({ role }) => role === "metadata" || role === "objects")
    .filter(wasStopped);
}

export function isDataMissing(system: System): boolean {
  return (
    missingFoldersOf(system).length > 0 ||
    missingVolumeOf(system) !== undefined ||
    isMetadataLost(system) ||
    newerSegmentOf(system) !== undefined
  );
}
