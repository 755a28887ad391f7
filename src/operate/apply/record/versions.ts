/**
 * The rule for the version of the data: unless a ready Milvus settles it, the newest version that any source names may
 * have run. `docker compose`, `kubectl` and `helm` bypass the record, so no single source is trusted.
 */
import { releaseOf } from "../../../catalog/images.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { changeOf } from "../../../review/changes/compare.ts";
import type { Change } from "../../../review/changes/kind.ts";
import { pinnedVersion } from "../../../review/changes/kinds/versions.ts";
import type { Comparison } from "../../../review/changes/pair.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { currentText, unknown } from "../../../view/value.ts";
import { readImageVersion } from "../procedures/state.ts";
import type { DataRecord } from "./format.ts";
import type { Evidence, History, NamedVersion } from "./history.ts";
import { findValidRecord, isDeleted } from "./records.ts";

/** Returns the history with a `doubt`, if a source names a newer version than it has. */
export function weighVersions(history: History, { output }: Evidence): History {
  const { survey, source, last, record } = history;
  const assumed = last.milvus;
  const hasWorkloads = source === "workloads";
  const isSettled = hasWorkloads ? survey.isReady || record?.isRestored : isDeleted(last, survey);
  if (assumed === undefined || isSettled) return history;

  const named = [...listInstalledVersions(history), ...(output ? [output] : [])];
  // The installer knows whether the containers of its workloads have ever started.
  const isLeftToInstaller = (version: string): boolean =>
    hasWorkloads &&
    named.some((other) => other.source === "container" && other.version === version);
  const [newest, ...others] = named
    .filter(({ version }) => compareVersions(version, assumed) > 0 && !isLeftToInstaller(version))
    .sort((first, second) => compareVersions(second.version, first.version));
  if (newest === undefined) return history;

  // Output may only have been built. A label was installed, so that upgrade needs no further consent.
  const milvus = newest.source === "label" && !hasWorkloads ? newest.version : assumed;
  return { ...history, last: { ...last, milvus }, doubt: { assumed, newer: [newest, ...others] } };
}

function listInstalledVersions({ survey, wanted }: History): readonly NamedVersion[] {
  // The tag of an own image need not be the version of Milvus.
  const wantedTags = wanted.workloads.flatMap(({ product, image }) =>
    product === "milvus" && image ? releaseOf(image) : [],
  );
  const readVersion = (tag: string): string | undefined =>
    wantedTags.includes(tag) ? wanted.milvus : readImageVersion(`milvus:${tag}`);

  const tagged = survey.tags.flatMap(({ tag, source, title }) => {
    const version = readVersion(tag);
    return version === undefined ? [] : { version, source, title };
  });
  const version = findValidRecord(survey)?.cluster.milvus;
  return version ? [{ version, source: "record", title: "the saved state" }, ...tagged] : tagged;
}

/** Returns the newest version that may have run, if the program has an older one. */
export function findUndercutVersion({ doubt, wanted }: History): string | undefined {
  const newest = doubt?.newer[0].version;
  return newest && wanted.milvus && compareVersions(wanted.milvus, newest) < 0 ? newest : undefined;
}

/**
 * Returns a change if Milvus runs from a tag such as `latest` that `apply` did not install. An image without a version
 * is read as if it had that of the cluster file, which only holds if a cluster file has named the image.
 */
export function findUnpinnedImage(
  comparison: Comparison,
  record: DataRecord | undefined,
  platform: Platform,
): readonly Change[] {
  const { before } = comparison;
  const image = before.workloads.find(({ product }) => product === "milvus")?.image;
  const isRecorded = record?.cluster.workloads.some((own) => own.image === currentText(image));
  if (image === undefined || isRecorded) return [];

  const unpinned = { ...before, milvus: unknown("the image has no version") };
  return pinnedVersion
    .find({ ...comparison, before: unpinned }, platform)
    .map((found) => changeOf(pinnedVersion, found));
}
