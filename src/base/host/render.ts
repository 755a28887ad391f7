/** Runs Kustomize or Helm on a temporary copy of files that have been checked. */
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import * as path from "node:path";
import {
  type CopiedFile,
  HostError,
  type Renderer,
  type RenderJob,
  type ToolWatcher,
} from "./host.ts";
import { findProgram, runProgram } from "./programs.ts";

export interface RendererOptions {
  /** The PATH. */
  readonly searched: string;
  /** The repositories. A program in one of them is a part of the input, and is never started. */
  readonly untrusted: readonly string[];
  /** The commit that has the old side. */
  readonly commit?: string | undefined;
  readonly watcher?: ToolWatcher | undefined;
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
  const { limits = renderLimits, watcher } = options;
  const search = { env: { PATH: options.searched }, untrusted: options.untrusted };
  let secondsLeft = limits.totalSeconds;
  return {
    has(tool) {
      watcher?.beforeStart(tool);
      return findProgram(tool, search) !== undefined;
    },
    run(job) {
      if (secondsLeft <= 0) return { failure: "late" };
      const start = process.uptime();
      const result = inCopyOf(job, options, limits.inputBytes, (folder) =>
        runProgram(job.tool, job.words, {
          cwd: folder,
          env: environmentIn(folder, options.searched),
          untrusted: options.untrusted,
          // An error can quote a value, so nobody gets to see it.
          stdio: ["ignore", "pipe", "ignore"],
          timeout: limits.seconds * 1000,
          killSignal: "SIGKILL",
          maxBuffer: limits.outputBytes,
          windowsHide: true,
        }),
      );
      if (result === undefined) return { failure: "failed" };

      const { status, stdout, error } = result;
      secondsLeft -= process.uptime() - start;
      const code = error && "code" in error ? error.code : undefined;
      if (code === "ETIMEDOUT") return { failure: "late" };
      if (code === "ENOBUFS") return { failure: "long" };
      if (status === 0 && !error) return { output: String(stdout) };

      // The command may still succeed, with a warning, so this cannot wait for its exit code.
      watcher?.recordFailure();
      watcher?.explainFailures();
      return { failure: "failed" };
    },
  };
}

/** No token, no cluster and no plugin. PATH and HOME stay, because version managers start the tools through them. */
function environmentIn(folder: string, searched: string): NodeJS.ProcessEnv {
  const { HOME, SystemRoot } = process.env;
  const nothing = path.join(folder, "nothing");
  const homes = ["CACHE_HOME", "CONFIG_HOME", "DATA_HOME", "PLUGINS"].map((name) => `HELM_${name}`);
  return {
    HOME,
    SystemRoot,
    PATH: searched,
    HELM_NO_PLUGINS: "1",
    ...Object.fromEntries(
      [...homes, "KUSTOMIZE_PLUGIN_HOME", "KUBECONFIG"].map((name) => [name, nothing]),
    ),
  };
}

function inCopyOf<T>(
  { files }: RenderJob,
  options: RendererOptions,
  mostBytes: number,
  action: (folder: string) => T,
): T {
  let folder: string | undefined;
  try {
    folder = fs.mkdtempSync(path.join(tmpdir(), "milvusc-render-"));
    const blobs = blobsOf([...files.values()], options, mostBytes);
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
  { commit, untrusted }: RendererOptions,
  mostBytes: number,
): ReadonlyMap<CopiedFile, Buffer> {
  const wanted = files.flatMap((file) => ("path" in file && file.isInCommit ? file : []));
  const blobs = new Map<CopiedFile, Buffer>();
  if (wanted.length === 0) return blobs;
  const names = wanted.map((file) => path.relative(".", file.path).replaceAll(path.sep, "/"));
  if (names.some((name) => /[\r\n]/.test(name)))
    throw new HostError("a file name contains a line break");
  const result = runProgram("git", ["cat-file", "--batch", "--follow-symlinks"], {
    env: process.env,
    checkouts: untrusted,
    input: names.map((name) => `${commit}:./${name}\n`).join(""),
    maxBuffer: mostBytes,
  });
  if (result === undefined) throw new HostError("git is not installed");

  const { stdout, status } = result;
  let offset = 0;
  for (const file of wanted) {
    const start = status === 0 ? stdout.indexOf("\n", offset) + 1 : 0;
    const [, size] =
      (start > 0 && / blob (\d+)\n$/.exec(stdout.toString("utf8", offset, start))) || [];
    if (size === undefined) throw new HostError("a file in the commit cannot be read");
    blobs.set(file, stdout.subarray(start, start + Number(size)));
    offset = start + Number(size) + 1;
  }
  return blobs;
}
