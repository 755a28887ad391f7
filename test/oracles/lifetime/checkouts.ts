/** The part of a site that all targets share: folders as checkouts and commits, and milvusc as a process. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  type Program,
  type Result,
  type RunOptions,
  type Store,
  toResult,
} from "../../operate/apply/lifetime/site.ts";
import { commandOrThrow } from "../../support/command.ts";
import { oracleFolder } from "../support.ts";

const { MILVUSC_LAST_RELEASE, MILVUSC_PROGRAM } = process.env;
const built = MILVUSC_PROGRAM ?? (await import("../../support/built.ts")).program;

export abstract class Checkouts {
  readonly abilities = ["scripts"] as const;
  readonly hasLastRelease = MILVUSC_LAST_RELEASE !== undefined;
  /** The project or the namespace. */
  readonly name: string;
  readonly logFile: string;
  protected readonly root = mkdtempSync(join(oracleFolder(), "lifetime-"));
  protected folder = join(this.root, "0");
  #count = 0;

  constructor(name: string) {
    this.name = name;
    this.logFile = join(oracleFolder("lifetime"), `${name}.log`);
  }

  abstract render(program: Program): string;
  /** Adds the user's own files to an output folder. */
  protected abstract provide(output: string): void;

  now(): number {
    return Date.now();
  }

  log(line: string): void {
    appendFileSync(this.logFile, `[${new Date().toISOString().slice(11, 19)}] ${line}\n`);
  }

  edit(program: Program): void {
    this.#write(this.folder, program);
  }

  commit(): number {
    cpSync(this.folder, this.#nextFolder(), { recursive: true });
    return this.#count;
  }

  checkOut(commit: number): void {
    rmSync(this.folder, { recursive: true });
    cpSync(join(this.root, String(commit)), this.folder, { recursive: true });
  }

  clone(hasOutput: boolean): void {
    this.folder = join(this.root, String(this.commit()));
    if (hasOutput) return;

    const output = join(this.folder, "deploy");
    rmSync(output, { recursive: true });
    mkdirSync(output);
    this.provide(output);
  }

  milvusc(line: string, options: RunOptions = {}): Promise<Result> {
    return this.#run(line === "build" ? line : `${line} --yes`, this.folder, options);
  }

  plan(program: Program, commit?: number): Promise<Result> {
    const folder = this.#nextFolder();
    if (commit !== undefined) cpSync(join(this.root, String(commit)), folder, { recursive: true });
    this.#write(folder, program);
    return this.#run("apply --dry-run", folder, {});
  }

  /** Returns the output of a script, which runs in the output folder of the checkout or of a commit. */
  protected async shell(script: string, commit?: number): Promise<string> {
    const cwd = join(
      commit === undefined ? this.folder : join(this.root, String(commit)),
      "deploy",
    );
    mkdirSync(cwd, { recursive: true });
    const { output } = await commandOrThrow(["sh", "-ec", script], { cwd, timeoutSeconds: 900 });
    this.log(`$ ${script}\n${output}`);
    return output;
  }

  /** `exec` is the start of a command that runs in the container of the store. */
  protected async visitStore(exec: string, path: string, row: string): Promise<Store> {
    const text = await this.shell(
      `${exec} sh -c 'cd ${path}; cat rows starts; echo ${row} >>rows'`,
    );
    return { rows: text.match(/^row.*/gm) ?? [], starts: text.match(/^\d.*/gm) ?? [] };
  }

  #nextFolder(): string {
    return join(this.root, String(++this.#count));
  }

  #write(folder: string, program: Program): void {
    mkdirSync(join(folder, "deploy"), { recursive: true });
    writeFileSync(join(folder, "cluster.mvs"), this.render(program));
    this.provide(join(folder, "deploy"));
  }

  async #run(line: string, cwd: string, options: RunOptions): Promise<Result> {
    const { killAt = Number.POSITIVE_INFINITY, takeOver, isLastRelease } = options;
    this.log(`$ milvusc ${line}${isLastRelease ? " # the last release" : ""}`);
    const words = [isLastRelease ? MILVUSC_LAST_RELEASE : built, ...line.split(" ")];
    const env = {
      ...process.env,
      NO_COLOR: "1",
      NODE_EXTRA_CA_CERTS: undefined,
      TAKE_OVER: takeOver,
    };
    // With a process group of its own, a kill also ends its script and its tools.
    const child = spawn(process.execPath, words, {
      cwd,
      env,
      detached: "killAt" in options,
      stdio: ["ignore", "pipe", "pipe"],
    });

    let said = "";
    let killing: NodeJS.Timeout | undefined;
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding("utf8").on("data", (text) => {
        said += text;
        appendFileSync(this.logFile, text);
        const steps = new Set(said.match(/^\+ .*|Step \d of \d: \w+/gm));
        if (steps.size >= killAt)
          killing ??= setTimeout(() => process.kill(-child.pid, "SIGKILL"), 500);
      });
    child.on("exit", () => clearTimeout(killing));
    const [status] = await once(child, "close");
    clearTimeout(killing);

    const result = toResult(status, said);
    this.log(`=> ${result.outcome} ${result.codes}`);
    return result;
  }
}
