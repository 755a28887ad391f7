/**
 * Compares the files that a build emits with those in the output folder, and decides which to write, remove or leave
 * alone. milvusc knows its own files by their stamp: a header with the program, cluster, target, path and a hash.
 */

import {
  editedReason,
  isFromSource,
  isWrittenAt,
  readStamp,
  type Stamp,
} from "../../../targets/shared/stamp.ts";
import type { EntryKind, Host } from "../../base/host/host.ts";
import { staysInside } from "../../base/host/paths.ts";
import { hasConflict } from "../../base/text/conflicts.ts";
import { compareText } from "../../base/text/lists.ts";
import { isNewerRelease, toolVersion } from "../../base/version.ts";
import type { OutputFile } from "../../compiler/artifact.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { YamlFile } from "../../view/node.ts";
import { isEdited } from "../edited.ts";
import { entriesOf, places } from "../repository/files/folders.ts";
import { contentOf } from "../repository/files/sources.ts";

/** The files that a build emits for one folder, and what it needs to recognize its earlier ones. */
export interface BuildOutput {
  readonly files: readonly OutputFile[];
  /** The paths of the programs, as they are written in the file headers. */
  readonly sources: readonly string[];
  readonly targets: readonly string[];
  /** The names of all clusters in the source files. */
  readonly names: readonly string[];
  /** The clusters selected with `--cluster`. Undefined selects all, even clusters since deleted from the sources. */
  readonly clusters: readonly string[] | undefined;
  /** Set if the build is for one cluster and target, whose `out` names the folder. */
  readonly isDestination: boolean;
}

export interface FileState {
  /** The path of the file, relative to the output folder. */
  readonly path: string;
  /**
   * `kept`: the file is obsolete, but stays because the user edited or copied it.
   * `refused`: milvusc must not overwrite this path.
   */
  readonly state: "new" | "changed" | "unchanged" | "removed" | "kept" | "refused";
  /** The text on disk. Undefined if the file is missing or unreadable, such as a broken symlink. */
  readonly before: string | undefined;
  /** The text to write. Undefined if this build no longer emits the file. */
  readonly after: string | undefined;
  readonly reason?: string | undefined;
}

/** The files that a build emits for one cluster and target. */
export interface NewFiles {
  readonly resolved: Resolved;
  readonly target: string;
  /** The path of the main file, such as `deploy/compose.yaml`. */
  readonly main: string;
  /** The main file comes first. */
  readonly states: readonly FileState[];
  /** Set for the files of an earlier revision, which this release might generate differently. */
  readonly asRead?: {
    /** On Compose, the main file with what it extends. */
    readonly merged: string | undefined;
    treesIn(prefix: string): readonly YamlFile[];
  };
}

export function newFilesOf(
  host: Host,
  folder: string,
  states: readonly FileState[],
  clusters: readonly Resolved[],
): readonly NewFiles[] {
  const emitted = states.filter(({ after }) => after !== undefined);
  // Each cluster and target has a folder of its own.
  return [...Map.groupBy(emitted, ({ path }) => host.paths.dirname(path)).values()].flatMap(
    (own) => {
      const { path, after = "" } = own[0] as FileState;
      const { cluster, target } = readStamp(after) as Stamp;
      const resolved = clusters.find(({ deployment }) => deployment.name === cluster);
      return resolved ? { resolved, target, main: host.paths.join(folder, path), states: own } : [];
    },
  );
}

/**
 * The state of each emitted or obsolete file. With `force`, edited and hand-written files may be overwritten. Symlinks
 * that lead out of the folder are never followed.
 */
export async function compareWithDisk(
  host: Host,
  folder: string,
  output: BuildOutput,
  force: boolean,
): Promise<FileState[]> {
  const outside = new Map<string, boolean>();
  const emitted = output.files.map(async (file): Promise<FileState> => {
    const { path, text: after } = file;
    const parent = path.slice(0, Math.max(0, path.lastIndexOf("/")));
    if (!outside.has(parent))
      outside.set(parent, !staysInside(host, host.paths.join(folder, parent), [folder]));
    if (outside.get(parent)) {
      const reason = "a symbolic link in its path leads outside the folder";
      return { path, state: "refused", before: undefined, after, reason };
    }
    const full = host.paths.join(folder, path);
    const kind = host.kindOf(full);
    if (kind === "nothing") return { path, state: "new", before: undefined, after };
    const before = contentOf(host, full);
    if (kind === "file" && !isBrokenScript(host, full, after) && (await isUpToDate(before, file)))
      return { path, state: "unchanged", before, after };
    const found = stampIn(host, folder, { path, text: before ?? "" }, output);
    const reason = await reasonToRefuse(kind, { before, found }, force ? undefined : file, output);
    return { path, state: reason === undefined ? "changed" : "refused", before, after, reason };
  });
  return [...(await Promise.all(emitted)), ...(await obsoleteFiles(host, folder, output))];
}

/** Returns whether a script on disk can't run, because it has CRLF line ends or a byte order mark before `#!`. */
function isBrokenScript(host: Host, path: string, wanted: string): boolean {
  if (!wanted.startsWith("#!")) return false;
  const reading = host.read(path);
  return "byteOrderMark" in reading || ("text" in reading && reading.text.includes("\r"));
}

/** Other line ends, a formatter's changes and the header's version of milvusc do not make a file out of date. */
async function isUpToDate(
  before: string | undefined,
  { path, text }: OutputFile,
): Promise<boolean> {
  if (before === undefined || before === text) return before === text;
  const found = readStamp(before);
  if (found?.path !== path || !(await hasSameContent({ path, text }, found))) return false;
  return !(await isEdited({ path, text: before }, found));
}

