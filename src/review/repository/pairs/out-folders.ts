/**
 * Prepares the comparison of a hand-written Compose file with a program whose `out` setting names another folder. A
 * relative data folder such as ./volumes then means a different place on each side.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import type { Files } from "../../../base/host/host.ts";
import type { Load } from "../../../base/text/source.ts";
import { gitOpsOf } from "../../../ir/gitops.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { namespaceOf, outOf, releaseOf } from "../../../ir/target-settings.ts";
import { kindOf } from "../../../view/kubernetes/tool-object.ts";
import { joinEnvFiles, readEnvFiles } from "../../../view/project/env-files.ts";
import { currentText } from "../../../view/value.ts";
import { snapshotsIn } from "../../changes/files/folder.ts";
import { type Snapshot, sideOf, type YamlFolder } from "../../changes/files/snapshot.ts";
import type { OutputPlacement } from "../../changes/files/versions.ts";
import { findIncluder, folderWith } from "../files/folders.ts";
import { contentOf, isInside } from "../files/sources.ts";
import type { Session, SideReader } from "../session.ts";

export interface SeparateFolders {
  readonly files: YamlFolder;
  readonly clusterOutputs: readonly OutputPlacement[];
}

/**
 * Makes each side resolve relative data folders against its own folder, or returns why both use the same folder.
 * `origin` is where the program was read, and `operand` is how the user named it.
 */
export async function placeInOwnFolders(
  session: Session,
  files: YamlFolder,
  program: readonly Resolved[],
  origin: SideReader,
  operand?: string,
): Promise<SeparateFolders | "no-compose-file" | "no-out" | "same-folder" | "copied-file"> {
  const { paths, cwd } = session.disk;
  const [written] = (await snapshotsIn(files)).filter(
    ({ target, stamp }) => target === "compose" && stamp === undefined,
  );
  const outs = outsOf(session, program);
  if (written === undefined) return "no-compose-file";
  if (outs.length === 0) return "no-out";
  const real = (path: string) =>
    session.disk.realPath(paths.resolve(cwd, path)) ?? paths.resolve(cwd, path);
  const areAllOutsIn = (folder: string) =>
    outs.every(
      (out) =>
        out.target === "compose" && real(out.folder) === real(paths.join(folder, written.folder)),
    );
  if (areAllOutsIn(files.prefix)) return "same-folder";
  const home = await deployedFolderOf(session, files, written, operand);
  if (home === undefined) return "copied-file";
  if (areAllOutsIn(home)) return "same-folder";
  const countedFrom = (folder: YamlFolder, path: string): YamlFolder => {
    const way = paths.relative(cwd, paths.resolve(cwd, path)).replaceAll("\\", "/");
    return { ...folder, path: undefined, given: { ...folder.given, folder: way && `${way}/` } };
  };
  const placements = outs.map(async (out) => ({
    resolved: out.resolved,
    target: out.target,
    baseFolder: countedFrom(await withIncluder(origin.host, out, session.root), out.folder),
  }));
  return { files: countedFrom(files, home), clusterOutputs: await Promise.all(placements) };
}

/** Returns the output folder with the file above that includes it, if any, and with the variables of both. */
async function withIncluder(
  host: Files,
  { resolved, target, folder }: OutFolder,
  root: string | undefined,
): Promise<YamlFolder> {
  const output = folderWith(host, folder, [], root, {});
  const includer = target === "compose" ? await findIncluder(host, folder, resolved) : undefined;
  const { load: loadOwn } = output.given;
  if (includer === undefined || loadOwn === undefined) return output;

  const envFile = joinEnvFiles(
    readEnvFiles(`${output.prefix}compose.yaml`, includer, (path) => contentOf(host, path)),
  );
  const load: Load = (path, from) => (path === ".env" && envFile ? envFile : loadOwn(path, from));
  return { ...output, includer, given: { ...output.given, load } };
}

