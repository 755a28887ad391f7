/**
 * Tells the user how to undo the build of a newer Milvus that was never applied. `build` assumes that the cluster runs
 * from the files in the output folder, so it refuses the older version as a downgrade. Git restores the older
 * files if it has them, and otherwise they are built again.
 */

import { mainFiles, readStamp } from "../../../targets/shared/stamp.ts";
import { index, openHistory } from "../../base/host/git-history.ts";
import { type Host, HostError } from "../../base/host/host.ts";
import { pathWord } from "../../base/text/shell.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { isAtLeast } from "../../catalog/version.ts";
import type { Difference } from "../changes/difference.ts";
import { sourcesOf } from "../changes/files/snapshot.ts";
import { isUnaccepted } from "../changes/kind.ts";
import { isInside } from "../repository/files/sources.ts";
import { realFolder } from "./destinations.ts";
import { filesInGit, type GitRevision, isEmitted, restoreCommand } from "./earlier/in-git.ts";
import { fileNamesOf } from "./earlier/on-disk.ts";
import type { FileState } from "./file-states.ts";

/** The advice after a build for a later release series, such as from 2.5 to 2.6. */
export function undoUpgrade(
  host: Host,
  folder: string,
  states: readonly FileState[],
  { before, changes, cluster, target }: Difference,
): readonly string[] {
  const version = before?.stamp?.milvusVersion ?? "as it was";
  if (!before?.stamp || !changes.some(({ code }) => code === "other-milvus-line")) return [];
  const own = states.filter((file) => {
    const stamp = readStamp(file.after ?? file.before ?? "");
    return stamp?.cluster === cluster && stamp.target === target;
  });
  const pathsOf = (...wanted: readonly FileState["state"][]) =>
    own
      .filter(({ state }) => wanted.includes(state))
      .map(({ path }) => pathWord(host.paths.join(folder, path)));
  const [replaced, added] = [pathsOf("changed", "removed"), pathsOf("new")];
  if (replaced.length === 0) return [];

  const refusal = `From now on, \`milvusc build\` will refuse to downgrade to Milvus ${version}.`;
  if (!areStaged(host, folder, own))
    return [
      `${refusal} If you change your mind before you apply the new files, undo your edit, delete them with this ` +
        "command, and build with --new-cluster:",
      `  rm ${pathsOf("changed", "unchanged", "new").join(" ")}`,
    ];
  return [
    `${refusal} If you change your mind before you apply or commit the new files, restore the old ones with:`,
    `  git restore ${replaced.join(" ")}${added.length > 0 ? ` && rm ${added.join(" ")}` : ""}`,
  ];
}

/** Returns whether `git restore`, run in the current folder, would bring back each file that the build replaces. */
function areStaged(host: Host, folder: string, states: readonly FileState[]): boolean {
  try {
    const history = openHistory(host, folder);
    if (history === undefined || !isInside(host, realFolder(host, "."), history.top)) return false;

    const withLineFeeds = (text: string): string => text.replaceAll("\r\n", "\n");
    return states.every(({ path, state, before = "" }) => {
      if (state !== "changed" && state !== "removed") return true;
      const staged = history.read(index, realFolder(host, host.paths.join(folder, path)));
      return withLineFeeds(staged) === withLineFeeds(before);
    });
  } catch (error) {
    if (error instanceof HostError) return false;
    throw error;
  }
}

function mainFileOf(host: Host, before: Difference["before"]): SourceFile | undefined {
  return (before ? sourcesOf(before) : []).find(({ name }) =>
    mainFiles.includes(host.paths.basename(name)),
  );
}

/** Returns the paths of the files that the previous build generated, as words for `rm`. */
export function listEarlierFiles(host: Host, { before }: Difference): readonly string[] {
  const main = mainFileOf(host, before);
  if (!before?.stamp || main === undefined) return [];

  const folder = host.paths.dirname(main.name);
  return fileNamesOf(host, { folder, stamp: before.stamp })
    .filter((name) => name !== ".gitattributes")
    .map((name) => pathWord(host.paths.join(folder, name)));
}

/** The advice after a refused downgrade: how to get the older files back if the newer ones were never applied. */
export function undoDowngrade(
  host: Host,
  { before, after, changes }: Difference,
): readonly string[] {
  const wanted = after?.resolved?.deployment.milvusVersion;
  const isDowngrade = changes.some((one) => one.code === "older-milvus" && isUnaccepted(one));
  const main = mainFileOf(host, before);
  if (!isDowngrade || !before?.stamp || wanted === undefined || main === undefined) return [];
  const condition = `If you never applied the generated files for Milvus ${before.stamp.milvusVersion}`;
  const inGit = lastRevisionUpTo(host, main.name, wanted);
  const folder = host.paths.dirname(main.name);
  const pathOf = (name: string) => host.paths.join(folder, name);
  const present = fileNamesOf(host, { folder, stamp: before.stamp }).filter(
    (name) => name !== ".gitattributes",
  );
  if ("reason" in inGit)
    return [
      `${condition}, delete them with this command, and build again with --new-cluster:`,
      `  rm ${present.map((name) => pathWord(pathOf(name))).join(" ")}`,
    ];
  const names = [...filesInGit(host, inGit, folder)].flatMap(([name, text]) =>
    isEmitted(text) ? name : [],
  );
  const added = present
    .filter((name) => !names.includes(name))
    .map((name) => pathWord(pathOf(name)));
  const restore = restoreCommand(host, inGit, names.map(pathOf));
  return [
    `${condition}, restore the previous ones with this command, and build again:`,
    `  ${restore}${added.length > 0 ? ` && rm ${added.join(" ")}` : ""}`,
  ];
}

const mostBuilds = 20;

/** The newest revision in which the file has no newer Milvus than `version`. */
function lastRevisionUpTo(
  host: Host,
  file: string,
  version: string,
): GitRevision | { readonly reason: string } {
  try {
    const history = openHistory(host, file);
    const path = realFolder(host, file);
    const revision =
      history &&
      [index, ...history.commitsOf(path, "HEAD", mostBuilds)].find((one) => {
        const found = readStamp(history.read(one, path))?.milvusVersion;
        return found !== undefined && isAtLeast(version, found);
      });
    return history && revision !== undefined
      ? { history, revision }
      : { reason: "They aren't in Git" };
  } catch (error) {
    if (error instanceof HostError)
      return { reason: `milvusc couldn't query Git (${error.message})` };
    throw error;
  }
}
