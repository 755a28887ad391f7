/**
 * Lets a build end a merge conflict in its own files. Any two builds differ in the hash line, so Git reports a conflict
 * even for unrelated edits. README.md explains which files are replaced, and what they are compared with.
 */

import { editedReason, readStamp } from "../../../targets/shared/stamp.ts";
import { type History, openHistory } from "../../base/host/git-history.ts";
import { GitError, type Host } from "../../base/host/host.ts";
import { hasConflict, isResolutionOf, sideOfConflict } from "../../base/text/conflicts.ts";
import { pathWord } from "../../base/text/shell.ts";
import { isEdited } from "../edited.ts";
import { folderText } from "../repository/files/folders.ts";
import { contentOf } from "../repository/files/sources.ts";
import { realFolder } from "./destinations.ts";
import { filesInGit, isEmitted, withRestored } from "./earlier/in-git.ts";
import { type FileState, mayBeMerged } from "./file-states.ts";

export interface Merge {
  /** A file that only milvusc and Git have written no longer counts as edited. */
  readonly states: readonly FileState[];
  /** The disk, with the emitted files as each side has them. */
  readonly ours: Host;
  readonly theirs: Host;
  /** What to do if the merged program puts the data of a side at risk. */
  readonly advice: readonly string[];
}

interface Conflict {
  readonly file: FileState;
  /** From the current folder. */
  readonly path: string;
  readonly ours: string;
  readonly theirs: string;
  /** Why the file must not be replaced without `--force`. */
  readonly obstacle: string | undefined;
}

/** A squashed merge or a revert names no commit with their files. */
const commitsBySide = {
  ours: ["HEAD"],
  theirs: ["MERGE_HEAD", "REBASE_HEAD", "CHERRY_PICK_HEAD", "refs/stash"],
} as const;

const unprovenReason =
  "it has a merge conflict, and milvusc can't tell from Git whether someone has edited it since";

/** Returns undefined if none of the files comes from a conflict. */
export async function readMerge(
  host: Host,
  folder: string,
  states: readonly FileState[],
): Promise<Merge | undefined> {
  const history = tryHistory(host, folder);
  const candidates = states.filter((file) => mayBeMerged(file) && isEmitted(file.before));
  const conflicts = (
    await Promise.all(candidates.map((file) => readConflict(host, history, folder, file)))
  ).flatMap((conflict) => conflict ?? []);
  if (conflicts.length === 0) return undefined;

  const emitted = states.flatMap(({ path, before }) =>
    isEmitted(before) ? host.paths.join(folder, path) : [],
  );
  const ours = readSide(host, history, { side: "ours", conflicts, emitted });
  const theirs = readSide(host, history, { side: "theirs", conflicts, emitted });

  // Restoring a side would overwrite an edit by hand.
  const settled = states.map((file) =>
    settle(
      file,
      conflicts.find((conflict) => conflict.file === file),
    ),
  );
  const hasEdit =
    conflicts.some(({ obstacle }) => obstacle) || settled.some(({ reason }) => reason);
  return {
    states: settled,
    ours: overlay(host, ours),
    theirs: overlay(host, theirs),
    advice: [
      `The generated files in ${folderText(folder)} have a merge conflict, ` +
        "so milvusc compared the new build with both sides of the merge.",
      "Either revert that change in the cluster file, or restore the side that the cluster is " +
        "running from and build again.",
      ...(hasEdit ? [] : [ours, theirs].flatMap((side) => printRestore(host, side))),
    ],
  };
}

/** Without Git, no file is proven unedited, and so none is replaced. */
function tryHistory(host: Host, folder: string): History | undefined {
  try {
    return openHistory(host, folder);
  } catch (error) {
    if (error instanceof GitError) return undefined;
    throw error;
  }
}

async function readConflict(
  host: Host,
  history: History | undefined,
  folder: string,
  file: FileState,
): Promise<Conflict | undefined> {
  const { before: text = "" } = file;
  const path = host.paths.join(folder, file.path);
  const real = realFolder(host, path);

  // AUTO_MERGE has the files as Git 2.34 or later wrote them, with their markers.
  const sides = history?.readConflict(real);
  const merged = sides && history?.read("AUTO_MERGE", real);
  if (sides && merged && isResolutionOf(merged, text)) {
    const edits = await Promise.all([sides.ours, sides.theirs].map((side) => isByHand(path, side)));
    return { file, path, ...sides, obstacle: edits.includes(true) ? editedReason : undefined };
  }
  if (!hasConflict(text)) return undefined;

  const marked = { ours: sideOfConflict(text, "ours"), theirs: sideOfConflict(text, "theirs") };
  return { file, path, ...(sides ?? marked), obstacle: merged ? editedReason : unprovenReason };
}

async function isByHand(path: string, text: string): Promise<boolean> {
  const stamp = readStamp(text);
  return stamp === undefined || (await isEdited({ path, text }, stamp));
}

function settle(file: FileState, conflict: Conflict | undefined): FileState {
  if (conflict === undefined || file.reason !== editedReason) return file;
  if (conflict.obstacle !== undefined) return { ...file, reason: conflict.obstacle };
  return { ...file, state: file.after === undefined ? "removed" : "changed", reason: undefined };
}

interface SideRequest {
  readonly side: keyof typeof commitsBySide;
  readonly conflicts: readonly Conflict[];
  /** The paths of the emitted files that the disk has. */
  readonly emitted: readonly string[];
}

interface Side {
  /** Undefined if only the files with a conflict are known. */
  readonly commit: string | undefined;
  readonly texts: ReadonlyMap<string, string>;
  /** The files that only the other side has. */
  readonly lacking: readonly string[];
}

/** Returns the emitted files of one side. Those without a conflict count too: the other side has changed some. */
function readSide(
  host: Host,
  history: History | undefined,
  { side, conflicts, emitted }: SideRequest,
): Side {
  const { join, dirname } = host.paths;
  const texts = new Map(conflicts.map((conflict) => [conflict.path, conflict[side]]));
  const commit = commitsBySide[side].find((name) =>
    [...texts].every(([path, text]) => history?.read(name, realFolder(host, path)) === text),
  );
  if (history === undefined || commit === undefined) return { commit, texts, lacking: [] };

  for (const folder of new Set(emitted.map((path) => dirname(path))))
    for (const [name, text] of filesInGit(host, { history, revision: commit }, folder))
      if (isEmitted(text)) texts.set(join(folder, name), text);
  return { commit, texts, lacking: emitted.filter((path) => !texts.has(path)) };
}

function overlay(host: Host, { texts, lacking }: Side): Host {
  const files = withRestored(host, "", texts);
  const list = (folder: string): readonly string[] =>
    files.list(folder).filter((name) => !lacking.includes(host.paths.join(folder, name)));

  const { entries: _, ...withoutEntries } = host;
  return { ...withoutEntries, ...files, list };
}

/** `git checkout --ours` would keep the other side's changes in the files without a conflict. */
function printRestore(host: Host, { commit, texts, lacking }: Side): readonly string[] {
  if (commit === undefined) return [];

  const changed = [...texts.keys()].filter((path) => texts.get(path) !== contentOf(host, path));
  const paths = [...changed, ...lacking].map(pathWord).join(" ");
  return [
    `If the cluster is running from ${commit}, run:`,
    `  git restore --source ${commit} --staged --worktree ${paths}`,
  ];
}
