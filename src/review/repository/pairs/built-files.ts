/**
 * Replaces what `diff --against` generates from a cluster file by the committed files, if another release of milvusc
 * wrote them. Each release has its own defaults, so only those files show what was and will be deployed.
 *
 * `build` leaves a file alone if only its header would change. So one folder can have files of several releases, and
 * an update that `--fix` has kept unchanged edits nothing but the cluster file.
 */

import { mainFiles, readStamp } from "../../../../targets/shared/stamp.ts";
import { isSame } from "../../../base/fields.ts";
import type { Commit, Files } from "../../../base/host/host.ts";
import { once } from "../../../base/text/once.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { outOf } from "../../../ir/target-settings.ts";
import { originalsIn } from "../../changes/files/folder.ts";
import type { SnapshotPair } from "../../changes/files/pairing.ts";
import { type Snapshot, sourcesOf, treeOf } from "../../changes/files/snapshot.ts";
import type { DiffSide } from "../../changes/files/versions.ts";
import { isFromOtherRelease } from "../../changes/other-release.ts";
import { isYamlName, readFolder } from "../files/folders.ts";
import { contentOf } from "../files/sources.ts";
import type { Session } from "../session.ts";

/** Returns the pair with the committed files on each side that this release may not reproduce. */
export async function withBuiltFiles(
  { git, disk, root }: Session,
  pair: SnapshotPair,
): Promise<SnapshotPair> {
  const { before, after } = pair;
  if (git === undefined || !before?.resolved || !after?.resolved) return pair;

  // What the next build would change is not the doing of a commit that leaves the cluster alone.
  const isEdited = !isSame(before.resolved.deployment, after.resolved.deployment);
  if (!isEdited && !hasChangedYaml(git)) return pair;

  const old = readBuiltFiles(git, git, before, root);
  if (old === undefined) return pair;

  const now = readBuiltFiles(disk, git, after, root);
  const [earlier, later] = [sourcesOf(old), now ? sourcesOf(now) : []];
  const written = later.filter(({ text }) => !earlier.some((file) => file.text === text));
  if (now && written.some(isFromOtherRelease))
    return { before: await parsed(old), after: await parsed(now) };

  // The new cluster file also has the edits that nobody has built yet.
  const isChanged = isEdited || written.length > 0;
  return isChanged && earlier.some(isFromOtherRelease)
    ? { before: await parsed(old), after }
    : pair;
}

/** The search for inputs expects trees, as generated files are. A broken file stays text, and is reported later. */
async function parsed(snapshot: Snapshot): Promise<Snapshot> {
  const files = sourcesOf(snapshot).map(async (source) => (await treeOf(source)).value ?? source);
  return { ...snapshot, files: await Promise.all(files) };
}

const hasChangedYaml = once((git: Commit): boolean => git.changedPaths().some(isYamlName));

const searchMainFiles = once((git: Commit): readonly string[] =>
  mainFiles.flatMap((name) => git.find(name, "milvusc:hash", "commit")),
);

/** Returns the snapshot with the files that its cluster file was built into. It keeps its `allow` statements. */
function readBuiltFiles(
  host: Files,
  git: Commit,
  generated: Snapshot,
  root: string | undefined,
): Snapshot | undefined {
  const path = findOutputFolder(host, git, generated);
  if (path === undefined) return undefined;

  const built = originalsIn(readFolder(host, path, root)).find(
    ({ folder, cluster, target }) =>
      folder === "" && cluster === generated.cluster && target === generated.target,
  );
  return built && { ...generated, files: built.files, stamp: built.stamp };
}

/** Without `out`, the headers of the committed files tell which cluster file they came from. */
function findOutputFolder(host: Files, git: Commit, generated: Snapshot): string | undefined {
  const { target, resolved, baseFolder, folder } = generated;
  if (resolved === undefined) return undefined;
  if (baseFolder && outOf(resolved.deployment, target) !== undefined)
    return baseFolder.prefix + folder || ".";

  const main = listMainFilesOf(host, git, resolved).find(({ stamp }) => stamp.target === target);
  return main && host.paths.dirname(main.path);
}

function listMainFilesOf(host: Files, git: Commit, { deployment, origins }: Resolved) {
  const { paths, cwd } = host;
  const program = paths.resolve(cwd, origins.placeOf([]).source.name);
  return searchMainFiles(git).flatMap((path) => {
    const stamp = readStamp(contentOf(host, path) ?? "");
    if (stamp?.cluster !== deployment.name) return [];

    const out = paths.resolve(cwd, path, (stamp.path ?? "file").replace(/[^/]+/g, ".."));
    return paths.resolve(out, stamp.source) === program ? { path, stamp } : [];
  });
}

/** Returns the targets of `--target`. Without those and any `target` block, it returns the committed ones. */
export function chooseTargets(
  { git, targets }: Session,
  sides: readonly DiffSide[],
): readonly string[] {
  const [before = [], after = []] = sides.map((side) => ("prefix" in side ? [] : side));
  const hasBlock = [...before, ...after].some(
    ({ deployment }) => Object.keys(deployment.targets).length > 0,
  );
  if (git === undefined || targets.length > 0 || hasBlock || after.length === 0) return targets;

  const built = before.flatMap((cluster) => listMainFilesOf(git, git, cluster));
  return [...new Set(built.map(({ stamp }) => stamp.target))];
}
