/**
 * The controllers for the tests of upgrades and migrations. Every rollout is over at once, a PVC stays while a pod uses
 * it, and a volume is one text, its rows.
 */
import { ApiServer, keyOf, refuse } from "../../../support/kubernetes/server.ts";

const claimsOf = (pod) =>
  (pod.spec.volumes ?? []).flatMap((one) => one.persistentVolumeClaim?.claimName ?? []);

export class Cluster extends ApiServer {
  /** The names of the workloads that were ever scaled to zero. */
  stopped = new Set();
  /** Changes what a pod does: `(task, pod) => ({ rows, log, reason })`, each of them optional. */
  podFault = () => undefined;
  /** Runs after each change, as an operator does. */
  reconcile = () => undefined;

  pvc = (name) => this.objects.get(`persistentvolumeclaim/${name}`);
  volumeOf = (pod, name) =>
    this.pvc(pod.spec.volumes.find((one) => one.name === name)?.persistentVolumeClaim.claimName);

  /** Returns a function that brings back the present state. */
  save() {
    const { objects, release, stopped } = this;
    const saved = structuredClone({ objects, release, stopped });
    return () => Object.assign(this, structuredClone(saved));
  }

  now() {
    return new Date(Date.UTC(2026, 0, 1, 0, this.version + 1)).toISOString().replace(".000", "");
  }

  /** Returns the object with what its controller reports. */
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
    if (kind === "PersistentVolumeClaim") {
      spec.storageClassName ??= "standard";
      const rows = spec.dataSource ? this.get(`volumesnapshot/${spec.dataSource.name}`).rows : "";
      metadata.annotations = {
        ...metadata.annotations,
        "volume.kubernetes.io/storage-provisioner": "disk",
      };
      Object.assign(object, { rows, status: { phase: "Bound" } });
    }
    const created = super.create(object, isDryRun);
    if (isDryRun) return created;

    if (kind === "VolumeSnapshot") this.#takeSnapshot(created);
    if (kind === "Pod" && metadata.labels?.["milvusc/copy"]) this.#runTask(created);
    else if (kind === "Pod" && created.metadata.name.startsWith("milvusc-trial-"))
      this.#pull(created);
    return created;
  }

  /** As Helm and the operator write an object. They keep no record in it. */
  install(object) {
    if (this.objects.has(keyOf(object))) this.patch(keyOf(object), object);
    else this.create(object);
  }

  onChange({ metadata, spec }) {
    if (spec?.replicas === 0) this.stopped.add(metadata.name);
  }

  isProtected({ kind }) {
    return kind === "PersistentVolumeClaim";
  }

  exec({ words, flags, input }) {
    // Nothing here answers as Milvus or etcd would, so `apply` can't count the rows.
    if (flags.container && words[1] !== "bash")
      refuse("Forbidden", 'cannot create resource "pods/exec"');
    const pod = this.get(`pod/${words[0]}`);
    const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
    if (flags.c && !containers.some(({ name }) => name === flags.c))
      refuse("BadRequest", "no such container");
    if (words[1] === "sh") return "2048 . 7\n";
    const task = /\w*/.exec(words.at(-1).split("\n").at(-1))[0];
    const volume = this.volumeOf(pod, "data") ?? this.volumeOf(pod, "from");
    if (task === "unpack") volume.rows = this.podFault(task, pod)?.rows ?? input;
    return { pack: volume.rows, digest: volume.rows, fits: "10000 100" }[task];
  }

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
    pod.log = fault?.log ?? `ERROR: ld.so: message ${this.version}\nresult: ${result}\n`;
    const state = task === "sleep" ? { running: {} } : { terminated: { reason } };
    pod.status = { phase: "Running", containerStatuses: [{ name: "copy", state }] };
  }
}
