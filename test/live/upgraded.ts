/** A cluster on the Kubernetes node whose owner pastes the blocks of an upgrade plan. */
import { join } from "node:path";
import { expect } from "vitest";
import { edited } from "../docs/recipes.ts";
import { withOracle } from "../oracles/support.ts";
import { Cluster } from "./cluster.ts";
import { forward } from "./forward.ts";
import { canSearch, milvusVersion, python, smoke } from "./smoke.ts";

const { MILVUSC_NODE_KUBECONFIG: kubeconfig, MILVUSC_NODE_PREPARE: prepare = ":" } = process.env;

export const nextPatch = milvusVersion.replace(/\d+$/, (patch) => String(Number(patch) + 1));

export function withNode(tests: () => void): void {
  const reason = "MILVUSC_NODE_KUBECONFIG is not set";
  withOracle("kubernetes-node", () => (kubeconfig ? { oracle: kubeconfig } : { reason }), tests);
}

const chartVersion = process.env.MILVUSC_LIVE_CHART;

/** What the header of each target's main file says, with the chart from a folder. */
const installs = {
  k8s: `${prepare} *.yaml; kubectl apply -k .`,
  helm: `cp "$MILVUSC_HELM_CHARTS"/milvus-*.tgz .
    helm install shop "milvus-$(sed -n 's/^# milvusc:place .*chart=//p' values.yaml).tgz" -n $namespace -f values.yaml
    kubectl apply -f network-policies.yaml`,
  operator:
    "kubectl apply -f milvus.yaml -f services.yaml; k wait milvus shop --for=condition=milvusready --timeout=20m",
};

const blocksOf = (text: string, language: string) =>
  [...text.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, "gms"))].map(
    ([, code]) => code,
  );

let clusters = 0;

export class Upgraded {
  readonly namespace: string;
  /** Commands that run before all others, such as exports. */
  setUp = "";
  readonly #cluster = new Cluster("cluster shop");
  readonly #target: string;
  readonly #mode: string;
  readonly #program: string;

  constructor(target: string, statements: string, mode = "standalone") {
    this.namespace = `upgrade-${target}-${process.pid}-${++clusters}`;
    const chart = target === "helm" && chartVersion ? `; chart ${chartVersion}` : "";
    this.#target = target;
    this.#mode = mode;
    this.#program = `cluster shop ${mode} <
  milvus ${milvusVersion}
  ${statements}
  target ${target} { out "."; namespace ${this.namespace}${chart} }
>
`;
  }

  #script(commands: string): string {
    return `export KUBECONFIG=${kubeconfig}; namespace=${this.namespace}; k() { kubectl -n $namespace "$@"; }
      ${this.setUp}
      set -e\n${commands}`;
  }

  shell(commands: string) {
    return this.#cluster.shell(this.#script(commands));
  }

  attempt(commands: string) {
    return this.#cluster.tryShell(this.#script(commands));
  }

  /** Starts the cluster with 500 rows. */
  install(...laterVersions: string[]): Promise<void> {
    return this.#install(installs[this.#target], laterVersions);
  }

  /** Like `install`, with other commands that install the chart. Its archive is in the folder. */
  installWith(commands: string, ...laterVersions: string[]): Promise<void> {
    return this.#install(
      `cp "$MILVUSC_HELM_CHARTS/milvus-$(sed -n 's/^# milvusc:place .*chart=//p' values.yaml).tgz" .
      helm template shop milvus-*.tgz -f values.yaml >rendered; ${prepare} rendered
      ${commands}
      kubectl apply -f network-policies.yaml`,
      laterVersions,
    );
  }

  async #install(commands: string, laterVersions: readonly string[]): Promise<void> {
    this.undoEdits();
    await this.load(milvusVersion, ...laterVersions);
    await this.shell(`milvusc build; k create namespace $namespace
      ${this.#target === "k8s" ? "k label namespace $namespace pod-security.kubernetes.io/enforce=restricted" : ""}
      ${commands}`);
    await this.shell("k rollout status deployment,statefulset --timeout=15m");
    await this.fill();
  }

  async fill(): Promise<void> {
    await smoke(await this.#address(), "--keep");
  }

  load(...versions: string[]) {
    return this.shell(
      `printf 'image: docker.io/milvusdb/milvus:v%s\\n' ${versions.join(" ")} >images; ${prepare} images`,
    );
  }

  remove() {
    return this.shell(`${this.#target === "operator" ? "k delete milvus --all" : ""}
      k delete namespace $namespace --wait=false; rm -r "$PWD"`);
  }

  /** Writes the script of the upgrade, and returns the commands of each step of its plan. */
  async plan(to: string, options = "") {
    await this.shell(`milvusc upgrade --to ${to} ${options} --script upgrade.sh`);
    const plan = await this.shell(`milvusc upgrade --to ${to} ${options} --format markdown`);
    return plan
      .split(/^## /m)
      .slice(1)
      .map((step) => {
        const after = (label) => blocksOf(step.split(`**${label}:**`)[1] ?? "", "sh")[0];
        return {
          edit: blocksOf(step, "diff")[0],
          commands: blocksOf(step, "sh")[0],
          rollback: after("Rollback"),
          cancel: after("If no new pod has started"),
        };
      });
  }

  async edit(difference: string): Promise<void> {
    const lines = difference.split("\n").filter((line) => /^[-+ ]/.test(line));
    this.#cluster.write(edited(await this.shell("cat cluster.mvs"), lines.join("\n")));
  }

  undoEdits(): void {
    this.#cluster.write(this.#program);
  }

  /** The image tag and the UID of each pod of Milvus that is not being deleted. An application has `part`. */
  async pods(): Promise<string[]> {
    const { items } = JSON.parse(
      await this.shell("k get pods -l 'app.kubernetes.io/name=milvus,!part' -o json"),
    );
    return items
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .map(({ metadata, spec }) => `${spec.containers[0].image.split(":v")[1]} ${metadata.uid}`);
  }

  /** Inserts a row. Milvus must then have that version and that many rows. If it can search, it reads them all. */
  async expectAfterInsert(version: string, rows: number): Promise<void> {
    const { host, port } = await this.#address();
    const client = `${python} -W ignore ${join(import.meta.dirname, "add-row.py")} ${host} ${port}`;
    const counted = await this.shell(
      `timeout 400 ${client} ${canSearch ? "--search" : "--no-search"}`,
    );
    const versions = new Set((await this.pods()).map((pod) => pod.split(" ")[0]));
    expect([Number(counted), ...versions]).toEqual([rows, version]);
  }

  async #address() {
    const own = this.#mode === "standalone" ? "standalone" : "proxy";
    const service = this.#target === "k8s" ? own : "shop-milvus";
    const address = await forward(await this.shell(`k get service ${service} -o json`));
    return { ...address, user: "", password: "" };
  }
}
