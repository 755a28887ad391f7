/**
 * A Compose project in memory. `apply` and `destroy` run as they are, but no script does. For a procedure, the dry run
 * decides, and this file then does what the plan says, without any check of its own.
 */
import assert from "node:assert/strict";
import { posix } from "node:path";
import { parse } from "yaml";
import { Docker } from "../docker.ts";
import { Checkout } from "./checkout.ts";
import { renderCluster } from "./program.ts";
import type { PlainCommand, Program, Result, RunOptions, Site, Store } from "./site.ts";

const composeFile = "deploy/compose.yaml";
const marker = "shop-milvusc-job-1";

/** An engine whose volumes have contents. */
class Engine extends Docker {
  readonly stores = new Map<string, Store>();
  readonly copies = new Map<
    string,
    { store: Store; time: string; state: string; stateTime: string }
  >();

  get #servers() {
    return this.containers.filter(
      ({ Config }) =>
        Config.Labels["com.docker.compose.project"] === this.project &&
        Config.Cmd?.join(" ").endsWith("milvus run standalone"),
    );
  }

  get milvus() {
    const container = this.#servers[0];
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
    const copy = this.copies.get(/(?<!\S)(\S+):\/from:ro/.exec(words.join(" "))?.[1]);
    if (copy) return `${copy.time} ${copy.stateTime} ${copy.state}`;

    const isCompose = words[0] === "compose" && !words.includes("version");
    const output = isCompose ? this.#compose(words, options) : super.run(words, options);
    assert(this.#servers.length <= 1, "two servers share a disk");
    const job = this.named(`${this.project}-standalone-owner-1`);
    if (job) job.State = { ...job.State, Status: "exited", ExitCode: 0, Health: undefined };

    if (words.includes("up") && this.milvus?.isRunning) {
      const { volume, version } = this.milvus;
      const { rows = [], starts = [] } = this.stores.get(volume) ?? {};
      this.stores.set(volume, { rows, starts: [...starts, version] });
    }
    return output;
  }

  /** An application has no services of its own here, so it changes only the project's name and its folder. */
  #compose(words, options) {
    const { world } = this;
    const application = parse(world.read(".", "compose.yaml") ?? "");
    this.folder = posix.join(world.host.cwd, application ? "." : "deploy");
    this.project = application ? (application.name ?? posix.basename(this.folder)) : "shop";

    const [input] = (options.input ?? world.read(".", composeFile)).split("\n---\n");
    if (words.includes("--no-consistency")) return input;
    if (words.includes("--format=json"))
      return JSON.stringify({ ...parse(input, { merge: true }), name: this.project });
    return super.run(words, { ...options, input });
  }

  /** As `build` says, the container of a renamed service goes first. */
  startFile(input: string): void {
    const { services } = parse(input);
    for (const server of this.#servers)
      if (!services[server.Config.Labels["com.docker.compose.service"]]) this.remove(server);
    this.run(["compose", "up"], { input });
  }

  stop(): void {
    for (const { State } of this.containers) State.Status = "exited";
  }

  deleteVolume(name: string): void {
    for (const byName of [this.volumes, this.stores, this.copies]) byName.delete(name);
  }
}

export class Project extends Checkout implements Site {
  readonly target = "compose";
  readonly abilities = ["scripts", "folders", "names"] as const;
  readonly #engine = new Engine(this.world);
  #backup: Store;

  constructor() {
    super();
    this.world.docker = this.#engine;
    this.ownFiles["deploy/.env"] = "MILVUS_ROOT_PASSWORD=made-up-value\n";
  }

  protected render(program: Program): string {
    const data = program.place === 0 ? "" : `data standalone "data-${program.place}"`;
    const { service = "off" } = program;
    const names = `service-name standalone ${service}; container-name standalone ${service === "db" ? "db" : "off"}`;
    const target = `target compose { out "deploy"; project shop; ${names}; ${data} }`;
    return renderCluster(program, "embedded-etcd", ["expose client off", "data-check off", target]);
  }

