/** The `Host` for Node. I/O is synchronous: milvusc must wait for its files anyway, and async I/O delays startup. */
import type { Dirent, Stats } from "node:fs";
import { decodeText } from "../text/decode.ts";
import {
  type EntryKind,
  type GitResult,
  type Host,
  HostError,
  type OutputKind,
  type Reading,
  type Terminal,
} from "./host.ts";
import { harmless } from "./output.ts";
import { runProgram } from "./programs.ts";
import { deferSignals } from "./signals.ts";

// With `import *`, the bundle would copy all members of these modules at each start.
const fs = process.getBuiltinModule("node:fs");
const path = process.getBuiltinModule("node:path");

/** The maximum file size to read. Sources are limited to 4 MiB, but emitted files are read too and can be larger. */
const readLimit = 64 * 1024 * 1024;
const chunkBytes = 64 * 1024;
const staleMilliseconds = 10 * 60 * 1000;

export function createNodeHost(): Host {
  const output = createStream(1);
  const errors = createStream(2);
  const shown = (text: string, descriptor: 1 | 2, kind: OutputKind = "text") =>
    harmless(text, kind, () => terminalOf(descriptor).isTerminal);
  const cwd = process.cwd();
  return {
    cwd,
    paths: path,
    get output() {
      return terminalOf(1);
    },
    get errors() {
      return terminalOf(2);
    },
    get utf8() {
      return isUtf8Locale();
    },
    variable: (name) => process.env[name],
    writeOutput: (text, kind) => output.write(shown(text, 1, kind)),
    isOutputClosed: output.isClosed,
    writeError: (text) => errors.write(shown(text, 2)),
    showProgress: (line) => errors.write(`\r\x1b[K${shown(line, 2)}`),
    // Avoids `performance.now()`, which would make Node load another module.
    now: () => Number(process.hrtime.bigint()) / 1e6,
    readInput: (file) => reading(() => (file === undefined ? readStream(0) : readPipe(file))),
    read: (file, mostBytes = readLimit) => reading(() => readFile(file, mostBytes), mostBytes),
    kindOf: (file) => kindOf(() => fs.lstatSync(file, allowMissing) ?? undecodable(file)),
    kindFollowingLinks: (file) => kindOf(() => fs.statSync(file, allowMissing)),
    realPath: (file) => {
      try {
        if (fs.statSync(file, allowMissing) === undefined) return undefined;
        return fs.realpathSync.native(file);
      } catch {
        return undefined;
      }
    },
    linkTarget: (file) =>
      kindOf(() => fs.lstatSync(file, allowMissing)) === "link" ? fs.readlinkSync(file) : undefined,
    // A hook may have changed the current folder since.
    runGit: (words, input, checkouts = []) => runGit(words, input, [cwd, ...checkouts]),
    list: (folder) => attempt(folder, () => fs.readdirSync(folder).sort()),
    entries: (folder) =>
      attempt(folder, () => fs.readdirSync(folder, { withFileTypes: true }))
        .map((entry) => [entry.name, kindOf(() => entry)] as const)
        .sort(([a], [b]) => (a < b ? -1 : 1)),
    writeTemporary: (file, text, isPrivate) =>
      attempt(file, () => writeTemporary(file, text, isPrivate)),
    rename: (from, to) => attempt(to, () => fs.renameSync(from, to)),
    removeFile: (file) => attempt(file, () => fs.unlinkSync(file)),
    removeEmptyFolder: (folder) => attempt(folder, () => fs.rmdirSync(folder)),
  };
}

function terminalOf(descriptor: 1 | 2): Terminal {
  const isTerminal = mayBeTerminal(descriptor) && isTty(descriptor);
  if (!isTerminal) return { isTerminal };
  const columns = (descriptor === 1 ? process.stdout : process.stderr).columns;
  return columns > 0 ? { isTerminal, columns } : { isTerminal };
}

/** Avoids loading node:tty if the output is a pipe, a file or /dev/null, as in most runs. */
function mayBeTerminal(descriptor: number): boolean {
  try {
    const status = fs.fstatSync(descriptor);
    return status.isCharacterDevice() && status.rdev !== nullDevice();
  } catch {
    return false;
  }
}

/** The device number of /dev/null; undefined on systems without it. */
function nullDevice(): number | undefined {
  return fs.statSync("/dev/null", allowMissing)?.rdev;
}

function isTty(descriptor: number): boolean {
  return process.getBuiltinModule("node:tty").isatty(descriptor);
}

/** If no locale is set, assumes UTF-8, except for terminals that are known not to support it. */
function isUtf8Locale(): boolean {
  const { LC_ALL, LC_CTYPE, LANG, TERM } = process.env;
  const locale = [LC_ALL, LC_CTYPE, LANG].find((value) => value !== undefined && value !== "");
  return locale === undefined ? TERM !== "linux" && TERM !== "dumb" : /utf-?8/i.test(locale);
}

