/** Lists the programs and YAML files below a folder, and tells which of them Git or the project file leave out. */
import type { Ignore } from "ignore";
import { type EntryKind, type Host, HostError } from "../../host/host.ts";
import { isProjectFile } from "../../lint/diagnostics.ts";
import { skippedFolders } from "../sources.ts";
import type { Projects } from "./projects.ts";

export interface ListedFolder {
  readonly path: string;
  /** With those that are left out: matching the patterns takes longer than reading a file. */
  readonly files: readonly string[];
  isLeftOut(file: string): boolean;
}

export interface Listing {
  hasPrograms: boolean;
  /** The YAML files, folder by folder. */
  readonly folders: ListedFolder[];
  /** The folders that could not be listed, each with the reason. */
  readonly closed: { readonly path: string; readonly reason: string }[];
}

/** The rules of one .gitignore, and the way from its folder to the one that is being listed. */
interface IgnoreFile {
  readonly rules: Ignore;
  readonly prefix: string;
}

export async function walk(host: Host, named: string, projects: Projects): Promise<Listing> {
  const root = host.paths.join(named);
  const listing: Listing = { hasPrograms: false, folders: [], closed: [] };
  const visit = async (folder: string, outer: readonly IgnoreFile[]): Promise<void> => {
    const entries = entriesOf(host, folder, folder === root ? undefined : listing);
    const names = entries.map(([name]) => name);
    await projects.load(folder, names);
    // Another repository, such as a submodule, has its own rules.
    const inherited = names.includes(".git") ? [] : outer;
    const ignores = [...(await ignoresIn(host, folder, names)), ...inherited];
    const isLeftOut = (path: string, isFolder = false): boolean =>
      isIgnored(ignores, host.paths.basename(path), isFolder) ||
      projects.isExcluded(path, isFolder);
    const pathsOf = (isMeant: (name: string, kind: EntryKind) => boolean): string[] =>
      entries.filter((entry) => isMeant(...entry)).map(([name]) => host.paths.join(folder, name));
    listing.hasPrograms ||= pathsOf((name) => name.endsWith(".mvs")).some(
      (path) => host.kindFollowingLinks(path) === "file" && !isLeftOut(path),
    );
    // Links are not followed, because they may form a cycle or lead out of the folder.
    const files = pathsOf(
      (name, kind) => kind === "file" && /\.ya?ml$/i.test(name) && !isProjectFile(name),
    );
    if (files.length > 0) listing.folders.push({ path: folder, files, isLeftOut });
    for (const path of pathsOf((name, kind) => kind === "directory" && !skippedFolders.has(name)))
      if (!isLeftOut(path, true)) await visit(path, enter(ignores, host.paths.basename(path)));
  };
  await visit(root, await ignoresAbove(host, host.paths.resolve(host.cwd, root)));
  return listing;
}

/** With `listing`, an unreadable folder is noted there. The data folder of a container often belongs to root. */
function entriesOf(host: Host, path: string, listing: Listing | undefined) {
  const withKind = (name: string) => [name, host.kindOf(host.paths.join(path, name))] as const;
  try {
    return host.entries?.(path) ?? host.list(path).map(withKind);
  } catch (error) {
    if (!listing || !(error instanceof HostError)) throw error;
    listing.closed.push({ path, reason: error.message.replace(`${path}: `, "") });
    return [];
  }
}

/** `ignores` starts with the nearest file, and the first one that has a rule for the name decides. */
function isIgnored(ignores: readonly IgnoreFile[], name: string, isFolder: boolean): boolean {
  for (const { rules, prefix } of ignores) {
    const { ignored, unignored } = rules.test(prefix + name + (isFolder ? "/" : ""));
    if (ignored || unignored) return ignored;
  }
  return false;
}

/** A file that ignores the folder itself has no say in it: a nearer file took it back, or the user named it. */
function enter(ignores: readonly IgnoreFile[], name: string): readonly IgnoreFile[] {
  return ignores
    .map(({ rules, prefix }) => ({ rules, prefix: `${prefix}${name}/` }))
    .filter(({ rules, prefix }) => !rules.ignores(prefix));
}

async function ignoresIn(
  host: Host,
  folder: string,
  names: readonly string[],
): Promise<readonly IgnoreFile[]> {
  const texts = [".git/info/exclude", ".gitignore"]
    .filter((file) => names.includes(file.split("/")[0] ?? ""))
    .map((file) => host.read(host.paths.join(folder, file)))
    .flatMap((reading) => ("text" in reading ? reading.text : []));
  if (texts.length === 0) return [];
  const { default: ignore } = await import("ignore");
  const rules = ignore({ ignorecase: false, allowRelativePaths: true });
  for (const text of texts) rules.add(text);
  return [{ rules, prefix: "" }];
}

/** The .gitignore files between the top of the repository and `path`. Outside a repository there are none. */
async function ignoresAbove(host: Host, path: string): Promise<readonly IgnoreFile[]> {
  const { paths } = host;
  const way: string[] = [];
  let top = path;
  for (; host.kindOf(paths.join(top, ".git")) === "nothing"; top = paths.dirname(top)) {
    if (top === paths.dirname(top)) return [];
    way.unshift(top);
  }
  let ignores: readonly IgnoreFile[] = [];
  for (const folder of way) {
    const own = await ignoresIn(host, paths.dirname(folder), [".git", ".gitignore"]);
    ignores = enter([...own, ...ignores], paths.basename(folder));
  }
  return ignores;
}
