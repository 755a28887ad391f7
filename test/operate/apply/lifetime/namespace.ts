/** A cluster from manifests or from the chart, in a namespace in memory. It has no upgrade with a copy, and no move. */
import { parse } from "yaml";
import { documentsIn } from "../../../support/kubernetes/kubectl.ts";
import { keyOf } from "../../../support/kubernetes/server.ts";
import { Helm } from "../helm.ts";
import { Kubernetes } from "../kubernetes.ts";
import { Checkout } from "./checkout.ts";
import { renderCluster } from "./program.ts";
import type { PlainCommand, Program, Site, Store } from "./site.ts";

/** Its controllers also create PVCs, which have contents. */
class Cluster extends Kubernetes {
  store: Store = { rows: [], starts: [] };

  get runningVersion(): string | undefined {
    return this.all("pod")
      .filter(({ status }) => status.phase === "Running")
      .flatMap(({ spec }) => /milvus:v(.*)/.exec(spec.containers[0].image)?.[1] ?? [])[0];
  }

  reconcile(): void {
    super.reconcile();
    for (const { metadata, spec } of this.all("statefulset", "deployment")) {
      if (spec.replicas === 0) this.remove(`pod/${metadata.name}-0`);

      for (const template of spec.volumeClaimTemplates ?? []) {
        const name = `${template.metadata.name}-${metadata.name}-0`;
        const claim = { kind: "PersistentVolumeClaim", metadata: { name }, spec: template.spec };
        if (!this.objects.has(keyOf(claim))) this.put(claim);
      }
    }

    const { store, runningVersion } = this;
    if (runningVersion) this.store = { ...store, starts: [...store.starts, runningVersion] };
  }

  removeAll(...kinds: string[]): void {
    for (const object of this.all(...kinds)) this.remove(keyOf(object));
  }
}

export class Namespace extends Checkout implements Site {
  readonly target: "k8s" | "helm";
  readonly abilities = ["eviction"] as const;
  readonly #cluster = new Cluster(this.world);

  constructor(target: "k8s" | "helm") {
    super();
    this.target = target;
    for (const chart of target === "helm" ? ["5.0.19", "5.0.33"] : [])
      this.ownFiles[`deploy/milvus-${chart}.tgz`] = "";
    this.world.helm = new Helm(this.world);
    this.world.kubernetes = this.#cluster;
    this.#cluster.put({
      kind: "Secret",
      metadata: { name: "milvus-root" },
      data: { password: "bWFkZS11cA==" },
    });
  }

  protected render(program: Program): string {
    return renderCluster(program, this.target === "helm" ? "etcd" : "embedded-etcd", [
      `target ${this.target} { out "deploy"; storage-class class-${program.place} }`,
    ]);
  }

  async plain(command: PlainCommand, commit: number): Promise<void> {
    const cluster = this.#cluster;
    if (command === "up") this.#install(this.commits[commit]);
    else if (command === "stop") this.#scale(0);
    else this.#uninstall();

    if (command === "wipe") {
      cluster.removeAll("persistentvolumeclaim");
      cluster.store = { rows: [], starts: [] };
    }
    this.world.pass(60);
  }

  drain(isDrained: boolean): void {
    this.#cluster.isDrained = isDrained;
    this.#cluster.removeAll("pod");
    this.world.pass(60);
  }

  async readAndWrite(row: string): Promise<readonly Store[]> {
    const { store, runningVersion } = this.#cluster;
    if (runningVersion === undefined) throw new Error("Milvus does not run");

    this.#cluster.store = { ...store, rows: [...store.rows, row] };
    return [store];
  }

  #install(files: Record<string, string>): void {
    if (this.target === "helm") this.world.helm.upgrade(parse(files["deploy/values.yaml"]));
    else
      for (const path of parse(files["deploy/kustomization.yaml"]).resources)
        for (const object of documentsIn(files[`deploy/${path}`])) this.#cluster.apply(object);
    this.#scale(1);
  }

  #scale(replicas: number): void {
    for (const workload of this.#cluster.all("statefulset", "deployment"))
      this.#cluster.patch(keyOf(workload), { spec: { replicas } });
  }

  #uninstall(): void {
    this.world.helm.uninstall();
    this.#cluster.removeAll("statefulset", "pod");
  }
}
