/**
 * Reads the output of earlier builds from Git, so that a build can compare with files that were deleted or overwritten.
 * It also writes the `git restore` command that brings them back.
 */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { type History, index, type Revision } from "../../../base/host/git-history.ts";
import { type Files, type Host, HostError } from "../../../base/host/host.ts";
import { pathWord } from "../../../base/text/shell.ts";
import { stepsFileName } from "../../../compiler/artifact.ts";
import { isYamlName } from "../../repository/files/folders.ts";
import { filesInMemory } from "../../repository/files/memory.ts";
import { isInside } from "../../repository/files/sources.ts";
import { fromHere, realFolder } from "../destinations.ts";

export interface GitRevision {
  readonly history: History;
  readonly revision: Revision;
}

/**
 * Whether Git declines to answer although nothing is broken: another user owns the repository, as in many containers,
 * or a partial clone would have to fetch. A build then goes on and says so. Any other failure of Git stops it.
 */
export function isGitLimit(error: unknown): boolean {
  return (
    error instanceof HostError &&
    /dubious ownership|promisor|transport '.*' not allowed/.test(error.message)
  );
}

export type TextsByName = ReadonlyMap<string, string>;

/** Whether milvusc may have written a file of this name, or Compose reads it beside the emitted files. */
function isDeploymentFile(name: string): boolean {
  return (
    isYamlName(name) || name === stepsFileName || /^\.env(?:\.example)?$|\.(?:sh|py)$/.test(name)
  );
}

export function filesInGit(
  host: Host,
  { history, revision }: GitRevision,
  folder: string,
  isWanted = (_name: string): boolean => true,
): TextsByName {
  const real = realFolder(host, folder);
  const names = history.list(revision, real).filter(isDeploymentFile).filter(isWanted);
  return new Map(names.map((name) => [name, history.read(revision, host.paths.join(real, name))]));
}

export function isEmitted(text: string | undefined): boolean {
  return readStamp(text ?? "") !== undefined;
}

/** A file system that shows the disk as if these files were restored into `folder`. Nothing is written. */
export function withRestored(host: Host, folder: string, texts: TextsByName): Files {
  const paths = [...texts].map(([name, text]) => [host.paths.join(folder, name), text] as const);
  const restored = filesInMemory(host, new Map(paths));
  const holderOf = (path: string): Files =>
    restored.kindOf(path) === "file" || host.kindOf(path) === "nothing" ? restored : host;
  return {
    ...restored,
    read: (path, mostBytes) => holderOf(path).read(path, mostBytes),
    kindOf: (path) => holderOf(path).kindOf(path),
    kindFollowingLinks: (path) => holderOf(path).kindFollowingLinks(path),
    realPath: (path) => holderOf(path).realPath(path) && realFolder(host, path),
    list: (path) => [...new Set([...holderOf(path).list(path), ...restored.list(path)])].sort(),
  };
}

export function shortName(commit: string): string {
  return commit.slice(0, 10);
}

/** The command that overwrites these files with those of Git. */
export function restoreCommand(host: Host, inGit: GitRevision, paths: readonly string[]): string {
  const { top } = inGit.history;
  const runsInRepository = isInside(host, realFolder(host, "."), top);
  const base = runsInRepository ? realFolder(host, ".") : top;
  const words = [
    "git",
    ...(runsInRepository ? [] : ["-C", pathWord(fromHere(host, top))]),
    "restore",
    ...(inGit.revision === index ? [] : ["--source", shortName(inGit.revision)]),
    ...paths.map((path) => pathWord(host.paths.relative(base, realFolder(host, path)))),
  ];
  return words.join(" ");
}
