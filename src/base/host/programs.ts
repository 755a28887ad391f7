/** Starts other programs. One in a checkout, where a pull request could have put it, needs the user's trust. */
import type {
  ChildProcess,
  SpawnOptions,
  SpawnSyncOptions,
  SpawnSyncReturns,
} from "node:child_process";
import { isInside, repositoryOf } from "./paths.ts";

const fs = process.getBuiltinModule("node:fs");
const path = process.getBuiltinModule("node:path");

/** What the system searches if there is no PATH. */
const defaultPath = "/usr/bin:/bin";

/** Lists trusted folders, as PATH does. Only milvusc's own environment sets it, never a file in a checkout. */
export const trustVariable = "MILVUSC_TRUSTED_PATH";

interface Search {
  /** The program is looked for in the PATH of this environment. */
  readonly env: NodeJS.ProcessEnv;
  /** Further folders whose repositories are a part of the input, besides that of the current folder. */
  readonly checkouts?: readonly string[] | undefined;
  /** Folders that are a part of the input, also without Git. */
  readonly untrusted?: readonly string[];
}

/** Returns the running program, or undefined if it is not installed. */
export function startProgram(
  name: string,
  words: readonly string[],
  options: SpawnOptions & Search,
): ChildProcess | undefined {
  const program = findProgram(name, options);
  return program && processes().spawn(program.file, words, { ...options, env: program.env });
}

/** Like `startProgram`, but waits for the end. */
export function runProgram(
  name: string,
  words: readonly string[],
  options: Omit<SpawnSyncOptions, "encoding"> & Search,
): SpawnSyncReturns<Buffer> | undefined {
  const program = findProgram(name, options);
  return program && processes().spawnSync(program.file, words, { ...options, env: program.env });
}

/** Loaded lazily, because importing this module slows down startup. */
function processes() {
  return process.getBuiltinModule("node:child_process");
}

/** Returns the file of a program, and an environment in which it cannot find a program of a checkout either. */
export function findProgram(
  name: string,
  { env, checkouts = [], untrusted }: Search,
): { readonly file: string; readonly env: NodeJS.ProcessEnv } | undefined {
  const isTrusted = createTrustTest(checkouts, untrusted);
  const folders = (env.PATH ?? env.Path ?? defaultPath).split(path.delimiter).filter(isTrusted);

  const fileName = process.platform === "win32" ? `${name}.exe` : name;
  const candidates = path.isAbsolute(name)
    ? [name]
    : folders.map((folder) => path.join(folder, fileName));
  const file = candidates.find((candidate) => isExecutable(candidate) && isTrusted(candidate));

  // An empty PATH would mean the current folder.
  const PATH = folders.join(path.delimiter) || defaultPath;
  return file === undefined ? undefined : { file, env: { ...env, PATH } };
}

/** Returns a PATH without the folders from which no program is started. */
export function trustedPath(searched: string, checkouts: readonly string[]): string {
  return searched.split(path.delimiter).filter(createTrustTest(checkouts)).join(path.delimiter);
}

/** Returns the folders that `trustedPath` leaves out, if they exist. `npx` adds many that do not. */
export function listRefusedFolders(
  searched: string,
  checkouts: readonly string[],
): readonly string[] {
  const isTrusted = createTrustTest(checkouts);
  const folders = new Set(searched.split(path.delimiter));
  return [...folders].filter((folder) => !isTrusted(folder) && fs.existsSync(folder));
}

/** Returns the first program with this name that the PATH has, if it is one that is never started. */
export function findRefusedProgram(
  name: string,
  searched: string,
  checkouts: readonly string[],
): string | undefined {
  const files = searched.split(path.delimiter).map((folder) => path.join(folder, name));
  const first = files.find(isExecutable);
  return first === undefined || createTrustTest(checkouts)(first) ? undefined : first;
}

/** `npx` puts node_modules/.bin of the current folder on the PATH, and that of each folder above it. */
const packagePrograms = /[\\/]node_modules[\\/]\.bin(?:[\\/]|$)/;

function createTrustTest(
  checkouts: readonly string[],
  untrusted: readonly string[] = [],
): (place: string) => boolean {
  const disk = {
    paths: path,
    kindOf: (file: string) => (fs.existsSync(file) ? ("other" as const) : ("nothing" as const)),
  };
  // Many keep their home folder in Git, and their tools in ~/bin.
  const home = process.env.HOME && realPathOf(process.env.HOME);
  const tops = [".", ...checkouts]
    .flatMap((folder) => repositoryOf(disk, realPathOf(folder)) ?? [])
    .filter((top) => top !== home)
    .concat(untrusted.map(realPathOf));

  // A link in a checkout chooses a program too, so each folder on the way counts.
  const isInCheckout = (place: string): boolean =>
    tops.some((top) => isInside(disk, realPathOf(place), top)) ||
    (path.dirname(place) !== place && isInCheckout(path.dirname(place)));
  return (place) =>
    path.isAbsolute(place) &&
    (isChosen(place) || (!packagePrograms.test(place) && !isInCheckout(path.resolve(place))));
}

/** Whether the user trusts this folder, or the folder of this program. A relative entry would trust every checkout. */
function isChosen(place: string): boolean {
  const chosen = (process.env[trustVariable] ?? "")
    .split(path.delimiter)
    .filter((folder) => path.isAbsolute(folder))
    .map((folder) => path.resolve(folder));
  if (chosen.length === 0) return false;

  const folder = isExecutable(place) ? path.dirname(place) : place;
  return chosen.includes(path.resolve(folder));
}

function realPathOf(file: string): string {
  return fs.existsSync(file) ? fs.realpathSync.native(file) : path.resolve(file);
}

function isExecutable(file: string): boolean {
  try {
    if (!fs.statSync(file, { throwIfNoEntry: false })?.isFile()) return false;
    fs.accessSync(file, fs.constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
