/** Runs the command line on a machine in memory. */
import { run } from "../../src/cli/run.ts";
import { createMemoryHost, type MemoryHost, type MemoryOptions } from "./memory-host.ts";

export interface Ran {
  readonly exit: number;
  readonly output: string;
  readonly errors: string;
  readonly files: Readonly<Record<string, string>>;
}

export async function milvusc(words: readonly string[], options: MemoryOptions = {}): Promise<Ran> {
  return await milvuscOn(createMemoryHost(options), words);
}

/** Runs a command on a host that already exists, so that several commands can use the same files. */
export async function milvuscOn(host: MemoryHost, words: readonly string[]): Promise<Ran> {
  host.written.output = "";
  host.written.errors = "";
  const exit = await run(words, host);
  return { exit, ...host.written, files: host.files() };
}