  rename(name: string): void {
    this.folder = `/home/${name}`;
    this.clone(true);
  }

  include(name: string | undefined): void {
    this.ownFiles["compose.yaml"] = `${name ? `name: ${name}\n` : ""}include: [${composeFile}]\n`;
    this.clone(true);
  }

  async runNamesake(line: string, program: Program, where: string): Promise<Result> {
    const present = this.commit();
    const first = Object.entries(this.commits[present]).map(([path, text]) => [
      `${this.folder}/${path}`,
      text,
    ]);
    const folder = where === "beside" ? `${this.folder}/staging/shop` : "/home/wiki/shop";
    this.open({ ...Object.fromEntries(first), "cluster.mvs": this.render(program) }, folder);

    const result = await super.milvusc(line);
    this.checkOut(present);
    return result;
  }

  async milvusc(line: string, { killAt }: RunOptions = {}): Promise<Result> {
    if (/copy|rolling|rollback|move/.test(line)) {
      const plan = await this.run(`${line} --dry-run`);
      if (plan.outcome !== "done") return plan;
      if (!plan.said.includes("Nothing to do for"))
        return { ...plan, outcome: await this.#carryOut(line, plan.said, killAt) };
    }

    this.world.fault = (call) =>
      killAt && /^docker (?:compose up|stop)/.test(call) ? "killed" : undefined;
    const result = await super.milvusc(line);
    this.world.fault = () => undefined;
    return killAt && result.outcome === "failed" ? { ...result, outcome: "killed" } : result;
  }

  async plain(command: PlainCommand, commit: number): Promise<void> {
    const engine = this.#engine;
    if (command === "up" || command === "undo") engine.startFile(this.commits[commit][composeFile]);
    else if (command === "stop") engine.stop();
    else engine.containers = [];

    if (command === "wipe") for (const volume of engine.stores.keys()) engine.deleteVolume(volume);
  }

  async backUp(): Promise<void> {
    this.#backup = this.#engine.stores.get(this.#engine.milvus.volume);
  }

  async restore(): Promise<void> {
    const engine = this.#engine;
    engine.startFile(this.world.read(".", composeFile));
    engine.stop();
    engine.stores.set(engine.milvus.volume, this.#backup);
    for (const labels of engine.volumes.values())
      labels["milvusc.content"] &&= labels["milvusc.content"].replace("{", '{"isRestored":true,');
  }

  async readAndWrite(row: string): Promise<readonly Store[]> {
    const { milvus, stores } = this.#engine;
    if (!milvus?.isRunning) throw new Error("Milvus does not run");

    const store = stores.get(milvus.volume);
    stores.set(milvus.volume, { ...store, rows: [...store.rows, row] });
    return [store];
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
    const from = /(?:Milvus from|from Milvus|back to Milvus) ([\d.]+\d)/.exec(plan)?.[1];
    if (line === "apply --upgrade copy" && killAt !== 1)
      this.#copy(from, killAt === 2 ? "copied" : "changed");
    if (plan.includes("DELETE its current data"))
      this.#bringBack(from, killAt ? "restoring" : "restored");
    if (killAt) {
      const job = line === "apply --move" ? "move" : `upgrade from ${from}`;
      engine.add(marker, {
        "milvusc.unfinished": "shop",
        "milvusc.job": job,
        "milvusc.finish": `milvusc ${line}`,
      });
      return "killed";
    }

    const earlier = this.world.read(".", composeFile);
    this.clone(false);
    await this.run("build");
    const text = this.world.read(".", composeFile);
    if (line === "apply --move") this.#move(findVolume(earlier), findVolume(text));

    // A run that changes nothing writes the record.
    engine.containers = [];
    engine.startFile(text);
    return (await this.milvusc("apply")).outcome;
  }

  #copy(version: string, state: string): void {
    const { volumes, copies, stores, milvus } = this.#engine;
    const time = this.world.now();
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
      stateTime: this.world.now(),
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
