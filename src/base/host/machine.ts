/** What `doctor` needs of this machine beyond files: other programs, the clock, and facts that Linux tells. */
import * as fs from "node:fs";
import * as net from "node:net";
import { hostname, tmpdir, uptime, userInfo } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough, type Readable, type Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { ToolWatcher } from "./host.ts";
import { startProgram } from "./programs.ts";

export interface Limits {
  readonly seconds: number;
  /** The program is ended when it has printed this much. */
  readonly bytes: number;
  /** Gets the lines of both streams, which are then not kept. */
  readonly onLine?: ((line: string) => void) | undefined;
  /** What the program reads on its standard input. */
  readonly input?: string | undefined;
  /** Further variables of its environment. Unlike arguments, other users cannot see them. */
  readonly variables?: Readonly<Record<string, string>> | undefined;
  /** The folder in which it runs. */
  readonly cwd?: string | undefined;
  /** Interrupts the program as Ctrl-C would, so that it can clean up. */
  readonly signal?: AbortSignal | undefined;
  /** Ends the program as its time limit would. */
  readonly kill?: AbortSignal | undefined;
  /** The program gets our standard input and standard error, so that it can ask the user. */
  readonly isInteractive?: boolean;
  /** Gets all that the program prints, which is then neither kept nor limited. */
  readonly onText?: TextReader | undefined;
}

/** Gets whole lines of one stream, many at a time. It returns false to end the program. */
export type TextReader = (text: string, stream: "stdout" | "stderr") => boolean;

/** Each tool gets these. Preferences in kuberc would make `delete` ask, and `apply` merge in another way. */
const toolVariables = { KUBERC: "off" } as const;

export interface Ended {
  /** `missing`: the program is not installed. `late` and `long`: it was ended at a limit. */
  readonly status: number | "missing" | "late" | "long";
  readonly output: string;
  readonly errors: string;
}

/** A fact that cannot be read is undefined. */
export interface Machine {
  readonly name: string;
  /** The user who runs this process. */
  readonly account: { readonly uid: number; readonly username: string } | undefined;
  /** When this machine was started, in seconds since 1970. */
  readonly bootedAt: number | undefined;
  /** Seconds since 1970. */
  now(): number;
  wait(seconds: number): Promise<void>;
  /** Whether a server answers at a port of this machine, in plain text or with TLS. No login is sent. */
  answers(host: string, port: number): Promise<boolean>;
  /** Runs a program without a shell. */
  run(program: string, words: readonly string[], limits: Limits): Promise<Ended>;
  /** Runs two commands without a time limit. The second reads what the first prints, and `onBytes` gets how much. */
  pipe(
    commands: readonly [from: readonly string[], to: readonly string[]],
    signal: AbortSignal,
    onBytes: (count: number) => void,
  ): Promise<readonly Ended[]>;
  /** The flags of an x86 processor. */
  flags(): readonly string[] | undefined;
  pageSize(): number | undefined;
  /** The TCP ports on which something listens. */
  listeners(): readonly { address: string; port: number }[] | undefined;
  /** Of the disk that holds the path, or would hold it. */
  spaceAt(
    path: string,
  ): { size: number; free: number; freeInodes?: number | undefined } | undefined;
  /** `null` if the path does not exist. */
  statusOf(
    path: string,
  ): { user: number; group: number; mode: number; size: number } | null | undefined;
  /** Whether there is a file anywhere below the folder. Hidden files and folders do not count. */
  hasFiles(path: string): boolean | undefined;
  /** When the folder was created, unless it is empty. */
  filledSince(path: string): number | undefined;
  realPath(path: string): string;
  /** The same private folder at each call. It is deleted when this process ends. */
  temporaryFolder(): string;
}

