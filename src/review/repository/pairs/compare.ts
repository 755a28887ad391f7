/**
 * Compares the old and the new version of one deployment, or reports a new or a deleted one. Each version (a side) is
 * either a compiled program or a folder of YAML files.
 *
 * Only a folder has the field `prefix`: its path as messages show it, such as `deploy/`. Its `path` is absolute.
 */

import type { Result } from "../../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import type { Commit } from "../../../base/host/host.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { asDeleted, type Difference, newClusterNote } from "../../changes/difference.ts";
import { isBelowHandWritten } from "../../changes/files/neighbours.ts";
import type { YamlFolder } from "../../changes/files/snapshot.ts";
import { compareVersions } from "../../changes/files/versions.ts";
import { targetEntries } from "../../targets.ts";
import type { InventoryItem } from "../deployments/inventory.ts";
import { folderText, sourceFrom } from "../files/folders.ts";
import type { OutputLocations, Session, Versions } from "../session.ts";
import { chooseTargets, withBuiltFiles } from "./built-files.ts";
import { placeAtFluxFolder, placeAtInstalledOutput, placeInOwnFolders } from "./out-folders.ts";

const notice = defineNotices({
  "moved-files": {
    effect: "none",
    text: message`the files will move from ${"from"} to ${"to"}. ${"advice"}`,
  },
});

type Program = readonly Resolved[];

/** The result of a comparison. Its diagnostics are the errors that have prevented it. */
export type Compared = Result<readonly Difference[]>;

export async function compare(session: Session, versions: Versions): Promise<Compared> {
  const { disk, projects, cluster, root } = session;
  const { before, after, outputFolders, clusterOutputs } = await withBaseFolders(session, versions);
  const output = "prefix" in before ? before : outputFolders?.[1];
  const out = output?.prefix.slice(0, -1) || ".";
  const clusters = "prefix" in after ? [] : after;
  const { value, diagnostics } = await compareVersions(before, after, {
    entries: targetEntries,
    loadPlatform: session.loadPlatform,
    targets: chooseTargets(session, [before, after]),
    cluster,
    outputFolders,
    clusterOutputs,
    withBuiltFiles: (pair) => withBuiltFiles(session, pair),
    sources: clusters
      .filter(({ deployment }) => deployment.name === (cluster ?? deployment.name))
      .map((resolved) => sourceFrom(disk, out, resolved)),
    rebuild: { files: [versions.name], options: { root: root === undefined ? [] : [root] }, out },
  });
  const differences = clusterOutputs ? value.map(withMoveWarning) : value;
  return {
    value: await Promise.all(differences.map((one) => projects.applyAllows(one))),
    diagnostics,
  };
}

export async function compareNew(
  session: Session,
  { side, path }: InventoryItem,
): Promise<Compared> {
  const { value, diagnostics } = await compare(session, { before: [], after: side, name: path });
  return { value: value.map((one) => ({ ...one, note: newClusterNote })), diagnostics };
}

export async function compareDeleted(
  session: Session,
  { side, path }: InventoryItem,
): Promise<Compared> {
  // `--target` selects among the output of programs, and must not hide a deleted file.
  const targets = "prefix" in side ? [] : session.targets;
  const { value } = await compare({ ...session, targets }, { before: side, after: [], name: path });
  const deleted = value.map((one) => session.projects.applyAllows(asDeleted(one)));
  return { value: await Promise.all(deleted), diagnostics: [] };
}

/** Decides against which folder each side resolves its relative data folders, such as ./volumes. */
async function withBaseFolders(
  session: Session,
  { before, after, name, isMoved = false }: Versions,
): Promise<OutputLocations & Pick<Versions, "before" | "after">> {
  const { git, findOutputLocations } = session;
  if ("prefix" in before && "prefix" in after) {
    const [old, now] = anchorDataFolders(before, after, { isMoved, git });
    return { before: old, after: now };
  }
  // Between files and a program, `placeInOwnFolders` returns a string (the reason) if both use the same folder.
  if ("prefix" in before) {
    const clusterOutputs =
      placeAtInstalledOutput(session, before, after as Program) ??
      placeAtFluxFolder(session, before, after as Program);
    if (clusterOutputs) return { before, after, clusterOutputs };

    const separateFolders = await placeInOwnFolders(
      session,
      before,
      after as Program,
      session.now,
      name,
    );
    if (typeof separateFolders === "string") return { before, after };
    return { before: separateFolders.files, after, clusterOutputs: separateFolders.clusterOutputs };
  }
  if ("prefix" in after) {
    const separateFolders = await placeInOwnFolders(session, after, before, session.old);
    if (typeof separateFolders === "string") return { before, after };
    return { before, after: separateFolders.files, clusterOutputs: separateFolders.clusterOutputs };
  }
  return { before, after, ...(await findOutputLocations(before, after)) };
}

/**
 * Sets the folder against which each of two YAML sides resolves relative data folders. Files that have moved in Git
 * have left their data behind, so each side uses its own folder. Any other two files are versions of one file, wherever
 * the user keeps them, so both use the new folder.
 */
export function anchorDataFolders(
  before: YamlFolder,
  after: YamlFolder,
  { isMoved, git }: { readonly isMoved: boolean; readonly git?: Commit | undefined },
): readonly [YamlFolder, YamlFolder] {
  const place = (side: YamlFolder): YamlFolder => ({
    ...(isMoved ? inOwnFolder(side) : inFolderOf(after, side)),
    isIgnored: (path) => git?.isIgnored(side.prefix + path) ?? false,
  });
  return [{ ...place(before), isCommit: git !== undefined }, place(after)];
}

/**
 * Makes `./data` of the files in `deploy/` read as `deploy/data`, so that it differs from `./data` of another folder.
 * `given` has what the files do not say themselves. Without `path`, absolute data folders stay absolute.
 */
export function inOwnFolder(side: YamlFolder): YamlFolder {
  return { ...side, path: undefined, given: { ...side.given, folder: side.prefix } };
}

/** Reads `side` as if its files were in `home`. The folder's name is Compose's default project name. */
function inFolderOf(home: YamlFolder, side: YamlFolder): YamlFolder {
  return { ...side, path: home.path, given: { ...side.given, folderName: home.given.folderName } };
}

/** Adds a warning if a program's `out` folder has changed. That matters even if no data is in the folder. */
function withMoveWarning(difference: Difference): Difference {
  const { before, after, warnings } = difference;
  if (!before?.baseFolder || !after?.baseFolder || before.target !== after.target)
    return difference;
  const [from, to] = [before.baseFolder, after.baseFolder].map(({ prefix }) =>
    folderText(prefix.slice(0, -1) || "."),
  );
  if (from === to || before.found?.release) return difference;
  if (after.target === "compose" && isBelowHandWritten(after, before)) return difference;

  const advice =
    after.target === "compose"
      ? "Git won't move .env or the data folders, so move them yourself on each host that runs the cluster"
      : "Update the path in Flux, Argo CD and your scripts";
  return {
    ...difference,
    warnings: [...warnings, notice("moved-files", { from: from ?? ".", to: to ?? ".", advice })],
  };
}
