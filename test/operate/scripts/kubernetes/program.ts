/** Runs `milvusc apply` in this process, for a checkout on the disk. Time passes only while it waits. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { applyProgram } from "../../../../src/cli/apply/run.ts";
import { parseArguments } from "../../../../src/cli/arguments.ts";
import { apply } from "../../../../src/cli/commands/apply.ts";
import { Refusal } from "../../../support/kubernetes/server.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";

/** The runs that have neither ended nor been killed. */
const living = new Set<number>();
let lastProcessId = 1000;
let time = Date.parse("2026-03-01T12:00:00Z") / 1000;

export const now = () => new Date(time * 1000).toISOString().replace(".000", "");

interface Options {
  /** The checkout, and the folder in it where the command runs. */
  readonly folder: string;
  readonly cwd: string;
  readonly variables: Record<string, string>;
  /** Gets the folder, the input and the words of a call. It returns the output, or throws a `Refusal`. */
  answer(cwd: string, input: string, words: string[]): Promise<string>;
  /** What the user types when asked. Without it, there is no terminal. */
  readonly reply?: (question: string) => string;
}

export class Program {
  readonly #options: Options;
  readonly #interruption = new AbortController();
  readonly #processId = ++lastProcessId;
  readonly #host;
  #saved: Record<string, string>;
  /** What it had printed when it was killed. */
  #lastWords: string | undefined;
  #said = "";

  constructor(options: Options) {
    const { folder, cwd, variables } = options;
    const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name));
    const files = Object.fromEntries(
      paths.map((path) => [relative(cwd, path), readFileSync(path, "utf8")]),
    );
    const say = (text: string) => {
      this.#said += text;
    };
    this.#options = options;
    this.#saved = files;
    this.#host = {
      ...createMemoryHost({ cwd, files, variables }),
      writeOutput: say,
      writeError: say,
    };
  }

  interrupt(): void {
    this.#interruption.abort();
  }

  /** From now on, it changes and prints nothing. */
  kill(): void {
    this.#lastWords ??= this.#said;
    living.delete(this.#processId);
    this.interrupt();
  }

  /** `words` follow `apply`. */
  async run(words: readonly string[]): Promise<{ status: number; output: string }> {
    const { reply } = this.#options;
    const user = {
      name: "ada",
      processId: this.#processId,
      canAnswer: reply !== undefined,
      interruption: this.#interruption.signal,
      answer: async () => reply?.(this.#said.trimEnd().split("\n").at(-1)) ?? "",
      async awaitEnter() {
        return (await this.answer()) !== "";
      },
      isRunning: (id: number) => living.has(id),
      startOf: () => "1",
    };
    living.add(this.#processId);
    time += 1;
    try {
      const call = parseArguments(apply, words, this.#host);
      const status = await applyProgram(call, this.#machine(), user);
      return {
        status: this.#lastWords === undefined ? status : 137,
        output: this.#lastWords ?? this.#said,
      };
    } finally {
      this.#save();
      living.delete(this.#processId);
    }
  }

  /** Gives the disk what the run has written. */
  #save(): void {
    if (this.#lastWords !== undefined) return;
    const files = this.#host.files();
    for (const name of Object.keys({ ...this.#saved, ...files })) {
      const path = join(this.#options.cwd, name);
      if (files[name] === this.#saved[name]) continue;
      mkdirSync(dirname(path), { recursive: true });
      if (name in files) writeFileSync(path, files[name]);
      else rmSync(path, { force: true });
    }
    this.#saved = files;
  }

  async #call(program, words, { input = "", cwd = ".", onText, onLine }) {
    if (!["kubectl", "helm", "docker"].includes(program))
      return { status: "missing", output: "", errors: "" };
    try {
      if (this.#lastWords !== undefined) throw new Refusal("killed");
      if (words.some((word) => word === "apply" || word === "upgrade")) this.#save();
      const folder = cwd.startsWith("/") ? cwd : join(this.#options.cwd, cwd);
      const all = program === "kubectl" ? words : [program, ...words];
      const output = await this.#options.answer(folder, input, all);
      if (output) onText?.(output, "stdout");
      return { status: 0, output: onText || onLine ? "" : output, errors: "" };
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      onLine?.(error.message);
      return { status: 1, output: "", errors: error.message };
    }
  }

  #machine() {
    let temporary: string | undefined;
    return {
      name: "laptop",
      run: (program, words, limits) => this.#call(program, words, limits),
      pipe: async ([[sender, ...senderWords], [receiver, ...receiverWords]]) => {
        const sent = await this.#call(sender, senderWords, {});
        return [sent, await this.#call(receiver, receiverWords, { input: sent.output })];
      },
      now: () => time,
      async wait(seconds: number) {
        time += seconds;
        // Another run, or a signal, gets its turn.
        await new Promise(setImmediate);
      },
      answers: async () => true,
      temporaryFolder: () =>
        (temporary ??= mkdtempSync(join(this.#options.folder, "../temporary-"))),
      realPath: (path: string) => path,
      statusOf: (path: string) => (this.#host.kindOf(path) === "nothing" ? null : { mode: 0o777 }),
      ...Object.fromEntries(
        ["flags", "pageSize", "listeners", "spaceAt", "hasFiles", "filledSince"].map((fact) => [
          fact,
          () => undefined,
        ]),
      ),
    };
  }
}