function runGit(
  words: readonly string[],
  input: string,
  checkouts: readonly string[],
): GitResult | undefined {
  const result = runProgram("git", words, {
    checkouts,
    input,
    maxBuffer: readLimit,
    // Force English messages, because git.ts matches on their text.
    env: { ...process.env, LC_ALL: "C" },
  });
  if (result === undefined) return undefined;

  const { status, stdout, stderr, error } = result;
  if (error !== undefined) throw new HostError(`git: ${reasonOf(error)}`);
  // After a signal there is no status. It must not become 1, with which some commands say "nothing found".
  return {
    status: status ?? 128,
    output: decodeText(stdout).text,
    errors: String(stderr),
  };
}

/** Returns a stream that writes text synchronously. It ignores a closed pipe, as in `milvusc … | head`. */
function createStream(descriptor: number): { write(text: string): void; isClosed(): boolean } {
  let isClosed = false;
  const write = (text: string): void => {
    const bytes = Buffer.from(text, "utf8");
    for (let written = 0; written < bytes.length && !isClosed;) {
      try {
        written += fs.writeSync(descriptor, bytes, written);
      } catch (error) {
        const code = codeOf(error);
        if (code === "EAGAIN") pause();
        else if (code === "EPIPE" || code === "EBADF") isClosed = true;
        else throw new HostError(`cannot write the output: ${reasonOf(error)}`);
      }
    }
  };
  return { write, isClosed: () => isClosed };
}

/** Sleeps for a millisecond, so that the process at the other end of a pipe can catch up. */
function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
}

interface Bytes {
  readonly bytes: Buffer;
  /** The size of the file, which can be more than was read. */
  readonly total: number;
}

function readFile(file: string, mostBytes: number): Bytes {
  // Without O_NONBLOCK, opening a pipe waits until another process writes to it.
  const descriptor = fs.openSync(file, fs.constants.O_RDONLY | (fs.constants.O_NONBLOCK ?? 0));
  try {
    const status = fs.fstatSync(descriptor);
    if (status.isDirectory()) throw new HostError(reasons.EISDIR);
    if (!status.isFile()) throw new HostError("it is not a regular file");
    if (status.size > mostBytes) return { bytes: Buffer.alloc(0), total: status.size };
    return readStream(descriptor, status.size);
  } finally {
    fs.closeSync(descriptor);
  }
}

function readPipe(file: string): Bytes {
  const descriptor = fs.openSync(file, "r");
  try {
    return readStream(descriptor);
  } finally {
    fs.closeSync(descriptor);
  }
}

/** Reads until end of file or `readLimit`. With a known `length`, one system call is usually enough. */
function readStream(descriptor: number, length?: number): Bytes {
  const chunks: Buffer[] = [];
  let total = 0;
  // Request one extra byte, to notice if the file has grown.
  for (let size = (length ?? chunkBytes) + 1; total <= readLimit; size = chunkBytes) {
    const chunk = Buffer.allocUnsafe(size);
    const count = readChunk(descriptor, chunk);
    if (count === 0) break;
    chunks.push(chunk.subarray(0, count));
    total += count;
    if (total === length) break;
  }
  const [only = Buffer.alloc(0), ...others] = chunks;
  return { bytes: others.length === 0 ? only : Buffer.concat(chunks), total };
}

function readChunk(descriptor: number, chunk: Buffer): number {
  for (;;) {
    try {
      return fs.readSync(descriptor, chunk, 0, chunk.length, null);
    } catch (error) {
      const code = codeOf(error);
      if (code === "EOF") return 0;
      if (code !== "EAGAIN") throw error;
      pause();
    }
  }
}

function reading(read: () => Bytes, mostBytes = readLimit): Reading {
  try {
    const { bytes, total } = read();
    if (total > mostBytes) return { kind: "large", bytes: total };
    const { invalidAt, ...decoded } = decodeText(bytes);
    if (invalidAt === undefined) return { kind: "text", ...decoded };
    return { kind: "binary", text: decoded.text, offset: invalidAt };
  } catch (error) {
    return { kind: "failed", reason: reasonOf(error) };
  }
}

/** Makes `stat` return undefined for a missing file. Creating an error would take longer than the lookup itself. */
const allowMissing = { throwIfNoEntry: false } as const;

/**
 * Finds a file or folder whose name is not valid UTF-8. `stat` fails on such a name, but the listing of the parent
 * folder still gives its type.
 */
function undecodable(file: string): Dirent | undefined {
  if (!file.includes("\ufffd")) return undefined;
  const entries = fs.readdirSync(path.dirname(file), { withFileTypes: true });
  return entries.find(({ name }) => name === path.basename(file));
}

