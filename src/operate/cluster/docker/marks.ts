/** A "mark" is the hash of something that two checkouts of one repository can share: a commit, a remote or a path. */
import { withoutMonitor } from "../../../base/host/git-command.ts";
import type { Host } from "../../../base/host/host.ts";
import { contentHash } from "../../../base/text/hash.ts";

/** So far back, a checkout looks for the commit of a shallow clone. */
export const searchedCommits = 1000;

/** Returns the marks of the repository that has this folder, with its last `commits`. Empty without one. */
export function readMarks(host: Host, folder: string, commits: number): string[] {
  const ask = (repository: string, ...words: readonly string[]) => askGit(host, repository, words);
  const top = ask(folder, "rev-parse", "--show-toplevel");
  if (top.length === 0) return [];

  const remotes = ask(folder, "config", "--local", "--get-regexp", "^remote\\..*\\.url$").map(
    (line) => line.replace(/^\S+ (?:file:\/\/)?/, ""),
  );
  // A shallow clone lacks the first commit, which a remote on this computer can tell.
  const roots = [folder, ...remotes.filter((remote) => host.paths.isAbsolute(remote))].flatMap(
    (repository) => ask(repository, "rev-list", "--max-parents=0", "--first-parent", "HEAD", "--"),
  );
  const recent = ask(folder, "rev-list", "--first-parent", `-${commits}`, "HEAD", "--");
  return [...[...remotes, ...top].map(normalizeAddress), ...roots, ...recent].map(contentHash);
}

/** Returns the top of the repository that has this folder. Its path is among the marks, so the folder may be gone. */
export function findTop(
  { paths }: Host,
  folder: string,
  marks: readonly string[],
): string | undefined {
  for (let top = folder; ; top = paths.dirname(top)) {
    if (marks.includes(contentHash(normalizeAddress(top.replaceAll("\\", "/"))))) return top;
    if (paths.dirname(top) === top) return undefined;
  }
}

/**
 * Returns whether the folder had another repository when it got these marks. The CI jobs of several repositories may
 * check out into one folder. The reflog has an amended first commit.
 */
export function hadOtherRepository(host: Host, folder: string, marks: readonly string[]): boolean {
  const ask = (...words: readonly string[]) => askGit(host, folder, words);
  const [path] = ask("rev-parse", "--show-toplevel").map(normalizeAddress).map(contentHash);
  const former = marks.filter((mark) => mark !== path);
  const isFormer = (mark: string): boolean => former.includes(mark);
  if (path === undefined || former.length === 0 || readMarks(host, folder, 1).some(isFormer))
    return false;

  return !ask("rev-list", "--all", "--reflog", `-${searchedCommits}`)
    .map(contentHash)
    .some(isFormer);
}

function askGit(host: Host, repository: string, words: readonly string[]): readonly string[] {
  const result = host.runGit(["-C", repository, ...withoutMonitor, ...words], "");
  return result?.status === 0 ? result.output.split(/\r?\n/).filter(Boolean) : [];
}

/** `git@example.com:shop/app.git` and `https://token@example.com/shop/app` are one repository. */
function normalizeAddress(address: string): string {
  return address
    .replace(/^[\w+]+:\/\/(?:[^/]*@)?([^/:]+)(?::\d+)?/, "$1")
    .replace(/^(?:[^/]*@)?([^/:]+):\/?/, "$1/")
    .replace(/\/*(?:\.git)?\/*$/, "")
    .toLowerCase();
}
