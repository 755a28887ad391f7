/**
 * Compares the files that a build would write with the earlier files, which the cluster is assumed to run from. Those
 * are in the output folder, in another folder, or only in Git. `out` is the setting that names the output folder.
 *
 * Nothing here stops a build. The caller refuses it if a returned change puts data at risk, unless an `allow` statement
 * in the program (the .mvs file) accepts it. A `stamp` is the header of an emitted file, which names its program.
 */

import type { Result } from "../../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../../base/diagnostics/notice.ts";
import { index } from "../../../base/host/git-history.ts";
import type { Files, Host } from "../../../base/host/host.ts";
import { placeOf } from "../../../view/paths.ts";
import { currentText } from "../../../view/value.ts";
import type { Difference } from "../../changes/difference.ts";
import { snapshotsIn } from "../../changes/files/folder.ts";
import { type Snapshot, sideOf, type YamlFolder } from "../../changes/files/snapshot.ts";
import { compareVersions } from "../../changes/files/versions.ts";
import { isUnaccepted } from "../../changes/kind.ts";
import type { Step } from "../../changes/step.ts";
import { summarize } from "../../changes/summary.ts";
import { folderText, readFolder, sourceFrom } from "../../repository/files/folders.ts";
import { contentOf } from "../../repository/files/sources.ts";
import { anchorDataFolders, inOwnFolder } from "../../repository/pairs/compare.ts";
import { fileOf, isSameFolder } from "../destinations.ts";
import type { NewFiles } from "../file-states.ts";
import type { BuildRequest, FolderBuild } from "../request.ts";
import {
  filesInGit,
  isEmitted,
  restoreCommand,
  shortName,
  type TextsByName,
  withRestored,
} from "./in-git.ts";
import { type EmittedFiles, isFromProgram } from "./on-disk.ts";
import type { EarlierFiles } from "./search.ts";

const notice = defineNotices({
  "former-folder": {
    effect: "none",
    text: message`the generated files are in ${"from"}, but \`out\` now points to ${"to"}.
      Run \`milvusc build\` to see what you need to move`,
  },
  "second-folder-risk": {
    effect: "data-at-risk",
    text: message`don't apply these files to the cluster that runs from ${"folder"}, because that would put its data
      at risk: ${"changes"}. To see how to keep the data, build into that folder`,
  },
});

/**
 * Compares the compiled `program` with the files in the output folder (`present`), or with those in `formerFolder`
 * after `out` has changed. `cluster` is the value of `--cluster`, and `entries` are the known file formats.
 */
export async function compareWithFolder(
  { host, root, environment, given, loadPlatform }: BuildRequest,
  { folder, present, program, clusters, cluster, targets, operands }: FolderBuild,
  formerFolder: string | undefined,
): Promise<Result<readonly Difference[]>> {
  const former =
    formerFolder === undefined ? undefined : readFolder(host, formerFolder, root, given);
  // After a move, `./data` in the old files and in the new ones are two folders.
  const outputFolders = former && anchorDataFolders(former, present, { isMoved: true });
  const options = { root: root ? [root] : [], as: environment ? [environment] : [] };
  const result = await compareVersions(outputFolders?.[0] ?? present, program, {
    entries: present.entries,
    loadPlatform,
    targets: targets.map(({ name }) => name),
    cluster,
    sources: clusters.map((one) => sourceFrom(host, formerFolder ?? folder, one)),
    outputFolders,
    isBuild: true,
    // Advice may tell the user to run `milvusc build` again, with these arguments.
    rebuild: { files: operands, options, out: folder },
  });
  if (formerFolder === undefined) return result;
  const moved = notice("former-folder", { from: folderText(formerFolder), to: folderText(folder) });
  return {
    ...result,
    value: result.value.map((one) => ({ ...one, warnings: [...one.warnings, moved] })),
  };
}

