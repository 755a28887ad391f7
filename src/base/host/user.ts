/** The person or the CI job that runs `apply`: questions, Ctrl-C, and the name that a lock records. */
import { existsSync, readFileSync } from "node:fs";
import { userInfo } from "node:os";
import { createInterface } from "node:readline";
import { isatty } from "node:tty";
import { runProgram } from "./programs.ts";

export interface User {
  readonly name: string;
  readonly processId: number;
  /** Whether standard input is a terminal. */
  readonly canAnswer: boolean;
  /** Aborted by Ctrl-C, or by the signal with which CI cancels a job. A second signal ends the program at once. */
  readonly interruption: AbortSignal;
  /** Reads one line. It is empty after Ctrl-C or Ctrl-D. */
  answer(): Promise<string>;
  /** Waits for a line, also from a pipe. It returns false if the input ends first. */
  awaitEnter(): Promise<boolean>;
  /** Whether a process of this computer is alive. */
  isRunning(processId: number): boolean;
  /** When a process began, as `process_start` in docker/lock.sh prints it. Undefined if that is unknown. */
  startOf(processId: number): string | undefined;
}

export function createUser(): User {
  const controller = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const)
    process.once(signal, () => controller.abort());

  return {
    name: userName(),
    processId: process.pid,
    canAnswer: isatty(0),
    interruption: controller.signal,
    answer: async () => (await readLine(controller.signal)) ?? "",
    awaitEnter: async () => (await readLine(controller.signal)) !== undefined,
    isRunning,
    startOf,
  };
}

function userName(): string {
  try {
    return userInfo().username;
  } catch {
    // In a container, the user may have no entry in /etc/passwd.
    return String(process.getuid?.());
  }
}

function readLine(signal: AbortSignal): Promise<string | undefined> {
  const lines = createInterface({ input: process.stdin, terminal: false, signal });
  return new Promise<string | undefined>((resolve) => {
    lines.once("line", resolve).once("close", () => resolve(undefined));
  }).finally(() => lines.close());
}

function isRunning(processId: number): boolean {
  try {
    return process.kill(processId, 0) && !isZombie(processId);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}

function startOf(processId: number): string | undefined {
  try {
    if (existsSync("/proc/self/stat"))
      return readFileSync(`/proc/${processId}/stat`, "utf8").replace(/.*\) /s, "").split(" ")[19];

    const env = { PATH: "/bin:/usr/bin", TZ: "UTC", LC_ALL: "C" };
    const words = ["-o", "lstart=", "-p", String(processId)];
    const result = runProgram("ps", words, { env });
    // The shell keeps the spaces at the end.
    return result?.status === 0 ? String(result.stdout).replace(/\n+$/, "") : undefined;
  } catch {
    return undefined;
  }
}

/** A script that was killed with its parent stays in the table of processes until init collects it. */
function isZombie(processId: number): boolean {
  const status = `/proc/${processId}/status`;
  return existsSync(status) && /^State:\s+Z/m.test(readFileSync(status, "utf8"));
}
