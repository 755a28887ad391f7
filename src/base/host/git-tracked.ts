/** Hides the files that Git does not track, so that a hook sees what will be committed, and its local inputs. */
import { askGit, recordsIn, withoutMonitor } from "./git-command.ts";
import type { Host } from "./host.ts";

/**
 * Returns a host that has only the files of Git's index, and the `named` ones. Their content comes from the disk:
 * pre-commit puts unstaged edits aside for a commit, and leaves them in place for `--all-files`.
 * A local input, such as an ignored `.env`, can be read by its name, but no search finds it.
 */
export function withTrackedFiles(host: Host, named: readonly string[]): Host {
  const isTracked = createTrackedTest(host, named);
  const isLocalInput = createLocalInputTest(host);
  const isVisible = (path: string) => isTracked(path) || isLocalInput(path);

  const { entries } = host;
  const isListed = (folder: string, name: string) => {
    const path = host.paths.join(folder, name);
    return isTracked(folder) ? isTracked(path) : isLocalInput(path);
  };

  return {
    ...host,
    read: (path, limit) =>
      isVisible(path) ? host.read(path, limit) : { kind: "failed", reason: whyHidden(host, path) },
    kindOf: (path) => (isVisible(path) ? host.kindOf(path) : "nothing"),
    kindFollowingLinks: (path) => (isVisible(path) ? host.kindFollowingLinks(path) : "nothing"),
    list: (folder) => host.list(folder).filter((name) => isListed(folder, name)),
    ...(entries && {
      entries: (folder) => entries(folder).filter(([name]) => isListed(folder, name)),
    }),
  };
}

function whyHidden(host: Host, path: string): string {
  return host.kindOf(path) === "nothing" ? "no such file or folder" : "Git does not track it";
}

/** Programs, and the files that would change the verdict although no deployment names them. */
const mustBeTracked = /\.mvs$|^\.milvusc\.ya?ml$|compose\.override\.ya?ml$/i;

/** Returns a test for the files and folders that are kept out of Git on purpose. */
function createLocalInputTest(host: Host): (path: string) => boolean {
  const { basename, relative, resolve } = host.paths;
  const query = { options: withoutMonitor, mayFindNothing: true };
  const answers = new Map<string, boolean>();

  return (name) => {
    if (mustBeTracked.test(basename(name)) || host.kindOf(name) === "nothing") return false;

    const path = `./${relative(host.cwd, resolve(host.cwd, name))}`;
    const isIgnored = answers.get(path) ?? askGit(host, ["check-ignore", "--", path], query) !== "";
    answers.set(path, isIgnored);
    return isIgnored;
  };
}

function createTrackedTest(host: Host, named: readonly string[]): (path: string) => boolean {
  const { dirname, resolve } = host.paths;
  // On macOS, Git and the disk may spell an accented letter differently.
  const absolute = (...parts: string[]) => resolve(host.cwd, ...parts).normalize();
  const way = askGit(host, ["rev-parse", "--show-cdup"]).trim() || ".";
  const top = absolute(way);

  const index = askGit(host, ["ls-files", "-z"], { options: ["-C", way, ...withoutMonitor] });
  const files = new Set([".git", ...recordsIn(index)].map((name) => absolute(top, name)));
  const folders = new Set<string>();
  for (const path of named)
    (host.kindFollowingLinks(path) === "directory" ? folders : files).add(absolute(path));
  for (const path of [...files, ...folders])
    for (let above = dirname(path); !folders.has(above); above = dirname(above)) folders.add(above);

  // An entry of the index may be a submodule or a link to a folder. Paths outside the repository stay visible too.
  const isInEntry = (path: string): boolean =>
    files.has(path) || (path !== top && (path === dirname(path) || isInEntry(dirname(path))));
  return (name) => {
    const path = absolute(name);
    return folders.has(path) || isInEntry(path);
  };
}
