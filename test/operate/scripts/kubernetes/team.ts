/** People with checkouts of one program, who run milvusc and its scripts against one `Cluster` with rows. */

import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { oncePerText } from "../../../../src/base/text/once.ts";
import { milvusc } from "../../../support/command-line.ts";
import { kubectl } from "../../../support/kubernetes/kubectl.ts";
import { Refusal } from "../../../support/kubernetes/server.ts";
import { messagesOf } from "../../../support/printed.ts";
import { on, scriptedPlainly } from "../kubernetes-scripts.ts";
import { upgradeScript } from "../upgrade-scripts.ts";
import { Cluster } from "./cluster.ts";
import { helm, installOperator } from "./helm.ts";
import { Neighbours } from "./neighbours.ts";
import { Program } from "./program.ts";

export const program = (settings = "", stores = "etcd, minio") =>
  on("k8s", settings, `storage ${stores}`)
    .replace('out "."', 'out "deploy"')
    .replace("2.6.27", "2.6.26");
export const fastEtcd = program("storage-class etcd fast");
export const long = { timeout: 900_000 };

const built = oncePerText(
  async (text) => (await milvusc(["build"], { files: { "cluster.mvs": text } })).files,
);
const pathOf = (name) =>
  spawnSync("sh", ["-c", `command -v ${name}`], { encoding: "utf8" }).stdout.trim();
/** The awk of macOS, where it is installed. */
const oldestAwk = pathOf("original-awk") || pathOf("awk");
const stores = ["etcd", "minio"];

const standIns = {
  helm: '#!/bin/sh\nexec kubectl helm "$@"',
};

export function writeFiles(folder, files) {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  }
}

/** Returns the messages from the first error on. After a signal there is no error, but the state and the advice. */
function failureOf(output: string): string {
  const lines = messagesOf(output)
    .replace(/[\d-]{10} \d\d:\d\d UTC/g, "TIME")
    .split("\n")
    .filter((line) => !line.includes("ERROR: ld.so"));
  const start = lines.findIndex((line) =>
    /^(?:error\b|milvusc:|refused:|Milvus (?:is|may be) )/i.test(line),
  );
  return lines.slice(start < 0 ? -2 : start).join("\n");
}

export class Team {
  cluster = new Cluster();
  neighbours = new Neighbours(this.cluster);
  root = mkdtempSync(join(tmpdir(), "milvusc-team-"));
  /** What each store must have, after its name. */
  rows = "rows";
  /** The Compose project from which the cluster moves, if any. */
  docker;
  #folders = 0;

