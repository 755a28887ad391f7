/** Makes the next record out of the last one. */

import { uniqueBy } from "../../../base/text/lists.ts";
import { isWithin } from "../../../base/text/posix-paths.ts";
import { compareVersions } from "../../../catalog/version.ts";
import type { OwnData } from "../installer.ts";
import { type DataRecord, type DiskSummary, recordFormat, type Summary } from "./format.ts";
import { listDisks, listPlaces, type Survey } from "./records.ts";

type Owned = DataRecord["owned"];

/** Each new checkout of CI adds a few marks. */
const mostMarks = 24;

/** Returns the record for data on which `cluster` runs, or is about to. */
export function advanceRecord(
  previous: DataRecord | undefined,
  cluster: Summary,
  survey: Survey,
): DataRecord {
  const checkout = survey.checkout?.describe();
  const marks = new Set([...(checkout?.marks ?? []), ...(previous?.checkout?.marks ?? [])]);
  // After a rollback, the data is that of the older version again.
  const isRolledBack =
    previous?.ready && cluster.milvus && compareVersions(cluster.milvus, previous.ready) < 0;

  return {
    format: recordFormat,
    mayHaveDefaultPassword: previous?.isRestored ?? previous?.mayHaveDefaultPassword,
    isProduction: previous?.isProduction,
    release: previous?.release,
    cluster,
    ready: isRolledBack ? cluster.milvus : previous?.ready,
    claims: listLocations(listDisks(cluster), survey).claims,
    owned: joinOwned(listOwned(cluster, survey), keepExisting(survey)),
    allows: previous?.allows ?? [...(survey.formerAllows ?? [])],
    orphanedCopies: survey.record?.orphanedCopies,
    checkout: checkout && { ...checkout, marks: [...marks].slice(0, mostMarks) },
    userSecrets: survey.record?.userSecrets,
    applied: survey.record?.applied,
    succeeded: survey.record?.succeeded,
    revisions: survey.revisions.length > 0 ? [...survey.revisions] : undefined,
  };
}

/** The volumes and folders that the files create. A PVC needs the proof of `sortClaims`. */
function listOwned(cluster: Summary, survey: Survey): Owned {
  const own = listPlaces(cluster).filter(({ kind, isExternal }) => kind !== "claim" && !isExternal);
  return listLocations(own, survey);
}

/** Returns all of these, each once. Of two PVCs with one name, the first counts. */
export function joinOwned(...all: readonly OwnData[]): Owned {
  const claims = all
    .flatMap((data) => data.claims ?? [])
    .flatMap(({ name, uid }) => (uid === undefined ? [] : { name, uid }));
  return {
    claims: [...uniqueBy(claims, ({ name }) => name)],
    volumes: [...new Set(all.flatMap((data) => data.volumes ?? []))].sort(),
    folders: [...new Set(all.flatMap((data) => data.folders ?? []))].sort(),
  };
}

/** Returns what the record owns, as far as it still exists. Somebody else may take a name that has become free. */
export function keepExisting({ record, isForeign, moved, taken = [], find }: Survey): Owned {
  if (record === undefined || isForeign) return joinOwned();

  // The old data of a move is a copy, which `--delete-copy` deletes.
  const remains = (kind: DiskSummary["kind"]) => (source: string) =>
    find({ kind, source })?.length !== 0 &&
    !moved.includes(source) &&
    !taken.some((path) => isWithin(path, source));
  const { claims, volumes, folders } = record.owned;
  return {
    claims,
    volumes: volumes.filter(remains("volume")),
    folders: folders.filter(remains("folder")),
  };
}

function listLocations(
  disks: readonly Pick<DiskSummary, "kind" | "source">[],
  survey: Survey,
): Owned {
  const select = (wanted: DiskSummary["kind"]) =>
    disks.filter(({ kind }) => kind === wanted).flatMap((disk) => survey.find(disk) ?? []);

  return joinOwned({
    claims: select("claim"),
    volumes: select("volume").map(({ name }) => name),
    folders: select("folder").map(({ name }) => name),
  });
}
