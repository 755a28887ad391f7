/** The part of a site in memory that all targets share: a checkout with its commits, and milvusc. */
import { run } from "../../../../src/cli/run.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";
import { World } from "../world.ts";
import { type Program, type Result, toResult } from "./site.ts";

type Files = Record<string, string>;

export abstract class Checkout {
  readonly hasLastRelease = false;
  readonly lines: string[] = [];
  readonly world = new World("");
  protected readonly commits: Files[] = [];
  /** The top of the repository. */
  protected folder = "/home/shop";
  /** The user's files, which are the same in each commit. */
  protected ownFiles: Files = {};

  protected abstract render(program: Program): string;

  now(): number {
    return ++this.world.time * 1000;
  }

  log(line: string): void {
    this.lines.push(line);
  }

  edit(program: Program): void {
    this.open({ ...this.world.host.files(), "cluster.mvs": this.render(program) });
  }

  commit(): number {
    return this.commits.push(this.world.host.files()) - 1;
  }

  checkOut(commit: number): void {
    this.open(this.commits[commit]);
  }

  clone(hasOutput: boolean): void {
    const files = this.world.host.files();
    this.open(hasOutput ? files : { "cluster.mvs": files["cluster.mvs"] });
  }

  milvusc(line: string): Promise<Result> {
    return this.run(line === "build" ? line : `${line} --yes`);
  }

  async plan(program: Program, commit?: number): Promise<Result> {
    const present = this.commit();
    this.open({ ...this.commits[commit], "cluster.mvs": this.render(program) });
    const result = await this.run("apply --dry-run");
    this.checkOut(present);
    return result;
  }

  protected async run(line: string): Promise<Result> {
    const { world } = this;
    world.time += 1;
    const [command, ...words] = line.split(" ");
    const { exit, said = "" } =
      command === "build"
        ? { exit: await run(["build"], world.host) }
        : await world[command](words);

    this.log(`$ milvusc ${line}\n${said}`);
    return toResult(exit, said);
  }

  /** Git knows only the top and the first commit of each repository. namesakes.test.ts has the real one. */
  protected open(files: Files, cwd = this.folder): void {
    const host = createMemoryHost({ cwd, files: { ...files, ...this.ownFiles } });
    const runGit = ([option, folder, ...words]) => {
      const top = option === "-C" && /^\/home\/[^/]+/.exec(folder)?.[0];
      if (!top || host.kindOf(folder) === "nothing") return undefined;

      if (words.at(-1) === "--show-toplevel") return { status: 0, output: top };
      return {
        status: 0,
        output: words.includes("rev-list") ? `commit of ${top.split("-")[0]}` : "",
      };
    };
    this.world.host = { ...host, runGit };
  }
}
