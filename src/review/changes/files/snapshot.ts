/**
 * Defines `Snapshot`, the files of one cluster for one target (such as Compose or Helm), and reads a snapshot into a
 * view, which describes what the files deploy. A snapshot has one of three origins:
 * - It is generated from a program, in memory. Then `resolved` is set.
 * - An earlier build wrote it. Then `stamp`, the header of the emitted files, is set.
 * - It is hand-written. Then neither is set.
 *
 * Both are set if `diff --against` reads the committed files of a program in place of generating them.
 */

import type { Stamp } from "../../../../targets/shared/stamp.ts";
import { createCollector, type Result } from "../../../base/diagnostics/diagnostic.ts";
import { once } from "../../../base/text/once.ts";
import type { Load, SourceFile } from "../../../base/text/source.ts";
import { type OutputFile, plain } from "../../../compiler/artifact.ts";
import type { Target } from "../../../compiler/target.ts";
import type { Resolved } from "../../../ir/origins.ts";
import { settingsNamed } from "../../../ir/target-settings.ts";
import { userLines } from "../../../ir/users.ts";
import type { FileFacts, FoundDeployment, Reading } from "../../../view/find/found.ts";
import { hasNameOfMilvus } from "../../../view/find/signs.ts";
import { fileOf, readContext, type YamlFile } from "../../../view/node.ts";
import { resolvedOf, type Value } from "../../../view/value.ts";
import type { Given, Store, Unread, View, Workload } from "../../../view/view.ts";
import { applicationAbove, type OuterApplication } from "../../includers/search.ts";
import type { ClusterView, MissingEnv } from "../pair.ts";
import type { TargetEntry } from "../platform.ts";

/** YAML files with their surroundings. Paths are relative to the folder. */
export interface YamlFolder {
  readonly files: readonly (OutputFile & SourceFile)[];
  /** The folder as messages show it, such as `deploy/`. A file's name is this prefix and its path. */
  readonly prefix: string;
  /** The absolute path, if the folder is on a disk. */
  readonly path?: string | undefined;
  /** What the files do not say themselves, such as the namespace, and how to load the files that they refer to. */
  readonly given: Given;
  /** The formats that the files may have. */
  readonly entries: readonly TargetEntry[];
  /** Set if the user named single files and not a folder. Each file is then read, whatever its name is. */
  readonly isExplicitFileList?: boolean;
  /** Set if the search of a repository has found the deployment already. */
  readonly found?: FoundDeployment;
  /** What flags and the project file say about a file. */
  readonly factsOf?: (source: SourceFile) => FileFacts;
  /** The file that includes these, if the folder has no `path` from which to find it. */
  readonly includer?: string;
  /** Set if the files come from a Git commit. */
  readonly isCommit?: boolean;
  has(path: string): boolean;
  /** Loads files of the folders above, where an application may include these. */
  readonly loadAbove?: Load | undefined;
  /** Lists the subfolders of a path, which may lead above this folder. */
  foldersIn?(path: string): readonly string[];
  /** Lists the YAML files of such a path that have an `include`. */
  includersIn?(path: string): readonly string[];
  isIgnored?(path: string): boolean;
}

export interface Snapshot {
  readonly target: string;
  readonly entry: TargetEntry;
  /** The name of the cluster. For hand-written files, this is the name of the first file. */
  readonly cluster: string;
  /** Subfolder of `baseFolder`, such as `dev/compose/`. */
  readonly folder: string;
  readonly baseFolder: YamlFolder | undefined;
  /** Files from a folder may still be text. Generated files are YAML trees, and the main file comes first. */
  readonly files: readonly (SourceFile | YamlFile)[];
  /** The compiled cluster, if the files are generated from a program. */
  readonly resolved?: Resolved;
  /** The header of the files, if an earlier build wrote them. */
  readonly stamp?: Stamp | undefined;
  /** Set for old files that the build leaves in place. They are compared only if a new cluster may replace them. */
  readonly isLeftInPlace?: boolean;
  /** The other side's files, if the format of these cannot be recognized and is assumed to be the same. */
  readonly counterpart?: readonly YamlFile[];
  /** Set for hand-written files, as `check` finds them. */
  readonly found?: FoundDeployment | undefined;
  /** What tells this cluster from others in the same file: its release, resource or service. */
  readonly member?: string | undefined;
  /** The position of this cluster among those that the files deploy, from 0. */
  readonly clusterIndex?: number | undefined;
}

