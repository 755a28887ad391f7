/**
 * Finds the earlier files of a cluster whose output folder lacks them: in Git, in another folder, or else by building
 * the cluster file of the last commit. The earlier files are the output of the last build, which the cluster is assumed
 * to run from. Without this search, a running cluster would seem new, and a change that loses its data would pass.
 */

import { mainFiles, readStamp } from "../../../../targets/shared/stamp.ts";
import {
  type History,
  index,
  openHistory,
  type StoredFile,
} from "../../../base/host/git-history.ts";
import { type Host, HostError } from "../../../base/host/host.ts";
import { createCache, once } from "../../../base/text/once.ts";
import type { Snapshot } from "../../changes/files/snapshot.ts";
import { folderText } from "../../repository/files/folders.ts";
import { contentOf, isInside, standardInput } from "../../repository/files/sources.ts";
import { fileOf, fromHere, isSameFolder, realFolder } from "../destinations.ts";
import type { NewFiles } from "../file-states.ts";
import type { BuildRequest } from "../request.ts";
import { generateFromHead } from "./at-head.ts";
import { type GitRevision, isGitLimit, type TextsByName } from "./in-git.ts";
import { type EmittedFiles, emittedBelow, filesOfCluster, isOfCluster } from "./on-disk.ts";
import {
  filesOfFormerName,
  hasReplaced,
  identityIn,
  identityOf,
  isStillDeclared,
  wasDeclared,
} from "./renames.ts";

export interface EarlierFiles extends EmittedFiles {
  /** Set if some or all of the files are only in Git. */
  readonly inGit?: GitRevision;
  /** Set if no build was found, and the files come from the cluster file of the last commit. */
  readonly generated?: TextsByName;
}

export interface NoEarlierFiles {
  /** Why the cluster may run all the same, such as "this clone is shallow". Missing if the search had no such limit. */
  readonly doubt?: string;
}

/** Emitted files whose main file is in Git, and no longer on the disk. */
interface LostFiles extends EarlierFiles {
  readonly inGit: GitRevision;
  readonly main: string;
  /** The commit that deleted them. Undefined if the index or the current commit has them. */
  readonly deletedBy: string | undefined;
}

/** Searches for the earlier files of `output`. No name in `accountedFor` is taken for a former name of its cluster. */
export async function findEarlier(
  request: BuildRequest,
  output: NewFiles,
  accountedFor: readonly string[],
): Promise<EarlierFiles | NoEarlierFiles> {
  const { host } = request;
  const onDisk = () => inOtherFolder(request, output, accountedFor);
  try {
    const history = openHistory(host, output.main);
    if (history === undefined) return onDisk() ?? {};
    const isPredecessor = (lost: LostFiles): boolean => mayRunFrom(host, lost, output);
    const tracked = lostIn(request, history, "filesWith");
    const orphans = orphansIn(request, history, output);
    const namesakes = orphans.filter(
      ({ stamp }) => stamp.cluster === output.resolved.deployment.name,
    );
    const perhapsRenamed = orphans.filter(({ stamp }) => !accountedFor.includes(stamp.cluster));
    const predecessors = tracked.filter(isPredecessor);
    // What was just deleted from the output folder is a better guide than a copy in another folder.
    return (
      predecessors.find(({ folder }) => isFolderOf(host, folder, output)) ??
      onDisk() ??
      predecessors[0] ??
      [...namesakes, ...perhapsRenamed].find((files) =>
        hasMovedFrom(host, history, files, output),
      ) ??
      lostIn(request, history, "deletedFilesWith").find(isPredecessor) ??
      (await builtFromHead(request, history, output)) ??
      doubtAboutOrphan(namesakes) ??
      doubtAbout(host, history, output, tracked)
    );
  } catch (error) {
    if (!(error instanceof HostError)) throw error;
    if (isGitLimit(error))
      return (
        onDisk() ?? { doubt: `milvusc couldn't query Git for a previous build (${error.message})` }
      );
    throw new HostError(
      `couldn't search Git for a previous build of cluster "${output.resolved.deployment.name}": ` +
        `${error.message}\nIf the cluster has never run, skip this search with \`milvusc build --new-cluster\`.`,
    );
  }
}

