/** The interface to the machine that the command line uses: files, terminal and time. */

/** The result of reading a file. A file that cannot be read is not an exception, because its name may be misspelled. */
export type Reading =
  | { readonly kind: "text"; readonly text: string }
  /** Not UTF-8. `text` has replacement characters, and `offset` is the position of the first invalid byte in it. */
  | { readonly kind: "binary"; readonly text: string; readonly offset: number }
  /** Larger than the limit. The file has at least `bytes` bytes. */
  | { readonly kind: "large"; readonly bytes: number }
  | { readonly kind: "failed"; readonly reason: string };

export type EntryKind = "file" | "directory" | "link" | "other" | "nothing";

/** A file operation that the system refused. Not a bug in milvusc, so it ends with a message and exit code 1. */
export class HostError extends Error {
  override readonly name = "HostError";
}

export interface Terminal {
  readonly isTerminal: boolean;
  readonly columns?: number | undefined;
}

/** The functions of node:path that milvusc uses, so that path separators depend on the host. */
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

export interface Host {
  readonly cwd: string;
  readonly paths: Paths;
  /** A getter in the real host, because detecting the terminal is slow: it takes as long as a whole `check`. */
  readonly output: Terminal;
  readonly errors: Terminal;
  /** Whether the terminal supports UTF-8. */
  readonly utf8: boolean;

  /** Reads an environment variable. */
  variable(name: string): string | undefined;
  /** Replaces control characters if the output is a terminal. */
  writeOutput(text: string): void;
  writeError(text: string): void;
  /** Shows a line that the next call replaces. An empty line removes it. */
  showProgress(line: string): void;
  /** Milliseconds since an arbitrary start. */
  now(): number;

  /** Reads standard input, or a pipe from the command line, as in `check <(…)`. */
  readInput(path?: string): Reading;
  /** Reads a regular file. Others, such as devices, may be endless. */
  read(path: string): Reading;
  /** Does not follow a link. */
  kindOf(path: string): EntryKind;
  /** Follows links. */
  kindFollowingLinks(path: string): EntryKind;
  /** The path after following all links; undefined if nothing is there. */
  realPath(path: string): string | undefined;
  /** The sorted names in a folder. */
  list(path: string): readonly string[];

  /** Runs git without a shell. Returns undefined if it is not installed. */
  runGit(words: readonly string[], input: string): GitResult | undefined;

  /**
   * Writes a temporary file, to be renamed to `path`, and returns its path. It is in the same folder, has a unique
   * name, and has the owner and permissions of the existing file. Creates missing folders.
   */
  writeTemporary(path: string, text: string): string;
  /** Replaces an existing file. */
  rename(from: string, to: string): void;
  removeFile(path: string): void;
  removeEmptyFolder(path: string): void;
}
