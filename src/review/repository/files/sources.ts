/** Reads the files named on the command line and their imports, each once. Refuses imports outside the root folder. */

import { createReport, diagnosticOf } from "../../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../../base/diagnostics/suggest.ts";
import { listEntries } from "../../../base/host/entries.ts";
import { type Files, type Reading, UsageError } from "../../../base/host/host.ts";
import { isInside, isWrittenInside, repositoryOf, staysInside } from "../../../base/host/paths.ts";
import type { ByteOrderMark } from "../../../base/text/decode.ts";
import { type Load, type SourceFile, spanOf } from "../../../base/text/source.ts";
import { syntaxCodes } from "../../../compiler/syntax/diagnostics.ts";

export { isInside };

/** The path of a source, and the root folder for its imports. */
interface SourceLocation {
  readonly path: string;
  readonly root: string;
}

export const skippedFolders = new Set(["node_modules", ".git"]);
export const standardInput = "-";

/** A named folder has no programs. */
export class NoProgramsError extends UsageError {}

export class Sources {
  readonly #host: Files;
  readonly #root: string | undefined;
  readonly #placeByName = new Map<string, SourceLocation>();
  readonly #sourceByPath = new Map<string, SourceFile>();
  readonly #opened = new Set<string>();
  /** Errors of files that could not be read as text. */
  readonly diagnostics: Diagnostic[] = [];
  readonly #report = createReport(syntaxCodes, (found) => this.diagnostics.push(found));

  constructor(host: Files, root: string | undefined) {
    this.#host = host;
    if (root !== undefined && host.kindFollowingLinks(root) !== "directory")
      throw new UsageError(`--root ${root} is not a folder`);
    this.#root = root === undefined ? undefined : (host.realPath(root) as string);
  }

