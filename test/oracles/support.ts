/**
 * Helps to test the output with other programs, called oracles. If one is missing, its tests fail.
 * `MILVUSC_SKIP=NAME,NAME` or `MILVUSC_SKIP=all` skips missing ones instead.
 */
import { type SpawnSyncReturns, spawnSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";

/** A usable oracle, or the reason why it is missing. */
export type Availability<T> =
  | { readonly oracle: T; readonly reason?: never }
  | { readonly oracle?: never; readonly reason: string };

/** Runs the tests of an oracle if it is available. */
export function withOracle<T>(
  name: string,
  find: () => Availability<T>,
  tests: (oracle: T) => void | Promise<void>,
): void {
  const { oracle, reason } = find();
  const required = !(process.env.MILVUSC_SKIP ?? "")
    .split(",")
    .some((one) => one === name || one === "all");
  describe(name, async () => {
    if (reason === undefined) await tests(oracle);
    else if (required) test("is available", () => expect.unreachable(`${name}: ${reason}`));
    else test.skip(`runs (skipped: ${reason})`, () => undefined);
  });
  if (reason === undefined) return;
  process.stderr.write(`${required ? "missing" : "skipped"} oracle ${name}: ${reason}\n`);
}

/** Creates a folder for an oracle. It is outside the repository and is kept between runs. */
export function oracleFolder(...names: string[]): string {
  const folder = join(tmpdir(), "milvusc-oracles", ...names);
  mkdirSync(folder, { recursive: true });
  return folder;
}

export function run(
  command: string,
  args: readonly string[],
  options: { cwd?: string; env?: NodeJS.ProcessEnv; timeoutSeconds?: number; input?: string } = {},
): SpawnSyncReturns<string> {
  const { timeoutSeconds = 60, env, ...rest } = options;
  return spawnSync(command, [...args], {
    ...rest,
    env: { ...process.env, ...env },
    encoding: "utf8",
    timeout: timeoutSeconds * 1000,
    maxBuffer: 64 * 1024 * 1024,
  });
}

export function isThere(command: string, ...args: string[]): boolean {
  return run(command, args.length === 0 ? ["--version"] : args).status === 0;
}

/** The last lines of an output, as a short reason. */
export function lastLines({ stderr, stdout, error }: SpawnSyncReturns<string>): string {
  const said = error === undefined ? stderr || stdout : error.message;
  return said.trim().split("\n").slice(-3).join(" ");
}
