/**
 * One namespace in memory. As Kubernetes does, it refuses an outdated version, a name that is
 * taken and a change of a fixed field, and keeps a PVC while a pod uses it. A volume is one text, its rows.
 */
import { isDeepStrictEqual } from "node:util";

export class Refusal extends Error {}

export function refuse(reason, message) {
  throw new Refusal(`Error from server (${reason}): ${message}`);
}

export const keyOf = ({ kind, metadata }) => `${kind.toLowerCase()}/${metadata.name}`;

export function merged(old, patch) {
  if (patch === null || typeof patch !== "object" || Array.isArray(patch)) return patch;
  const result = { ...old };
  for (const [key, value] of Object.entries(patch))
    if (value === null) delete result[key];
    else result[key] = merged(result[key], value);
  return result;
}

const claimsOf = (pod) =>
  (pod.spec.volumes ?? []).flatMap((one) => one.persistentVolumeClaim?.claimName ?? []);

export class Cluster {
  objects = new Map();
  /** The names of the workloads that were ever scaled to zero. */
  stopped = new Set();
  /** Changes what a pod does: `(task, pod) => ({ rows, log, reason })`, each of them optional. */
  podFault = () => undefined;
  /** Before 1.34, kubectl leaves the path of the server's address out of a call with --raw. */
  isKubectlOld = false;
  /** Runs after each change, as an operator does. */
  reconcile = () => undefined;
  #version = 0;

  all = (kind) => [...this.objects.values()].filter((one) => one.kind.toLowerCase() === kind);
  pvc = (name) => this.objects.get(`persistentvolumeclaim/${name}`);
  volumeOf = (pod, name) =>
    this.pvc(pod.spec.volumes.find((one) => one.name === name)?.persistentVolumeClaim.claimName);

  /** Returns a function that brings back the present state. */
  save() {
    const { objects, release, stopped } = this;
    const saved = structuredClone({ objects, release, stopped });
    return () => Object.assign(this, structuredClone(saved));
  }

  get(key) {
    return this.objects.get(key) ?? refuse("NotFound", `${key} not found`);
  }

  /** Returns the object with what its controller reports. Every rollout is over at once. */
  withStatus({ rows, log, isOwned, ...object }) {
    const { kind, metadata, spec } = object;
    const count = spec?.replicas;
    const isTrue = (type) => ({ type, status: "True" });
    const observed = { observedGeneration: metadata.generation };
    const rolledOut = {
      ...observed,
      replicas: count,
      readyReplicas: count,
      updatedReplicas: count,
    };
    const status = {
      Deployment: rolledOut,
      StatefulSet: rolledOut,
      Job: { conditions: [isTrue("Complete")] },
      Milvus: { ...observed, conditions: ["MilvusReady", "MilvusUpdated"].map(isTrue) },
    }[kind];
    const namespace = kind === "Namespace" ? undefined : "a";
    return { apiVersion: "v1", status, ...object, metadata: { ...metadata, namespace } };
  }