/** How to read a deployment for a comparison. Undefined if it cannot be read. */
export function readingOf({
  state,
  release,
  whole,
  reading,
}: FoundDeployment): Reading | undefined {
  if (release !== undefined) return whole;
  return state === "read" ? reading : undefined;
}

/** Generates a deployment's YAML files as trees, without printing them. */
export function filesFor(resolved: Resolved, target: Target, prefix = ""): readonly YamlFile[] {
  return target.emit(resolved, target.formToRead?.(resolved)).flatMap((artifact, index) => {
    if (artifact.kind !== "yaml") return [];
    const header = artifact.header.concat(index === 0 ? userLines(resolved.deployment) : []);
    const text = header.map((line) => `# ${line}\n`).join("");
    return fileOf({ name: prefix + artifact.path, text }, artifact.documents.map(plain));
  });
}

export interface LoadedTarget {
  readonly entry: TargetEntry;
  readonly target: Target;
}

export function generated(
  resolved: Resolved,
  { entry, target }: LoadedTarget,
  folder: string,
  baseFolder?: YamlFolder,
): Snapshot {
  const files = filesFor(resolved, target, (baseFolder?.prefix ?? "") + folder);
  return {
    target: target.name,
    entry,
    cluster: resolved.deployment.name,
    folder,
    baseFolder,
    files,
    resolved,
  };
}

/** An empty snapshot, which stands for the old side of a new cluster. */
export function withoutFiles({ target, entry, cluster, folder, baseFolder }: Snapshot): Snapshot {
  return { target, entry, cluster, folder, baseFolder, files: [] };
}

export function sourcesOf({ files }: Snapshot): readonly SourceFile[] {
  return files.map((file) => ("source" in file ? file.source : file));
}

