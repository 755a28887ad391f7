/** An in-memory host for tests, with injected faults. */
import { posix } from "node:path";
import {
  type EntryKind,
  type GitResult,
  type Host,
  HostError,
  type OutputKind,
  type Reading,
} from "../../src/base/host/host.ts";
import { harmless } from "../../src/base/host/output.ts";

export interface MemoryOptions {
  /** The current folder, if not /work. */
  readonly cwd?: string;
  /** Texts by path. Relative paths start at the current folder. */
  readonly files?: Readonly<Record<string, string>>;
  /** Link targets by the path of the link. */
  readonly links?: Readonly<Record<string, string>>;
  readonly input?: string;
  readonly variables?: Readonly<Record<string, string>>;
  readonly isTerminal?: boolean;
  readonly columns?: number;
  readonly utf8?: boolean;
  /** Files by commit, branch or tag: `{ main: { "a.mvs": "…" } }`. Without it, git is not installed. */
  readonly commits?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Returns true for operations that must fail as if the disk were full. */
  readonly fails?: (operation: string, path: string) => boolean;
}

export interface MemoryHost extends Host {
  /** All output so far. */
  readonly written: { output: string; errors: string };
  /** Texts of all files by path relative to the current folder, sorted. */
  readonly files: () => Readonly<Record<string, string>>;
  /** Changes a file as if a user edited it while milvusc runs. */
  readonly writeFile: (path: string, text: string) => void;
}

const home = "/work";

export function createMemoryHost(options: MemoryOptions = {}): MemoryHost {
  const disk = new MemoryDisk(options);
  const written = { output: "", errors: "" };
  const terminal = {
    isTerminal: options.isTerminal ?? false,
    ...(options.columns === undefined ? {} : { columns: options.columns }),
  };
  const shown = (text: string, kind: OutputKind = "text") =>
    harmless(text, kind, () => terminal.isTerminal);
  let time = 0;
  return {
    cwd: options.cwd ?? home,
    paths: posix,
    output: terminal,
    errors: terminal,
    utf8: options.utf8 ?? true,
    written,
    files: () => disk.dump(),
    variable: (name) => options.variables?.[name],
    writeOutput: (text, kind) => {
      written.output += shown(text, kind);
    },
    writeError: (text) => {
      written.errors += shown(text);
    },
    showProgress: (line) => {
      written.errors += `\r\x1b[K${line}`;
    },
    now: () => {
      time += 1;
      return time;
    },
    readInput: () => readingOf(options.input ?? ""),
    read: (path) => disk.read(path),
    kindOf: (path) => disk.kindOf(path),
    kindFollowingLinks: (path) => {
      const full = disk.follow(path);
      return full === undefined ? "nothing" : disk.kindOf(full);
    },
    realPath: (path) => disk.follow(path),
    linkTarget: (path) => disk.linkTarget(path),
    runGit: (words, input) => runGit(options.commits, words, input),
    list: (path) => disk.list(path),
    writeTemporary: (path, text) => disk.writeTemporary(path, text),
    writeFile: (path, text) => disk.writeFile(path, text),
    rename: (from, to) => disk.rename(from, to),
    removeFile: (path) => disk.removeFile(path),
    removeEmptyFolder: (path) => disk.removeEmptyFolder(path),
  };
}

/** A Git that reads the files of commits, and lists nothing. */
function runGit(
  commits: MemoryOptions["commits"],
  words: readonly string[],
  input: string,
): GitResult | undefined {
  if (commits === undefined) return undefined;
  const result = (status: number, output: string) => ({ status, output, errors: "" });
  if (words.includes("--verify")) {
    const ref = words.at(-1)?.replace("^{commit}", "") ?? "";
    return Object.hasOwn(commits, ref) ? result(0, `${ref}\n`) : result(1, "");
  }
  if (words[0] !== "cat-file") return result(0, "");
  const [ref = "", path = ""] = input.trim().split(":./");
  const text = commits[ref]?.[path];
  return result(0, text === undefined ? `${input.trim()} missing\n` : `0a blob 1\n${text}\n`);
}

/** In test texts, lone surrogates represent bytes that are not UTF-8. */
function readingOf(text: string): Reading {
  const offset = text.search(/\p{Surrogate}/u);
  if (offset === -1 && text.startsWith("\ufeff"))
    return { kind: "text", text: text.slice(1), byteOrderMark: "utf-8" };
  if (offset === -1) return { kind: "text", text };
  return { kind: "binary", text: text.replace(/\p{Surrogate}/gu, "\ufffd"), offset };
}

