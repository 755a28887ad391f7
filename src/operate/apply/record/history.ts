/** Answers "what has run on this data?" from the workloads, the real disks, the record and earlier output. */

import { rootPasswordKey } from "../../../catalog/configuration.ts";
import { isSameFamily } from "../../../catalog/products.ts";
import { parseBytes } from "../../../ir/quantity.ts";
import type { Change } from "../../../review/changes/kind.ts";
import type { ClusterView } from "../../../review/changes/pair.ts";
import { dataOf } from "../../../review/changes/subject.ts";
import type { ClaimSummary, DataRecord, DiskSummary, StoreSummary, Summary } from "./format.ts";
import { migratePasswords } from "./migrations/old-records.ts";
import { findValidRecord, isDeleted, listDisks, type Survey } from "./records.ts";
import { summarizeView } from "./summary.ts";

export interface RefusedMilvus {
  /** The installed version. */
  readonly refused: string;
  /** The version that has used the data. Before Milvus 2.6.8, the data check only knows its line, such as `2.5`. */
  readonly newer: string;
}

/** What is known of the data besides the workloads. */
export interface Evidence {
  readonly survey: Survey;
  /** What the earlier output deploys. It may never have been applied. */
  readonly earlier: Summary | undefined;
  readonly output?: NamedVersion | undefined;
}

export interface History extends Evidence {
  /** Undefined if there is none, or if its data has been deleted. */
  readonly record: DataRecord | undefined;
  readonly wanted: Summary;
  /** What has run last. As far as nothing tells, it is `wanted`. */
  readonly last: Summary;
  /** What tells the version of Milvus. */
  readonly source: "workloads" | "record" | "output" | "nothing";
  /** `weighVersions` sets it if a newer Milvus may have run. */
  readonly doubt?: Doubt;
  /** Set if the data check has refused the installed Milvus, and has thereby told the version. */
  readonly refusal?: RefusedMilvus;
  /** The volumes, folders and PVCs that exist. */
  readonly existing: readonly string[];
  /** The volumes and folders that have the data from before a move. */
  readonly outdated: readonly string[];
}

export interface NamedVersion {
  readonly version: string;
  readonly source: "record" | "container" | "label" | "output";
  /** The source as a message names it, such as `the record`. */
  readonly title: string;
}

export interface Doubt {
  /** What the workloads say, or else the record, or else the earlier output. */
  readonly assumed: string;
  /** The sources that name a newer version, with the newest first. */
  readonly newer: readonly [NamedVersion, ...NamedVersion[]];
}

export interface Sides {
  readonly installed: ClusterView | undefined;
  /** The workloads of `installed` that do not exist. */
  readonly missing: readonly string[];
  readonly wanted: ClusterView;
}

/** Returns the history of the data. Workloads and disks win over the record, because plain commands bypass it. */
export function readHistory({ survey, earlier }: Evidence, sides: Sides): History {
  const wanted = summarizeView(sides.wanted, survey.resolveFolder);
  const installed = sides.installed && summarizeView(sides.installed, survey.resolveFolder);
  const present = (sides.installed?.workloads ?? []).filter(
    ({ name }) => !sides.missing.includes(name),
  );
  const names = present.map(({ name }) => name);
  const hasMilvus = present.some(({ product, isTask }) => product === "milvus" && !isTask);

  const record = hasMilvus ? survey.record : findValidRecord(survey);
  const isOutputValid = earlier !== undefined && !isDeleted(earlier, survey);
  // The file of passwords is no part of the output.
  const settings = sides.wanted.passwords === undefined ? {} : { settings: wanted.settings };
  const output = isOutputValid ? { ...earlier, ...settings } : undefined;
  const saved = record && migratePasswords(record.cluster, wanted);
  const remembered = withRealDisks(saved ?? output ?? wanted, wanted, survey, record);
  const last = installed ? withWorkloads(remembered, installed, names, hasMilvus) : remembered;

  const mounted = (installed ? listDisks(installed) : []).filter(({ workload }) =>
    names.includes(workload),
  );
  const found = [last, wanted].flatMap(listDisks).flatMap((disk) => survey.find(disk) ?? []);
  // What a deleted cluster has left behind earlier is no sign of a cluster without a record.
  const named = survey.record === undefined ? survey.named : [];
  return {
    survey,
    earlier,
    record,
    wanted,
    last,
    source: hasMilvus ? "workloads" : record ? "record" : output ? "output" : "nothing",
    existing: [...new Set(found.length > 0 ? found.map(({ name }) => name) : named)],
    outdated: listOutdated(survey, mounted),
  };
}

/** Returns whether `backup.sh restore` may have brought back root's default password. A new host has no record. */
export function mayFollowRestore({ record, existing, wanted }: History): boolean {
  if (record === undefined) return wanted.target === "compose" && existing.length > 0;
  return record.isRestored === true || record.mayHaveDefaultPassword === true;
}