/** `searched` is the PATH in which programs are looked for. */
export function createMachine(searched: string, watcher?: ToolWatcher): Machine {
  let temporary: string | undefined;
  return {
    name: hostname(),
    account: attempt(() => userInfo()),
    bootedAt: attempt(() => Date.now() / 1000 - uptime()),
    now: () => Date.now() / 1000,
    wait: (seconds) => sleep(seconds * 1000),
    answers,
    run: async (program, words, limits) => {
      watcher?.beforeStart(program);
      const ended = await run(program, words, searched, limits);
      if (ended.status !== 0) watcher?.recordFailure();
      return ended;
    },
    pipe: (commands, signal, onBytes) => {
      for (const [program = ""] of commands) watcher?.beforeStart(program);
      return pipe(commands, searched, signal, onBytes);
    },
    flags: () => /^flags\s*: (.*)/m.exec(read("/proc/cpuinfo") ?? "")?.[1]?.split(" "),
    pageSize: () =>
      Number(/^KernelPageSize: *(\d+)/m.exec(read("/proc/self/smaps") ?? "")?.[1]) * 1024 ||
      undefined,
    listeners,
    spaceAt,
    statusOf: (path) =>
      attempt(() => {
        const status = fs.statSync(path, { throwIfNoEntry: false });
        return status
          ? { user: status.uid, group: status.gid, mode: status.mode & 0o777, size: status.size }
          : null;
      }),
    hasFiles: (path) => attempt(() => hasFiles(path)),
    filledSince: (path) =>
      attempt(() => {
        const { birthtimeMs, ctimeMs } = fs.statSync(path);
        // Some file systems do not know when a folder was created.
        return fs.readdirSync(path).length > 0 ? (birthtimeMs || ctimeMs) / 1000 : undefined;
      }),
    realPath: (path) => attempt(() => fs.realpathSync.native(path)) ?? path,
    temporaryFolder: () => (temporary ??= createTemporaryFolder()),
  };
}