async function builtFromHead(
  request: BuildRequest,
  history: History,
  output: NewFiles,
): Promise<EarlierFiles | undefined> {
  const generated = await generateFromHead(request, history, output);
  const stamp = readStamp(generated?.values().next().value ?? "");
  return (
    generated && stamp && { folder: request.host.paths.dirname(output.main), stamp, generated }
  );
}

/**
 * If the main file, or one that it lists, is deleted or emptied, finds the Git revision that still has it. Without a
 * listed file, the store that it deploys would seem external.
 */
export function completedFromGit(host: Host, old: Snapshot | undefined): EarlierFiles | undefined {
  const [main] = old?.files ?? [];
  if (!old?.stamp || !main || !("name" in main)) return undefined;
  const folder = host.paths.dirname(main.name);
  const resources = [...main.text.matchAll(/^ {2}- ([\w.-]+\.yaml)\r?$/gm)].map(([, name = ""]) =>
    host.paths.join(folder, name),
  );
  const missing =
    main.text.trim() === ""
      ? main.name
      : resources.find((path) => (contentOf(host, path) ?? "").trim() === "");
  const history = missing === undefined ? undefined : openHistory(host, missing);
  if (missing === undefined || history === undefined) return undefined;
  const path = realFolder(host, missing);
  const revision = [index, "HEAD"].find((one) => readStamp(history.read(one, path)));
  return revision === undefined
    ? undefined
    : { folder, stamp: old.stamp, inGit: { history, revision } };
}

/** Searches the project's other folders, for `--out` only. With `out` settings, `leftFolders` has done that already. */
function inOtherFolder(
  request: BuildRequest,
  output: NewFiles,
  accountedFor: readonly string[],
): EmittedFiles | undefined {
  const { host, sources, out } = request;
  const { resolved, target, main } = output;
  if (out === undefined || fileOf(resolved) === standardInput) return undefined;
  const root = sources.rootOf(resolved.origins.placeOf([]).source);
  // A build into a folder outside the project is taken for a preview, and needs no earlier files.
  if (!isInside(host, realFolder(host, main), root)) return undefined;
  const { found } = emittedBelow(request, root);
  return [
    ...filesOfCluster(host, found, resolved),
    ...filesOfFormerName(host, found, resolved, { accountedFor, root }),
  ].find(({ folder, stamp }) => stamp.target === target && !isFolderOf(host, folder, output));
}

/**
 * The files that Git and the disk still have, while their program is gone or no longer declares their cluster. The
 * search of the disk misses them if the program has moved into a subfolder, and is built there.
 */
function orphansIn(
  request: BuildRequest,
  history: History,
  output: NewFiles,
): readonly EmittedFiles[] {
  const { host } = request;
  // A build into a folder outside the repository is a preview.
  if (!isInside(host, realFolder(host, output.main), history.top)) return [];

  return storedIn(request, history, "filesWith")
    .flatMap(({ path }) => {
      const stamp = readStamp(contentOf(host, path) ?? "");
      return stamp ? { folder: fromHere(host, host.paths.dirname(path)), stamp } : [];
    })
    .filter(({ folder }) => !isFolderOf(host, folder, output))
    .filter((files) => files.stamp.source !== standardInput)
    .filter((files) => !isStillDeclared(host, identityIn(host, files)));
}

/** Whether the program of `output` came as that of the files went. */
function hasMovedFrom(
  host: Host,
  history: History,
  files: EmittedFiles,
  output: NewFiles,
): boolean {
  const [old, now] = [identityIn(host, files), identityOf(host, output.resolved)];
  return files.stamp.target === output.target && hasReplaced(history, old, now) === true;
}

function doubtAboutOrphan([orphan]: readonly EmittedFiles[]): NoEarlierFiles | undefined {
  return (
    orphan && {
      doubt: `${folderText(orphan.folder)} contains a previous build of a cluster with that name`,
    }
  );
}

