/** A computer with a program, on which `apply` runs against tools in memory. Time passes only while it waits. */
import { posix } from "node:path";
import { showHistory } from "../../../src/cli/apply/history.ts";
import { showLogs } from "../../../src/cli/apply/logs.ts";
import { applyProgram, destroyProgram, stopProgram } from "../../../src/cli/apply/run.ts";
import { showStatus } from "../../../src/cli/apply/status.ts";
import { parseArguments } from "../../../src/cli/arguments.ts";
import { apply } from "../../../src/cli/commands/apply.ts";
import { destroy } from "../../../src/cli/commands/destroy.ts";
import { doctor } from "../../../src/cli/commands/doctor.ts";
import { history } from "../../../src/cli/commands/history.ts";
import { logs } from "../../../src/cli/commands/logs.ts";
import { status } from "../../../src/cli/commands/status.ts";
import { stop } from "../../../src/cli/commands/stop.ts";
import { observe } from "../../../src/cli/doctor/observe.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { Refusal } from "../../support/kubernetes/server.ts";
import { createMemoryHost } from "../../support/memory-host.ts";
import { Docker } from "./docker.ts";
import { Helm } from "./helm.ts";
import { Kubernetes } from "./kubernetes.ts";

export const targets = ["compose", "k8s", "helm", "operator"];
export const onKubernetes = targets.slice(1);

/** Operators from 1.3.10 on can't start a new object store with this image. */
export const minioImage = 'storage minio { image "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z" }';

export function program(
  target,
  statements = "",
  { mode = "standalone", version = "2.6.27", block = "" } = {},
) {
  return `cluster shop ${mode} <
  milvus ${version}
  ${statements}
  target ${target} { out "deploy"; ${block} }
>
`;
}

const installations = new Map<string, Promise<World>>();

export class World {
  time = Date.parse("2026-03-01T12:00:00Z") / 1000;
  readonly kubernetes = new Kubernetes(this);
  readonly helm = new Helm(this);
  readonly docker = new Docker(this);
  host = createMemoryHost();
  computer = "laptop";
  /** The calls of the last run, without the options for the context. */
  calls = [];
  /** The objects and containers that the last run has changed. */
  changed = [];
  /** Gets each call and its number. `lost` and `killed` happen after the call has taken effect. */
  fault: (call: string, index: number) => "refused" | "lost" | "ctrl-c" | "killed" | undefined =
    () => undefined;
  /** Is awaited before a call takes effect, so that somebody else can act in between. */
  beforeCall: ((call: string) => Promise<unknown> | undefined) | undefined;
  /** The owner and mode of files, by absolute path. All others are open to everybody. */
  owners = {};
  /** The test of wording replaces these with another build. */
  commands = { applyProgram, destroyProgram };
  #processId = 100;

  constructor(text, files = {}) {
    this.clone(text, files);
  }

  /** Returns a world in which this cluster file has been applied. All tests of a worker share that first `apply`. */
  static async installed(text: string, secondsAgo = 0): Promise<World> {
    const install = async () => {
      const world = new World(text);
      const { exit, said } = await world.apply();
      if (exit !== 0) throw new Error(said);
      return world;
    };
    const world = (await installations.getOrInsertComputed(text, install)).copy();
    if (secondsAgo > 0) world.pass(secondsAgo);
    return world;
  }

  /** A checkout without earlier output. */
  clone(text, files = {}, variables = {}) {
    this.variables = variables;
    this.host = createMemoryHost({ files: { "cluster.mvs": text, ...files }, variables });
  }

  /** A world in the same state, which is quicker than the runs that led to it. */
  copy() {
    const { "cluster.mvs": text, ...files } = this.host.files();
    const copy = new World(text, files);
    copy.time = this.time;
    for (const tool of ["kubernetes", "helm", "docker"])
      Object.assign(copy[tool], structuredClone({ ...this[tool], world: undefined }), {
        world: copy,
      });
    return copy;
  }

  edit(text) {
    this.host.writeFile("cluster.mvs", text);
  }

  read(cwd, path) {
    return this.host.files()[posix.join(cwd ?? ".", path)];
  }

  /** `answer` is what the user types, or a function that returns it. Without it, there is no terminal. */
  apply(words = ["--yes"], answer = undefined) {
    return this.#run(apply, this.commands.applyProgram, words, answer);
  }

  destroy(words, answer = undefined) {
    return this.#run(destroy, this.commands.destroyProgram, words, answer);
  }

  stop(words = ["--yes"]) {
    return this.#run(stop, stopProgram, words);
  }

  status(words = []) {
    return this.#run(status, showStatus, words);
  }

