/**
 * Gives cached access to the old or the new files of a repository (one side of `diff`), and knows which have changed. A
 * file has three spellings: its path is absolute, its id is relative to the top of the repository and is the same on
 * both sides, and its name is relative to the current folder.
 */
import type { ChangedFile, Files, Paths } from "../../../base/host/host.ts";
import { once } from "../../../base/text/once.ts";
import type { SourceFile, Span } from "../../../base/text/source.ts";
import { documentsOf } from "../../../view/leaves.ts";
import type { YamlNode } from "../../../view/node.ts";
import type { Landmarks } from "../deployments/landmarks.ts";
import { namesIn } from "./folders.ts";
import { isInside } from "./sources.ts";

const mostBytes = 4 * 1024 * 1024;
const parsed = once(documentsOf);

interface TreeOptions {
  readonly files: Files;
  readonly top: string;
  /** The kustomizations, charts and similar files that the search has found, sorted by kind. */
  readonly landmarks: Landmarks;
  readonly isOld: boolean;
  /** Set for a commit, which shares its unchanged files with the working tree, so that each is parsed once. */
  readonly workingTree?: Tree;
}

export class Tree {
  readonly #files: Files;
  readonly #workingTree: Tree | undefined;
  readonly #sources = new Map<string, SourceFile | undefined>();
  readonly paths: Paths;
  /** The top of the repository, or the folder of this side. Nothing outside it is read. */
  readonly top: string;
  readonly landmarks: Landmarks;
  readonly isOld: boolean;
  /** The changed files by their paths, including those that only the other side has. */
  readonly changed: ReadonlyMap<string, ChangedFile>;
  /** The changed files that the project file leaves out. */
  readonly excluded: readonly ChangedFile[];

  constructor(
    { files, top, landmarks, isOld, workingTree }: TreeOptions,
    changed: readonly ChangedFile[],
    excluded: readonly ChangedFile[] = [],
  ) {
    this.excluded = excluded;
    this.isOld = isOld;
    this.#workingTree = workingTree;
    this.#files = files;
    this.paths = files.paths;
    this.top = this.absolute(top);
    this.landmarks = landmarks;
    this.changed = new Map(changed.map((file) => [this.paths.resolve(this.top, file.id), file]));
  }

  absolute(name: string): string {
    return this.paths.resolve(this.#files.cwd, name);
  }

  /** The path from the current folder, for messages. */
  nameOf(path: string): string {
    return this.paths.relative(this.#files.cwd, path) || ".";
  }

  /** The path from `top`, by which the two sides know the same file. */
  idOf(path: string): string {
    if (path.startsWith(`${this.top}/`)) return path.slice(this.top.length + 1);
    return this.paths.relative(this.top, path).replaceAll("\\", "/");
  }

  pathOf(id: string): string {
    return this.paths.resolve(this.top, id);
  }

  fileOf({ source }: Span): string {
    return this.absolute(source.name);
  }

  /** Resolves a relative path that is written in the file `from`. */
  beside(from: string, path: string): string {
    return this.paths.resolve(this.paths.dirname(from), path);
  }

  isWithin(path: string, folder: string): boolean {
    // Both paths are absolute and normalized, so this test often saves the slow call of `relative`.
    if (path.startsWith(`${folder}/`)) return true;
    return isInside(this.#files, path, folder);
  }

  isFile(path: string): boolean {
    return this.isWithin(path, this.top) && this.#files.kindFollowingLinks(path) === "file";
  }

  isFolder(path: string): boolean {
    return this.isWithin(path, this.top) && this.#files.kindFollowingLinks(path) === "directory";
  }

  /** Lists the folders that contain a path, from the nearest up to `top`. */
  foldersAbove(path: string): readonly string[] {
    const folder = this.paths.dirname(path);
    if (folder === path || !this.isWithin(folder, this.top)) return [];
    return [folder, ...this.foldersAbove(folder)];
  }

  /** The files and folders in a folder. */
  list(folder: string): readonly string[] {
    if (!this.isFolder(folder)) return [];
    return namesIn(this.#files, folder, true).map((name) => this.paths.join(folder, name));
  }

  /** Lists the files at any depth. Links to folders are not followed, because they may form a cycle. */
  filesBelow(folder: string): readonly string[] {
    return this.list(folder).flatMap((path) =>
      this.#files.kindOf(path) === "directory" ? this.filesBelow(path) : path,
    );
  }

  /** The changed files at or below a path. */
  changedAt(path: string): readonly string[] {
    return [...this.changed.keys()].filter(
      (one) => one.startsWith(path) && this.isWithin(one, path),
    );
  }

  /** Reads a file. Returns undefined if it is missing, too large, outside `top`, or not text. */
  source(path: string): SourceFile | undefined {
    if (!this.#sources.has(path)) this.#sources.set(path, this.#read(path));
    return this.#sources.get(path);
  }

  documents(path: string): readonly YamlNode[] {
    const source = this.source(path);
    return source ? parsed(source) : [];
  }

  #read(path: string): SourceFile | undefined {
    if (!this.isFile(path)) return undefined;
    const reading = this.#files.read(path, mostBytes);
    if (reading.kind !== "text" || reading.text.includes("\0")) return undefined;
    const shared = this.#workingTree?.source(path);
    return shared?.text === reading.text ? shared : { name: this.nameOf(path), text: reading.text };
  }
}

/** Caches a function's result for each tree and file. Many deployments share the same kustomizations and charts. */
export function oncePerFile<T>(
  compute: (tree: Tree, file: string) => T,
): (tree: Tree, file: string) => T {
  const answersOf = once((_: Tree) => new Map<string, T>());
  return (tree, file) => {
    const answers = answersOf(tree);
    if (!answers.has(file)) answers.set(file, compute(tree, file));
    return answers.get(file) as T;
  };
}