type Query = "filesWith" | "deletedFilesWith";

const answersOfGit = once((_: BuildRequest) => new Map<string, readonly StoredFile[]>());

/** The main files of builds that Git has, or had. The answer is cached for the whole build. */
function storedIn(request: BuildRequest, history: History, query: Query): readonly StoredFile[] {
  const key = `${query} ${history.top}`;
  const stored = answersOfGit(request).get(key) ?? history[query](mainFiles, "milvusc:hash");
  answersOfGit(request).set(key, stored);
  return stored;
}

const lostAmong = createCache<readonly LostFiles[]>();

/** The emitted files that Git has and the disk lacks, the newest first. */
function lostIn(request: BuildRequest, history: History, query: Query): readonly LostFiles[] {
  const { host } = request;
  const stored = storedIn(request, history, query);

  return lostAmong([stored], () =>
    stored.flatMap(({ path: main, revision, deletedBy }) => {
      if (readStamp(contentOf(host, main) ?? "") !== undefined) return [];
      const stamp = readStamp(history.read(revision, main));
      const folder = fromHere(host, host.paths.dirname(main));
      return stamp ? { folder, stamp, main, deletedBy, inGit: { history, revision } } : [];
    }),
  );
}

function isFolderOf(host: Host, folder: string, { main }: NewFiles): boolean {
  return isSameFolder(host, folder, host.paths.dirname(main));
}

/** Whether the cluster of `output` may have been started from the lost files. */
function mayRunFrom(host: Host, lost: LostFiles, output: NewFiles): boolean {
  const { deletedBy, inGit, stamp } = lost;
  const [old, now] = [identityIn(host, lost), identityOf(host, output.resolved)];
  const hasSameFolder = isFolderOf(host, lost.folder, output);
  const hasSameName = old.name === now.name;
  const isSameCluster = hasSameName && (hasSameFolder || old.program === now.program);
  if (!isSameCluster && isStillDeclared(host, old)) return false;
  if (!hasSameFolder && stamp.target !== output.target) return false;
  if (deletedBy === undefined)
    return isSameCluster || hasSameFolder || (hasReplaced(inGit.history, old, now) ?? hasSameName);
  if (isOutdated(lost, now.program)) return false;
  if (!isSameCluster) return hasReplaced(inGit.history, old, now) ?? false;
  // If one commit deleted both the cluster and its files, the cluster was removed on purpose.
  const isDeclaredIn = (commit: string) =>
    [old, now].some((cluster) => wasDeclared(inGit.history, commit, cluster));
  return isDeclaredIn(deletedBy) || !isDeclaredIn(inGit.revision);
}

/**
 * Whether Git's last copy of the output is too old to compare with. Once Git ignores the output, that copy is no longer
 * updated. One later commit of the program may be the change that is being built. After two, the cluster has probably
 * been rebuilt in between.
 */
function isOutdated({ inGit: { history }, main, deletedBy }: LostFiles, program: string): boolean {
  return history.isIgnored(main) && history.commitsOf(program, `${deletedBy}..HEAD`, 2).length > 1;
}

function doubtAbout(
  host: Host,
  history: History,
  { resolved, main }: NewFiles,
  tracked: readonly LostFiles[],
): NoEarlierFiles {
  const formerTarget = tracked.find(
    (lost) =>
      isOfCluster(host, lost, resolved) &&
      resolved.deployment.targets[lost.stamp.target] === undefined,
  )?.stamp.target;
  if (formerTarget !== undefined)
    return {
      doubt: `it was previously built for ${formerTarget}, and it will start without that data`,
    };
  if (history.isIgnored(realFolder(host, main)))
    return {
      doubt:
        `Git ignores the files in ${folderText(host.paths.dirname(main))}, ` +
        "so a previous build wouldn't be in this checkout",
    };
  return history.isShallow()
    ? {
        doubt:
          "this Git clone is shallow, so it may be missing a previous build (to fetch the full history, " +
          "run `git fetch --unshallow`)",
      }
    : {};
}
