/**
 * Finds the folders that hold emitted files, wherever earlier builds put them. An emitted file is recognized by its
 * stamp: a header that names its program, cluster and target.
 */

import { mainFiles, readStamp, type Stamp } from "../../../../targets/shared/stamp.ts";
import { type FolderEntries, listEntries } from "../../../base/host/entries.ts";
import type { Host } from "../../../base/host/host.ts";
import { uniqueBy } from "../../../base/text/lists.ts";
import { once } from "../../../base/text/once.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { isComposePart } from "../../../ir/service-names.ts";
import { isYamlName } from "../../repository/files/folders.ts";
import { contentOf, skippedFolders } from "../../repository/files/sources.ts";
import { fileOf, fromHere } from "../destinations.ts";
import { programOf } from "../file-states.ts";
import { isUntouched } from "../line-ends.ts";
import type { BuildRequest } from "../request.ts";

/** The files of one cluster for one target, in one folder. */
export interface EmittedFiles {
  readonly folder: string;
  readonly stamp: Stamp;
}

interface DiskSearch {
  readonly found: readonly EmittedFiles[];
  /** False if there were more folders than the limit. */
  readonly isComplete: boolean;
}

/** The limit of a search, so that a build in a huge folder, such as a home folder, does not take minutes. */
export const mostFolders = 20_000;

/** Folders with one of these entries hold MinIO's data or a Python environment, and can be huge. */
const marksOfSkippedFolders = [".minio.sys", "pyvenv.cfg"];

const searchesByRoot = once((_: Pick<BuildRequest, "host">) => new Map<string, DiskSearch>());

/**
 * Finds all emitted files below `root`, once per build. Files that Git ignores count too, as output often is ignored.
 */
export function emittedBelow(request: Pick<BuildRequest, "host">, root: string): DiskSearch {
  const [{ host }, searches] = [request, searchesByRoot(request)];
  const result =
    searches.get(root) ?? search(host, [fromHere(host, root)], mostFolders, isYamlName);
  searches.set(root, result);
  return result;
}

/** A search that is quick enough for every build. It reads only main files, and only in the nearest folders. */
export function emittedNear(host: Host, folders: readonly string[]): readonly EmittedFiles[] {
  return search(host, folders, 100 + 2 * folders.length, (name) => mainFiles.includes(name)).found;
}

/** The YAML files below `root` that milvusc did not write, and that contain all of `words`. */
export function handWrittenBelow(
  host: Host,
  root: string,
  words: readonly string[],
): readonly string[] {
  const found: string[] = [];
  walk(host, [fromHere(host, root)], mostFolders, (folder, entries) => {
    for (const [name, kind] of entries) {
      const path = host.paths.join(folder, name);
      const text = (kind === "file" && isYamlName(name) && contentOf(host, path)) || "";
      if (words.every((word) => text.includes(word)) && !readStamp(text)) found.push(path);
    }
  });
  return found;
}

function search(
  host: Host,
  starts: readonly string[],
  limit: number,
  isWanted: (name: string) => boolean,
): DiskSearch {
  const found: EmittedFiles[] = [];
  const isComplete = walk(host, starts, limit, (folder, entries) => {
    const wanted = entries.filter(([name]) => isWanted(name));
    found.push(...emittedIn(host, folder, wanted));
  });
  return { found, isComplete };
}

/** Visits the nearest folders first. Returns false if there were more than `limit`. */
function walk(
  host: Host,
  starts: readonly string[],
  limit: number,
  visit: (folder: string, entries: FolderEntries) => void,
): boolean {
  const folders = new Set(starts);
  let count = 0;
  for (const folder of folders) {
    if (count++ === limit) return false;
    const entries = entriesIn(host, folder);
    if (!starts.includes(folder) && entries.some(([name]) => marksOfSkippedFolders.includes(name)))
      continue;
    visit(folder, entries);
    for (const [name, kind] of entries)
      if (kind === "directory" && !skippedFolders.has(name))
        folders.add(host.paths.join(folder, name));
  }
  return true;
}

/** The names of the emitted files in their folder. */
export function fileNamesOf(host: Host, { folder, stamp }: EmittedFiles): readonly string[] {
  return entriesIn(host, folder).flatMap(([name, kind]) => {
    const text = kind === "file" ? contentOf(host, host.paths.join(folder, name)) : undefined;
    if (name === ".gitattributes") return isUntouched(text ?? "") ? name : [];
    const found = readStamp(text ?? "");
    return found?.cluster === stamp.cluster && found.target === stamp.target ? name : [];
  });
}

export function emittedIn(
  host: Host,
  folder: string,
  entries = entriesIn(host, folder),
): readonly EmittedFiles[] {
  const all = entries.flatMap(([name, kind]) => {
    if (kind !== "file" || !isYamlName(name) || isComposePart(name)) return [];
    const stamp = readStamp(contentOf(host, host.paths.join(folder, name)) ?? "");
    return stamp === undefined ? [] : { folder, stamp };
  });
  return uniqueBy(all, ({ stamp }) => `${stamp.source} ${stamp.cluster} ${stamp.target}`);
}

/** Lists a folder. The list is empty if the folder is missing or unreadable, as a data folder of root often is. */
function entriesIn(host: Host, folder: string): FolderEntries {
  return host.kindFollowingLinks(folder) === "directory" ? listEntries(host, folder) : [];
}

export function isFromProgram(host: Host, { folder, stamp }: EmittedFiles, file: string): boolean {
  const program = host.paths.resolve(host.cwd, file);
  const named = programOf(host, folder, stamp);
  return (host.realPath(named) ?? named) === (host.realPath(program) ?? program);
}

/** Whether the text of a program declares a cluster. The program need not compile. */
export function declares(text: string, name: string): boolean {
  const code = text.replace(/"(?:[^"\\\n]|\\.)*"|\/\/.*|\/\*[\s\S]*?\*\//g, " ");
  const declarations = code.matchAll(/\bcluster\s+([\w-]+)/g);
  return [...declarations].some(([, found]) => found === name);
}

/**
 * Whether the files were emitted for this cluster. The names must match. Files of another program count only if that
 * program no longer declares the cluster.
 */
export function isOfCluster(host: Host, emitted: EmittedFiles, resolved: Resolved): boolean {
  const { folder, stamp } = emitted;
  if (stamp.cluster !== resolved.deployment.name) return false;
  if (isFromProgram(host, emitted, fileOf(resolved))) return true;
  return !declares(contentOf(host, programOf(host, folder, stamp)) ?? "", stamp.cluster);
}

/**
 * The cluster's files, once for each target. Those whose header leads to the program are preferred: in a copy of the
 * folder, such as an upgrade makes, the header's relative path leads nowhere.
 */
export function filesOfCluster(
  host: Host,
  found: readonly EmittedFiles[],
  cluster: Resolved,
): readonly EmittedFiles[] {
  const own = found.filter((one) => isOfCluster(host, one, cluster));
  const certain = own.filter((one) => isFromProgram(host, one, fileOf(cluster)));
  return uniqueBy([...certain, ...own], ({ stamp }) => stamp.target);
}
