/** Reads the files of a Git commit, and finds the commit to compare with. */
import { changesSince } from "./git-changes.ts";
import { askGit, askGitIfPresent, literally, recordsIn, withoutMonitor } from "./git-command.ts";
import { type GitObject, lostObject, readBlobs, readObject } from "./git-objects.ts";
import type { Commit, EntryKind, Host, ListedCommit, Reading } from "./host.ts";
import { GitError } from "./host.ts";
import { isInside, repositoryOf } from "./paths.ts";

export type GitHost = Commit & { readonly id: string };

export interface Fork {
  /** The last commit that the checkout shares with the reference. */
  readonly commit: string;
  readonly isBranch: boolean;
}

/** `merged`: the checkout has all commits of `ref`. `unrelated`: this clone has no commit that they share. */
export function forkOf(host: Host, ref: string): Fork | "merged" | "unrelated" {
  const [tip, head] = [requireCommit(host, ref), commitNamed(host, "HEAD")];
  if (head === "" || head === tip) return "merged";
  const commit = mergeBaseOf(host, head, tip);
  if (commit === undefined) return "unrelated";
  if (commit === tip) return "merged";
  const name = ask(host, "rev-parse", "--symbolic-full-name", "--verify", "--end-of-options", ref);
  return { commit, isBranch: /^refs\/(?:heads|remotes)\//.test(name) };
}

/** Returns undefined if this clone has no commit that the two share. */
export function mergeBaseOf(host: Host, one: string, other: string): string | undefined {
  return askGit(host, ["merge-base", one, other], { mayFindNothing: true }).trim() || undefined;
}

export function shortNameOf(host: Host, commit: string): string {
  return ask(host, "rev-parse", "--short", commit);
}

export function isMerging(host: Host): boolean {
  return commitNamed(host, "MERGE_HEAD") !== "";
}

export function hasStagedChanges(host: Host): boolean {
  return askGit(host, ["diff", "--cached", "--name-only"], { options: withoutMonitor }) !== "";
}

/** Whether `ref` is HEAD, and the branch has no commit yet. */
export function isUnborn(host: Host, ref: string): boolean {
  return ref === "HEAD" && commitNamed(host, ref) === "";
}

/** Returns what to compare with: for a branch, where the checkout left it. Undefined before the first commit. */
export function baseCommitOf(host: Host, ref: string): string | undefined {
  if (ref === "HEAD") return isUnborn(host, ref) ? undefined : ref;
  const fork = forkOf(host, ref);
  return typeof fork !== "string" && fork.isBranch ? fork.commit : ref;
}

/** The last commit up to `ref` in which one of the files, or any program, was different. Undefined if there is none. */
export function commitBeforeEdit(
  host: Host,
  ref: string,
  files: readonly string[],
): string | undefined {
  const paths = [":/*.mvs", ...files.map((path) => `:(literal)${path}`)];
  const edit = ask(
    host,
    "rev-list",
    "--first-parent",
    "-1",
    "--end-of-options",
    ref,
    "--",
    ...paths,
  );
  const parent = edit && commitNamed(host, `${edit}^`);
  return parent === "" ? undefined : shortNameOf(host, parent);
}

/** Tells whether Git tracks a YAML file at or below a path. Git is asked once, when the first answer is needed. */
export function trackedBelow(host: Host, folder: string): (path: string) => boolean {
  const { dirname, join } = host.paths;
  let tracked: Set<string> | undefined;
  const listTracked = (): Set<string> => {
    const output = askGitIfPresent(host, folder, ["ls-files", "-z", "*.yaml", "*.yml"]);
    const paths = new Set<string>();
    for (const file of recordsIn(output ?? ""))
      for (let path = join(folder, file); !paths.has(path); path = dirname(path)) paths.add(path);
    return paths;
  };
  return (path) => {
    tracked ??= listTracked();
    return tracked.has(path);
  };
}

function ask(host: Host, ...words: readonly string[]): string {
  return askGit(host, words).trim();
}

export function isShallow(host: Host): boolean {
  return ask(host, "rev-parse", "--is-shallow-repository") === "true";
}

/** Empty if there is no such commit. */
function commitNamed(host: Host, ref: string): string {
  const words = ["rev-parse", "--quiet", "--verify", "--end-of-options", `${ref}^{commit}`];
  return askGit(host, words, { mayFindNothing: true }).trim();
}

export function requireCommit(host: Host, ref: string): string {
  const commit = commitNamed(host, ref);
  if (commit !== "") return commit;
  // A shallow clone usually has only one branch, and a plain fetch would add no other.
  const advice = isShallow(host)
    ? "This clone is shallow: run `git fetch --unshallow origin '+refs/heads/*:refs/remotes/origin/*'`."
    : "If it only exists on a remote, run `git fetch`.";
  throw new GitError(`this repository has no commit, branch or tag "${ref}". ${advice}`);
}

/** The path from the current folder, as Git writes it. */
function gitPathOf(host: Host, path: string): string {
  return host.paths.relative(host.cwd, withoutOuterLinks(host, path)).replaceAll("\\", "/");
}

/** Returns whether an absolute path lies outside the repository of the current folder, as it is written. */
export function isOutsideCheckout(host: Host, path: string): boolean {
  const top = repositoryOf(host, host.cwd);
  return top !== undefined && !isInside(host, path, top);
}

/** Returns the absolute path, without the links on its way into the repository. Git knows nothing of those. */
export function withoutOuterLinks(host: Host, path: string): string {
  const { basename, dirname, join, resolve } = host.paths;
  const full = resolve(host.cwd, path);
  if (isInside(host, full, host.cwd) || dirname(full) === full) return full;
  if (!isOutsideCheckout(host, full)) return full;

  const parent = withoutOuterLinks(host, dirname(full));
  if (!isOutsideCheckout(host, parent)) return join(parent, basename(full));

  const real = host.realPath(full);
  return real === undefined || isOutsideCheckout(host, real) ? full : real;
}

/** Reads single files from the commit `ref`, each with a process of its own. */
export function createGitHost(
  host: Host,
  ref: string,
  objects = new Map<string, GitObject>(),
): GitHost {
  const commit = requireCommit(host, ref);
  const objectAt = (path: string): GitObject => {
    const name = gitPathOf(host, path);
    const object = objects.get(name) ?? readObject(host, commit, name);
    objects.set(name, object);
    return object;
  };
  // A file that is kept out of Git, such as .env, serves the old and the new version alike.
  const isLocal = (path: string): boolean => {
    if (host.kindFollowingLinks(path) !== "file" || objectAt(path).kind !== "nothing") return false;

    // So does a file outside the repository, unless a link of the commit led to another one.
    const real = host.realPath(host.paths.resolve(host.cwd, path));
    const { outsideTarget } = objectAt(path);
    if (real !== undefined && isOutsideCheckout(host, real))
      return outsideTarget === undefined || host.realPath(outsideTarget) === real;

    const only = host.paths.basename(path) === ".env" ? [] : ["--ignored", "--exclude-standard"];
    return (
      askGit(host, ["ls-files", "--others", ...only, "--", gitPathOf(host, path)], literally) !== ""
    );
  };
  return {
    id: commit,
    cwd: host.cwd,
    paths: host.paths,
    readInput: (path) => host.readInput(path),
    read(path) {
      const { kind, text } = objectAt(path);
      if (kind === "file") return { kind: "text", text };
      return isLocal(path) ? host.read(path) : { kind: "failed", reason: `no such file in ${ref}` };
    },
    realPath(path) {
      const full = host.paths.resolve(host.cwd, path);
      return (isLocal(path) ? host.realPath(full) : undefined) ?? full;
    },
    kindOf: (path) => objectAt(path).kind,
    kindFollowingLinks: (path) =>
      isOutsideCheckout(host, withoutOuterLinks(host, path))
        ? host.kindFollowingLinks(path)
        : objectAt(path).kind,
    list(path) {
      const { kind, id, query } = objectAt(path);
      return kind === "directory"
        ? recordsIn(askGit(host, ["ls-tree", "--full-tree", "-z", "--name-only", id], query))
        : [];
    },
    find(name, text, where) {
      const searched = where === "disk" ? "--untracked" : commit;
      const words = [
        "grep",
        "-lzF",
        "--no-full-name",
        "--no-recurse-submodules",
        "-e",
        text,
        searched,
        "--",
        `:/*${name}`,
      ];
      return recordsIn(askGit(host, words, { mayFindNothing: true })).map((one) =>
        one.replace(`${commit}:`, ""),
      );
    },
    isIgnored: (path) =>
      askGit(host, ["check-ignore", "--", `./${gitPathOf(host, path)}`], {
        mayFindNothing: true,
      }) !== "",
    changedPaths() {
      const { top, output } = diffSince(host, commit, [
        "--name-only",
        "--no-renames",
        "--diff-filter=DM",
      ]);
      return recordsIn(output).map((one) => gitPathOf(host, top + one));
    },
    formerPaths: (path) => formerPathsOf(host, commit, path),
  };
}

/** The paths in `output` start at `top`, which is the way to the top of the repository. */
function diffSince(
  host: Host,
  commit: string,
  options: readonly string[],
): { readonly top: string; readonly output: string } {
  return {
    top: ask(host, "rev-parse", "--show-cdup"),
    output: askGit(host, ["diff", "--no-relative", "-z", ...options, commit, "--"]),
  };
}

function formerPathsOf(host: Host, commit: string, path: string): readonly string[] {
  const { top, output } = diffSince(host, commit, ["--name-status", "-M", "--diff-filter=DR"]);
  const all = [...output.matchAll(/D\0([^\0]+)\0|R\d+\0([^\0]+)\0([^\0]+)\0/g)];
  const renamed = all.filter(
    ([, , , to]) => to && `${gitPathOf(host, top + to)}/`.startsWith(`${gitPathOf(host, path)}/`),
  );
  const paths =
    renamed.length > 0
      ? renamed.map(([, , from]) => from)
      : all.flatMap(([, deleted]) => deleted ?? []);
  return paths.map((one) => gitPathOf(host, top + one));
}

const kindsByMode: Readonly<Record<string, EntryKind>> = {
  "040000": "directory",
  "120000": "link",
  "160000": "other",
};

/**
 * For a search through a whole commit. One process for each file would take too long, so this lists the commit once,
 * and reads from the disk what has not changed since.
 */
export function createGitTree(host: Host, ref: string): GitHost & ListedCommit {
  const objects = new Map<string, GitObject>();
  const git = createGitHost(host, ref, objects);
  const { basename, dirname, resolve } = host.paths;
  const top = ask(host, "rev-parse", "--show-cdup") || ".";
  const listed = askGit(host, ["ls-tree", "-rtz", "--full-tree", git.id]);
  const kinds = new Map<string, EntryKind>([[resolve(host.cwd, top), "directory"]]);
  const folders = new Map<string, (readonly [string, EntryKind])[]>();
  const ids = new Map<string, string>();
  for (const [, mode = "", id = "", name = ""] of listed.matchAll(/(\d+) \w+ (\w+)\t([^\0]+)\0/g)) {
    const [path, kind] = [resolve(host.cwd, top, name), kindsByMode[mode] ?? "file"];
    kinds.set(path, kind);
    if (kind === "file" && /\.ya?ml$/.test(name)) ids.set(path, id);
    if (!folders.has(dirname(path))) folders.set(dirname(path), []);
    folders.get(dirname(path))?.push([basename(path), kind]);
  }
  const differing = changesSince(host, git, top);
  const changedPaths = differing
    .filter(({ state }) => state !== "added")
    .map(({ id }) => gitPathOf(host, resolve(host.cwd, top, id)));
  const changed = new Set(changedPaths.map((path) => resolve(host.cwd, path)));
  // A search reads every YAML file, and starting Git for each one would take longer than checking it.
  const unread = changedPaths.filter((path) => ids.has(resolve(host.cwd, path)));
  const readAhead = (): void => {
    const paths = unread.splice(0);
    const idOf = (path: string) => ids.get(resolve(host.cwd, path)) ?? "";
    const blobs = paths.length > 1 ? readBlobs(host, paths.map(idOf)) : undefined;
    for (const path of paths) {
      const blob = blobs?.get(idOf(path));
      if (blob) objects.set(path, blob);
    }
  };
  const isAtOrBelow = (kind: EntryKind, path: string): boolean =>
    kinds.get(path) === kind || (dirname(path) !== path && isAtOrBelow(kind, dirname(path)));
  // The listing ends at links and submodules, so Git is asked for each path behind one.
  const isUnlisted = (path: string) =>
    isAtOrBelow("link", resolve(host.cwd, path)) ||
    isAtOrBelow("other", dirname(resolve(host.cwd, path)));
  const kindOf = (path: string) => kinds.get(resolve(host.cwd, path)) ?? "nothing";
  const entries = (path: string) =>
    (folders.get(resolve(host.cwd, path)) ?? []).toSorted(([a], [b]) => (a < b ? -1 : 1));
  return {
    ...git,
    top,
    entries,
    list: (path: string) => entries(path).map(([name]) => name),
    kindOf,
    kindFollowingLinks: (path: string) =>
      isUnlisted(path) || !isInside(host, resolve(host.cwd, path), resolve(host.cwd, top))
        ? git.kindFollowingLinks(path)
        : kindOf(path),
    realPath: (path: string) =>
      kindOf(path) === "nothing" ? git.realPath(path) : resolve(host.cwd, path),
    changedPaths: () => changedPaths,
    changes: () => differing,
    isInSubmodule: (path: string) => isAtOrBelow("other", resolve(host.cwd, path)),
    read(path: string, limit?: number): Reading {
      const full = resolve(host.cwd, path);
      const unchanged =
        kinds.get(full) === "file" && !changed.has(full) ? host.read(path, limit) : undefined;
      // A sparse checkout lacks some unchanged files.
      if (unchanged && unchanged.kind !== "failed") return unchanged;
      const isNowhere = kindOf(path) === "nothing" && host.kindOf(path) === "nothing";
      if (isNowhere && !isUnlisted(path)) return host.read(path);
      if (ids.has(full)) readAhead();
      if (kindOf(path) === "file" && git.kindOf(path) !== "file")
        throw lostObject(gitPathOf(host, path));
      return git.read(path);
    },
  };
}