function kindOf(status: () => Stats | Dirent | undefined): EntryKind {
  try {
    const found = status();
    if (found === undefined) return "nothing";
    if (found.isFile()) return "file";
    if (found.isDirectory()) return "directory";
    return found.isSymbolicLink() ? "link" : "other";
  } catch {
    return "nothing";
  }
}

function writeTemporary(file: string, content: string | Uint8Array, isPrivate = false): string {
  const folder = path.dirname(file);
  fs.mkdirSync(folder, { recursive: true });
  removeStaleTemporaries(folder);
  const found = fs.lstatSync(file, allowMissing);
  const old = found?.isFile() ? found : undefined;
  // Refuse read-only files explicitly. A rename would replace them, since it needs only write access to the folder.
  if (old !== undefined && (old.mode & 0o200) === 0) throw new HostError("it is read-only");
  // The PID alone is not unique: processes in two containers can share both a folder and a PID.
  const unique = `${process.pid}-${process.hrtime.bigint().toString(36)}`;
  const temporary = path.join(folder, `.milvusc-${unique}.tmp`);
  // The file may hold passwords, and Git does not ignore it, so Ctrl-C must not leave it behind.
  deferSignals();
  const isScript = typeof content === "string" && content.startsWith("#!");
  const mode = isPrivate ? 0o600 : (old?.mode ?? (isScript ? 0o777 : 0o666));
  try {
    fs.writeFileSync(temporary, content, { flag: "wx", flush: true, mode });
    if (isPrivate) givePrivateFile(temporary, old);
    else if (old !== undefined) keepOwnerAndMode(temporary, old);
    // Whatever the umask is: a container may run the script as another user. Scripts hold no secrets.
    else if (isScript) letAllRead(temporary);
  } catch (error) {
    fs.rmSync(temporary, { force: true });
    throw error;
  }
  return temporary;
}

/** A killed run leaves its temporary files, which may hold passwords. A living run renames its own at once. */
function removeStaleTemporaries(folder: string): void {
  try {
    for (const name of fs.readdirSync(folder)) {
      const pid = /^\.milvusc-(\d+)-[\da-z]+\.tmp$/.exec(name)?.[1];
      if (pid === undefined) continue;

      const file = path.join(folder, name);
      const isOld = Date.now() - fs.lstatSync(file).mtimeMs > staleMilliseconds;
      if (isOld || !isRunning(Number(pid))) fs.unlinkSync(file);
    }
  } catch {
    // Another run was faster, or the file is another user's. Neither stops this write.
  }
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return codeOf(error) !== "ESRCH";
  }
}

/** Only its owner can read the file. So a new one that root writes goes to the owner of its folder. */
function givePrivateFile(file: string, old: Stats | undefined): void {
  const made = fs.statSync(file);
  const { uid, gid } = old ?? (made.uid === 0 ? fs.statSync(path.dirname(file)) : made);
  try {
    if (made.uid !== uid || made.gid !== gid) fs.chownSync(file, uid, gid);
  } catch {
    if (old !== undefined && made.uid !== uid)
      throw new HostError("replacing it would change its owner");
  }
}

function letAllRead(file: string): void {
  const { mode } = fs.statSync(file);
  if ((mode & 0o044) !== 0o044) fs.chmodSync(file, mode | 0o044);
}

function keepOwnerAndMode(file: string, { uid, gid, mode }: Stats): void {
  const made = fs.statSync(file);
  if (made.uid !== uid || made.gid !== gid)
    try {
      fs.chownSync(file, uid, gid);
    } catch {
      throw new HostError("replacing it would change its owner and group");
    }
  // Restore the mode, because both the umask and `chown` can clear permission bits.
  if (made.mode !== mode) fs.chmodSync(file, mode);
}

function attempt<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new HostError(`${file}: ${reasonOf(error)}`);
  }
}

const reasons: Readonly<Record<string, string>> = {
  EACCES: "permission denied",
  EDQUOT: "the disk quota is exceeded",
  EEXIST: "it already exists",
  EISDIR: "it is a folder",
  ELOOP: "symbolic links form a loop",
  EMFILE: "too many files are open",
  ENAMETOOLONG: "the name is too long",
  ENOENT: "no such file or folder",
  ENOSPC: "the disk is full",
  ENOTDIR: "a part of the path is not a folder",
  EPERM: "operation not permitted",
  EROFS: "the file system is read-only",
};

function reasonOf(error: unknown): string {
  const code = codeOf(error);
  return reasons[code] ?? (error instanceof Error ? error.message : String(error));
}

function codeOf(error: unknown): string {
  const code = error instanceof Error && "code" in error ? error.code : undefined;
  return typeof code === "string" ? code : "";
}
