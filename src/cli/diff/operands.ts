/** `diff OLD NEW` and `diff FILE --against REF`: decides which files the operands stand for, and compares them. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import {
  commitBeforeEdit,
  createGitHost,
  createGitTree,
  forkOf,
  type GitHost,
  isShallow,
} from "../../base/host/git.ts";
import { GitError } from "../../base/host/host.ts";
import { pathWord, shellWord } from "../../base/text/shell.ts";
import { type Difference, withCauseAndAcceptance } from "../../review/changes/difference.ts";
import { snapshotsIn } from "../../review/changes/files/folder.ts";
import { readErrors } from "../../review/changes/files/versions.ts";
import { unknownChange } from "../../review/changes/unread.ts";
import { type Broken, readSide } from "../../review/repository/deployments/side.ts";
import { compare } from "../../review/repository/pairs/compare.ts";
import {
  formerNames,
  liveFile,
  movedClusters,
  uncomparedFiles,
} from "../../review/repository/pairs/history.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import type { Session, Versions } from "../../review/repository/session.ts";
import { type Call, UsageError } from "../command.ts";
import { selectClusters } from "../compiler.ts";
import { sessionOf } from "./plan.ts";

const notice = defineNotices({
  "shallow-clone": {
    effect: "none",
    text: message`this Git clone is too shallow to contain the merge base,
      so newer changes on ${"ref"} will look as if you reverted them. ${"advice"}`,
  },
  "behind-commit": {
    effect: "none",
    text: message`${"ref"} has commits that aren't in this checkout,
      so their changes will look as if you reverted them`,
  },
  "behind-branch": {
    effect: "none",
    text: message`${"ref"} has commits that aren't in this checkout, so only your own changes were compared.
      If you plan to deploy without merging, also run \`${"command"}\``,
  },
  "earlier-base": {
    effect: "none",
    text: message`${"file"} has errors in ${"ref"}, so it was compared with commit ${"commit"} instead`,
  },
  "no-valid-base": {
    effect: "none",
    text: message`${"file"} has errors in ${"ref"} and in all earlier commits`,
  },
});

/** With `ref`, both operands are the same path. */
export async function compareOperands(
  call: Call,
  old: string,
  now: string,
  ref: string | undefined,
): Promise<Outcome> {
  const base = ref === undefined ? undefined : baseOf(call, ref, now);
  const { session, versions, warnings, unreadImport } = base
    ? await readAgainst(call, base, now)
    : await readPair(call, old, now);
  const failed = (errors: readonly Diagnostic[]) => ({ differences: [], errors, warnings: [] });
  if (session.projects.current.diagnostics.length > 0)
    return failed(session.projects.current.diagnostics);
  if ("errors" in versions) {
    const oldName = ref === undefined ? old : `git:${ref}:${old}`;
    return { ...failed(versions.errors), broken: versions.isOld ? oldName : undefined };
  }
  const cluster = call.value("cluster");
  // This throws for a program without the named cluster.
  if (cluster !== undefined && !("prefix" in versions.after))
    selectClusters(versions.after, cluster);
  const { value, diagnostics } = await compare(session, versions);
  const errors = [...diagnostics, ...value.flatMap((difference) => difference.diagnostics)];
  if (diagnostics.length > 0) return failed(errors);
  // A program may lose its last cluster. If it never had one, this throws.
  if (value.length === 0 && !("prefix" in versions.after))
    selectClusters(versions.after, undefined);
  // A commit may lack the deployment, which is then new. An operand without one is a wrong path.
  if (base === undefined && (await isOldEmpty(versions, value))) throw noDeployment(old);
  if (value.length === 0) throw noDeployment(now);
  if (base === undefined) return { differences: value, errors, warnings };
  const { judgeChangedFilesOfNamed } = await import("../../review/repository/pipeline.ts");
  const commit = createGitTree(call.host, base.commit);
  const compared = value.map((difference) => withUnreadImport(difference, unreadImport));
  const differences = await withUncomparedFiles(session, base, compared);
  const whole = sessionOf(call, commit);
  for (const { projects } of [whole.now, whole.old])
    await projects.load(call.host.paths.dirname(now), undefined);
  const accounted = await judgeChangedFilesOfNamed(whole, commit, differences);
  return { ...accounted, errors, warnings: [...base.warnings, ...warnings] };
}

async function isOldEmpty(
  { before }: Versions,
  differences: readonly Difference[],
): Promise<boolean> {
  if (!("prefix" in before) || differences.some((difference) => difference.before)) return false;
  return (await snapshotsIn(before)).length === 0;
}

export function noDeployment(operand: string): UsageError {
  return new UsageError(
    `found no deployment in ${operand}`,
    "Pass a cluster file, a YAML file that deploys Milvus, or a folder with such files. " +
      "If your Helm values are too short to be recognized, add --chart.",
  );
}

/** What `--against` compares with. */
export interface Base {
  /** As the user wrote it. */
  readonly ref: string;
  /** For a branch that has moved on, this is where the checkout left it. */
  readonly commit: string;
  readonly warnings: readonly Notice[];
}

const toDeepen = "Run `git fetch --unshallow`";

export function baseOf({ host }: Call, ref: string, path: string): Base {
  const fork = forkOf(host, ref);
  if (fork === "unrelated" && isShallow(host)) {
    return { ref, commit: ref, warnings: [notice("shallow-clone", { ref, advice: toDeepen })] };
  }
  if (typeof fork === "string") return { ref, commit: ref, warnings: [] };
  if (!fork.isBranch) return { ref, commit: ref, warnings: [notice("behind-commit", { ref })] };
  const exact =
    host.kindFollowingLinks(path) === "directory"
      ? `milvusc diff ${pathWord(path)} --against ${shellWord(`${ref}~0`)}`
      : `milvusc diff ${shellWord(`git:${ref}:${path}`)} ${pathWord(path)}`;
  const warning = notice("behind-branch", { ref, command: exact });
  return { ref, commit: fork.commit, warnings: [warning] };
}