  history(words = []) {
    return this.#run(history, showHistory, words);
  }

  logs(words = []) {
    return this.#run(logs, showLogs, words);
  }

  async diagnose() {
    const call = parseArguments(doctor, [], this.host);
    const quiet = { onSubject() {}, onProgress() {} };
    return await analyse(await observe(call, this.#machine(new AbortController()), quiet));
  }

  async #run(command, carryOut, words, answer) {
    const controller = new AbortController();
    const processId = ++this.#processId;
    const user = {
      name: "ada",
      processId,
      canAnswer: answer !== undefined,
      interruption: controller.signal,
      answer: async () => (typeof answer === "function" ? answer() : answer),
      awaitEnter: async () => answer !== undefined,
      isRunning: (id) => id === processId || id < 100,
      startOf: () => "1",
    };
    [this.calls, this.changed] = [[], []];
    Object.assign(this.host.written, { output: "", errors: "" });

    const call = parseArguments(command, words, this.host);
    const exit = await carryOut(call, this.#machine(controller), user);
    const { output, errors } = this.host.written;
    const changed = this.changed.filter((name) => !name.includes("milvusc-lock"));
    const steps = output.match(/(?<=^\+ ).*/gm) ?? [];
    return { exit, output, errors, said: output + errors, changed, steps };
  }

  now() {
    return new Date(this.time * 1000).toISOString().replace(".000", "");
  }

  pass(seconds) {
    this.time += seconds;
    this.kubernetes.reconcile();
  }

  /** All that a finished run leaves behind, without times and counters. */
  state() {
    return [this.kubernetes.state(), this.helm.state(), this.docker.state()];
  }

  #machine(controller) {
    const failed = { status: 1, output: "", errors: "connection refused" };
    let isKilled = false;
    // While somebody else acts, this whole run stands still. Otherwise its polls would use up the other's time.
    let pause: Promise<unknown> | undefined;
    const run = async (name, all, { input, variables, cwd, onLine, onText }) => {
      const words = all.filter((word) => !/^--(?:kube-)?context=/.test(word));
      const text = [name, ...words].join(" ");
      this.contexts?.push(all.find((word) => !words.includes(word))?.split("=")[1] ?? text);
      if (this.beforeCall && !isKilled) {
        const action = this.beforeCall(text);
        pause = action ?? pause;
        await pause;
      }
      const fault = isKilled ? "refused" : this.fault(text, this.calls.push(text) - 1);
      if (fault === "ctrl-c") controller.abort();
      isKilled ||= fault === "killed";

      const tool = {
        kubectl: this.kubernetes,
        helm: this.helm,
        docker: this.docker,
        podman: this.podman,
        ls: this.ls,
      }[name];
      if (tool === undefined) return { status: "missing", output: "", errors: "" };
      let ended = failed;
      try {
        const output = fault === "refused" ? "" : tool.run(words, { input, variables, cwd, fault });
        if (fault === undefined) ended = { status: 0, output: output ?? "", errors: "" };
      } catch (error) {
        if (typeof error !== "string" && !(error instanceof Refusal)) throw error;
        ended = { ...failed, errors: error.message ?? error };
      }
      if (ended.output) onText?.(ended.output, "stdout");
      if (ended.errors) onLine?.(ended.errors);
      return onText ? { ...ended, output: "" } : ended;
    };
    return {
      name: this.computer,
      run,
      now: () => this.time,
      wait: async (seconds) => {
        if (pause) await pause;
        this.pass(seconds);
      },
      answers: async () => true,
      temporaryFolder: () => "/tmp/run",
      realPath: (path) => path,
      statusOf: (path) =>
        this.host.kindOf(path) === "nothing" &&
        !path.startsWith("/other") &&
        !this.docker.folders.has(path)
          ? null
          : { mode: 0o777, ...this.owners[path] },
      ...Object.fromEntries(
        ["flags", "pageSize", "listeners", "spaceAt", "hasFiles", "filledSince"].map((fact) => [
          fact,
          () => undefined,
        ]),
      ),
    };
  }
}

/** The chart and the operator in memory do not install every store. */
export function addStore(
  world: World,
  store: string,
  release: string,
  command: string[] = [],
): void {
  const labels = { "app.kubernetes.io/instance": release };
  const spec = { containers: [{ name: store, image: `example/${store}:1`, command }] };
  world.kubernetes.put({
    kind: "StatefulSet",
    metadata: { name: ["shop", store, ...command.slice(1)].join("-"), labels },
    spec: { template: { metadata: { labels }, spec } },
  });
  world.pass(1);
}
