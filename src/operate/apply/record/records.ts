/** Defines `Records`: how a platform keeps the record, and what it has of a cluster's data. */

import type { Refusal } from "../codes/index.ts";
import type {
  Checkout,
  DataRecord,
  DiskSummary,
  Holder,
  SavedRevision,
  Summary,
  UsedAllow,
} from "./format.ts";

export interface Records {
  survey(): Promise<Survey>;
  /** Returns the stored record alone, which is quicker. Undefined if there is none, or if it cannot be parsed. */
  read(): Promise<DataRecord | undefined>;
  /**
   * Replaces the record in one step. Its disks no longer count as moved away from, except for those in `outdated`.
   * The caller holds the lock.
   */
  write(record: DataRecord, outdated?: readonly string[]): Promise<void>;
  /** Stores a changed copy of what `read` has returned, and touches nothing else. The caller holds the lock. */
  replace(record: DataRecord): Promise<void>;
  /** Returns the files of the revisions, as archive.ts packs them. Undefined if the user may not read them. */
  readArchive(): Promise<{ readonly packed: string | undefined } | undefined>;
  /** The caller holds the lock. */
  writeArchive(packed: string): Promise<void>;
}

export interface Survey {
  /** As it is stored. Its data may have been deleted since. */
  readonly record: DataRecord | undefined;
  /** What remains of a record that a script has outdated. */
  readonly formerAllows?: readonly UsedAllow[];
  /** The cluster's history, oldest first. It outlasts a migration, and the deletion of the data. */
  readonly revisions: readonly SavedRevision[];
  readonly holder: Holder | undefined;
  /** Set if it is the record of another project, which has run on the same data since. */
  readonly isForeign?: boolean;
  /** The volumes and folders that a move has copied elsewhere. */
  readonly moved: readonly string[];
  /** The volumes and folders in which other projects have their data, by their records. */
  readonly taken?: readonly string[];
  /** The volumes that are named after this cluster, whatever its program says now. */
  readonly named: readonly string[];
  /** Whether a container of Milvus passes its health check. */
  readonly isReady: boolean;
  /** The tags of Milvus' image that containers have, and that the labels of other objects name. */
  readonly tags: readonly ImageTag[];
  /** The newer version or line of Milvus because of which the data check refuses a container. */
  readonly refusedFor?: string | undefined;
  /** Returns what exists of a disk. Undefined if that cannot be seen from here. */
  find(
    disk: Pick<DiskSummary, "kind" | "source" | "folder" | "hasDevice">,
  ): readonly Location[] | undefined;
  /** Returns the absolute path of a folder in the files, without links. */
  resolveFolder(path: string): string;
  /** On Compose, where nothing but a name keeps two clusters apart. */
  readonly checkout?: {
    describe(): Checkout;
    refuseNamesake(hasData: boolean): readonly Refusal[];
    /** For a project without containers. */
    refuseRename(): readonly Refusal[];
    /** Whether the engine runs on this computer. */
    readonly isLocal: boolean;
  };
}

export interface ImageTag {
  readonly tag: string;
  readonly source: "container" | "label";
  /** Such as `the label of Service standalone`. */
  readonly title: string;
}

/** A volume, a folder with files, or a PVC. */
export interface Location {
  readonly name: string;
  readonly uid?: string | undefined;
  readonly size?: string | undefined;
  readonly storageClass?: string | undefined;
}

/** Returns what still holds of a stored record. */
export function withoutOutdated(
  record: DataRecord | undefined,
): Pick<Survey, "record" | "formerAllows" | "revisions"> {
  const revisions = record?.revisions ?? [];
  return record?.isOutdated
    ? { record: undefined, formerAllows: record.allows, revisions }
    : { record, revisions };
}

/** Returns the disks that outlast their containers. */
export function listDisks({ stores }: Pick<Summary, "stores">): readonly DiskSummary[] {
  return stores.flatMap(({ disks }) => disks).filter(({ kind }) => kind !== "none");
}

/** Returns the record with each of its disks changed. */
export function mapDisks(
  record: DataRecord,
  change: (disk: DiskSummary) => DiskSummary,
): DataRecord {
  const stores = record.cluster.stores.map((store) => ({
    ...store,
    disks: store.disks.map(change),
  }));
  return { ...record, cluster: { ...record.cluster, stores } };
}

/** Returns each volume, folder and PVC by itself. A volume that is bound to a folder gives both. */
export function listPlaces(
  cluster: Pick<Summary, "stores">,
): readonly Pick<DiskSummary, "kind" | "source" | "isExternal">[] {
  return listDisks(cluster).flatMap(({ kind, source, folder, isExternal }) => [
    { kind, source, isExternal },
    ...(folder === undefined ? [] : [{ kind: "folder" as const, source: folder, isExternal }]),
  ]);
}

/** Returns whether the data of these stores is known to be gone. An external etcd may still have the collections. */
export function isDeleted(cluster: Pick<Summary, "stores">, survey: Pick<Survey, "find">): boolean {
  const metadata = cluster.stores.find(({ kind }) => kind === "metadata");
  if (metadata?.placement === "external" && metadata.disks.length === 0) return false;

  const disks = listDisks(cluster);
  if (disks.length === 0) return cluster.stores.every(({ placement }) => placement !== "external");
  return disks.every((disk) => survey.find(disk)?.length === 0);
}

/** Returns a refusal if the containers or the data are those of another cluster with the same name. */
export function refuseNamesake(survey: Survey): readonly Refusal[] {
  return survey.checkout?.refuseNamesake(findValidRecord(survey) !== undefined) ?? [];
}

/** Returns the record, unless its data has been deleted. */
export function findValidRecord(survey: Survey): DataRecord | undefined {
  const { record } = survey;
  if (record === undefined || isDeleted(record.cluster, survey)) return undefined;

  const existing = listDisks(record.cluster).flatMap((disk) => survey.find(disk) ?? []);
  const isSuccessor = ({ name, uid }: Location): boolean =>
    record.claims.some((claim) => claim.name === name && claim.uid !== uid);
  return existing.length > 0 && existing.every(isSuccessor) ? undefined : record;
}
