/** The interface through which the CLI accesses files, the terminal, Git and the clock. */

/** The result of reading a file. Failures are returned, not thrown, because a misspelled name is to be expected. */
export type Reading =
  | {
      readonly kind: "text";
      readonly text: string;
      readonly byteOrderMark?: "utf-8" | "utf-16le" | "utf-16be";
    }
  /** Not UTF-8. `text` has replacement characters, and `offset` is the position of the first invalid byte in it. */
  | { readonly kind: "binary"; readonly text: string; readonly offset: number }
  /** Larger than the limit. The file has at least `bytes` bytes. */
  | { readonly kind: "large"; readonly bytes: number }
  | { readonly kind: "failed"; readonly reason: string };

export type EntryKind = "file" | "directory" | "link" | "other" | "nothing";

/** A failed I/O operation. This is not a bug in milvusc, so the CLI prints the message and exits with code 1. */
export class HostError extends Error {
  override readonly name = "HostError";
}

/** Git has failed, so its answer is unknown. */
export class GitError extends HostError {}

/** Git itself is missing or has failed, unlike when it answers that a commit does not exist. */
export class GitFailure extends GitError {}

/** An invalid command line: exit code 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
  readonly help: string | undefined;
  constructor(text: string, help?: string) {
    super(text);
    this.help = help;
  }
}

export interface Terminal {
  readonly isTerminal: boolean;
  readonly columns?: number | undefined;
}

/** The subset of node:path that milvusc uses. The host provides it, and so decides on the path separator. */
export interface Paths {
  resolve(...parts: string[]): string;
  join(...parts: string[]): string;
  relative(from: string, to: string): string;
  dirname(path: string): string;
  basename(path: string): string;
  isAbsolute(path: string): boolean;
}

export interface GitResult {
  readonly status: number;
  readonly output: string;
  readonly errors: string;
}

/** Files that can be read: those of the disk, or of a commit. */
export interface Files {
  readonly cwd: string;
  readonly paths: Paths;
  /** The repositories of the current folder and of all that the user has named. Without Git, their folders. */
  readonly checkouts?: readonly string[];
  /** Reads standard input, or the pipe at `path`, as in `milvusc check <(…)`. */
  readInput(path?: string): Reading;
  /** Reads regular files only, because a device or pipe might never end. A file above `mostBytes` is `large`. */
  read(path: string, mostBytes?: number): Reading;
  /** Whether the path is behind a link that leads out of the checkout. It then warns, also where `read` would throw. */
  skipsLink?(path: string): boolean;
  /** Does not follow symlinks. */
  kindOf(path: string): EntryKind;
  kindFollowingLinks(path: string): EntryKind;
  /** Resolves all symlinks. Returns undefined if the path does not exist. */
  realPath(path: string): string | undefined;
  /** The target of a link as it is written. Undefined for any other path. Only a disk has it. */
  readonly linkTarget?: (path: string) => string | undefined;
  /** The sorted names in a folder. */
  list(path: string): readonly string[];
  /** The same with the kind of each name. A host has it if that is faster than `kindOf` for each. */
  entries?(path: string): readonly (readonly [name: string, kind: EntryKind])[];
}

/** The files of a Git commit, and what has happened to them since. */
export interface Commit extends Files {
  /**
   * The files of the commit that a new path may have come from: those that Git takes for renamed to it, or else all
   * deleted ones. Git misses the rename of a short file that was also edited, and of one that is not added yet.
   */
  formerPaths(path: string): readonly string[];
  /** The files of the commit that have been edited, renamed or deleted since. */
  changedPaths(): readonly string[];
  /** The files with this name and text, anywhere in the commit or in the working tree. */
  find(name: string, text: string, where: "commit" | "disk"): readonly string[];
  isIgnored(path: string): boolean;
}

