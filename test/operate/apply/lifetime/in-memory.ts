/**
 * A Compose project in memory. `apply` and `destroy` run as they are, but no script does. For a procedure, the dry run
 * decides, and this file then does what the plan says, without any check of its own.
 */
import { parse } from "yaml";
import { run } from "../../../../src/cli/run.ts";
import { Docker } from "../docker.ts";
import { World } from "../world.ts";
import { renderCluster } from "./program.ts";
import {
  type PlainCommand,
  type Program,
  type Result,
  type RunOptions,
  type Site,
  type Store,
  toResult,
} from "./site.ts";

const ownFiles = { "deploy/.env": "MILVUS_ROOT_PASSWORD=made-up-value\n" };
const composeFile = "deploy/compose.yaml";
const marker = "shop-milvusc-job-1";

/** An engine whose volumes have contents. */
class Engine extends Docker {
  readonly stores = new Map<string, Store>();
  readonly copies = new Map<
    string,
    { store: Store; time: string; state: string; stateTime: string }
  >();

  get milvus() {
    const container = this.named("shop-standalone-1");
    const isRunning = container?.State.Status === "running";
    return (
      container && {
        volume: container.Mounts[0].Name,
        version: container.Config.Image.split(":v")[1],
        isRunning,
      }
    );
  }

  run(words, options) {
    const copy = this.copies.get(/(\S+):\/from:ro/.exec(words.join(" "))?.[1]);
    if (copy) return `${copy.time} ${copy.stateTime} ${copy.state}`;

    const output = super.run(words, options);
    const job = this.named("shop-standalone-owner-1");
    if (job) job.State = { ...job.State, Status: "exited", ExitCode: 0, Health: undefined };

    if (words.includes("up") && this.milvus?.isRunning) {
      const { volume, version } = this.milvus;
      const { rows = [], starts = [] } = this.stores.get(volume) ?? {};
      this.stores.set(volume, { rows, starts: [...starts, version] });
    }
    return output;
  }

  up(input: string): void {
    this.run(["compose", "up"], { input });
  }

  stop(): void {
    for (const { State } of this.containers) State.Status = "exited";
  }

  deleteVolume(name: string): void {
    for (const byName of [this.volumes, this.stores, this.copies]) byName.delete(name);
  }
}

export class InMemory implements Site {
  readonly target = "compose";
  readonly hasLastRelease = false;
  readonly lines: string[] = [];
  readonly #world = new World("", ownFiles);
  readonly #engine = new Engine(this.#world);
  readonly #commits: Record<string, string>[] = [];
  #backup: Store;

  constructor() {
    this.#world.docker = this.#engine;
  }

  now(): number {
    return ++this.#world.time * 1000;
  }

  log(line: string): void {
    this.lines.push(line);
  }