function createTemporaryFolder(): string {
  const folder = fs.mkdtempSync(join(tmpdir(), "milvusc-"));
  process.once("exit", () => fs.rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Returns seconds since 1970 as a time in UTC, such as `2026-12-24T09:30:00Z`. */
export function formatTime(seconds: number): string {
  return formatExactTime(seconds).replace(/\.\d+Z$/, "Z");
}

/** Returns what `formatTime` does, with milliseconds. */
export function formatExactTime(seconds: number): string {
  return new Date(seconds * 1000).toISOString();
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

function read(path: string): string | undefined {
  return attempt(() => fs.readFileSync(path, "utf8"));
}

function hasFiles(path: string): boolean {
  return fs
    .readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !name.startsWith(".") && name !== "lost+found")
    .some((entry) => !entry.isDirectory() || hasFiles(join(path, entry.name)));
}

function spaceAt(path: string): ReturnType<Machine["spaceAt"]> {
  if (!fs.existsSync(path) && dirname(path) !== path) return spaceAt(dirname(path));
  const status = attempt(() => fs.statfsSync(path));
  return status?.blocks
    ? {
        size: status.blocks * status.bsize,
        free: status.bavail * status.bsize,
        freeInodes: status.files > 0 ? status.ffree : undefined,
      }
    : undefined;
}

/** proc(5): a line has the address in hexadecimal with its bytes reversed, and the state 0A if it listens. */
function listeners(): ReturnType<Machine["listeners"]> {
  const table = read("/proc/net/tcp")?.concat(read("/proc/net/tcp6") ?? "");
  if (table === undefined) return undefined;
  return [...table.matchAll(/^ *\d+: (\w+):(\w+) \S+ 0A /gm)].map(([, hex = "", port = ""]) => {
    const bytes = (hex.slice(-8).match(/../g) ?? [])
      .map((one) => Number.parseInt(one, 16))
      .reverse();
    const isSix = hex.length > 8 && !/^0{16}(?:FFFF0000.{8}|0{16})$/.test(hex);
    return { address: isSix ? `[${hex}]` : bytes.join("."), port: Number.parseInt(port, 16) };
  });
}

const answerMilliseconds = 5000;

/** The engine accepts a connection also if nothing is behind the port, so only an answer counts. */
async function answers(host: string, port: number): Promise<boolean> {
  const emits = (socket: net.Socket, event: string): Promise<boolean> =>
    new Promise<boolean>((resolve) => {
      socket.setTimeout(answerMilliseconds).on(event, () => resolve(true));
      for (const end of ["timeout", "error", "close"]) socket.on(end, () => resolve(false));
    }).finally(() => socket.destroy());
  // A port for gRPC alone answers this too, with its settings.
  const plain = net.connect({ host, port });
  plain.write("OPTIONS * HTTP/1.0\r\n\r\n");
  if (await emits(plain, "data")) return true;
  const { connect } = await import("node:tls");
  // The handshake is the whole question, so it does not matter whose certificate this is.
  const options = { host, port, rejectUnauthorized: false, ALPNProtocols: ["h2", "http/1.1"] };
  return await emits(connect(options), "secureConnect");
}

const progressBytes = 16 * 2 ** 20;

function pipe(
  commands: Parameters<Machine["pipe"]>[0],
  searched: string,
  signal: AbortSignal,
  onBytes: (count: number) => void,
): Promise<readonly Ended[]> {
  const [[sender = "", ...senderWords], [receiver = "", ...receiverWords]] = commands;
  let count = 0;
  const stream = new PassThrough({
    transform(chunk: Buffer, _, next) {
      count += chunk.length;
      if (count % progressBytes < chunk.length) onBytes(count);
      next(null, chunk);
    },
  });

  const limits = { seconds: Infinity, bytes: 2 ** 20, signal };
  const withoutReader = new AbortController();
  const kill = withoutReader.signal;
  const sending = run(sender, senderWords, searched, { ...limits, kill }, { output: stream });
  const receiving = run(receiver, receiverWords, searched, limits, { input: stream });
  return Promise.all([
    sending.finally(() => stream.end()),
    // Without a reader, the sender would wait forever. tar ends before it has read the padding of an archive.
    receiving.then((ended) => {
      if (ended.status === 0) stream.unpipe().resume();
      else withoutReader.abort();
      return ended;
    }),
  ]);
}

/** Only so much of one line is looked at. */
const longestLine = 16 * 1024;

function run(
  program: string,
  words: readonly string[],
  searched: string,
  { seconds, bytes, onLine, input, variables, cwd, signal, kill, isInteractive, onText }: Limits,
  streams: { readonly input?: Readable; readonly output?: Writable } = {},
): Promise<Ended> {
  return new Promise((resolve) => {
    const env = { ...process.env, ...variables, ...toolVariables, PATH: searched };
    const child = startProgram(program, words, {
      env,
      cwd,
      stdio: isInteractive ? ["inherit", "pipe", "inherit"] : "pipe",
      windowsHide: true,
    });
    if (child === undefined) return resolve({ status: "missing", output: "", errors: "" });

    const interrupt = (): void => void child.kill("SIGINT");
    const giveUp = (): void => end("late");
    signal?.addEventListener("abort", interrupt);
    kill?.addEventListener("abort", giveUp);
    // A program that ends before it has read its input says why in its exit code.
    child.stdin?.on("error", () => undefined);
    if (streams.input && child.stdin) streams.input.pipe(child.stdin);
    else child.stdin?.end(input);
    const texts = { stdout: "", stderr: "" };
    let count = 0;
    const end = (status: Ended["status"]): void => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", interrupt);
      kill?.removeEventListener("abort", giveUp);
      // A plugin that the program has started may still hold the pipes, so they are not waited for.
      if (typeof status !== "number") child.kill("SIGKILL");
      child.stdout?.destroy();
      child.stderr?.destroy();
      resolve({ status, output: texts.stdout, errors: texts.stderr });
    };
    const timer = seconds === Infinity ? undefined : setTimeout(giveUp, seconds * 1000);
    for (const name of ["stdout", "stderr"] as const) {
      if (name === "stdout" && streams.output) {
        child.stdout?.pipe(streams.output, { end: false });
        continue;
      }
      if (onText !== undefined) {
        readWholeLines(child[name], (text) => onText(text, name) || end("long"));
        continue;
      }

      let rest = "";
      child[name]?.setEncoding("utf8").on("data", (chunk: string) => {
        count += chunk.length;
        if (onLine === undefined) texts[name] += chunk;
        else {
          const lines = (rest + chunk).split("\n");
          rest = lines.pop()?.slice(0, longestLine) ?? "";
          for (const line of lines) onLine(line.slice(0, longestLine));
          // The program's own complaint comes last.
          texts[name] = lines.at(-1)?.slice(0, longestLine) ?? texts[name];
        }
        if (count > bytes) end("long");
      });
      child[name]?.on("end", () => rest && onLine?.(rest));
    }
    child.on("error", () => end("missing"));
    child.on("close", (status) => end(status ?? 1));
  });
}

/** A line is passed on in pieces once it's this long, so that a program without line ends can't fill the memory. */
const longestHeldLine = 2 ** 20;

function readWholeLines(stream: Readable | null, onLines: (text: string) => void): void {
  let rest = "";
  stream?.setEncoding("utf8").on("data", (chunk: string) => {
    const text = rest + chunk;
    const length = rest.length > longestHeldLine ? text.length : text.lastIndexOf("\n") + 1;
    rest = text.slice(length);
    if (length > 0) onLines(text.slice(0, length));
  });
  stream?.on("end", () => rest && onLines(`${rest}\n`));
}
