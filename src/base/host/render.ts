/** Runs Kustomize or Helm on a temporary copy of files that have been checked. */
import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import * as path from "node:path";
import { type CopiedFile, HostError, type Renderer, type RenderJob } from "./host.ts";

export interface RendererOptions {
  /** The PATH. */
  readonly searched: string;
  /** The repositories. A program in one of them is a part of the input, and is never started. */
  readonly untrusted: readonly string[];
  /** The commit that has the old side. */
  readonly commit?: string | undefined;
  readonly limits?: typeof renderLimits;
}

export const renderLimits = {
  seconds: 30,
  /** For all renders of one run together. */
  totalSeconds: 300,
  outputBytes: 16 * 1024 * 1024,
  inputBytes: 64 * 1024 * 1024,
};

export function createRenderer(options: RendererOptions): Renderer {
  const { limits = renderLimits, commit } = options;
  const folders = trustedFolders(options);
  let secondsLeft = limits.totalSeconds;
  return {
    has: (tool) => programOf(tool, folders) !== undefined,
    run(job) {
      const program = programOf(job.tool, folders);
      if (program === undefined) return { failure: "failed" };
      if (secondsLeft <= 0) return { failure: "late" };
      const start = process.uptime();
      const { status, stdout, error } = inCopyOf(job, commit, limits.inputBytes, (folder) =>
        spawnSync(program, job.words, {
          cwd: folder,
          env: environmentIn(folder, folders),
          // An error can quote a value, so nobody gets to see it.
          stdio: ["ignore", "pipe", "ignore"],
          timeout: limits.seconds * 1000,
          killSignal: "SIGKILL",
          maxBuffer: limits.outputBytes,
          windowsHide: true,
        }),
      );
      secondsLeft -= process.uptime() - start;
      const code = error && "code" in error ? error.code : undefined;
      if (code === "ETIMEDOUT") return { failure: "late" };
      if (code === "ENOBUFS") return { failure: "long" };
      return status === 0 && !error ? { output: String(stdout) } : { failure: "failed" };
    },
  };
}

function realPathOf(file: string): string {
  return fs.existsSync(file) ? fs.realpathSync(file) : file;
}

/** `npx` puts node_modules/.bin of the repository on the PATH. */
function trustedFolders({ searched, untrusted }: RendererOptions): readonly string[] {
  const tops = untrusted.flatMap((top) => [top, realPathOf(top)]);
  const isUntrusted = (folder: string) =>
    tops.some((top) => (folder + path.sep).startsWith(path.join(top, path.sep)));
  return searched
    .split(path.delimiter)
    .filter((folder) => path.isAbsolute(folder))
    .filter((folder) => ![path.resolve(folder), realPathOf(folder)].some(isUntrusted));
}

function programOf(tool: string, folders: readonly string[]): string | undefined {
  const name = process.platform === "win32" ? `${tool}.exe` : tool;
  return folders.map((folder) => path.join(folder, name)).find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    fs.accessSync(file, fs.constants.X_OK);
    return fs.statSync(file).isFile();
  } catch {
    return false;
  }
}

/** No token, no cluster and no plugin. PATH and HOME stay, because version managers start the tools through them. */
function environmentIn(folder: string, searched: readonly string[]): NodeJS.ProcessEnv {
  const { HOME, SystemRoot } = process.env;
  const nothing = path.join(folder, "nothing");
  const homes = ["CACHE_HOME", "CONFIG_HOME", "DATA_HOME", "PLUGINS"].map((name) => `HELM_${name}`);
  return {
    HOME,
    SystemRoot,
    PATH: searched.join(path.delimiter),
    HELM_NO_PLUGINS: "1",
    ...Object.fromEntries(
      [...homes, "KUSTOMIZE_PLUGIN_HOME", "KUBECONFIG"].map((name) => [name, nothing]),
    ),
  };
}

function inCopyOf<T>(
  { files }: RenderJob,
  commit: string | undefined,
  mostBytes: number,
  action: (folder: string) => T,
): T {
  let folder: string | undefined;
  try {
    folder = fs.mkdtempSync(path.join(tmpdir(), "milvusc-render-"));
    const blobs = blobsOf([...files.values()], commit, mostBytes);
    let bytes = 0;
    for (const [name, file] of files) {
      if ("path" in file) bytes += blobs.get(file)?.length ?? fs.statSync(file.path).size;
      if (bytes > mostBytes) throw new HostError("the files are too large");
      const content = "text" in file ? file.text : (blobs.get(file) ?? fs.readFileSync(file.path));
      fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      // Where names differ only in case, one file must not replace a checked one.
      fs.writeFileSync(path.join(folder, name), content, { flag: "wx" });
    }
    return action(folder);
  } catch (error) {
    if (error instanceof Error && "code" in error) throw new HostError(String(error.code));
    throw error;
  } finally {
    if (folder !== undefined) fs.rmSync(folder, { recursive: true, force: true });
  }
}

/** The bytes of all files of the commit, from one process. */
function blobsOf(
  files: readonly CopiedFile[],
  commit: string | undefined,
  mostBytes: number,
): ReadonlyMap<CopiedFile, Buffer> {
  const wanted = files.flatMap((file) => ("path" in file && file.isInCommit ? file : []));
  const blobs = new Map<CopiedFile, Buffer>();
  if (wanted.length === 0) return blobs;
  const names = wanted.map((file) => path.relative(".", file.path).replaceAll(path.sep, "/"));
  if (names.some((name) => /[\r\n]/.test(name))) throw new HostError("a name has a line break");
  const { stdout, status } = spawnSync("git", ["cat-file", "--batch", "--follow-symlinks"], {
    input: names.map((name) => `${commit}:./${name}\n`).join(""),
    maxBuffer: mostBytes,
  });
  let offset = 0;
  for (const file of wanted) {
    const start = status === 0 ? stdout.indexOf("\n", offset) + 1 : 0;
    const [, size] =
      (start > 0 && / blob (\d+)\n$/.exec(stdout.toString("utf8", offset, start))) || [];
    if (size === undefined) throw new HostError("a file of the commit cannot be read");
    blobs.set(file, stdout.subarray(start, start + Number(size)));
    offset = start + Number(size) + 1;
  }
  return blobs;
}
