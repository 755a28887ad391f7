/** A folder in which a user runs `init` and `apply`, with Docker or on the Kubernetes node. */
import { spawn } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { stableVersion } from "../../src/compiler/catalog/version.ts";
import { command, lastOf } from "../support/command.ts";
import { forward } from "./forward.ts";
import { milvusVersion, smoke, usualQueue, woodpeckerKeySed } from "./smoke.ts";
import { nextPatch } from "./upgraded.ts";

const milvusc = join(import.meta.dirname, "../../dist/milvusc.js");
const {
  MILVUSC_NODE_KUBECONFIG: kubeconfig = "",
  MILVUSC_NODE_PREPARE: load = ":",
  MILVUSC_LIVE_PREPARE: tag = ":",
  MILVUSC_HELM_CHART: chart,
} = process.env;
const port = 21830;

/** The namespace of an earlier test may still be terminating. */
let folders = 0;

export class Applied {
  readonly home = mkdtempSync(join(tmpdir(), "milvusc-apply-"));
  readonly target: string;
  readonly name: string;
  #repository;

  constructor(target: string, helm = "helm") {
    this.target = target;
    this.name = `apply-${target}-${process.pid}${folders++ || ""}`;
    for (const folder of ["bin", this.name]) mkdirSync(join(this.home, folder));
    symlinkSync(milvusc, join(this.home, "bin/milvusc"));
    if (helm !== "helm") symlinkSync(helm, join(this.home, "bin/helm"));
  }

  #words(script: string): string[] {
    const start = `exec 2>&1; set -e; cd ${this.home}/${this.name}
      export PATH=${this.home}/bin:$PATH KUBECONFIG=${kubeconfig} NO_COLOR=1
      export HELM_CONFIG_HOME=${this.home}/helm HELM_CACHE_HOME=${this.home}/helm
      namespace=${this.name}-milvus; k() { kubectl -n $namespace "$@"; }`;
    return ["bash", "-c", `${start}\n${script}`];
  }

  async attempt(script: string) {
    const ended = await command(this.#words(script), { timeoutSeconds: 1500 });
    if (process.env.VERBOSE) process.stdout.write(`$ ${script}\n${ended.output}\n`);
    return ended;
  }

  async shell(script: string): Promise<string> {
    const ended = await this.attempt(script);
    if (!ended.isGood) throw new Error(`${script}\n${lastOf(ended, 60)}`);
    return ended.output;
  }

  /** The starter, for the Milvus of the tests. `edits` are further commands of sed. */
  init(...edits: string[]): Promise<void> {
    return this.initWith("", edits);
  }

  /** The same, with further arguments of `milvusc init`. */
  async initWith(words: string, edits: readonly string[]): Promise<void> {
    const version =
      chart && /^version: "?([\d.]+)/m.exec(readFileSync(`${chart}/Chart.yaml`, "utf8"))[1];
    const all = [
      `s/milvus ${stableVersion}/milvus ${milvusVersion}/`,
      `s/storage woodpecker/storage ${usualQueue}/`,
      woodpeckerKeySed,
      "s|// standalone { cpu.*|standalone { memory 256Mi..3Gi }|",
      ...(this.target === "compose" ? [`s/127.0.0.1:19530/127.0.0.1:${port}/`] : []),
      ...(this.target === "helm" && chart ? [`s/out "deploy"/&; chart ${version}/`] : []),
      ...edits,
    ];
    await this.shell(`milvusc init ${words} --target ${this.target}
      sed -i ${all.map((edit) => `-e '${edit}'`).join(" ")} cluster.mvs`);
    if (this.target === "helm" && chart) await this.#serveChart();
    await this.#prepareImages();
  }

  /** A repository on this computer, under the name of the public one. */
  async #serveChart(): Promise<void> {
    const folder = join(this.home, "charts");
    await this.shell(`helm package ${chart} -d ${folder}; helm repo index ${folder}`);
    this.#repository = createServer(({ url }, response) =>
      response.end(readFileSync(join(folder, basename(url)))),
    );
    await new Promise((resolve) => this.#repository.listen(0, "127.0.0.1", resolve));
    await this.shell(`helm repo add milvus http://127.0.0.1:${this.#repository.address().port}`);
  }

  #prepareImages() {
    const rendered = this.target === "helm" && chart ? `| helm template dev ${chart} -f -` : "";
    return this.shell(`milvusc build --target ${this.target} 2>/dev/null ${rendered} >../images.yaml
      sed 's/v${milvusVersion}/v${nextPatch}/' ../images.yaml >../later.yaml
      for file in ../images.yaml ../later.yaml; do ${this.target === "compose" ? tag : load} $file >/dev/null 2>&1; done`);
  }

  /** Presses Ctrl-C once `apply --yes` has printed this. Returns the exit code and the output. */
  interruptAt(pattern: RegExp): Promise<[number, string]> {
    const [program, ...words] = this.#words("exec milvusc apply --yes");
    const child = spawn(program, words, { detached: true, stdio: ["ignore", "pipe", "ignore"] });
    let output = "";
    child.stdout.on("data", (chunk) => {
      const hadMatched = pattern.test(output);
      output += chunk;
      if (!hadMatched && pattern.test(output))
        setTimeout(() => process.kill(-child.pid, "SIGINT"), 1500);
    });
    return new Promise((resolve) => child.on("close", (code) => resolve([code, output])));
  }

  /** Runs `apply --yes` until either stream has shown this. Returns the output, and the time in seconds since 1970. */
  applyUntil(pattern: RegExp): Promise<{ output: string; at: number }> {
    const [program, ...words] = this.#words("exec milvusc apply --yes");
    const child = spawn(program, words, { stdio: ["ignore", "pipe", "ignore"] });
    const seen = { output: "", at: 0 };
    child.stdout.on("data", (chunk) => {
      seen.output += chunk;
      if (seen.at > 0 || !pattern.test(seen.output)) return;
      seen.at = Date.now() / 1000;
      child.kill("SIGINT");
    });
    return new Promise((resolve) => child.on("close", () => resolve(seen)));
  }

  /** The UID of each pod, or the ID of each container, with the time of its start. */
  instances(): Promise<string> {
    return this.shell(
      this.target === "compose"
        ? "docker inspect -f '{{.Id}} {{.State.StartedAt}}' $(docker compose ps -q | sort)"
        : `k get pods -o jsonpath='{range .items[*]}{.metadata.uid} {..restartCount}{"\\n"}{end}'`,
    );
  }

  async client(argument: "--keep" | "--check") {
    const address = await this.addressOf(this.target === "k8s" ? "standalone" : "dev-milvus");
    return smoke({ ...address, user: "", password: "" }, argument);
  }

  /** Where a client on this computer reaches Milvus. Only Kubernetes needs the name of the Service. */
  async addressOf(service: string): Promise<{ host: string; port: number }> {
    return this.target === "compose"
      ? { host: "127.0.0.1", port }
      : await forward(await this.shell(`k get service ${service} -o json`));
  }

  async remove(): Promise<void> {
    this.#repository?.close();
    await this.attempt(
      this.target === "compose"
        ? `docker compose -p ${this.name} down -v --timeout 1`
        : `${this.target === "operator" ? "k delete milvus --all" : ""}
          k delete namespace $namespace --wait=false; k delete pods --all --grace-period=1 --wait=false`,
    );
    rmSync(this.home, { recursive: true, force: true });
  }
}
