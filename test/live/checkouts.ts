/** A cluster beside an application, whose owners run `apply` in clones that have only the program. */
import {
  appendFileSync,
  mkdirSync,
  mkdtempSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { command, lastOf } from "../support/command.ts";
import { canSearch, milvusVersion, python, smokeWords } from "./smoke.ts";
import { nextPatch } from "./upgraded.ts";

const {
  MILVUSC_NODE_KUBECONFIG: kubeconfig = "",
  MILVUSC_NODE_PREPARE: load = ":",
  MILVUSC_LIVE_PREPARE: tag = ":",
  MILVUSC_HELM_CHART: chart,
  MILVUSC_LIVE_CHART: chartVersion,
  MILVUSC_LIVE_LOG: log,
} = process.env;
const ports = { compose: 21841, k8s: 21842, helm: 21843, operator: 21844 };
const image = `milvusdb/milvus:v${milvusVersion}`;
let clusters = 0;

/** Runs the chart's etcd without Bitnami's scripts, and gives Milvus 2.3 the addresses that only later ones read. */
const chartValues = `
etcd:
  command: [etcd]
  removeMemberOnContainerTermination: false
  livenessProbe: { enabled: false }
  readinessProbe: { enabled: false }
  customReadinessProbe: { tcpSocket: { port: 2379 }, periodSeconds: 2 }
standalone:
  extraEnv:
    - { name: ETCD_ENDPOINTS, value: "shop-etcd:2379" }
    - { name: MINIO_ADDRESS, value: "shop-minio:9000" }
`;

export class Checkouts {
  readonly #home = mkdtempSync(join(tmpdir(), "milvusc-checkouts-"));
  readonly #name: string;
  readonly #target: string;
  readonly #mode: string;
  #application = "";

  constructor(target: string, mode: string, statements: string) {
    this.#name = `procedures-${target}-${process.pid}-${++clusters}`;
    this.#target = target;
    this.#mode = mode;
    for (const folder of ["bin", "work"]) mkdirSync(join(this.#home, folder));
    symlinkSync(join(import.meta.dirname, "../../dist/milvusc.js"), `${this.#home}/bin/milvusc`);

    const place = `${target === "compose" ? "project" : "namespace"} ${this.#name}`;
    const program = `cluster shop ${mode} <
      milvus ${milvusVersion}
      config { common.gracefulStopTimeout 3 }
      ${statements}
      ${target === "compose" ? `expose client "127.0.0.1:${ports.compose}"` : ""}
      target ${target} { out "deploy"; ${place}${target === "helm" ? `; chart ${chartVersion}; values "own.yaml"` : ""} }
    >\n`;
    writeFileSync(`${this.#home}/work/cluster.mvs`, program);
    writeFileSync(`${this.#home}/work/own.yaml`, chartValues);
    onTestFinished(() => this.#remove(), 600_000);
  }

  async attempt(script: string) {
    const start = `exec 2>&1; set -e; cd ${this.#home}/work
      export PATH=${this.#home}/bin:$PATH KUBECONFIG=${kubeconfig} NO_COLOR=1
      export HELM_CONFIG_HOME=${this.#home}/helm HELM_CACHE_HOME=${this.#home}/helm
      name=${this.#name}; k() { kubectl -n $name "$@"; }`;
    const ended = await command(["bash", "-c", `${start}\n${script}`], { timeoutSeconds: 1500 });
    if (log) appendFileSync(log, `$ ${script}\n${ended.output}(${ended.seconds} seconds)\n\n`);
    return ended;
  }

  async shell(script: string): Promise<string> {
    const ended = await this.attempt(script);
    if (!ended.isGood) throw new Error(`${script}\n${lastOf(ended, 60)}`);
    return ended.output;
  }

  /** Starts the cluster with 500 rows, and the application. */
  async install(milvusc = "milvusc"): Promise<void> {
    const target = this.#target;
    if (target === "helm") await this.#serveChart();
    const rendered = target === "helm" ? `| helm template shop ${chart} -f -` : "";
    await this.shell(`milvusc build --target ${target} 2>/dev/null ${rendered} >../images.yaml
      sed -n 's/v${milvusVersion}/v${nextPatch}/p' ../images.yaml >../later.yaml
      for file in ../images.yaml ../later.yaml; do ${target === "compose" ? tag : load} $file >/dev/null; done
      ${milvusc} apply --yes`);

    const services = {
      web: { image, init: true, entrypoint: ["sleep", "1d"], network_mode: "none" },
    };
    await this.shell(
      target === "compose"
        ? `echo '${JSON.stringify({ services })}' >../web.yaml; docker compose -p $name -f ../web.yaml up -d`
        : `k create deployment web --image=${image} -- sleep 1d; k label deployment web app.kubernetes.io/instance=shop`,
    );
    this.#application = await this.#readApplication();

    const place = { host: "127.0.0.1", port: ports[target], user: "", password: "" };
    await this.#runClient(smokeWords(place, ["--keep"]).join(" "));
  }

  #serveChart(): Promise<string> {
    return this.shell(`helm package ${chart} -d ../charts; helm repo index ../charts
      setsid ${python} -m http.server -b 127.0.0.1 -d ${this.#home}/charts 21845 >/dev/null 2>&1 & echo $! >../server
      until helm repo add milvus http://127.0.0.1:21845; do sleep 2; done`);
  }

  setVersion(version: string): Promise<string> {
    return this.shell(`sed -i 's/milvus [0-9.]*$/milvus ${version}/' cluster.mvs`);
  }

  /** Kills `apply` and all that it has started, once it has printed `text`. `kept` is what the next clone has. */
  async killAt(option: string, text: string, kept = "cluster.mvs"): Promise<void> {
    await this.shell(`: >../log; setsid milvusc apply --yes ${option} >../log 2>&1 &
      until grep -qE '${text}' ../log; do kill -0 $! || { cat ../log; exit 1; }; sleep 0.5; done
      sleep 1; kill -KILL -- -$!; wait || true; cat ../log
      clone=$(mktemp -d ../clone.XXXX); cp -r own.yaml ${kept} $clone; cd ..; rm -r work; ln -s \${clone#../} work`);
  }

  /** Inserts a row. Milvus must then have that version and that many rows, and the application must be untouched. */
  async expectAfterInsert(version: string, rows: number): Promise<void> {
    const client = `${python} -W ignore ${join(import.meta.dirname, "add-row.py")} 127.0.0.1 ${ports[this.#target]}`;
    const counted = await this.#runClient(`${client} ${canSearch ? "--search" : "--no-search"}`);
    const images = await this.shell(
      this.#target === "compose"
        ? "docker ps --filter label=com.docker.compose.project=$name --format '{{.Names}} {{.Image}}' | grep -v web"
        : "k get deployments,statefulsets -l app.kubernetes.io/name=milvus -o jsonpath={..containers..image}",
    );

    expect(Number(counted.trim().split("\n").at(-1))).toBe(rows);
    expect([...new Set(images.match(/(?<=milvus:v)[\d.]+/g))]).toEqual([version]);
    expect(await this.#readApplication()).toBe(this.#application);
  }

  /** The names of the volumes or PVCs, and of the locks and records. */
  listStorage(): Promise<string> {
    return this.shell(
      this.#target === "compose"
        ? "docker volume ls -q --filter name=$name | grep -v milvusc-record; docker ps -aq --filter name=$name-milvusc"
        : "k get pvc,configmaps -o name | grep -e ^persistent -e milvusc-lock -e milvusc-upgrade",
    );
  }

  #readApplication(): Promise<string> {
    return this.shell(
      this.#target === "compose"
        ? "docker inspect -f '{{.Id}} {{.State.StartedAt}} {{.State.Status}}' $name-web-1"
        : "k get deployment web -o jsonpath='{.metadata.uid} {.metadata.generation}'",
    );
  }

  #runClient(client: string): Promise<string> {
    const own = this.#mode === "standalone" ? "standalone" : "proxy";
    const service = this.#target === "k8s" ? own : "shop-milvus";
    const forward = `: >../forward; kubectl -n $name port-forward service/${service} ${ports[this.#target]}:19530 >../forward 2>&1 &
      trap "kill $!" EXIT; until [ -s ../forward ]; do sleep 1; done`;
    return this.shell(`${this.#target === "compose" ? "" : forward}\ntimeout 400 ${client}`);
  }

  async #remove(): Promise<void> {
    if (process.env.MILVUSC_LIVE_KEEP) return;
    await this.attempt(
      this.#target === "compose"
        ? `docker ps -aq --filter name=$name | xargs -r docker rm -fv
          docker network ls -q --filter name=$name | xargs -r docker network rm
          docker volume ls -q --filter name=$name | xargs -r docker volume rm`
        : `[ ! -e ../server ] || kill $(cat ../server)
          k delete namespace $name --wait=false; k delete pods --all --grace-period=1 --wait=false`,
    );
    rmSync(this.#home, { recursive: true, force: true });
  }
}
