/** A server with a running cluster and a checkout, on which a user runs `apply` and the scripts. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, posix } from "node:path";
import { expect } from "vitest";
import { milvuscOn } from "../../../support/command-line.ts";
import { World } from "../../apply/world.ts";
import { Engine } from "./engine.ts";

const folders = [];

function createFolder() {
  folders.push(mkdtempSync(join(tmpdir(), "milvusc-docker-")));
  return folders.at(-1);
}

/** Each test file calls it in `afterAll`. */
export function removeServers() {
  for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
}

export const program = (statements = "", block = "", { name = "a", version = "2.5.27" } = {}) =>
  `cluster ${name} standalone < milvus ${version}; storage rocksmq; ${statements}
  target compose { out "deploy"; ${block} } >\n`;

export const plain = program();
export const newer = program("", "", { version: "2.6.27" });
export const inFolder = program("", 'data etcd "/new"');

/** Patterns for the calls at which a test steps in. */
export const whileCopying = /^docker run .*TO=/s;
export const atStart = /^docker compose .*up -d --wait(?! --no-deps)/;

/** A kill after one of these calls is also the kill before the next one. */
export const changingCall =
  /^docker (?:create|rm|stop|volume (?:create|rm)|run .*:\/to |run .*--entrypoint=sh|compose (?!.*--dry-run).*\b(?:up|exec|down|run --rm) ?)/s;

/** A `cp` that damages the file `rows` in each copy. */
export function damagingCopy(damage) {
  const folder = createFolder();
  const script = `#!/bin/sh\n/bin/cp "$@" || exit\n[ "$2" != -t ] || { cd "$3"; ${damage}; }`;
  return `echo '${script}' >${folder}/cp; chmod +x ${folder}/cp; PATH=${folder}:$PATH`;
}

export class Server extends World {
  override readonly docker = new Engine(this);
  /** All that has been run and printed, for the message of a failed test. */
  log = "";

  constructor(text, files = {}) {
    super(text, files);
    this.docker.root = createFolder();
  }

  /** Returns a server that runs the files of `milvusc build`. */
  static async running(text = plain, files = {}) {
    const server = new Server(text, files);
    await server.milvusc("build");
    server.up();
    return server;
  }

  override copy() {
    const { "cluster.mvs": text, ...files } = this.host.files();
    const copy = new Server(text, files);
    const { root: own } = copy.docker;
    Object.assign(copy.docker, structuredClone({ ...this.docker, world: undefined }), {
      world: copy,
      root: own,
    });
    // The copy numbers its runs from the start again, and none of them holds an earlier run's lock.
    for (const { Config } of copy.docker.containers)
      if (Config.Labels["milvusc.process"]) Config.Labels["milvusc.process"] = "9999 1";
    // Times are part of a store's fingerprint, and Node.js would round them.
    spawnSync("cp", ["-a", `${this.docker.root}/.`, own]);
    return Object.assign(copy, { time: this.time, log: this.log });
  }

  /** Goes on in another checkout. */
  checkOut({ "cluster.mvs": text, ...files }) {
    this.clone(text, files);
  }

  file(path) {
    return this.host.files()[path];
  }

  milvusc(line) {
    return milvuscOn(this.host, line.split(" "));
  }

  compose(line, cwd = "deploy") {
    this.docker.run(["compose", ...line.split(" ")], { cwd });
    expect(this.docker.losses, this.log).toEqual([]);
  }

  up(cwd = "deploy") {
    this.compose("up -d --wait", cwd);
  }

  get isRunning() {
    return this.docker.containers.some(
      ({ Name, State }) => Name.endsWith("-standalone-1") && State.Status === "running",
    );
  }

  /** The names of the lock, the markers and the helpers. */
  get markers() {
    return this.docker.containers
      .map(({ Name }) => Name)
      .filter((name) => /-milvusc-|-run-/.test(name));
  }