class MemoryDisk {
  readonly #files = new Map<string, string>();
  readonly #folders = new Set<string>(["/"]);
  readonly #cwd: string;
  readonly #links = new Map<string, string>();
  readonly #fails: (operation: string, path: string) => boolean;
  #temporaries = 0;

  constructor({ cwd = home, files = {}, links = {}, fails = () => false }: MemoryOptions) {
    this.#cwd = cwd;
    this.#fails = fails;
    this.#makeFolders(`${cwd}/.`);
    for (const [path, text] of Object.entries(files)) this.writeFile(path, text);
    for (const [path, to] of Object.entries(links)) {
      const full = posix.resolve(this.#cwd, path);
      this.#makeFolders(full);
      this.#links.set(full, posix.resolve(posix.dirname(full), to));
    }
  }

  dump(): Record<string, string> {
    const entries = [...this.#files].map(([path, text]) => [posix.relative(this.#cwd, path), text]);
    return Object.fromEntries(entries.sort(([a = ""], [b = ""]) => (a < b ? -1 : 1)));
  }

  read(path: string): Reading {
    const full = this.follow(path);
    const text = full === undefined ? undefined : this.#files.get(full);
    if (text !== undefined) return readingOf(text);
    const isFolder = full !== undefined && this.#folders.has(full);
    return {
      kind: "failed",
      reason: isFolder ? "it is a folder" : "no such file or folder",
    };
  }

  kindOf(path: string): EntryKind {
    const full = this.#place(path);
    if (this.#links.has(full)) return "link";
    if (this.#files.has(full)) return "file";
    return this.#folders.has(full) ? "directory" : "nothing";
  }

  linkTarget(path: string): string | undefined {
    return this.#links.get(this.#place(path));
  }

  follow(path: string): string | undefined {
    const full = this.#place(path);
    const target = this.#links.get(full);
    if (target !== undefined) return this.follow(target);
    return this.#files.has(full) || this.#folders.has(full) ? full : undefined;
  }

  list(path: string): string[] {
    const full = this.#place(path);
    return [...this.#files.keys(), ...this.#folders, ...this.#links.keys()]
      .filter((one) => one !== "/" && posix.dirname(one) === full)
      .map((one) => posix.basename(one))
      .sort();
  }

  writeTemporary(path: string, text: string): string {
    const full = this.#begin("writeTemporary", path);
    this.#temporaries += 1;
    const temporary = posix.join(posix.dirname(full), `.milvusc-${this.#temporaries}.tmp`);
    this.writeFile(temporary, text);
    return temporary;
  }

  writeFile(path: string, text: string): void {
    const full = this.#place(path);
    this.#makeFolders(full);
    this.#files.set(full, text);
  }

  rename(from: string, to: string): void {
    const source = this.#begin("rename", from);
    const full = this.#begin("rename", to);
    this.#parentOf(full);
    const text = this.#files.get(source);
    const link = this.#links.get(source);
    this.removeFile(source);
    this.#links.delete(full);
    this.#files.delete(full);
    if (text !== undefined) this.#files.set(full, text);
    if (link !== undefined) this.#links.set(full, link);
  }

  removeFile(path: string): void {
    const full = this.#begin("removeFile", path);
    if (!this.#files.delete(full) && !this.#links.delete(full))
      throw new HostError(`${path}: no such file or folder`);
  }

  removeEmptyFolder(path: string): void {
    const full = this.#begin("removeEmptyFolder", path);
    if (this.list(full).length > 0) throw new HostError(`${path}: the folder is not empty`);
    this.#folders.delete(full);
  }

  /** Follows links in the folders of a path, as a real file system does. */
  #place(path: string): string {
    const full = posix.resolve(this.#cwd, path);
    if (full === "/" || this.#links.size === 0) return full;
    const folder = this.#place(posix.dirname(full));
    const target = this.#links.get(folder);
    return posix.join(target === undefined ? folder : this.#place(target), posix.basename(full));
  }

  #makeFolders(full: string): void {
    for (let at = posix.dirname(full); at !== "/"; at = posix.dirname(at)) this.#folders.add(at);
  }

  #begin(operation: string, path: string): string {
    if (this.#fails(operation, path)) throw new HostError(`${path}: the disk is full`);
    return this.#place(path);
  }

  #parentOf(full: string): void {
    if (!this.#folders.has(posix.dirname(full)))
      throw new HostError(`${full}: no such file or folder`);
  }
}