/** Whether the release that wrote the `earlier` stamp would have given this file the same hash. */
async function hasSameContent({ path, text }: OutputFile, earlier: Stamp): Promise<boolean> {
  const { toolVersion, hash } = readStamp(text) as Stamp;
  if (toolVersion === earlier.toolVersion) return hash === earlier.hash;

  const asEarlier = text.replace(
    `milvusc ${toolVersion} `,
    () => `milvusc ${earlier.toolVersion} `,
  );
  return !(await isEdited({ path, text: asEarlier }, earlier));
}

/**
 * Returns why the path must not be overwritten, or undefined if it may be. With `--force`, `file` is undefined and any
 * file or symlink may be replaced.
 */
async function reasonToRefuse(
  kind: EntryKind,
  { before, found }: { readonly before: string | undefined; readonly found: Stamp | undefined },
  file: OutputFile | undefined,
  output: BuildOutput,
): Promise<string | undefined> {
  if (kind === "directory" || kind === "other") return "the path exists and is not a file";
  if (file === undefined) return undefined;
  if (kind === "link") return "the path is a symbolic link";
  if (found === undefined) return "it was not written by milvusc";
  const { source, target, cluster } = readStamp(file.text) as Stamp;
  const isOwn = found.cluster === cluster && isFromSource(found, source);
  if (found.target !== target || !(isOwn || isRemovedCluster(found, output)))
    return `it was written for ${purposeOf(found)}`;
  if (isNewerRelease(found.toolVersion))
    return `it was written by milvusc ${found.toolVersion}, which is newer than this one (${toolVersion})`;
  return await userChangeOf(found, { path: file.path, text: before ?? "" });
}

/** Whether a file belongs to a cluster that was removed from this program. */
function isRemovedCluster(stamp: Stamp, { sources, names, clusters }: BuildOutput): boolean {
  const isOwn = sources.some((source) => isFromSource(stamp, source));
  return (clusters?.includes(stamp.cluster) ?? true) && isOwn && !names.includes(stamp.cluster);
}

/**
 * Reads the stamp of a file. In a folder that an `out` setting names, the stamp of this program's file is corrected to
 * say that it was written there. The user may have moved the file in, or an earlier `--out deploy` may have written it
 * as `dev/compose.yaml`.
 */
function stampIn(
  host: Host,
  folder: string,
  file: OutputFile,
  output: BuildOutput,
): Stamp | undefined {
  const stamp = readStamp(file.text);
  if (!output.isDestination || stamp?.path === undefined || file.path.includes("/")) return stamp;
  const [source = ""] = output.sources;
  const program = programOf(host, folder, stamp);
  const real = (path: string) => host.realPath(path) ?? path;
  const isOwn = real(program) === real(host.paths.resolve(host.cwd, folder, source));
  if (!isOwn && host.kindFollowingLinks(program) !== "nothing") return stamp;
  return { ...stamp, source, path: host.paths.basename(stamp.path) };
}

/** The absolute path of the program that the stamp of a file in `folder` names. */
export function programOf({ paths, cwd }: Host, folder: string, stamp: Stamp): string {
  const depth = (stamp.path ?? "").split("/").length - 1;
  return paths.resolve(cwd, folder, "../".repeat(depth), stamp.source);
}

function purposeOf({ source, target, cluster }: Stamp): string {
  return `cluster "${cluster}" in ${source}, target ${target}`;
}

/** Returns whether the file is refused because a newer release of milvusc wrote it. */
export function isFromNewerRelease({ state, before = "" }: FileState): boolean {
  return state === "refused" && isNewerRelease(readStamp(before)?.toolVersion);
}

/** Whether Git may have made the file out of two builds. Without its markers, such a file looks edited. */
export function mayBeMerged({ state, reason, before = "" }: FileState): boolean {
  return reason === editedReason || (state !== "unchanged" && hasConflict(before));
}

/** Describes what the user did to a generated file: copied or edited it. Undefined if it is untouched. */
async function userChangeOf(stamp: Stamp, file: OutputFile): Promise<string | undefined> {
  if (!isWrittenAt(stamp, file.path)) return `it is a copy of ${stamp.path ?? "a generated file"}`;
  return (await isEdited(file, stamp)) ? editedReason : undefined;
}

/** The files written by an earlier build for the same sources, targets and clusters, but not by this one. */
async function obsoleteFiles(
  host: Host,
  folder: string,
  output: BuildOutput,
): Promise<FileState[]> {
  const emitted = new Set(output.files.map(({ path }) => path));
  const isOfBuild = (stamp: Stamp) =>
    output.sources.some((source) => isFromSource(stamp, source)) &&
    output.targets.includes(stamp.target) &&
    (output.clusters?.includes(stamp.cluster) ?? true);
  const paths = places(host, folder, output)
    .flatMap((place) => entriesOf(host, folder, place, "file"))
    .filter((path) => !emitted.has(path) && !isSkipped(path));
  const states: FileState[] = [];
  for (const path of paths.sort(compareText)) {
    const before = contentOf(host, host.paths.join(folder, path)) ?? "";
    const stamp = stampIn(host, folder, { path, text: before }, output);
    if (stamp === undefined || !isOfBuild(stamp)) continue;
    const reason = isNewerRelease(stamp.toolVersion)
      ? "it was written by a newer milvusc"
      : await userChangeOf(stamp, { path, text: before });
    const state = reason === undefined ? "removed" : "kept";
    states.push({ path, state, before, after: undefined, reason });
  }
  return states;
}

/** `.env` belongs to the user. `.milvusc-…` are temporary files of another run that is still in progress. */
function isSkipped(path: string): boolean {
  return /(?:^|\/)(?:\.env|\.milvusc-[^/]*)$/.test(path);
}

export function isChange({ state }: FileState): boolean {
  return state === "new" || state === "changed" || state === "removed";
}