/** Compares one cluster with the earlier files that a search has found for it. */
export async function compareWithEarlier(
  request: BuildRequest,
  { operands }: FolderBuild,
  earlier: EarlierFiles,
  { resolved, target, main }: NewFiles,
): Promise<Result<readonly Difference[]>> {
  const { host } = request;
  const folder = host.paths.dirname(main);
  const lost = earlier.generated ?? lostFiles(host, earlier);
  const mayStrandData =
    !isSameFolder(host, earlier.folder, folder) &&
    (earlier.inGit !== undefined || (await hasDataBeside(request, earlier)));
  const read = (from: Files, path: string): YamlFolder => {
    const all = readFolder(from, path, request.root);
    const own = { ...all, files: all.files.filter((file) => !file.path.includes("/")) };
    // If the output folder has changed, a path such as `./data` means another folder on each side.
    return mayStrandData ? inOwnFolder(own) : own;
  };
  const [old, now] = [
    read(withRestored(host, earlier.folder, lost), earlier.folder),
    read(host, folder),
  ];
  const { value, diagnostics } = await compareVersions(old, [resolved], {
    entries: old.entries,
    loadPlatform: request.loadPlatform,
    targets: [target],
    sources: [earlier.stamp.source],
    outputFolders: [old, now],
    isBuild: true,
    rebuild: { files: operands, options: {}, out: folder },
  });
  // The commands that move data need the old files, so the user is first told to get those back.
  const procedure = restoreStep(host, earlier, lost, folder);
  const differences = value
    // Other clusters in the old folder would look deleted, and the files of other targets replaced.
    .filter(({ before, after }) => before?.target === earlier.stamp.target && after !== undefined)
    .map((difference) => ({
      ...difference,
      procedure: difference.rank === "data" || difference.procedure ? procedure : undefined,
      hidesApplicationFile: false,
    }));
  // People also build into a second folder to preview a change or start a separate cluster, so that only warns.
  // That is the case if the earlier files are still on the disk, and their header names this same program.
  const isOnDisk = !earlier.inGit && !earlier.generated;
  const isSecondFolder = isOnDisk && isFromProgram(host, earlier, fileOf(resolved));
  return isSecondFolder
    ? { value: differences.map((one) => asWarning(one, earlier.folder)), diagnostics: [] }
    : { value: differences, diagnostics };
}

function asWarning(difference: Difference, folder: string): Difference {
  const risks = difference.changes.filter(isUnaccepted);
  const warning = notice("second-folder-risk", {
    folder: folderText(folder),
    changes: summarize(risks),
  });
  return {
    ...difference,
    changes: difference.changes.filter(({ allowed }) => allowed !== undefined),
    // The running cluster is to stay as it is, so it needs no command that makes it accept other stores.
    consents: [],
    warnings: risks.length > 0 ? [warning] : [],
  };
}

/** Says where the earlier files were found, as a part of a sentence. */
export function baselineText({ folder, inGit, generated }: EarlierFiles): string {
  if (generated)
    return `the cluster file in the last commit, because ${folderText(folder)} has no previous build`;
  if (inGit === undefined) return `the previous build in ${folderText(folder)}`;
  const commit = inGit.revision === index ? "" : ` in commit ${shortName(inGit.revision)}`;
  return `the previous build of ${folderText(folder)}, as stored in Git${commit}`;
}

/** The files that Git has for the folder and the disk lacks, and emitted files that something else has overwritten. */
function lostFiles(host: Host, { folder, inGit }: EarlierFiles): TextsByName {
  const onDisk = (name: string) => contentOf(host, host.paths.join(folder, name));
  const all = inGit ? filesInGit(host, inGit, folder, (name) => !isEmitted(onDisk(name))) : [];
  return new Map([...all].filter(([name, text]) => onDisk(name) === undefined || isEmitted(text)));
}

/** Whether a relative data folder of the earlier files exists. If none does, another output folder strands no data. */
async function hasDataBeside(request: BuildRequest, earlier: EarlierFiles): Promise<boolean> {
  const { host } = request;
  const snapshot = await readEmitted(request, earlier);
  const stores = (snapshot && (await sideOf(snapshot)).value?.stores) ?? [];
  return stores
    .flatMap(({ disks }) => disks.map(placeOf))
    .map(({ source }) => currentText(source))
    .filter((path) => path.startsWith("."))
    .some((path) => host.kindOf(host.paths.join(earlier.folder, path)) !== "nothing");
}

export async function readEmitted(
  { host, root }: BuildRequest,
  { folder, stamp }: EmittedFiles,
): Promise<Snapshot | undefined> {
  const snapshots = await snapshotsIn(readFolder(host, folder, root));
  return snapshots.find(
    (one) => one.folder === "" && one.cluster === stamp.cluster && one.target === stamp.target,
  );
}

function restoreStep(
  host: Host,
  { folder, inGit, generated }: EarlierFiles,
  lost: TextsByName,
  out: string,
): Step {
  if (generated)
    return {
      title: "To see how to keep the data, build the last commit first:",
      commands: ["git stash", "# Repeat this build.", "git stash pop", "# Repeat it once more."],
    };
  if (inGit === undefined)
    return {
      title: `The previous build is in ${folderText(folder)}, not in ${folderText(out)}:`,
      commands: [
        "# To see how to keep the data, build into the folder that the cluster runs from.",
      ],
    };
  const paths = [...lost.keys()].map((name) => host.paths.join(folder, name));
  const isGone = host.kindOf(folder) === "nothing";
  const taken = paths.filter((path) => (contentOf(host, path) ?? "").trim() !== "");
  return {
    title:
      "The previous build only exists in Git. To see how to keep the data, restore it and build again:",
    commands: [
      ...taken.map((path) => `# First rename ${path}, which wasn't generated by milvusc.`),
      restoreCommand(host, inGit, isGone ? [folder] : paths),
    ],
  };
}
