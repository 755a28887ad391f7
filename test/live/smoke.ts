/** The client that tests a running Milvus. It is an external command, because milvusc has no Milvus client. */
import { join } from "node:path";
import { test } from "vitest";
import { stableVersion } from "../../src/compiler/catalog/version.ts";
import { withOracle } from "../oracles/support.ts";
import { command, type Ended, lastOf } from "../support/command.ts";

/** The Milvus release that the tests start. */
export const milvusVersion = process.env.MILVUSC_LIVE_MILVUS ?? stableVersion;

/** False for a build of Milvus without its search engine. It is never guessed: a search that fails must fail a test. */
export const canSearch = !(process.env.MILVUSC_SKIP ?? "").split(",").includes("search");

/** The queue of a standalone that the release's users run most. */
export const usualQueue = /^2\.[2-5]\./.test(milvusVersion) ? "rocksmq" : "woodpecker";

/** A script for `sed` that removes the starters' key of Woodpecker, if the release lacks that queue. */
export const woodpeckerKeySed = usualQueue === "woodpecker" ? "" : "/segmentSyncPolicy/d";

export const python = process.env.MILVUSC_LIVE_PYTHON ?? "python3";

/** The command if `MILVUSC_SMOKE` is not set. Words in braces are replaced, and no shell is used. */
const standard =
  `${python} -W ignore ${join(import.meta.dirname, "smoke.py")} ` +
  "{host} {port} --user={user} --password={password} {args}";

export interface Place {
  readonly host: string;
  readonly port: number;
  readonly user: string;
  readonly password: string;
}

export function smokeWords(place: Place, args: readonly string[]): string[] {
  const values: Record<string, string> = { ...place, port: String(place.port) };
  const all = canSearch ? args : [...args, "--no-search"];
  return (process.env.MILVUSC_SMOKE ?? standard)
    .split(/\s+/)
    .flatMap((word) =>
      word === "{args}" ? all : [word.replace(/\{(\w+)\}/g, (_, name) => values[name] ?? "")],
    );
}

/** The reason why no cluster can be tested here, if any. */
export async function missingTool(): Promise<string | undefined> {
  const engine = await command(["docker", "version", "--format", "{{.Server.Version}}"]);
  if (!engine.isGood) return `no Docker engine answers: ${lastOf(engine, 1)}`;
  const plugin = await command(["docker", "compose", "version"]);
  return plugin.isGood ? missingClient() : "docker has no compose";
}

async function missingClient(): Promise<string | undefined> {
  if (process.env.MILVUSC_SMOKE !== undefined) return undefined;
  const { isGood, output } = await command([
    python,
    "-c",
    "import pymilvus; print(pymilvus.__version__)",
  ]);
  if (!isGood) return `${python} has no pymilvus, and MILVUSC_SMOKE names no other command`;
  const line = milvusVersion.replace(/\d+$/, "");
  return output.startsWith(line) || (line === "3.0." && output.startsWith("2.6."))
    ? undefined
    : `Milvus ${milvusVersion} needs pymilvus ${line}x, not ${output.trim()}`;
}

/** Defines tests that need Docker and a client. */
export async function withClusters(tests: () => void): Promise<void> {
  const reason = await missingTool();
  withOracle("live", () => (reason === undefined ? { oracle: undefined } : { reason }), tests);
  if (reason === undefined && !canSearch)
    test.skip("index, load and search (skipped: rows are only counted, by their statistics)");
}

/** Four minutes, because clients repeat some calls forever. */
export function trySmoke(place: Place, ...args: string[]): Promise<Ended> {
  return command(smokeWords(place, args), { timeoutSeconds: 240 });
}

/** Runs the client and returns its time in seconds. Throws if it fails. */
export async function smoke(place: Place, ...args: string[]): Promise<number> {
  const ended = await trySmoke(place, ...args);
  if (!ended.isGood) throw new Error(`smoke ${args.join(" ")}: ${lastOf(ended, 12)}`);
  return ended.seconds;
}
