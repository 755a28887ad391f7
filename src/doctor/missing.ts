/** Finds data that a store should have, and has not. Milvus deletes the objects that its metadata does not name. */
import { currentText } from "../read/value.ts";
import type { Disk, Store } from "../read/view.ts";
import { once } from "../text/once.ts";
import type { MachineFacts } from "./observations.ts";
import { absolutePath } from "./running.ts";
import type { System } from "./system.ts";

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
  const folderOf = ({ kind, source }: Disk): Folder | undefined => {
    const path = absolutePath(currentText(source), files?.folder ?? "");
    return kind === "folder" ? machine?.folders?.find((one) => one.path === path) : undefined;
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
        (isGone && own.some(({ startedAt }) => startedAt !== undefined)) ||
        (store.kind === "metadata" && hasObjects && (isGone || folder.hasFiles === false));
      return isMissing ? { store, disk, path: folder.path, isGone } : [];
    });
    // The other members of a store still have its data.
    return store.members > 1 && missing.length * 2 < store.disks.length ? [] : missing;
  });
});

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
  return missingFoldersOf(system).length > 0 || isMetadataLost(system);
}
