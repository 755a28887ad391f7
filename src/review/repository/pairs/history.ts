/** Finds the old version of a file or cluster that was moved or renamed since the commit of `diff --against`. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import type { Commit, Files } from "../../../base/host/host.ts";
import { pathWord, shellWord } from "../../../base/text/shell.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Snapshot } from "../../changes/files/snapshot.ts";
import { compile } from "../../programs.ts";
import { targetEntries } from "../../targets.ts";
import { isYamlName } from "../files/folders.ts";
import { contentOf, Sources } from "../files/sources.ts";

const notice = defineNotices({
  "uncompared-file": {
    effect: "none",
    text: message`${"path"} also changed, but wasn't compared. If this cluster uses it, run \`${"command"}\``,
  },
});

/** The predecessors of a path that the commit lacks: deleted programs, or a deleted YAML file with Milvus. */
export async function formerNames(
  git: Commit,
  file: string,
  isFolder: boolean,
): Promise<readonly string[]> {
  const paths = git.formerPaths(file);
  const programs = paths.filter((path) => path.endsWith(".mvs"));
  if (programs.length > 0 && !isFolder && !isYamlName(file)) return programs;
  const { findDeployments } = await import("../../../view/find/deployments.ts");
  for (const name of paths.filter(isYamlName)) {
    const source = { name, text: contentOf(git, name) ?? "" };
    const found = await findDeployments([[source]], {
      entries: targetEntries,
      optionsOf: () => ({}),
    });
    if (found.some(({ state }) => state !== "foreign"))
      return [isFolder ? git.paths.dirname(name) : name];
  }
  return programs;
}

/** Returns the main file that a tool would read beside `file`: compose.yaml wins over docker-compose.yml. */
export async function liveFile(host: Files, file: string): Promise<string | undefined> {
  const { basename, dirname, join } = host.paths;
  for (const entry of !file.endsWith(".mvs") ? targetEntries : []) {
    const { mainFiles = [], companions = [] } = await entry.reader();
    if ([...mainFiles, ...companions].includes(basename(file)))
      return mainFiles
        .map((name) => join(dirname(file), name))
        .find((path) => host.kindFollowingLinks(path) === "file");
  }
  return undefined;
}

/** The old versions of the clusters that are new in `after` and have left another program. */
export async function movedClusters(
  [git, disk]: readonly [Commit, Files],
  root: string | undefined,
  before: readonly Resolved[],
  after: readonly Resolved[],
): Promise<readonly Resolved[]> {
  const has = (all: readonly Resolved[], { deployment }: Resolved) =>
    all.some((one) => one.deployment.name === deployment.name);
  const fresh = after.filter((one) => !has(before, one));
  if (fresh.length === 0) return [];
  const clustersIn = async (host: Files, path: string) => {
    if (host.kindFollowingLinks(path) !== "file") return [];
    const sources = new Sources(host, root);
    return (await compile(sources.open([path]), { files: sources.load })).resolved;
  };
  const moved: Resolved[] = [];
  for (const path of git.changedPaths().filter((one) => one.endsWith(".mvs"))) {
    const [old, now] = [await clustersIn(git, path), await clustersIn(disk, path)];
    moved.push(...old.filter((one) => has(fresh, one) && !has(now, one)));
  }
  return moved;
}

/** Returns a warning for each changed override file or `.env` that is not beside the known output of a program. */
export async function uncomparedFiles(
  git: Commit,
  ref: string,
  { entry, baseFolder, folder }: Snapshot,
  /** The folders whose deployments are compared by themselves. */
  compared: readonly string[] = [],
): Promise<readonly Notice[]> {
  const { basename, dirname } = git.paths;
  const { companions = [] } = await entry.reader();
  return git
    .changedPaths()
    .filter((path) => companions.includes(basename(path)) && !compared.includes(dirname(path)))
    .filter(
      (path) => baseFolder === undefined || path !== baseFolder.prefix + folder + basename(path),
    )
    .map((path) => {
      const command = `milvusc diff ${pathWord(path)} --against ${shellWord(ref)}`;
      return notice("uncompared-file", { path, command });
    });
}