export interface ChangedFile {
  /** From the top of the repository, or from the folder of each side. Its parts are joined by `/`. */
  readonly id: string;
  readonly state: "added" | "edited" | "deleted";
  /** Missing for a plain file. */
  readonly kind?: "link" | "submodule" | undefined;
  /** Where a link of the old side led, from its own folder. */
  readonly oldTarget?: string | undefined;
}

/** A commit that is listed as a whole, for a search. */
export interface ListedCommit extends Commit {
  /** The way from the current folder to the top of the repository. */
  readonly top: string;
  /** All files that differ from the commit, also those that Git does not track yet. */
  changes(): readonly ChangedFile[];
  /** Whether a file lies in a submodule, whose files the commit does not have. */
  isInSubmodule(path: string): boolean;
}

/** A file for a renderer: a text, or the bytes of a file. */
export type CopiedFile =
  { readonly text: string } | { readonly path: string; readonly isInCommit: boolean };

export interface RenderJob {
  readonly tool: "kustomize" | "helm";
  readonly words: readonly string[];
  /** All that the tool gets, by the paths from the folder in which it runs. */
  readonly files: ReadonlyMap<string, CopiedFile>;
}

export interface Renderer {
  has(tool: RenderJob["tool"]): boolean;
  /** `late` and `long`: the tool was ended at a limit. Throws a `HostError` if the files cannot be copied. */
  run(
    job: RenderJob,
  ): { readonly output: string } | { readonly failure: "failed" | "late" | "long" };
}

/**
 * `file` is the content of a file or a log, which a pipe gets unchanged. `annotations` are commands for GitHub. A
 * `report` is for people, so its sentences are wrapped on a terminal.
 */
export type OutputKind = "text" | "report" | "file" | "annotations";

/** Is told about the tools that start, so that it can warn if the PATH was shortened for them. */
export interface ToolWatcher {
  beforeStart(tool: string): void;
  /** Prints nothing, because many failures are only answers, such as "no such container". */
  recordFailure(): void;
  /** If a tool has failed, names the folders that were missing from its PATH. */
  explainFailures(): void;
}

export interface Host extends Files {
  /** Only a host that is confined to its checkout has it. */
  readonly tools?: ToolWatcher;
  /** The real host computes this lazily, because detecting the terminal takes as long as a whole `milvusc check`. */
  readonly output: Terminal;
  readonly errors: Terminal;
  /** Whether the terminal supports UTF-8. */
  readonly utf8: boolean;

  /** Reads an environment variable. */
  variable(name: string): string | undefined;
  /** Both replace what a terminal or the log of CI would obey. */
  writeOutput(text: string, kind?: OutputKind): void;
  /** Whether a write has found that nobody reads the output any more, as after `milvusc … | head`. */
  isOutputClosed?(): boolean;
  /** The default kind is `report`. */
  writeError(text: string, kind?: "report" | "text"): void;
  /** Shows a progress line, replacing the previous one. Pass "" to clear it. */
  showProgress(line: string): void;
  /** Milliseconds since an arbitrary start. */
  now(): number;

  /** Runs git without a shell. Returns undefined if it is not installed, or only in one of the `checkouts`. */
  runGit(
    words: readonly string[],
    input: string,
    checkouts?: readonly string[],
  ): GitResult | undefined;

  /**
   * Writes a uniquely named temporary file next to `path` and returns its path, for a later `rename`. Copies the owner
   * and permissions of the file at `path`, if any. Creates missing folders. Only its owner may read a private file.
   * Removes the temporary files that a killed run has left in the folder.
   */
  writeTemporary(path: string, content: string | Uint8Array, isPrivate?: boolean): string;
  /** Overwrites `to` if it exists. */
  rename(from: string, to: string): void;
  removeFile(path: string): void;
  removeEmptyFolder(path: string): void;
}

/** Returns the host with some members replaced. A spread would call its getters, which detect the terminal. */
export function extendHost(host: Host, members: Partial<Host>): Host {
  const descriptors = [host, members].map((part) => Object.getOwnPropertyDescriptors(part));
  return Object.defineProperties({}, Object.assign({}, ...descriptors)) as Host;
}