  /**
   * Runs a line such as `sh move.sh check` or `milvusc apply --move`, with variables in front. It fails the test if a
   * start of Milvus has missed a row.
   */
  async run(line, answer = undefined) {
    const words = line.split(" ");
    const given = words.splice(
      0,
      words.findIndex((word) => !word.includes("=")),
    );
    const calls =
      words[0] === "sh"
        ? this.#runScript(words[1], words.slice(2))
        : [[{}, [...words.slice(2), "--yes"]]];

    let [exit, said] = [calls.length === 0 ? 2 : 0, ""];
    for (const [ofScript, options] of calls) {
      const [variables, earlier] = [this.variables, { ...this.variables }];
      const set = (values) => {
        for (const name of Object.keys(variables)) delete variables[name];
        Object.assign(variables, values);
      };
      set({ ...Object.fromEntries(given.map((word) => word.split("="))), ...ofScript });
      const ran = await this.apply(options, answer);
      set(earlier);
      [exit, said] = [ran.exit, said + ran.said];
      if (exit !== 0) break;
    }
    this.log += `$ ${line}\n${said}`;
    expect(this.docker.losses, this.log).toEqual([]);
    return { exit, said };
  }

  async succeed(...lines) {
    let said = "";
    for (const line of lines) {
      const ran = await this.run(line);
      expect(ran.exit, this.log).toBe(0);
      said += ran.said;
    }
    return said;
  }

  /** Returns the reason why the line has failed. */
  async fail(line) {
    const { exit, said } = await this.run(line);
    expect(exit, this.log).toBe(1);
    return /^(?:error|refused|milvusc)\b.*(?:\n .*)*/m.exec(said)?.[0] ?? said;
  }

  /** Runs the line, with a fault or somebody else's action at the first call that matches. */
  async runWith(line, pattern, fault) {
    let isDue = true;
    const takeTurn = (call) => {
      const isNow = isDue && pattern.test(call);
      isDue &&= !isNow;
      return isNow;
    };
    if (typeof fault === "string") this.fault = (call) => (takeTurn(call) ? fault : undefined);
    else this.beforeCall = (call) => (takeTurn(call) ? fault() : undefined);

    const ran = await this.run(line);
    [this.fault, this.beforeCall] = [() => undefined, undefined];
    expect(isDue, `no call matches ${pattern}\n${this.log}`).toBe(false);
    return ran;
  }

  /** Makes the lock that of a run on another computer, which may still be alive. */
  handLockToAnn() {
    for (const { Config } of this.docker.containers)
      if (Config.Labels["milvusc.holder"]) Config.Labels["milvusc.holder"] = "ann@desktop";
  }

  /** A real shell runs the script. Returns the variables and the options of its calls of milvusc. */
  #runScript(path, words) {
    const cwd = createFolder();
    mkdirSync(join(cwd, posix.dirname(path)), { recursive: true });
    const standIn = `milvusc() { printf '%s\\0' "$MILVUSC_CHANGE" "$MILVUSC_SCRIPT" "$MILVUSC_STEP" "$@"; echo; }`;
    const { stdout } = spawnSync(
      "sh",
      [
        "-c",
        `${standIn}\n${this.file(path).replace(" exec milvusc ", " milvusc ")}`,
        path,
        ...words,
      ],
      {
        cwd,
        encoding: "utf8",
      },
    );
    return stdout
      .split("\0\n")
      .slice(0, -1)
      .map((call) => {
        const [MILVUSC_CHANGE, MILVUSC_SCRIPT, MILVUSC_STEP, , ...options] = call.split("\0");
        return [{ MILVUSC_CHANGE, MILVUSC_SCRIPT, MILVUSC_STEP }, options];
      });
  }
}

/** Returns a server whose cluster file has been edited, with move.sh for that edit. */
export async function beforeMove(before, after, files = {}) {
  const server = await Server.running(before, files);
  server.edit(after);
  const { errors } = await server.milvusc("build --script move.sh");
  expect(server.file("move.sh"), errors).toBeDefined();
  return server;
}

/** Returns a server with upgrade.sh. */
export async function beforeUpgrade(text = plain) {
  const server = await Server.running(text);
  const { exit, errors } = await server.milvusc("upgrade --to 2.6.27 --script upgrade.sh");
  expect(exit, errors).toBe(0);
  return server;
}

/** Runs steps of upgrade.sh, each with the cluster file that the plan asks for. */
export async function runSteps(server, ...steps) {
  let said = "";
  for (const step of steps) said += await server.succeed(prepareStep(server, step));
  return said;
}

/** Returns the line that runs a step, after the edit of the cluster file that it needs. */
export function prepareStep(server, step) {
  const version = step === "upgrade" ? "2.6.27" : "2.5.27";
  if (step !== "delete-copy") server.edit(server.file("cluster.mvs").replace(/2\.\d\.27/, version));
  return `sh upgrade.sh ${step}`;
}