/** An old location that is in use may have been emptied and filled again, unless the record has the data elsewhere. */
function listOutdated(survey: Survey, mounted: readonly DiskSummary[]): readonly string[] {
  const recorded = findValidRecord(survey)?.cluster;
  const isInUse = (location: string): boolean =>
    [mounted, recorded ? listDisks(recorded) : mounted].every((disks) =>
      disks.some(({ source }) => source === location),
    );
  return survey.moved.filter((location) => !isInUse(location));
}

/** A store whose disks were deleted has nothing to lose. Root's password goes with the metadata. */
function withRealDisks(
  cluster: Summary,
  wanted: Summary,
  survey: Survey,
  record: DataRecord | undefined,
): Summary {
  const deleted = cluster.stores
    .filter((store) => store.disks.length > 0 && isDeleted({ stores: [store] }, survey))
    .map(({ kind }) => kind);
  const password = deleted.includes("metadata") ? wanted.settings[rootPasswordKey] : undefined;
  const wantedClaims = wanted.workloads.flatMap(({ claims }) => claims);

  const correctClaim = (claim: ClaimSummary): ClaimSummary => {
    const wish = wantedClaims.find(({ source }) => source === claim.source);
    return wish ? withRealClaim(claim, wish, survey, record !== undefined) : claim;
  };
  return {
    ...cluster,
    stores: cluster.stores.map((store) =>
      deleted.includes(store.kind) ? (findStore(wanted, store) ?? store) : store,
    ),
    workloads: cluster.workloads.map((workload) => ({
      ...workload,
      claims: workload.claims.map(correctClaim),
    })),
    settings: { ...cluster.settings, ...(password && { [rootPasswordKey]: password }) },
  };
}

/** An edit is compared with the real PVC. Without an edit, a PVC that somebody has enlarged stops nothing. */
function withRealClaim(
  claim: ClaimSummary,
  wish: ClaimSummary,
  survey: Survey,
  isRecorded: boolean,
): ClaimSummary {
  const existing = survey.find({ kind: "claim", source: claim.source });
  if (existing === undefined) return claim;
  const [real] = existing;
  if (real === undefined) return wish;

  const [old, now] = [claim, wish].map(({ size }) => (size ? parseBytes(size) : undefined));
  const shrinks = old !== undefined && now !== undefined && now < old;
  const keepsClass =
    claim.storageClass === wish.storageClass && (isRecorded || wish.storageClass === undefined);
  return {
    source: claim.source,
    size: shrinks ? real.size : claim.size,
    storageClass: keepsClass ? claim.storageClass : real.storageClass,
  };
}

/** Milvus says which stores it uses, and each store says where its disks are. */
function withWorkloads(
  remembered: Summary,
  installed: Summary,
  present: readonly string[],
  hasMilvus: boolean,
): Summary {
  const stores = remembered.stores.map((old): StoreSummary => {
    const now = findStore(installed, old) ?? old;
    const isScaledDown = now.placement === "deployed" && now.members === 0;
    const isWhole = !isScaledDown && now.workloads.every((name) => present.includes(name));
    if (!isSameFamily(now.product, old.product)) return hasMilvus && isWhole ? now : old;

    const { members, workloads, identity, disks } =
      isWhole && (hasMilvus || now.placement === "deployed") ? now : old;
    return { ...(hasMilvus ? now : old), members, workloads, identity, disks };
  });

  const holders = stores.flatMap(({ workloads }) => workloads);
  const absent = remembered.workloads.filter(
    ({ name, product }) =>
      !present.includes(name) && (product === "milvus" ? !hasMilvus : holders.includes(name)),
  );
  return {
    ...(hasMilvus ? installed : remembered),
    stores,
    workloads: [...installed.workloads.filter(({ name }) => present.includes(name)), ...absent],
  };
}

function findStore({ stores }: Summary, { kind }: StoreSummary): StoreSummary | undefined {
  return stores.find((store) => store.kind === kind);
}

/** Returns a change for each store that would start on what a move has left behind. */
export function findOutdatedData({ survey, wanted, outdated }: History): readonly Change[] {
  return wanted.stores.flatMap(({ product, disks }) =>
    disks
      .filter(({ source }) => outdated.includes(source))
      .filter((disk) => survey.find(disk)?.length !== 0)
      .map(({ workload, kind, source }) => ({
        code: "outdated-data",
        rank: "data",
        subjects: dataOf(workload),
        message: `the data of ${workload} was migrated away from ${kind} ${source}`,
        why: "Milvus would start without the rows written since the migration.",
        help: "Use the version of the cluster file that has the new location.",
        source: "milvusc explain moving-data",
        causes: [],
        store: product,
      })),
  );
}
