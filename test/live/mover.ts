/** A reader of the manual whose cluster is on the test node, and who moves its data with `sh move.sh`. */
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { withOracle } from "../oracles/support.ts";
import { forward } from "./forward.ts";
import { Reader } from "./reader.ts";
import { milvusVersion } from "./smoke.ts";

const {
  MILVUSC_NODE_KUBECONFIG: kubeconfig,
  MILVUSC_NODE_PREPARE: prepare = ":",
  MILVUSC_HELM_CHART: chart,
} = process.env;

export const hours = (count) => ({ timeout: count * 3_600_000 });

export function withNode(tests: () => void) {
  withOracle(
    "kubernetes-node",
    () => (kubeconfig ? { oracle: kubeconfig } : { reason: "MILVUSC_NODE_KUBECONFIG is not set" }),
    () => {
      process.env.KUBECONFIG = kubeconfig;
      tests();
    },
  );
}

const starts = {
  k8s: `${prepare} statefulset-*.yaml; kubectl apply -k .`,
  helm: `cp ${chart} "milvus-$(sed -n 's/.*milvusc:place.* chart=//p' values.yaml).tgz"
    helm install dev ./milvus-*.tgz --namespace NAMESPACE -f values.yaml; kubectl apply -f network-policies.yaml`,
  operator: "kubectl apply -f milvus.yaml -f services.yaml",
};
const services = { k8s: "standalone", helm: "dev-milvus", operator: "dev-milvus" };

export class Mover extends Reader {
  readonly kubectl: string;
  readonly target: string;

  /** The namespace has the name of the Compose project. Both are removed after the test. */
  constructor(name: string, target = "k8s", port = 19530) {
    super(`move-${name}`, port);
    this.target = target;
    this.kubectl = `kubectl --namespace ${this.project}`;
    this.words.set("--namespace dev", `--namespace ${this.project}`);
    // Its unflushed rows are in Milvus' own PVC, so all three PVCs matter.
    this.words.set("storage woodpecker", "storage rocksmq");
    this.words.set("target k8s", `target ${target}`);
    onTestFinished(async () => {
      if (target === "operator") await this.attempt(`${this.kubectl} delete milvus dev`);
      await this.attempt(`kubectl delete namespace ${this.project} --timeout=10m`);
      await this.cluster.remove();
    }, 900_000);
  }

  writeProgram(stores: string, ...lines: string[]) {
    const head = ["cluster dev standalone <", `milvus ${milvusVersion}`];
    return this.write(
      "cluster.mvs",
      [...head, `storage rocksmq, ${stores}`, ...lines, ">"].join("\n"),
    );
  }

  /** Starts a standalone with rows. The pods of the manifests must pass the level `restricted`. */
  async startOnNode() {
    await this.writeProgram(
      "etcd, minio",
      `target ${this.target} {`,
      'out "."',
      `namespace ${this.project}`,
      "}",
    );
    await this.shell(`milvusc build; kubectl create namespace ${this.project}`);
    if (this.target === "k8s") await this.restrict();
    await this.shell(starts[this.target].replace("NAMESPACE", this.project));
    await this.connect();
    await this.fill();
  }

  async startOnCompose(stores = "etcd, minio") {
    await this.writeProgram(
      stores,
      `expose client 127.0.0.1:${this.port}`,
      `target compose { out "."; project ${this.project} }`,
    );
    await this.shell(`milvusc build cluster.mvs --target k8s >manifests; ${prepare} manifests; rm manifests
      milvusc build\ndocker compose up -d --wait`);
    await this.fill();
  }

  restrict() {
    return this.shell(
      `kubectl label namespace ${this.project} pod-security.kubernetes.io/enforce=restricted`,
    );
  }

  async connect() {
    const service = services[this.target];
    const ready = `${this.kubectl} get endpointslices -l kubernetes.io/service-name=${service} -o jsonpath={..ready}`;
    await expect.poll(() => this.shell(ready), { timeout: 900_000, interval: 5000 }).toBe("true");
    this.port = (
      await forward(await this.shell(`${this.kubectl} get service/${service} -o json`))
    ).port;
  }

  /** `NAME CLASS SIZE` for each PVC. */
  async pvcs() {
    const columns = "N:.metadata.name,C:.spec.storageClassName,S:.spec.resources.requests.storage";
    const table = await this.shell(
      `${this.kubectl} get pvc --no-headers -o custom-columns=${columns}`,
    );
    return table.trim().replace(/ +/g, " ").split("\n");
  }

  /** The old rows and a new one, and a data check that has compared the stores. */
  async hasMoved() {
    await this.connect();
    await this.hasRows();
    if (this.target !== "k8s") return;
    const log = await this.shell(`${this.kubectl} logs standalone-0 | grep '^data check:'`);
    expect(log).toContain("passed: the stores belong together");
  }

  /** Runs the script until it gets through. Returns the commands after which it was killed. */
  async runInterrupted() {
    await this.shell(`mkdir ../interrupting ../temporary
      ln -s ${join(import.meta.dirname, "interrupting-kubectl.sh")} ../interrupting/kubectl`);
    const listed = () => this.shell("cat ../interrupted 2>/dev/null || true");
    for (;;) {
      const before = await listed();
      const { isGood, output, errors } = await this.attempt(`KUBECTL=$(command -v kubectl) \\
        TAKE_OVER=$(${this.kubectl} get configmap -l milvusc/lock -o jsonpath={..data.run}) \\
        INTERRUPTED=$PWD/../interrupted TMPDIR=$PWD/../temporary PATH=$PWD/../interrupting:$PATH setsid -w sh move.sh`);
      if (isGood) return before.trim().split("\n");
      expect(await listed(), output + errors).not.toBe(before);
    }
  }
}
