#!/usr/bin/env node
import {
  accessSync,
  constants,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { isAbsolute, join } from "node:path";
import { Script } from "node:vm";
import { crc32 } from "node:zlib";
/**
 * Starts the program with the V8 code cache of an earlier run, because recompiling takes as long as `milvusc check`.
 *
 * V8 crashes if the cache is damaged or from another Node build (nodejs/node#62781). So each Node executable gets its
 * own cache, with a checksum over program and cache. Without a cache, milvusc just starts more slowly.
 */
import { runWithNewerNode } from "./other-node.ts";

/**
 * The cache is rewritten when the compiled code has grown by more than this many bytes. V8 compiles only the functions
 * that get called, so a cache saved by `--help` covers very little.
 */
const worthSaving = 50_000;

/** Measuring the compiled code walks the whole heap, so a start that had a cache only does that now and then. */
const shareOfExitsMeasured = 1 / 8;

/** The hash of the scripts, from scripts/build.mjs. Hashing it here would add 3 % to each `check`. */
declare const programHash: string;

/** The scripts that scripts/build.mjs has split the program into. */
declare const scriptNames: readonly string[];

/** The names of the commands, from scripts/build.mjs. */
declare const commandNames: readonly string[];

/** The major version in `engines.node`, from scripts/build.mjs. */
declare const minimumNode: number;

// npm only warns about `engines`, and an older Node would crash somewhere inside the program.
if (Number.parseInt(process.versions.node, 10) < minimumNode) {
  const exitCode = runWithNewerNode(minimumNode);
  if (exitCode !== undefined) process.exit(exitCode);

  process.stderr.write(
    `milvusc: Node.js ${minimumNode} or later is required, but ${process.execPath} is ${process.version}, and ` +
      "there's no newer one on the PATH. Update Node.js, or install milvusc's Python wheel, which doesn't need it.\n",
  );
  process.exit(2);
}

interface Loaded {
  readonly module: { exports?: unknown };
  readonly script: Script;
  /** Undefined if no folder is safe for a cache. */
  readonly cacheFile: string | undefined;
  /** The checksum of everything that the cache depends on. */
  readonly origin: number;
  /** V8's bytecode size when the cache was saved, or 0 without a cache. */
  readonly cachedSize: number;
}

// The file size distinguishes builds of the same Node version, such as those for different C libraries.
const executable = `${process.version}-${process.arch}-${statSync(process.execPath).size}`;
const folder = findFolder();
// Loading a cache takes time for all the code in it, so each command has its own.
const command = commandNames.find((name) => name === process.argv[2]) ?? "help";
const loaded = new Map<string, Loaded>();

process.on("exit", updateCaches);
Object.assign(globalThis, { require: requireScript });
requireScript("./program.js");

/** Like `require`, but runs the program's own scripts with their caches. */
function requireScript(path: string): unknown {
  const name = path.slice("./".length, -".js".length);
  if (!scriptNames.includes(name)) return require(path);
  return (loaded.get(name) ?? run(name)).module.exports;
}

function run(name: string): Loaded {
  const filename = join(__dirname, `${name}.js`);
  const cacheFile = folder && join(folder, `milvusc-${command}-${name}-${executable}.cache`);
  // The time covers a script that somebody patched after the build.
  const origin = crc32(`${executable}-${programHash}-${statSync(filename).mtimeMs}`);
  const cache = cacheFile === undefined ? undefined : read(cacheFile, origin);

  // The script is ASCII. As Latin-1, it stays outside of the heap.
  const text = readFileSync(filename, "latin1");
  const script = new Script(text, { filename, ...(cache && { cachedData: cache.code }) });
  const cachedSize = script.cachedDataRejected === false && cache ? cache.size : 0;

  const entry = { module: {}, script, cacheFile, origin, cachedSize };
  loaded.set(name, entry);
  Object.assign(globalThis, { module: entry.module });
  script.runInThisContext();
  return entry;
}

function updateCaches(): void {
  const hadCaches = loaded.values().every(({ cachedSize }) => cachedSize > 0);
  if (folder === undefined || (hadCaches && Math.random() >= shareOfExitsMeasured)) return;

  const { getHeapCodeStatistics } = process.getBuiltinModule("node:v8");
  const size = getHeapCodeStatistics().bytecode_and_metadata_size;
  for (const entry of loaded.values()) if (size > entry.cachedSize + worthSaving) save(entry, size);
}

/** File layout: checksum (4 bytes), V8's bytecode size at the time of saving (4 bytes), cached code. */
function read(path: string, origin: number): { size: number; code: Buffer } | undefined {
  try {
    const content = readFileSync(path);
    if (content.readUInt32LE() !== crc32(content.subarray(4), origin)) return undefined;
    return { size: content.readUInt32LE(4), code: content.subarray(8) };
  } catch {
    return undefined;
  }
}

/** Writes a temporary file and renames it, because other processes may use the cache at the same time. */
function save({ script, cacheFile, origin }: Loaded, size: number): void {
  const temporary = `${cacheFile}.${process.pid}`;
  try {
    const content = Buffer.concat([Buffer.alloc(8), script.createCachedData()]);
    content.writeUInt32LE(size, 4);
    content.writeUInt32LE(crc32(content.subarray(4), origin));
    writeFileSync(temporary, content);
    renameSync(temporary, cacheFile as string);
  } catch {
    rmSync(temporary, { force: true });
  }
}

/** Chooses where to keep the cache: next to the program if that folder is private, else in the user's cache folder. */
function findFolder(): string | undefined {
  if (isPrivate(__dirname)) return __dirname;
  const { XDG_CACHE_HOME = "" } = process.env;
  const isSet = isAbsolute(XDG_CACHE_HOME);
  const parent = isSet ? XDG_CACHE_HOME : process.getBuiltinModule("node:os").homedir();
  // Under `sudo`, HOME may belong to another user. Do not leave root-owned files that this user cannot delete.
  if (!isPrivate(parent)) return undefined;
  const own = join(parent, isSet ? "milvusc" : ".cache/milvusc");
  try {
    mkdirSync(own, { recursive: true, mode: 0o700 });
  } catch {
    return undefined;
  }
  return isPrivate(own) ? own : undefined;
}

/** Whether only the current user can write to `path`. Anyone who can write the cache can inject code. */
function isPrivate(path: string): boolean {
  try {
    accessSync(path, constants.W_OK);
    const { uid, mode } = statSync(path);
    return process.getuid === undefined || (uid === process.getuid() && (mode & 0o022) === 0);
  } catch {
    return false;
  }
}