  static #create(asOnMac = false) {
    const team = new Team();
    onTestFinished(() => rmSync(team.root, { recursive: true }));
    // The cluster files with a `backup` name this Secret.
    const data = { accesskey: btoa("backup-user"), secretkey: btoa("backup-password") };
    team.cluster.create({ apiVersion: "v1", kind: "Secret", metadata: { name: "d" }, data });
    const bin = join(team.root, "bin");
    writeFiles(bin, { ...standIns, ...(asOnMac && { sh: '#!/bin/sh\nexec bash "$@"' }) });
    symlinkSync(join(import.meta.dirname, "kubectl.sh"), join(bin, "kubectl"));
    symlinkSync(join(import.meta.dirname, "milvusc.sh"), join(bin, "milvusc"));
    if (asOnMac) symlinkSync(oldestAwk, join(bin, "awk"));
    return team;
  }

  /** With `asOnMac`, `sh` is bash and awk is the original one. */
  static async with(text = program(), asOnMac = false) {
    const team = Team.#create(asOnMac);
    kubectl(team.cluster, ["apply", "-k", "deploy"], team.checkout(await built(text)));
    team.insert("");
    return team;
  }

  /** With a release of the chart in helm.ts. */
  static async withChart(text) {
    const team = Team.#create();
    const folder = team.checkout({ ...(await built(text)), chart: "" });
    helm(team.cluster, ["upgrade", "a", "chart", "-f", "deploy/values.yaml"], folder);
    team.#fillChart(folder, "network-policies.yaml");
    return team;
  }

  /** With the operator in helm.ts. */
  static async withOperator(text) {
    const team = Team.#create();
    const folder = team.checkout(await built(text));
    installOperator(team.cluster);
    kubectl(team.cluster, ["apply", "-f", "deploy/milvus.yaml"], folder);
    team.#fillChart(folder, "services.yaml");
    return team;
  }

  #fillChart(folder, otherFile) {
    for (const file of [otherFile, "start-script.yaml"]) {
      const path = join(folder, "deploy", file);
      if (existsSync(path)) kubectl(this.cluster, ["apply", "-f", path]);
    }
    this.cluster.pvc("data-a-etcd-0").rows = "etcd rows";
    this.cluster.pvc("a-minio").rows = "minio rows";
  }

  checkout(files, staged = {}) {
    const folder = join(this.root, `checkout-${++this.#folders}`);
    writeFiles(folder, files);
    writeFiles(join(folder, "staged"), staged);
    return folder;
  }

  /** A new checkout of a cluster file, with the generated files of `builtText`. */
  async clone(text, builtText = text) {
    return this.checkout({ ...(await built(builtText)), "cluster.mvs": text });
  }

  /** A new checkout with move.sh. */
  async move(after = fastEtcd, before = program()) {
    return this.checkout((await scriptedPlainly(before, after)).files, await built(after));
  }

  /** A new checkout with each step of a plan as a script, such as copy.sh. */
  async upgrade(text = program(), isRolling = false) {
    const files = await built(text);
    const words = ["--to", "2.6.27", ...(isRolling ? ["--rolling"] : [])];
    const { output } = await milvusc(["upgrade", ...words], { files });
    const blocks = output.match(/sh upgrade\.sh (?!check|restore).*/g);
    const planned = { ...files, "upgrade.sh": await upgradeScript(files, ...words) };
    const names = isRolling
      ? ["save", "next", "cancel", "clean"]
      : ["copy", "cancel", "next", "rollback", "clean"];
    // As the plan says, the user edits the cluster file before `upgrade`, and reverts that before going back.
    const edit = (name) => `cp ${name === "next" ? "upgraded" : "staged"}/cluster.mvs .`;
    const scripts = names.map((name, at) => [
      `${name}.sh`,
      name === "clean" ? blocks[at] : `${edit(name)}\nexec ${blocks[at]}`,
    ]);
    const folder = this.checkout({ ...planned, ...Object.fromEntries(scripts) }, planned);
    writeFiles(join(folder, "upgraded"), await built(text.replace("2.6.26", "2.6.27")));
    return folder;
  }

  /**
   * Runs a shell command, or `[VARIABLE=VALUE…] milvusc apply WORD…`. Before each request, `intercept(text, process)` may
   * wait, change the cluster, or return what becomes of the request: `refused`, `lost` if only its answer is, `killed`,
   * or `killed afterwards`. `process.kill()` is Ctrl-C. After each request, every store must have a complete copy, and
   * the neighbours must be unchanged.
   */
  async run(folder, command, intercept = () => undefined) {
    const ran = { output: "", requests: [] };
    let [child, program] = [undefined, undefined];
    let interrupted = Promise.withResolvers();
    const running = {
      kill() {
        if (program === undefined) return child.kill();
        program.interrupt();
        interrupted.resolve("refused");
        interrupted = Promise.withResolvers();
      },
      get pid() {
        return child.pid;
      },
    };
    const kill = () => {
      program?.kill();
      if (child) process.kill(-child.pid, "SIGKILL");
    };

    const answer = async (cwd, input, args) => {
      const text = `${args.join(" ").replace(/--(?:(?:kube-)?context|namespace)[ =]\w+ /g, "")} ${input}`;
      ran.requests.push(text);
      // A request that hangs ends with Ctrl-C.
      const fate = await Promise.race([interrupted.promise, intercept(text, running)]);
      if (fate === "killed") kill();
      if (fate === "killed" || fate === "refused")
        throw new Refusal("Error from server (Forbidden): injected");
      try {
        const printed = this.#callTool(args, cwd, input);
        this.#checkCopies(text);
        this.neighbours.check(text);
        if (fate === "lost") throw new Refusal("Unable to connect to the server: EOF");
        return printed;
      } finally {
        if (fate === "killed afterwards") kill();
      }
    };
    const runApply = async (cwd, assignments, words) => {
      const pairs = assignments.map((line) => line.split(/=(.*)/s).slice(0, 2));
      const variables = { WAIT: "3", ...Object.fromEntries(pairs) };
      const reply = (question) => this.#reply(question, folder);
      program = new Program({ folder, cwd, variables, answer, reply });
      const { status, output } = await program.run(words);
      ran.output += output;
      program = undefined;
      return status;
    };

    const [, variables, words] = /^((?:\w+=\S* )*)milvusc apply\b(.*)/.exec(command) ?? [];
    if (words !== undefined) {
      ran.status = await runApply(folder, variables.split(" "), words.split(" ").filter(Boolean));
      return ran;
    }

    const problems = [];
    const answering = [];
    const server = createServer((socket) => {
      let call = "";
      const reply = (status, text) => socket.end(`${status} ${Buffer.byteLength(text)}\n${text}`);
      const respond = async ([cwd, input, ...args]) => {
        try {
          if (args[0] === "milvusc")
            reply(await runApply(cwd, input.split("\n"), args.slice(1)), "");
          else reply(0, await answer(cwd, input, args));
        } catch (error) {
          if (!(error instanceof Refusal)) problems.push(error);
          reply(1, `${error.message}\n`);
        }
      };
      socket.on("error", () => socket.destroy());
      socket.on("data", (data) => {
        call += data;
        if (!call.endsWith("\0end of call\0")) return;
        const response = respond(call.split("\0").slice(0, -2));
        if (program) answering.push(response);
      });
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const env = {
      PATH: `${this.root}/bin:${process.env.PATH}`,
      TMPDIR: this.root,
      WAIT: "3",
      STAND_IN_PORT: server.address().port,
    };
    child = spawn("/bin/sh", ["-c", `exec env ${command} 2>&1 </dev/null`], {
      cwd: folder,
      env,
      detached: true,
    });
    child.stdout.on("data", (data) => {
      ran.output += data;
    });
    [ran.status] = await once(child, "close");
    // The signal that has ended the script has reached milvusc too.
    if (program) running.kill();
    await Promise.all(answering);
    server.close();
    if (problems.length > 0) throw new Error(ran.output, { cause: problems[0] });
    return ran;
  }

  #callTool([program, ...words], cwd, input) {
    if (program === "docker") return this.docker.answer(words, cwd);
    if (program === "helm") return helm(this.cluster, words, cwd, input);
    return kubectl(this.cluster, [program, ...words], cwd, input);
  }

  /** The user agrees to everything. The owner of a parent chart upgrades it when asked to. */
  #reply(question, folder) {
    if (question.includes("with its own chart"))
      helm(
        this.cluster,
        ["upgrade", "a", "values.yaml", "-f", "values.yaml"],
        join(folder, "deploy"),
      );
    return "yes";
  }

  async succeed(folder, command, intercept) {
    const ran = await this.run(folder, command, intercept);
    expect(ran.status, ran.output).toBe(0);
    return ran;
  }

  /** The snapshot has the reason for the failure, the state of Milvus and the advice. */
  async fail(folder, command, intercept) {
    const ran = await this.run(folder, command, intercept);
    expect(ran.status, ran.output).not.toBe(0);
    expect(failureOf(ran.output)).toMatchSnapshot();
    return ran;
  }

  #checkCopies(request) {
    const volumes = [...this.cluster.objects.values()].filter(
      (one) => !one.metadata.deletionTimestamp,
    );
    for (const store of stores)
      if (this.rows && !volumes.some(({ rows }) => rows?.startsWith(`${store} ${this.rows}`)))
        throw new Error(`${store} has no complete copy after: ${request}`);
  }

  #volumesOf(store) {
    const length = this.cluster.get(`statefulset/${store}`).spec.replicas;
    return Array.from({ length }, (_, number) => this.cluster.pvc(`data-${store}-${number}`));
  }

  insert(more) {
    this.rows += more;
    for (const store of stores)
      for (const pvc of this.#volumesOf(store)) pvc.rows = `${store} ${this.rows}`;
  }

  get lock() {
    return this.cluster.objects.get("configmap/milvusc-lock-a")?.data;
  }

  /** Only the next command that changes something removes the lock of a killed run that had done all its work. */
  removeFinishedLock() {
    if (this.lock && !this.lock.unfinished) this.cluster.delete("configmap/milvusc-lock-a");
  }

  /** Milvus and its stores run with all rows, and nothing is locked. */
  expectRunning() {
    expect([this.cluster.objects.has("pod/standalone-0"), this.lock]).toEqual([true, undefined]);
    for (const store of stores)
      expect([...new Set(this.#volumesOf(store).map(({ rows }) => rows))]).toEqual([
        `${store} ${this.rows}`,
      ]);
  }
}

/** An interceptor for the first request that matches. `fate` may be a function. */
export function at(pattern, fate) {
  let isDone = false;
  return (text, child) => {
    if (isDone || !pattern.test(text)) return undefined;
    isDone = true;
    return typeof fate === "function" ? fate(child) : fate;
  };
}

export const deletingEtcd = /^delete --raw \S*claims\/data-etcd-0 /;
export const creatingEtcd =
  /^create -f - --field-manager=\S+ (?:api.*name: data-etcd-0\n|\S+ \{.*"metadata":\{"name":"data-etcd-0")/s;