interface Read {
  readonly session: Session;
  readonly versions: Versions | Broken;
  /** Why the old side is not the commit that the user named. */
  readonly warnings: readonly Notice[];
  /** Set if the commit lacks a file that the old side imports. */
  readonly unreadImport?: string | undefined;
}

/** A cluster whose old import is missing may still have been deployed, so it must not pass as new. */
export function withUnreadImport(difference: Difference, message: string | undefined): Difference {
  const { before, after } = difference;
  if (message === undefined || before !== undefined || after === undefined) return difference;

  const change = withCauseAndAcceptance(unknownChange(message), undefined, after);
  return { ...difference, rank: "data", note: undefined, changes: [change] };
}

/** OLD is a path, or git:REF:PATH. */
async function readPair(call: Call, old: string, now: string): Promise<Read> {
  const [, ref, path = old] = /^git:([^:]+):(.+)$/s.exec(old) ?? [];
  const session = sessionOf(call, ref === undefined ? undefined : createGitHost(call.host, ref));
  const read = (versions: Versions | Broken): Read => ({ session, versions, warnings: [] });
  const after = await readSide(session, session.now, [now]);
  if ("errors" in after) return read(after);
  const before = await readSide(session, session.old, [path]);
  return read("errors" in before ? before : { before, after, name: now });
}

/** If the file has errors in the commit, an earlier commit stands in. Otherwise its repair could never be merged. */
export async function readAgainst(call: Call, { ref, commit }: Base, file: string): Promise<Read> {
  const readAt = async (name: string): Promise<Read> => {
    const git = createGitHost(call.host, name);
    const session = sessionOf(call, git);
    return { session, versions: await readHistory(session, git, file), warnings: [] };
  };
  const first = await readAt(commit);
  if (!("errors" in first.versions && first.versions.isOld)) return first;
  const failedImport = first.versions.errors.find(({ code }) => code === "invalid-import");
  const unreadImport =
    failedImport && `${file} can't be read as it was in ${ref} (${failedImport.message})`;
  const files = [
    ...new Set([file, ...first.versions.errors.map(({ primary }) => primary.source.name)]),
  ];
  const previous = (later: string) => commitBeforeEdit(call.host, later, files);
  for (let earlier = previous(commit); earlier !== undefined; earlier = previous(earlier)) {
    const read = await readAt(earlier);
    if ("errors" in read.versions) continue;
    return {
      ...read,
      unreadImport,
      warnings: [notice("earlier-base", { file, ref, commit: earlier })],
    };
  }
  if (isShallow(call.host))
    throw new GitError(
      `${file} has errors in ${ref}, and this clone is too shallow to have a version without them. ${toDeepen}.`,
    );
  const after = await readSide(first.session, first.session.now, [file]);
  if ("errors" in after) return first;
  const versions = { before: [], after, name: file };
  return { ...first, versions, unreadImport, warnings: [notice("no-valid-base", { file, ref })] };
}

/** Reads a file, and what it was in the commit: itself, the file that it was renamed from, or one that it hides. */
async function readHistory(
  session: Session,
  git: GitHost,
  named: string,
): Promise<Versions | Broken> {
  const [oldFile, newFile] = await filesThatRun(session, named);
  const after = await readSide(session, session.now, [newFile]);
  if ("errors" in after) return after;
  const isMoved = git.kindOf(oldFile) === "nothing";
  const isFolder = session.disk.kindFollowingLinks(oldFile) === "directory";
  const oldNames = isMoved ? await formerNames(git, oldFile, isFolder) : [oldFile];
  const before = await readSide(session, session.old, oldNames);
  if ("errors" in before) return before;
  const errors = await readErrors(before);
  // A template has errors on both sides, and no earlier commit would do better.
  if (errors.length > 0 && (await readErrors(after)).length === 0) return { isOld: true, errors };
  if ("prefix" in before || "prefix" in after) return { before, after, name: named, isMoved };
  const moved = await movedClusters([git, session.disk], session.root, before, after);
  return { before: [...before, ...moved], after, name: named };
}

/** The old and the new file that Compose reads in place of the named one. Any other file stands for itself. */
async function filesThatRun(
  { old, now }: Session,
  named: string,
): Promise<readonly [string, string]> {
  const [oldMain, newMain] = [await liveFile(old.host, named), await liveFile(now.host, named)];
  if (oldMain === undefined || newMain === undefined) return [named, named];
  // A new compose.yaml takes over from docker-compose.yml, whichever of them is named.
  if (oldMain !== newMain) return [oldMain, newMain];
  // An override file or .env stands for the deployment that it changes.
  return /\.override\.|\.env$/.test(named) ? [oldMain, newMain] : [named, named];
}

/** Adds a warning to each program for a changed `.env` or override file that may belong to its output. */
export function withUncomparedFiles(
  { git }: Session,
  { commit }: Base,
  differences: readonly Difference[],
  comparedFolders: readonly string[] = [],
): Promise<Difference[]> {
  return Promise.all(
    differences.map(async (difference) => {
      const { before, warnings } = difference;
      if (git === undefined || !before?.resolved) return difference;
      const more = await uncomparedFiles(git, commit, before, comparedFolders);
      return { ...difference, warnings: [...warnings, ...more] };
    }),
  );
}
