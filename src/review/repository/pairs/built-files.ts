/**
 * Replaces what `diff --against` generates from a cluster file by the committed files, in a commit that changes the
 * release of milvusc. Each release has its own defaults, so only those files show what was and will be deployed.
 */

import type { Commit, Files } from "../../../base/host/host.ts";
import { once } from "../../../base/text/once.ts";
import { toolVersion } from "../../../base/version.ts";
import { readStamp, type Stamp } from "../../../compiler/emit/stamp.ts";
import { outOf } from "../../../compiler/model/target-settings.ts";
import { originalsIn } from "../../changes/files/folder.ts";
import type { SnapshotPair } from "../../changes/files/pairing.ts";
import type { Snapshot } from "../../changes/files/snapshot.ts";
import { mainFiles } from "../../guard/earlier/on-disk.ts";
import { readFolder } from "../files/folders.ts";
import { contentOf } from "../files/sources.ts";
import type { Session } from "../session.ts";

interface MainFile {
  readonly path: string;
  readonly stamp: Stamp;
}

/** Returns the pair with the committed files on each side that this release would not generate. */
export function withBuiltFiles({ git, disk, root }: Session, pair: SnapshotPair): SnapshotPair {
  const { before, after } = pair;
  if (git === undefined || !before?.resolved || !after?.resolved) return pair;

  // The header of a main file names the release, so an update always changes that file.
  const changed = listChangedMainFiles(git);
  const old = findMainFile(git, changed, before);
  if (old === undefined) return pair;

  const { baseFolder, folder } = after;
  const inNewFolder = baseFolder ? mainFiles.map((name) => baseFolder.prefix + folder + name) : [];
  const now = findMainFile(disk, [...changed, ...inNewFolder], after);
  const release = now?.stamp.toolVersion ?? toolVersion;
  if (old.stamp.toolVersion === release) return pair;

  // What this release generates also has the edits that nobody has built yet.
  return {
    ...pair,
    before: withFilesAt(git, old, before, root),
    after: now && release !== toolVersion ? withFilesAt(disk, now, after, root) : after,
  };
}

const listChangedMainFiles = once((git: Commit): readonly string[] =>
  git.changedPaths().filter((path) => mainFiles.includes(git.paths.basename(path))),
);

/** Returns the first of `paths` that a build of this cluster and target has written. */
function findMainFile(
  host: Files,
  paths: readonly string[],
  generated: Snapshot,
): MainFile | undefined {
  return paths
    .values()
    .map((path) => ({ path, stamp: readStamp(contentOf(host, path) ?? "") }))
    .filter((file): file is MainFile => file.stamp !== undefined)
    .find((file) => isBuiltFrom(host, file, generated));
}

function isBuiltFrom(
  { paths, cwd }: Files,
  { path, stamp }: MainFile,
  generated: Snapshot,
): boolean {
  const { cluster, target, resolved, baseFolder, folder } = generated;
  if (resolved === undefined || stamp.cluster !== cluster || stamp.target !== target) return false;

  // A cluster may have been built into several folders. Its `out` names the one that is deployed.
  if (baseFolder && outOf(resolved.deployment, target) !== undefined)
    return paths.resolve(cwd, baseFolder.prefix + folder) === paths.resolve(cwd, path, "..");

  const out = paths.resolve(cwd, path, (stamp.path ?? "file").replace(/[^/]+/g, ".."));
  const { source } = resolved.origins.placeOf([]);
  return paths.resolve(out, stamp.source) === paths.resolve(cwd, source.name);
}

/** The snapshot keeps its cluster file, which has the `allow` statements and the lines to point at. */
function withFilesAt(
  host: Files,
  { path }: MainFile,
  generated: Snapshot,
  root: string | undefined,
): Snapshot {
  const built = originalsIn(readFolder(host, host.paths.dirname(path), root)).find(
    ({ folder, cluster, target }) =>
      folder === "" && cluster === generated.cluster && target === generated.target,
  );
  return built ? { ...generated, files: built.files, stamp: built.stamp } : generated;
}