  /** Opens the named files and all `.mvs` files in the named folders, each once. `folder` is where they were found. */
  open(names: readonly string[], folder?: string): SourceFile[] {
    const opened = new Set<string>();
    const sources: SourceFile[] = [];
    for (const name of names.flatMap((operand) => this.#expand(operand))) {
      const path = name === standardInput ? standardInput : this.#pathOf(name);
      if (opened.has(path)) continue;
      opened.add(path);
      this.#opened.add(path);
      const source = this.#read(name, path, folder);
      if (source !== undefined) sources.push(source);
    }
    return sources;
  }

  /** Loads an import; `file` is relative to the importing file. */
  readonly load: Load = (file, from) => {
    const { paths } = this.#host;
    const place = this.#placeByName.get(from.name) as SourceLocation;
    const folder = place.path === standardInput ? this.#host.cwd : paths.dirname(place.path);
    const written = paths.resolve(folder, file);
    const path = this.#host.realPath(written);
    // For a path outside the root, do not reveal whether it exists.
    const root = place.root;
    // `--root` binds the imports of a program. The host decides on the links that YAML refers to, such as `.env`.
    const isLeftToHost =
      !from.name.endsWith(".mvs") && isWrittenInside(this.#host, written, [root]);
    if (!isLeftToHost && !staysInside(this.#host, written, [root])) {
      const shown = paths.relative(this.#host.cwd, root);
      return { problem: "outside", text: shown === "" ? "." : shown };
    }
    if (path === undefined) return { problem: "missing", text: "no such file or folder" };
    const known = this.#sourceByPath.get(path);
    if (known !== undefined) return known;
    const reading = this.#host.read(path);
    if (reading.kind !== "text")
      return {
        problem: "missing",
        text: problemOf(reading),
        exists: this.#host.kindOf(path) === "file",
      };
    const name = paths.isAbsolute(file) ? file : paths.join(paths.dirname(from.name), file);
    return this.#keep(name, path, root, reading.text);
  };

  /** Returns the cluster files that were opened or imported so far. */
  listClusterFiles(): readonly SourceFile[] {
    return [...this.#sourceByPath.values()].filter(({ name }) => name.endsWith(".mvs"));
  }

  /** Returns the path of a source on disk, or undefined for standard input. */
  pathOf({ name }: SourceFile): string | undefined {
    return name === standardInput ? undefined : this.#placeByName.get(name)?.path;
  }

  /** The real path of the folder that a source's imports and `out` must stay in. */
  rootOf({ name }: SourceFile): string {
    return (this.#placeByName.get(name) as SourceLocation).root;
  }

  /** Whether `open` has read this file, under any name. */
  isOpen(name: string): boolean {
    return this.#opened.has(this.#pathOf(name));
  }

  /** Removes the errors about some files from `diagnostics`, and returns them. */
  takeDiagnostics(isSelected: (source: SourceFile) => boolean): readonly Diagnostic[] {
    const all = this.diagnostics.splice(0);
    this.diagnostics.push(...all.filter(({ primary }) => !isSelected(primary.source)));
    return all.filter(({ primary }) => isSelected(primary.source));
  }

  #expand(operand: string): string[] {
    if (operand === standardInput || this.#host.kindFollowingLinks(operand) !== "directory")
      return [operand];
    const found = this.programsIn(operand);
    if (found.length === 0 && this.diagnostics.length === 0)
      throw new NoProgramsError(`no .mvs files in ${operand}`);
    return found;
  }

  /** The `.mvs` files below a folder. `includes` can leave out files and folders. */
  programsIn(
    folder: string,
    includes?: (path: string, isFolder: boolean) => boolean,
    isNamed = true,
  ): string[] {
    const { paths } = this.#host;
    return listEntries(this.#host, folder, { isNamed }).flatMap(([name, ownKind]) => {
      // Links to folders are not followed, because they may form a cycle.
      const isFolder = ownKind === "directory";
      if (isFolder ? skippedFolders.has(name) : !name.endsWith(".mvs")) return [];
      const path = paths.join(folder, name);
      if (includes?.(path, isFolder) === false) return [];
      const kind = this.#host.kindFollowingLinks(path);
      // Invalid UTF-8 in a file name is decoded as U+FFFD, so the file seems not to exist.
      if (kind === "nothing" && name.includes("\ufffd")) this.#reportName(path, isFolder);
      if (kind === "directory" && isFolder) return this.programsIn(path, includes, false);
      return kind === "file" ? [path] : [];
    });
  }

  /** Reports a name that is not UTF-8. For a folder this is only a warning, because it may contain no programs. */
  #reportName(path: string, isFolder: boolean): void {
    const at = spanOf({ name: path, text: "" }, 0, 0);
    if (isFolder)
      this.#report("invalid-encoding", "folder", { at, severity: "warning", help: "Rename it." });
    else this.#report("invalid-encoding", "name", { at, help: "Rename the file." });
  }

  #pathOf(name: string): string {
    const { paths, cwd } = this.#host;
    return this.#host.realPath(paths.resolve(cwd, name)) ?? paths.resolve(cwd, name);
  }

  /** Returns the help for a missing file that has a neighbour with a similar name, or with another extension. */
  #suggestFile(name: string, path: string): string | undefined {
    const { paths } = this.#host;
    const [folder, base] = [paths.dirname(path), paths.basename(path)];
    if (this.#host.kindOf(path) !== "nothing") return undefined;

    const names = listEntries(this.#host, folder).map(([one]) => one);
    const stemOf = (file: string): string => file.replace(/\.\w+$/, "");
    const files = names.filter((one) => /\.(?:mvs|ya?ml)$/.test(one));
    const near = files.find((one) => stemOf(one) === stemOf(base)) ?? suggest(base, files)?.name;
    return near && `Did you mean ${name.slice(0, -base.length)}${near}?`;
  }

  #read(name: string, path: string, folder: string | undefined): SourceFile | undefined {
    const reading = this.#readingOf(name, path);
    if (reading.kind === "failed")
      throw new UsageError(`cannot read ${name}: ${reading.reason}`, this.#suggestFile(name, path));
    const root = this.#rootOf(path, folder);
    if (reading.kind === "text") return this.#keep(name, path, root, reading.text);
    if (reading.kind === "large") {
      const at = spanOf({ name, text: "" }, 0, 0);
      this.#report("file-too-large", "bytes", { at, params: { count: reading.bytes } });
    } else {
      const source = { name, text: reading.text };
      const at = spanOf(source, reading.offset, reading.offset + 1);
      this.#report("invalid-encoding", "bytes", { at });
    }
    return undefined;
  }

  #readingOf(name: string, path: string): Reading {
    if (name === standardInput) return this.#host.readInput();
    const isPipe = this.#host.kindFollowingLinks(path) === "other";
    return isPipe ? this.#host.readInput(path) : this.#host.read(path);
  }

  /** Returns the root for imports. The default is the current folder, or the file's folder if the file is elsewhere. */
  #rootOf(path: string, folder: string | undefined): string {
    if (this.#root !== undefined) return this.#root;
    const here = this.#host.realPath(this.#host.cwd) ?? this.#host.cwd;
    if (path === standardInput || isInside(this.#host, path, here)) return here;
    return folder === undefined ? this.#host.paths.dirname(path) : this.#pathOf(folder);
  }

  #keep(name: string, path: string, root: string, text: string): SourceFile {
    const source = { name, text };
    this.#placeByName.set(name, { path, root });
    this.#sourceByPath.set(path, source);
    return source;
  }
}

/** What rendering must not leave: `--root`, or else the Git repository around an operand, or else the operand. */
export function topOf(files: Files, operand: string, root: string | undefined): string {
  const own = files.paths.resolve(files.cwd, root ?? operand);
  return root === undefined ? (repositoryOf(files, own) ?? own) : own;
}

/** Returns a file's Git repository. Without one, it is the current folder if that has the file, or the file's own. */
export function projectAround(host: Files, file: SourceFile, root: string | undefined): string {
  const { paths, cwd } = host;
  const folder = paths.resolve(cwd, paths.dirname(file.name));
  const top = topOf(host, folder, root);

  const isRepository = root !== undefined || host.kindOf(paths.join(top, ".git")) !== "nothing";
  const isBelowHere = isInside(host, folder, cwd) && paths.dirname(cwd) !== cwd;
  return paths.relative(cwd, !isRepository && isBelowHere ? cwd : top) || ".";
}

export function pathFrom({ paths, cwd }: Files, folder: string, { name }: SourceFile): string {
  return paths.relative(paths.resolve(cwd, folder), paths.resolve(cwd, name));
}

/** Returns the error for a UTF-16 file that milvusc can read, but the tool that deploys it can't. */
export function unusableEncoding(file: SourceFile, tool: string, why: string): Diagnostic {
  const details = { at: spanOf(file, 0, 0), params: { tool } };
  return {
    ...diagnosticOf("invalid-encoding", syntaxCodes["invalid-encoding"], "tool", details),
    why,
  };
}

export function problemOf(reading: Exclude<Reading, { kind: "text" }>): string {
  if (reading.kind === "failed") return reading.reason;
  return reading.kind === "large" ? "it is larger than 4 MiB" : "it is not UTF-8 text";
}

/** The text of a file; undefined if it cannot be read. */
export function contentOf(host: Files, path: string): string | undefined {
  const reading = host.read(path);
  return reading.kind === "text" || reading.kind === "binary" ? reading.text : undefined;
}

/** Returns the byte order mark that a file starts with. Its text doesn't have the mark. */
export function byteOrderMarkOf(host: Files, path: string): ByteOrderMark | undefined {
  const reading = host.read(path);
  return reading.kind === "text" ? reading.byteOrderMark : undefined;
}
