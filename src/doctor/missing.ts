/** Finds data that a store should have, and has not. Milvus deletes the objects that its metadata does not name. */
import { currentText } from "../read/value.ts";
import type { Disk, Store } from "../read/view.ts";
import { once } from "../text/once.ts";
import type { MachineFacts } from "./observations.ts";
import { absolutePath } from "./running.ts";
import { type System, storeOf } from "./system.ts";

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
    ({ kind, disks }) => kind === "objects" && disks.some((one) => folderOf(one)?.hasFiles),
  );
  return stores.flatMap((store) => {
    const missing = store.disks.flatMap((disk) => {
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
  const exists = ({ kind, source }: Disk): boolean | undefined =>
    kind === "volume" ? machine?.volumes?.[currentText(source)] : undefined;
  const { disks = [] } = storeOf(file, "metadata") ?? {};
  const isGone = (disk: Disk): boolean =>
    exists(disk) === false && !members.some(({ service }) => service === disk.workload);
  const isUnused = members.some(({ hasBuckets }) => hasBuckets === false);
  const hasObjects = storeOf(file, "objects")?.disks.some(exists) && !isUnused;
  return hasObjects && disks.every(isGone) ? disks[0] : undefined;
}

export interface Contents {
  /** The IDs of the collections that have files in the object store. */
  readonly stored: readonly string[];
  /** Those of them that are older than all that etcd knows. */
  readonly unknown: readonly string[];
  /** A collection of which etcd names files, and the object store has none. */
  readonly lost: string | undefined;
}

/** Compares etcd with the object store. Undefined if one of them could not be read. */
export function contentsOf({ members }: System): Contents | undefined {
  const oldest = members.find(({ etcd }) => etcd?.oldest)?.etcd?.oldest;
  const stored = members.find(({ collections }) => collections)?.collections;
  if (oldest === undefined || stored === undefined) return undefined;
  // IDs grow with time, and have the same length.
  const unknown = stored.filter((id) => oldest.segment === "" || id < oldest.segment);
  const isLost = oldest.file !== "" && !stored.includes(oldest.file);
  return { stored, unknown, lost: isLost ? oldest.file : undefined };
}

/** Whether etcd knows none of the collections in the object store. */
export function isMetadataLost(system: System): boolean {
  const { stored = [], unknown = [] } = contentsOf(system) ?? {};
  return stored.length > 0 && unknown.length === stored.length;
}

export function isDataMissing(system: System): boolean {
  return (
    missingFoldersOf(system).length > 0 ||
    missingVolumeOf(system) !== undefined ||
    isMetadataLost(system)
  );
}