  create(given, isDryRun = false) {
    const object = structuredClone(given);
    const { kind, metadata, spec } = object;
    metadata.name ??= `${metadata.generateName}${this.#version}`;
    if (this.objects.has(keyOf(object))) refuse("AlreadyExists", `${keyOf(object)} already exists`);
    if (kind === "StatefulSet" || kind === "Deployment") spec.replicas ??= 1;
    if (kind === "StatefulSet") spec.podManagementPolicy ??= "OrderedReady";
    if (kind === "PersistentVolumeClaim") {
      spec.storageClassName ??= "standard";
      const rows = spec.dataSource ? this.get(`volumesnapshot/${spec.dataSource.name}`).rows : "";
      metadata.annotations = {
        ...metadata.annotations,
        "volume.kubernetes.io/storage-provisioner": "disk",
      };
      Object.assign(object, { rows, status: { phase: "Bound" } });
    }
    if (isDryRun) return object;
    if (kind === "VolumeSnapshot") this.#takeSnapshot(object);
    Object.assign(metadata, {
      uid: `uid${++this.#version}`,
      resourceVersion: `${this.#version}`,
      generation: 1,
      creationTimestamp: new Date(Date.UTC(2026, 0, 1, 0, this.#version))
        .toISOString()
        .replace(".000", ""),
    });
    this.objects.set(keyOf(object), object);
    if (kind === "Pod" && metadata.labels?.["milvusc/copy"]) this.#runTask(object);
    else if (kind === "Pod" && metadata.name.startsWith("milvusc-trial-")) this.#pull(object);
    return object;
  }

  patch(key, patch, isDryRun = false) {
    const old = this.get(key);
    const next = merged(old, patch);
    if (next.metadata.resourceVersion !== old.metadata.resourceVersion)
      refuse("Conflict", "the object has been modified");
    const fixed = ({ spec, immutable, data }) => [
      spec?.volumeClaimTemplates,
      spec?.serviceName,
      immutable && data,
    ];
    if (!isDeepStrictEqual(fixed(old), fixed(next)))
      refuse("Invalid", `${old.kind} "${old.metadata.name}" is invalid: Forbidden`);
    if (isDryRun) return;
    const generation = old.metadata.generation + Number(!isDeepStrictEqual(old.spec, next.spec));
    next.metadata = { ...next.metadata, generation, resourceVersion: `${++this.#version}` };
    if (next.spec?.replicas === 0) this.stopped.add(next.metadata.name);
    this.objects.set(key, next);
  }

  apply(object, isDryRun = false) {
    const exists = this.objects.has(keyOf(object));
    if (exists) this.patch(keyOf(object), object, isDryRun);
    else this.create(object, isDryRun);
    return `${keyOf(object)} ${exists ? "configured" : "created"}\n`;
  }

  delete(key, preconditions = {}) {
    const { metadata } = this.get(key);
    for (const [field, value] of Object.entries(preconditions))
      if (metadata[field] !== value) refuse("Conflict", `precondition failed: ${field}`);
    if (key.startsWith("persistentvolumeclaim/")) metadata.deletionTimestamp = "now";
    else this.objects.delete(key);
  }

  /** What the controllers do after a request. */
  settle() {
    this.reconcile();
    for (const pod of this.all("pod")) if (pod.isOwned) this.objects.delete(keyOf(pod));
    for (const workload of [...this.all("statefulset"), ...this.all("deployment")])
      for (let number = 0; number < workload.spec.replicas; number++)
        this.#startPod(workload, number);
    const used = this.all("pod").flatMap(claimsOf);
    for (const pvc of this.all("persistentvolumeclaim"))
      if (pvc.metadata.deletionTimestamp && !used.includes(pvc.metadata.name))
        this.objects.delete(keyOf(pvc));
  }

  #startPod({ kind, metadata, spec: { template, volumeClaimTemplates } }, number) {
    const name = `${metadata.name}-${number}`;
    const owner =
      kind === "Deployment"
        ? { kind: "ReplicaSet", name: `${metadata.name}-5d8f7c` }
        : { kind, name: metadata.name, uid: metadata.uid };

    const [claim] = volumeClaimTemplates ?? [];
    const claimName = `${claim?.metadata.name}-${name}`;
    if (claim && !this.pvc(claimName)) this.create({ ...claim, metadata: { name: claimName } });
    const volumes = claim
      ? [{ name: "data", persistentVolumeClaim: { claimName } }]
      : template.spec.volumes;

    const waiting = metadata.annotations?.["milvusc/receiving"] && template.spec.initContainers;
    this.objects.set(`pod/${name}`, {
      kind: "Pod",
      isOwned: true,
      metadata: { ...template.metadata, name, ownerReferences: [owner] },
      spec: {
        ...template.spec,
        nodeName: "node",
        volumes,
      },
      status: {
        phase: "Running",
        containerStatuses: template.spec.containers.map(({ name }) => ({
          name,
          ready: !waiting,
          started: true,
          restartCount: 0,
          state: { running: { startedAt: "2026-01-01T00:00:00Z" } },
        })),
        conditions: [{ type: "Ready", status: waiting ? "False" : "True" }],
        initContainerStatuses: waiting?.map(({ name }) => ({ name, state: { running: {} } })),
      },
    });
  }

  #isInUse = (name) => this.all("pod").some((pod) => pod.isOwned && claimsOf(pod).includes(name));

  /** That of a running store lacks its last write. */
  #takeSnapshot(snapshot) {
    const name = snapshot.spec.source.persistentVolumeClaimName;
    snapshot.rows = this.pvc(name).rows.slice(0, this.#isInUse(name) ? -1 : undefined);
    snapshot.status = { creationTime: "2026", readyToUse: true, restoreSize: "1Gi" };
  }

  /** The pod with which `apply` tries an image. */
  #pull(pod) {
    const state = { terminated: { reason: "Completed", exitCode: 0 } };
    const containerStatuses = pod.spec.containers.map(({ name, image }) => ({
      name,
      imageID: image,
      state,
    }));
    pod.status = { phase: "Succeeded", containerStatuses };
  }

  #runTask(pod) {
    const task = /\w+/.exec(pod.spec.containers[0].command[2].trimEnd().split("\n").at(-1))[0];
    const [from, to] = [this.volumeOf(pod, "from"), this.volumeOf(pod, "to")];
    const drives = this.all("pod")
      .filter((server) => server.isOwned && /minio-\d$/.test(keyOf(server)))
      .map((server) => this.volumeOf(server, "data"));
    const canMount = claimsOf(pod).every((name) => this.pvc(name) && !this.#isInUse(name));
    const fault =
      !canMount || (task === "copy" && to.rows) ? { reason: "Error" } : this.podFault(task, pod);
    const { reason = "Completed" } = fault ?? {};
    const copies = { copy: [from, to], to_spare: [drives[0], to], from_spare: [to, ...drives] };
    const [source, ...destinations] = copies[task] ?? [];
    if (reason === "Completed" || fault.rows)
      for (const destination of destinations) destination.rows = fault?.rows ?? source.rows;
    const result = {
      copy: `sum(${to?.rows})`,
      listing: `sum(${from?.rows})`,
      fits: "10000 100",
      measure: "2048 7",
    }[task];
    pod.log = fault?.log ?? `ERROR: ld.so: message ${this.#version}\nresult: ${result}\n`;
    const state = task === "sleep" ? { running: {} } : { terminated: { reason } };
    pod.status = { phase: "Running", containerStatuses: [{ name: "copy", state }] };
  }
}