  edit(program: Program): void {
    const data = program.place === 0 ? "" : `data standalone "data-${program.place}"`;
    const target = `target compose { out "deploy"; project shop; ${data} }`;
    this.#world.edit(
      renderCluster(program, "embedded-etcd", ["expose client off", "data-check off", target]),
    );
  }

  commit(): number {
    return this.#commits.push(this.#world.host.files()) - 1;
  }

  checkOut(commit: number): void {
    this.#world.clone("", this.#commits[commit]);
  }

  clone(hasOutput: boolean): void {
    const files = this.#world.host.files();
    this.#world.clone(files["cluster.mvs"], hasOutput ? files : ownFiles);
  }

  async milvusc(line: string, { killAt }: RunOptions = {}): Promise<Result> {
    const world = this.#world;
    world.time += 1;
    if (line === "build")
      return this.#toResult(line, { exit: await run(["build"], world.host), said: "" });

    const [command, ...words] = line.split(" ");
    if (/copy|rolling|rollback|move/.test(line)) {
      const plan = this.#toResult(line, await world.apply([...words, "--dry-run"]));
      if (plan.outcome !== "done") return plan;
      if (!plan.said.includes("Nothing to do for"))
        return { ...plan, outcome: await this.#carryOut(line, plan.said, killAt) };
    }

    world.fault = (call) =>
      killAt && /^docker (?:compose up|stop)/.test(call) ? "killed" : undefined;
    const result = this.#toResult(line, await world[command]([...words, "--yes"]));
    world.fault = () => undefined;
    return killAt && result.outcome === "failed" ? { ...result, outcome: "killed" } : result;
  }

  async plan(program: Program): Promise<Result> {
    const commit = this.commit();
    this.clone(false);
    this.edit(program);
    const result = this.#toResult("apply --dry-run", await this.#world.apply(["--dry-run"]));
    this.checkOut(commit);
    return result;
  }

  async plain(command: PlainCommand, commit: number): Promise<void> {
    const engine = this.#engine;
    if (command === "up" || command === "undo") engine.up(this.#commits[commit][composeFile]);
    else if (command === "stop") engine.stop();
    else engine.containers = [];

    if (command === "wipe") for (const volume of engine.stores.keys()) engine.deleteVolume(volume);
  }

  async backUp(): Promise<void> {
    this.#backup = this.#engine.stores.get(this.#engine.milvus.volume);
  }

  async restore(): Promise<void> {
    const engine = this.#engine;
    engine.up(this.#world.read(".", composeFile));
    engine.stop();
    engine.stores.set(engine.milvus.volume, this.#backup);
  }

  async readAndWrite(row: string): Promise<readonly Store[]> {
    const { milvus, stores } = this.#engine;
    if (!milvus?.isRunning) throw new Error("Milvus does not run");

    const store = stores.get(milvus.volume);
    stores.set(milvus.volume, { ...store, rows: [...store.rows, row] });
    return [store];
  }

  #toResult(line: string, { exit, said }): Result {
    this.log(`$ milvusc ${line}\n${said}`);
    return toResult(exit, said);
  }

  async #carryOut(
    line: string,
    plan: string,
    killAt: number | undefined,
  ): Promise<Result["outcome"]> {
    const engine = this.#engine;
    if (line === "apply --delete-copy") {
      for (const [name, labels] of engine.volumes)
        if (plan.includes(`volume ${labels["milvusc.location"] ?? name}\n`))
          engine.deleteVolume(name);
      return "done";
    }

    engine.stop();
    const from = /(?:from|to) Milvus ([\d.]+\d)/.exec(plan)?.[1];
    if (line === "apply --upgrade copy" && killAt !== 1)
      this.#copy(from, killAt === 2 ? "copied" : "changed");
    if (plan.includes("DELETE its data")) this.#bringBack(from, killAt ? "restoring" : "restored");
    if (killAt) {
      const job = line === "apply --move" ? "move" : `upgrade from ${from}`;
      engine.add(marker, {
        "milvusc.unfinished": "shop",
        "milvusc.job": job,
        "milvusc.finish": `milvusc ${line}`,
      });
      return "killed";
    }

    const earlier = this.#world.read(".", composeFile);
    this.clone(false);
    await run(["build"], this.#world.host);
    const text = this.#world.read(".", composeFile);
    if (line === "apply --move") this.#move(findVolume(earlier), findVolume(text));

    // A run that changes nothing writes the record.
    engine.containers = [];
    engine.up(text);
    return (await this.milvusc("apply")).outcome;
  }

  #copy(version: string, state: string): void {
    const { volumes, copies, stores, milvus } = this.#engine;
    const time = this.#world.now();
    volumes.set(`shop-${version}`, {});
    copies.set(`shop-${version}`, {
      store: stores.get(milvus.volume),
      time,
      state,
      stateTime: time,
    });
  }

  #bringBack(version: string, state: string): void {
    const { copies, stores, milvus } = this.#engine;
    const copy = Object.assign(copies.get(`shop-${version}`), {
      state,
      stateTime: this.#world.now(),
    });
    stores.set(milvus.volume, copy.store);
  }

  #move(from: string, to: string): void {
    const { volumes, stores } = this.#engine;
    stores.set(to, stores.get(from));
    volumes.set(`shop-milvusc-moved-${this.now()}`, {
      "milvusc.moved": "shop",
      "milvusc.location": from,
    });
  }
}

function findVolume(text: string): string {
  const [[key, { name }]] = Object.entries(parse(text).volumes);
  return name ?? `shop_${key}`;
}
