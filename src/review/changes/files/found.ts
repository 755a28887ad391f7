/**
 * Turns what `check` finds in hand-written files into the snapshots that `diff` compares. A snapshot is the set of
 * files of one Milvus cluster, so a file that deploys two clusters gives two snapshots.
 */

import { uniqueBy } from "../../../base/text/lists.ts";
import { fileBeside, leadsTo } from "../../../view/find/charts.ts";
import type { FoundDeployment, Reading } from "../../../view/find/found.ts";
import { isKustomization } from "../../../view/kubernetes/kustomize.ts";
import { itemsAt, textAt } from "../../../view/node.ts";
import { readFiles } from "../../../view/read.ts";
import { resolvedOf } from "../../../view/value.ts";
import type { View } from "../../../view/view.ts";
import type { TargetEntry } from "../platform.ts";
import { readingOf, type Snapshot, type YamlFolder } from "./snapshot.ts";

/** Leaves out files without Milvus, and values files that are only one layer of a release of Flux or a similar tool. */
export function deploymentsAmong(found: readonly FoundDeployment[]): readonly FoundDeployment[] {
  const layers = found.flatMap(({ whole }) => whole?.files.map(({ source }) => source.name) ?? []);
  const own = found.filter(
    ({ state, release, sources }) =>
      state !== "foreign" && (release !== undefined || !layers.includes(sources[0].name)),
  );
  return uniqueBy(
    own.filter((deployment) => !isReferencedConfigMap(deployment, found)),
    (deployment) => deployment.release?.installation ?? deployment,
  );
}

/** Whether these are values in a ConfigMap that a HelmRelease has read through `valuesFrom`. */
function isReferencedConfigMap(
  { release, whole }: FoundDeployment,
  all: readonly FoundDeployment[],
): boolean {
  const own = whole?.files[0]?.documents[0]?.at;
  if (own === undefined || release?.installation) return false;

  return all
    .flatMap((other) => (other.release?.installation && other.whole?.files) || [])
    .some(({ source, documents }) => source === own.source && documents[0]?.at.start === own.start);
}

/** One snapshot for each Milvus cluster of the files. */
export function snapshotsOf(
  found: FoundDeployment,
  baseFolder: YamlFolder,
  folder = "",
): Snapshot[] {
  const reading = readingOf(found);
  const target = reading?.target ?? found.reading?.target ?? (found.release ? "helm" : "yaml");
  // Files in no known format are never read, so the first target can stand in for their format.
  const entry = baseFolder.entries.find(({ name }) => name === target) ?? baseFolder.entries[0];
  const file = found.sources[0].name;
  const snapshot = (member: string | undefined, clusterIndex: number): Snapshot => ({
    target,
    entry: entry as TargetEntry,
    cluster: member === undefined ? file : `${file} (${member})`,
    folder,
    baseFolder,
    files: reading ? withKustomization(reading, baseFolder) : found.sources,
    found,
    member,
    clusterIndex,
  });
  const count = reading ? (found.view?.clusters ?? 1) : 1;
  if (!reading || count < 2) return [snapshot(found.release?.installation?.place.release, 0)];
  return Array.from({ length: count }, (_, cluster) => {
    const { value: view } = readFiles(reading.reader, reading.files, { ...reading.given, cluster });
    return snapshot(view && nameOfCluster(view), cluster);
  });
}

/** Adds the kustomization beside Kubernetes objects to the files, because it can change their namespace or names. */
function withKustomization(
  { files, reader, given }: Reading,
  baseFolder: YamlFolder,
): Reading["files"] {
  const [first] = files;
  const isNamedAlone = baseFolder.isExplicitFileList && baseFolder.found === undefined;
  const takesObjects = (reader.belongTogether ?? reader.refersTo) !== undefined;
  if (first === undefined || isNamedAlone || !takesObjects || files.some(isKustomization))
    return files;
  const [kustomization] = ["kustomization.yaml", "kustomization.yml"].flatMap(
    (name) => fileBeside(first.source, name, given.load) ?? [],
  );
  const resources = itemsAt(kustomization?.documents[0], "resources");
  const isListed = resources.some((item) =>
    files.some(({ source }) => leadsTo(textAt(item) ?? "", first.source, source)),
  );
  return kustomization && (isListed || resources.length === 0) ? [...files, kustomization] : files;
}

/** Names one of several clusters in a file: by the operator's resource, the standalone's service, or else the mode. */
function nameOfCluster({ place, mode, workloads }: View): string | undefined {
  const standalone = workloads.find(({ component }) => component === "standalone");
  return resolvedOf(place.release) ?? standalone?.name ?? mode;
}