export function baseName(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

export const treeOf = once(async (source: SourceFile) =>
  (await import("../../../view/yaml.ts")).loadYaml(source),
);

/** The files that are valid YAML, and the errors of the others. */
export async function treesOf(files: Snapshot["files"]): Promise<Result<readonly YamlFile[]>> {
  const log = createCollector();
  const value: YamlFile[] = [];
  for (const file of files) {
    const tree = "source" in file ? file : log.take(await treeOf(file));
    if (tree !== undefined) value.push(tree);
  }
  return { value, diagnostics: log.diagnostics };
}

interface SnapshotView extends Result<ClusterView | undefined> {
  /** What could not be read, and so may hide a Milvus. */
  readonly whyUnreadable?: string | undefined;
  /** What the files deploy. Unlike `value`, this is also set if they have no Milvus. */
  readonly view?: View | undefined;
}

/** Reads a snapshot into the view that is compared. There is none after an error, or without Milvus in the files. */
export const sideOf = once(async (snapshot: Snapshot): Promise<SnapshotView> => {
  const { cluster, baseFolder, resolved, stamp, counterpart, found } = snapshot;
  if (found && !readingOf(found))
    return { value: undefined, diagnostics: found.diagnostics, whyUnreadable: whyUnread(found) };
  const reader = await snapshot.entry.reader();
  const log = createCollector();
  const files = log.take(await treesOf(snapshot.files));
  const written = givenFor(snapshot);
  const given = { ...written, load: recordingLoader(snapshot, written.load) };
  const isRecognized = found !== undefined || reader.recognizes(files, { ...given, counterpart });
  if (files.length < snapshot.files.length || !isRecognized)
    return { value: undefined, diagnostics: log.diagnostics };
  const folder = (given.folder ?? "") + snapshot.folder;
  const milvus = stamp?.milvusVersion ?? resolved?.deployment.milvusVersion;
  // Flags fill in what hand-written files lack. They must not override what a program says.
  const facts = milvus === undefined ? given : { load: given.load, milvus };
  const folderName = snapshot.folder.split("/").at(-2) ?? given.folderName;
  const above = await applicationAbove(snapshot);
  const includer = above?.includes ? above : undefined;
  const ofIncluder = includer && givenByIncluder(snapshot, includer, given);
  const all = { ...facts, ...ofIncluder, folder, folderName };
  // Only a hand-written file can be an unfilled template.
  const view = log.take(
    milvus === undefined
      ? (await import("../../../view/read.ts")).readFiles(reader, files, all)
      : reader.read(files, all),
  );
  const readAlone = (): View | undefined => {
    const own = reader.read(files, { ...all, includedBy: undefined }).value;
    return (
      own && {
        ...own,
        stores: own.stores.map((store) => withRelativeFolders(store, baseFolder?.path)),
      }
    );
  };
  const companions = (reader.companions ?? []).filter((name) =>
    baseFolder?.has(snapshot.folder + name),
  );
  const value =
    view?.mode === undefined
      ? undefined
      : {
          ...view,
          context: readContext(files),
          stores: view.stores
            .map((one) => (found ? withoutOtherClusters(one) : one))
            .map((one) => withRelativeFolders(one, baseFolder?.path)),
          workloads: view.workloads.map((one) => withRelativeMounts(one, baseFolder?.path)),
          cluster,
          folder,
          companions,
          includer: includer?.name ?? baseFolder?.includer,
          alone: includer && readAlone,
          hasWrittenProject:
            resolved && settingsNamed(resolved.deployment, "compose", "project").length > 0,
          isProduction: resolved?.deployment.environment === "production",
          projects: await projectsNear(snapshot, view),
          missingEnv: reader.companions?.includes(".env") ? missingEnvOf(snapshot) : undefined,
        };
  return { value, view, diagnostics: log.diagnostics, whyUnreadable: view && hiddenIn(view) };
});

/** Running containers, and what Compose has merged, have the application's changes already. They have no header. */
function givenByIncluder(
  snapshot: Snapshot,
  { view, path }: OuterApplication,
  { load }: Given,
): Given {
  return {
    place: { project: resolvedOf(view.place.project) },
    includedBy: sourcesOf(snapshot)[0]?.text ? [path] : undefined,
    load: withFallback(load, recordingLoader(snapshot, snapshot.baseFolder?.loadAbove)),
  };
}

/** Returns a loader that also reaches the files of an application above the root folder. */
export function withFallback(load: Load | undefined, loadAbove: Load | undefined): Load {
  return (path, from) => {
    const file = load?.(path, from) ?? { problem: "missing", text: "no such file" };
    const isOutside = "problem" in file && file.problem === "outside";
    return isOutside && loadAbove ? loadAbove(path, from) : file;
  };
}

/** Returns a function that reads the Compose projects around a cluster. Few clusters need them. */
async function projectsNear(
  { entry, baseFolder, folder }: Snapshot,
  view: View,
): Promise<(() => readonly View[]) | undefined> {
  const load = baseFolder?.loadAbove;
  if (view.place.project === undefined || baseFolder?.path === undefined || load === undefined)
    return undefined;

  const { projectsAround } = await import("../../../view/other-projects.ts");
  const surroundings = {
    reader: await entry.reader(),
    load,
    path: `${baseFolder.path}/${folder}`,
    foldersIn: (way: string) => baseFolder.foldersIn?.(folder + way) ?? [],
  };
  const read = once((own: View) => projectsAround(own, surroundings));
  return () => read(view);
}

/** The further files that the comparison has read for a snapshot, such as `.env`, by their names. */
export const loadedBy = once((_: Snapshot) => new Map<string, SourceFile>());

/** Wraps `load`, so that each file that it reads is added to `loadedBy(snapshot)`. */
export function recordingLoader(snapshot: Snapshot, load: Load | undefined): Load | undefined {
  if (load === undefined) return undefined;
  return (path, from) => {
    const file = load(path, from);
    if ("name" in file) loadedBy(snapshot).set(file.name, file);
    return file;
  };
}

/**
 * The facts to read a snapshot with. A release name in a file of Flux or a similar tool wins over `--release`, because
 * the flag would hide a rename.
 */
function givenFor({ baseFolder, found, clusterIndex }: Snapshot): Given {
  const { given = {} } = baseFolder ?? {};
  const own = found && readingOf(found)?.given;
  if (own === undefined) return given;
  const place = {
    project: given.place?.project,
    release: own.place?.release ?? given.place?.release,
    namespace: own.place?.namespace ?? given.place?.namespace,
  };
  return { ...given, load: undefined, ...own, place, cluster: clusterIndex };
}

function whyUnread(found: FoundDeployment): string {
  if (found.state === "hidden") return found.why;
  if (found.state === "other-chart") return "it doesn't use the official Milvus chart";
  return found.diagnostics[0]?.message ?? "its Helm values are a template, or are stored elsewhere";
}

/** Drops the remark that other clusters in the files were not read. Each of those has a snapshot of its own. */
function withoutOtherClusters(store: Store): Store {
  return {
    ...store,
    unread: store.unread.filter(({ hides, cause }) => hides !== "clusters" || cause),
  };
}

const envTemplates = [
  ".env.example",
  ".env.sample",
  ".env.template",
  ".env.dist",
  "env.example",
  "example.env",
];

function missingEnvOf(snapshot: Snapshot): MissingEnv | undefined {
  const { baseFolder, folder } = snapshot;
  const [main] = sourcesOf(snapshot);
  if (baseFolder?.has(`${folder}.env`)) return undefined;
  const expected = envTemplates.flatMap((name) => {
    const file = main && baseFolder?.given.load?.(name, main);
    const text = file && "name" in file ? file.text : "";
    return text.match(/(?<=^[ \t]*(?:export +)?)\w+(?==)/gm) ?? [];
  });
  return { expected, isIgnored: baseFolder?.isIgnored?.(`${folder}.env`) ?? false };
}

/** Why the files may have a Milvus that was not found. A service with a known, other image is ruled out. */
function hiddenIn({ unread, neighbours }: View): string | undefined {
  // A kustomization that changes other things, such as the operator, has no Milvus.
  const mayHide = ({ at, cause }: Unread) =>
    !/kustomization\.ya?ml$/.test(at.source.name) || hasNameOfMilvus(JSON.stringify(cause ?? ""));
  return unread
    .filter(mayHide)
    .find(
      ({ hides, workload }) =>
        hides !== "settings" && !neighbours.some(({ name, image }) => name === workload && image),
    )?.why;
}

function withRelativeMounts(workload: Workload, path: string | undefined): Workload {
  const text = path === undefined ? "" : JSON.stringify(workload.definition ?? null);
  const absolute = JSON.stringify(`${path}/`).slice(1, -1);
  if (!text.includes(absolute)) return workload;
  return { ...workload, definition: JSON.parse(text.replaceAll(absolute, "./")) };
}

/** An absolute path into the folder, as `docker compose config` prints it, is another spelling of the relative one. */
function withRelativeFolders(store: Store, path: string | undefined): Store {
  const relative = (text: string) =>
    path !== undefined && text.startsWith(`${path}/`) ? `.${text.slice(path.length)}` : text;
  const respell = (value: Value): Value =>
    value.kind === "symbolic"
      ? { ...value, resolved: value.resolved && relative(value.resolved) }
      : { ...value, text: relative(value.text) };

  const disks = store.disks.map((disk) => ({
    ...disk,
    source: respell(disk.source),
    folder: disk.folder && respell(disk.folder),
  }));
  return { ...store, disks };
}
