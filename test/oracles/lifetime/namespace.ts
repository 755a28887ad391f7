/** A cluster on a real Kubernetes node, from manifests or from the chart. */
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { renderCluster } from "../../operate/apply/lifetime/program.ts";
import type { PlainCommand, Program, Site, Store } from "../../operate/apply/lifetime/site.ts";
import { oracleFolder } from "../support.ts";
import { Checkouts } from "./checkouts.ts";

const chart = "milvus-5.0.19.tgz";

abstract class Namespace extends Checkouts {
  protected readonly kubectl = `kubectl --namespace ${this.name}`;
  /** The workload of each store, and the path of its data. */
  protected stores: Record<string, string>;

  protected abstract start(command: "up" | "undo", commit: number): Promise<unknown>;
  protected abstract remove(): Promise<unknown>;

  async open(): Promise<void> {
    await this.shell(`kubectl create namespace ${this.name}
      ${this.kubectl} create secret generic milvus-root --from-literal=password=made-up-value`);
  }

  async plain(command: PlainCommand, commit: number): Promise<void> {
    const { kubectl } = this;
    const workloads = Object.keys(this.stores).join(" ");
    if (command === "up" || command === "undo") {
      await this.start(command, commit);
      await this.shell(
        `${kubectl} scale --replicas=1 ${workloads}; ${kubectl} rollout status ${workloads}`,
      );
      return;
    }

    if (command === "stop") await this.shell(`${kubectl} scale --replicas=0 ${workloads}`);
    else await this.remove();
    await this.shell(`${kubectl} wait --for=delete pod --all --timeout=10m`);
    if (command === "wipe") await this.shell(`${kubectl} delete pvc --selector='!milvusc/spare'`);
  }

  readAndWrite(row: string): Promise<readonly Store[]> {
    return Promise.all(
      Object.entries(this.stores).map(([workload, path]) =>
        this.visitStore(`${this.kubectl} exec ${workload} --`, path, row),
      ),
    );
  }

  async close(): Promise<void> {
    await this.shell(`kubectl delete namespace ${this.name} --wait=false`);
    rmSync(this.root, { recursive: true });
  }

  protected renderSettings({ place }: Program): string {
    return `out "deploy"; namespace ${this.name}; storage-class lifetime-${place}`;
  }
}

export class Manifests extends Namespace implements Site {
  readonly target = "k8s";

  constructor(name: string, hasEtcd: boolean) {
    super(name);
    this.stores = {
      "statefulset/standalone": "/var/lib/milvus",
      ...(hasEtcd && { "statefulset/etcd": "/etcd" }),
    };
  }

  render(program: Program): string {
    return renderCluster(program, "statefulset/etcd" in this.stores ? "etcd" : "embedded-etcd", [
      `target k8s { ${this.renderSettings(program)} }`,
    ]);
  }

  protected provide(): void {}

  protected start(): Promise<string> {
    return this.shell("kubectl apply --openapi-patch=false -k .");
  }

  protected remove(): Promise<string> {
    return this.shell(`${this.kubectl} delete statefulset,service --all`);
  }
}

export class Release extends Namespace implements Site {
  readonly target = "helm";

  constructor(name: string) {
    super(name);
    this.stores = {
      "deployment/shop-milvus-standalone": "/var/lib/milvus",
      "statefulset/shop-etcd": "/bitnami/etcd",
    };
  }

  /** Each probe of the chart's etcd would start a process, and the first would wait for a minute. */
  render(program: Program): string {
    const probes = ["liveness", "readiness", "startup"].map(
      (name) => `set etcd.${name}Probe.enabled false`,
    );
    return renderCluster(program, "etcd", [
      `target helm { ${this.renderSettings(program)}; chart 5.0.19; ${probes.join("; ")} }`,
    ]);
  }

  protected provide(output: string): void {
    cpSync(join(oracleFolder("lifetime"), chart), join(output, chart));
  }

  /** `undo` goes to the last revision with the version of the checkout, if the history still has one. */
  protected start(command: "up" | "undo"): Promise<string> {
    const helm = `helm --namespace ${this.name}`;
    const install = `${helm} upgrade --install shop ./${chart} --reset-values -f values.yaml >/dev/null`;
    if (command === "up") return this.shell(install);

    return this.shell(`for revision in $(${helm} history shop | awk 'NR > 1 { print $1 }' | sort -rn); do
        ${helm} get values shop --revision $revision | grep -qF "$(grep -o 'tag: v.*' values.yaml)" || continue
        exec ${helm} rollback shop $revision
      done
      ${install}`);
  }

  protected remove(): Promise<string> {
    return this.shell(`helm --namespace ${this.name} uninstall shop --ignore-not-found`);
  }
}