/** Returns where the program's files are, if `files` have a release that installs its emitted values. */
export function placeAtInstalledOutput(
  { disk, now, root }: Session,
  files: YamlFolder,
  program: readonly Resolved[],
): readonly OutputPlacement[] | undefined {
  const values = files.found?.whole?.emitted?.source;
  const stamp = values && readStamp(values.text);
  const resolved = program.find(({ deployment }) => deployment.name === stamp?.cluster);
  if (values === undefined || stamp === undefined || resolved === undefined) return undefined;

  const baseFolder = folderWith(now.host, disk.paths.dirname(values.name), [], root, {});
  return [{ resolved, target: stamp.target, baseFolder }];
}

/** Returns where the program's files are, if they replace the HelmRelease of `files`. */
export function placeAtFluxFolder(
  session: Session,
  files: YamlFolder,
  program: readonly Resolved[],
): readonly OutputPlacement[] | undefined {
  const resolved = findFluxSuccessor(files, program);
  const [out] = resolved ? outsOf({ ...session, targets: ["helm"] }, [resolved]) : [];
  if (out === undefined) return undefined;

  const baseFolder = folderWith(session.now.host, out.folder, [], session.root, {});
  return [{ resolved: out.resolved, target: out.target, baseFolder }];
}

/** Returns the program's only cluster with the release and the namespace of a hand-written HelmRelease. */
export function findFluxSuccessor(
  { found }: YamlFolder,
  program: readonly Resolved[],
): Resolved | undefined {
  const object = found?.release?.installation?.object;
  const place = found?.whole?.given.place;
  if (object === undefined || kindOf(object) !== "HelmRelease") return undefined;

  const [successor, namesake] = program.filter(
    ({ deployment }) =>
      gitOpsOf(deployment, "helm")?.tool === "flux" &&
      releaseOf(deployment) === place?.release &&
      namespaceOf(deployment, "helm") === place.namespace,
  );
  return namesake ? undefined : successor;
}

interface OutFolder {
  readonly resolved: Resolved;
  readonly target: string;
  readonly folder: string;
}

/** The `out` folders for Compose. Those of other targets count only if the program has none for Compose. */
function outsOf(
  { disk, cluster, targets }: Session,
  program: readonly Resolved[],
): readonly OutFolder[] {
  const { paths, cwd } = disk;
  const all = program
    .filter(({ deployment }) => deployment.name === (cluster ?? deployment.name))
    .flatMap((resolved) =>
      Object.keys(resolved.deployment.targets).flatMap((target) => {
        const out = outOf(resolved.deployment, target);
        if (out === undefined || (targets.length > 0 && !targets.includes(target))) return [];
        const { source } = resolved.origins.placeOf(["targets", target, "out"]);
        const folder = paths.resolve(cwd, paths.dirname(source.name), out);
        return { resolved, target, folder: paths.relative(cwd, folder) || "." };
      }),
    );
  const forCompose = all.filter(({ target }) => target === "compose");
  return forCompose.length > 0 ? forCompose : all;
}

/**
 * Returns the folder in which the hand-written files are deployed. Returns undefined if they seem to be a copy, such as
 * a pipe or a file outside the project, whose location says nothing about the data.
 */
async function deployedFolderOf(
  { disk, git, root }: Session,
  files: YamlFolder,
  written: Snapshot,
  operand: string | undefined,
): Promise<string | undefined> {
  const absolute = (path: string) => disk.paths.resolve(disk.cwd, path);
  const own = absolute(files.prefix);
  if (git !== undefined) return own;
  if (files.files.some(({ name }) => disk.kindFollowingLinks(name) !== "file")) return undefined;
  if (await hasData(disk, own, written)) return own;
  // `diff old new` names two versions of one folder.
  if (
    !files.isExplicitFileList &&
    operand !== undefined &&
    disk.kindFollowingLinks(operand) === "directory"
  ) {
    const other = absolute(operand);
    if (!isInside(disk, own, other) && !isInside(disk, other, own)) return other;
  }
  return isInside(disk, own, absolute(root ?? ".")) ? own : undefined;
}

async function hasData(disk: Files, home: string, written: Snapshot): Promise<boolean> {
  const stores = (await sideOf(written)).value?.stores ?? [];
  return stores
    .flatMap(({ disks }) => disks.map(({ source }) => currentText(source)))
    .some((path) => path.startsWith(".") && disk.kindOf(disk.paths.join(home, path)) !== "nothing");
}
