/** A namespace on an API server without controllers. No pod runs: `reconcile` declares each workload ready. */

import { existsSync, readFileSync } from "node:fs";
import { layOut } from "../../../targets/shared/kubernetes/layout.ts";
import { run } from "../support.ts";
import { valueFor } from "./secret-values.ts";
import { foreignKey, listForeignObjects, teamLabel } from "./unfriendly.ts";

const stepsFile = "deploy/install-milvus.txt";
const mainFiles = { k8s: "kustomization.yaml", helm: "values.yaml", operator: "milvus.yaml" };
const copyPrefix = "copy-of-";

export class TestNamespace {
  constructor(server, target, name, chart) {
    Object.assign(this, { server, target, name, chart });
  }

  /** Creates what the user must create for this program. */
  async provide(checkout, resolved) {
    await this.server.request("POST", "/api/v1/namespaces", { metadata: { name: this.name } });
    if (this.chart) checkout.write(`deploy/${this.chart.name}`, this.chart.bytes);

    const { secrets } = layOut(resolved.deployment, this.target).deployment;
    for (const { name, keys = [] } of [...secrets, { name: "own" }, { name: "login" }]) {
      const stringData = Object.fromEntries(keys.map(({ key }) => [key, valueFor(key)]));
      await this.server.request("POST", this.#path("Secret"), { metadata: { name } });
      await this.server.request("PATCH", this.#path("Secret", name), { stringData });
    }
    await this.server.request("POST", this.#path("ConfigMap"), {
      metadata: { name: "own", labels: teamLabel },
    });
  }

  /** The commands beside the main file, as a user would paste them. */
  listPlainCommands() {
    // Up to 0.19, they were comments at the top of the main file.
    const steps = existsSync(stepsFile)
      ? readFileSync(stepsFile, "utf8")
      : readFileSync(`deploy/${mainFiles[this.target]}`, "utf8").replace(/^# /gm, "");
    // `provide` has created the namespace, so the only command before the start is the one for the start script.
    return steps.match(
      /(?<=^Before: )kubectl apply .*start-script.*|(?<=^(?:Start|Also|Then): +)(?:kubectl|helm) .*/gm,
    );
  }

  /** Copies one object of each kind, with all its labels and annotations. */
  async addCopies() {
    const byKind = new Map(
      (await this.list())
        .filter((object) => !isForeign(object))
        .map((object) => [object.kind, object]),
    );
    for (const kind of ["Secret", "PersistentVolumeClaim", "Milvus", "Job"]) byKind.delete(kind);

    for (const object of byKind.values()) {
      const copy = JSON.parse(JSON.stringify(withoutAssigned(object)), (key, value) => {
        if (key === "containers") return [{ name: "main", image: "application:1" }];
        if (key === "volumes" || key === "initContainers") return undefined;
        return key === "scaleTargetRef" ? { ...value, name: "application" } : value;
      });
      const { name, labels, annotations } = object.metadata;
      const metadata = { name: copyPrefix + name, labels, annotations };
      await this.server.request("POST", this.#path(object.kind), { ...copy, metadata });
    }
  }

  async read() {
    const objects = (await this.list()).filter((object) => !isOfOneRevision(object));
    const scaled = objects.flatMap(({ spec }) => spec?.scaleTargetRef?.name ?? []);

    const entries = objects.map((object) => {
      const { kind, metadata } = object;
      const content = withoutAssigned(object);
      // An autoscaler owns this number, and starts from the earlier count.
      if (scaled.includes(metadata.name)) delete content.spec?.replicas;

      if (this.chart) forgetEtcdState(content);
      if (kind === "Milvus") forgetRestart(content, metadata);

      const title = `${kind} ${metadata.name}`;
      const holdsData =
        kind === "Secret" ||
        /^(?:PersistentVolumeClaim .*|ConfigMap (?:own|data-check|milvusc-record-.*))$/.test(title);
      const isCopy = isForeign(object);
      return [title, { id: metadata.uid, names: [metadata.name], content, holdsData, isCopy }];
    });
    return Object.fromEntries(entries);
  }

  async reconcile() {
    for (const object of await this.list([
      "Deployment",
      "StatefulSet",
      "Job",
      "Pod",
      "Milvus",
      "PersistentVolumeClaim",
    ])) {
      const path = this.#path(object.kind, object.metadata.name);
      const status = makeStatus(object);
      if (object.metadata.deletionTimestamp)
        await this.server.request("PATCH", path, { metadata: { finalizers: null } });
      else if (status) await this.server.request("PATCH", `${path}/status`, { status });
    }
  }

  async empty() {
    for (const { kind, metadata } of await this.list()) {
      const path = this.#path(kind, metadata.name);
      if (metadata.finalizers)
        await this.server.request("PATCH", path, { metadata: { finalizers: null } });
      await this.server.request("DELETE", path, { propagationPolicy: "Background" });
    }
  }

  async close() {
    await this.empty();
    await this.server.request("DELETE", `/api/v1/namespaces/${this.name}`);
  }

  create(object) {
    return this.server.request("POST", this.#path(object.kind), object);
  }

  patch({ kind, metadata }, fields) {
    return this.server.request("PATCH", this.#path(kind, metadata.name), fields);
  }

  async list(wanted = undefined) {
    const kinds = this.server.kinds.filter(({ kind }) => wanted?.includes(kind) ?? true);
    const lists = kinds.map(async ({ apiVersion, kind }) => {
      const { items = [] } = await this.server.request("GET", this.#path(kind));
      return items.map((item) => ({ apiVersion, kind, ...item }));
    });
    return (await Promise.all(lists)).flat();
  }

  #path(kind, ...name) {
    const { apiVersion, plural } = this.server.kinds.find((entry) => entry.kind === kind);
    const root = apiVersion === "v1" ? "/api" : "/apis";
    return [root, apiVersion, "namespaces", this.name, plural, ...name].join("/");
  }
}

const heldKinds = ["Service", "Ingress"];

/** A namespace with the policy and the foreign objects of unfriendly.ts. Its StatefulSets get their PVCs. */
export class UnfriendlyNamespace extends TestNamespace {
  async provide(checkout, resolved) {
    const metadata = { name: this.name, labels: { [foreignKey]: "yes" } };
    await this.server.request("POST", "/api/v1/namespaces", { metadata });
    await super.provide(checkout, resolved);
    for (const object of listForeignObjects()) await this.create(object);
  }

  /** Only a run that waits gets rid of these finalizers. */
  async addFinalizers() {
    for (const object of await this.list(heldKinds))
      await this.patch(object, { metadata: { finalizers: ["company.test/cleanup"] } });
  }

  async reconcile() {
    for (const object of await this.list(heldKinds))
      if (object.metadata.deletionTimestamp)
        await this.patch(object, { metadata: { finalizers: null } });

    const sets = (await this.list(["StatefulSet"])).filter(
      (set) => !isForeign(set) && makeStatus(set),
    );
    for (const claim of sets.flatMap(listClaims)) await this.create(claim);
    await super.reconcile();
  }

  /** Runs printed commands. The user answers each question of kubectl with yes. */
  async paste(commands, env = {}) {
    // No controller lifts the protection of a PVC.
    for (const claim of await this.list(["PersistentVolumeClaim"]))
      await this.patch(claim, { metadata: { finalizers: null } });

    const ran = run("sh", ["-ec", commands], {
      env,
      input: "y\n".repeat(200),
      timeoutSeconds: 600,
    });
    if (ran.status !== 0) throw new Error(`${commands}\n${ran.stdout}${ran.stderr}`);
  }
}

function isForeign({ metadata }) {
  return metadata.name.startsWith(copyPrefix) || metadata.annotations?.[foreignKey] !== undefined;
}

function listClaims({ metadata, spec: { volumeClaimTemplates = [], replicas, selector } }) {
  return volumeClaimTemplates.flatMap((template) =>
    Array.from({ length: replicas }, (_, member) => ({
      kind: "PersistentVolumeClaim",
      metadata: {
        name: `${template.metadata.name}-${metadata.name}-${member}`,
        labels: { ...template.metadata.labels, ...selector.matchLabels },
      },
      spec: template.spec,
    })),
  );
}

/** Helm's records, and the Jobs that the chart renders only for an installation. */
function isOfOneRevision({ type, kind, metadata }) {
  const isOfChart = metadata.annotations?.["meta.helm.sh/release-name"] !== undefined;
  return type === "helm.sh/release.v1" || (kind === "Job" && isOfChart);
}

/** The chart gives etcd the state `new` in an installation, and `existing` in an upgrade. */
function forgetEtcdState({ spec }) {
  for (const variable of spec?.template?.spec.containers[0].env ?? [])
    if (variable.name === "ETCD_INITIAL_CLUSTER_STATE") delete variable.value;
}

/** With `defaults chart`, the file has no checksum of the configuration, so a patch adds one to restart the pods. */
function forgetRestart({ spec: { components } }, { annotations }) {
  const file = annotations["kubectl.kubernetes.io/last-applied-configuration"];
  if (file.includes("milvusc/config") || components.podAnnotations === undefined) return;

  delete components.podAnnotations["milvusc/config"];
  if (Object.keys(components.podAnnotations).length === 0) delete components.podAnnotations;
}

/** Returns the object without what the server, kubectl or a chart assigns anew for each installation. */
function withoutAssigned({ status: _, metadata: { labels, annotations }, ...rest }) {
  const assigned = /^clusterIPs?$|odePort$|controller-uid$|last-applied-configuration$/;
  const object = { ...rest, labels: labels ?? {}, annotations: annotations ?? {} };
  return JSON.parse(JSON.stringify(object), (key, value) =>
    assigned.test(key) && value !== "None" ? undefined : value,
  );
}

/** Returns the status of a ready object, or undefined if the object has it already. */
function makeStatus({ kind, metadata, spec, status }) {
  const time = metadata.creationTimestamp;
  const toConditions = (...types) => types.map((type) => ({ type, status: "True" }));

  if (kind === "PersistentVolumeClaim")
    return status.phase === "Bound" ? undefined : { phase: "Bound" };
  if (kind === "Pod") {
    const state = { terminated: { exitCode: 0 } };
    const containerStatuses = spec.containers.map(({ name, image }) => ({
      name,
      image,
      imageID: image,
      state,
    }));
    return { phase: "Succeeded", containerStatuses };
  }
  if (kind === "Job") {
    const conditions = toConditions("SuccessCriteriaMet", "Complete");
    return status.succeeded
      ? undefined
      : { succeeded: 1, startTime: time, completionTime: time, conditions };
  }

  const observedGeneration = metadata.generation;
  if (status?.observedGeneration === observedGeneration) return undefined;
  if (kind === "Milvus")
    return {
      observedGeneration,
      status: "Healthy",
      conditions: toConditions("MilvusReady", "MilvusUpdated"),
    };

  const counts = ["replicas", "readyReplicas", "updatedReplicas", "availableReplicas"];
  return {
    observedGeneration,
    conditions: toConditions("Available"),
    ...Object.fromEntries(counts.map((name) => [name, spec.replicas])),
  };
}
