/** The controllers for the tests of `apply`. They act as time passes, and a rollout can fail. */

import { kubectl } from "../../support/kubernetes/kubectl.ts";
import { ApiServer, keyOf, refuse } from "../../support/kubernetes/server.ts";

/** A test may name an object as milvusc prints it, such as `StatefulSet etcd`. */
const toKey = (name) => name.replace(/^(\w+) /, (_, kind) => `${kind.toLowerCase()}/`);

/** It runs in another namespace. */
const operator = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "milvus-operator", labels: { "app.kubernetes.io/version": "1.3.8" } },
  spec: { template: { spec: { containers: [] } } },
};

export class Kubernetes extends ApiServer {
  context = "lab";
  hasNamespace = false;
  hasOperator = true;
  hasEtcdData = false;
  isQueueSetUp = false;
  /** No node takes a pod of Milvus, as during a drain. */
  isDrained = false;

  constructor(world) {
    super();
    this.world = world;
  }

  /** The first upgrade of a release removes its Jobs, and tells etcd that its cluster exists. */
  state() {
    const objects = [...this.objects.values()]
      .filter(({ kind }) => kind !== "Pod" && kind !== "Job")
      .map((object) => [keyOf(object), object.spec, object.data, object.status?.readyReplicas])
      .map((fields) => JSON.stringify(fields).replace('"existing"', '"new"'));
    return [this.isQueueSetUp, ...objects.sort()];
  }

  now() {
    return this.world.now();
  }

  onChange(object) {
    this.world.changed.push(`${object.kind} ${object.metadata.name}`);
    if (object.kind === "Deployment")
      object.status ??= {
        conditions: [{ type: "Available", status: "False", lastTransitionTime: this.now() }],
      };
  }

  /** Deletes an object if it exists, without its pods and despite its finalizers. */
  remove(name) {
    const object = this.objects.get(toKey(name));
    if (this.objects.delete(toKey(name))) this.onChange(object);
  }

  patch(name, ...change) {
    return super.patch(toKey(name), ...change);
  }

  /** No node has a label, and Milvus needs etcd. */
  reconcile() {
    for (const resource of this.all("milvus")) this.#operate(resource);
    for (const job of this.all("job").filter(({ spec }) => !spec.template.spec.nodeSelector)) {
      job.status = { conditions: [{ type: "Complete", status: "True" }] };
      this.isQueueSetUp = true;
    }
    for (const workload of [...this.all("statefulset"), ...this.all("deployment")])
      this.#rollOut(workload);
  }

  #operate(resource) {
    const { name, generation } = resource.metadata;
    const labels = { instance: name, name: "milvus", component: "standalone" };
    const metadata = {
      labels: Object.fromEntries(
        Object.entries(labels).map(([key, value]) => [`app.kubernetes.io/${key}`, value]),
      ),
    };
    const containers = [
      {
        name: "standalone",
        image: resource.spec.components.image,
        args: ["milvus", "run", "standalone"],
      },
    ];
    const changed = [...this.world.changed];
    this.put({
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { ...metadata, name: `${name}-milvus-standalone` },
      spec: { template: { metadata, spec: { containers } } },
    });
    this.world.changed = changed;
    const conditions = ["MilvusReady", "MilvusUpdated"].map((type) => ({ type, status: "True" }));
    resource.status = { observedGeneration: generation, conditions };
  }

  #rollOut(workload) {
    const { kind, metadata, spec } = workload;
    const revision = JSON.stringify(spec.template);
    const key = `pod/${metadata.name}-0`;
    const old = this.objects.get(key);
    // A StatefulSet does not replace a pod that is not ready.
    const isStuck = kind === "StatefulSet" && old && old.status.conditions[0].status !== "True";
    const template = isStuck
      ? JSON.parse(old.metadata.labels["controller-revision-hash"])
      : spec.template;

    const [container] = template.spec.containers;
    const isEvicted = this.isDrained && /milvus:/.test(container.image);
    const isPending =
      isEvicted || template.spec.nodeSelector !== undefined || container.image.endsWith(".99");
    const waitsForCluster =
      container.env?.some(({ value }) => value === "existing") && !this.hasEtcdData;
    const lacksEtcd =
      /milvus:/.test(container.image) &&
      this.all("statefulset").some(
        (set) => /etcd/.test(set.metadata.name) && !set.status?.readyReplicas,
      );
    const isReady = !isPending && !waitsForCluster && !lacksEtcd;
    this.hasEtcdData ||= isReady && /etcd/.test(metadata.name);

    const state = isPending
      ? { waiting: { reason: "ContainerCreating" } }
      : { running: { startedAt: this.world.now() } };
    const unschedulable = {
      type: "PodScheduled",
      status: "False",
      reason: "Unschedulable",
      message: "0/1 nodes are available: 1 node(s) didn't match Pod's node affinity/selector.",
    };
    this.objects.set(key, {
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        name: `${metadata.name}-0`,
        uid: `pod-${metadata.uid}`,
        creationTimestamp: old?.metadata.creationTimestamp ?? this.world.now(),
        labels: {
          ...template.metadata?.labels,
          "controller-revision-hash": JSON.stringify(template),
        },
        ownerReferences: [{ kind, name: metadata.name, uid: metadata.uid }],
      },
      spec: { containers: template.spec.containers },
      status: {
        phase: isPending ? "Pending" : "Running",
        conditions: [
          { type: "Ready", status: isReady ? "True" : "False" },
          ...(template.spec.nodeSelector ? [unschedulable] : []),
        ],
        containerStatuses: template.spec.nodeSelector
          ? []
          : [{ name: container.name, ready: isReady, started: isReady, restartCount: 0, state }],
      },
    });
    if (kind === "StatefulSet") this.#copyFirstPod(workload);

    const [available] = workload.status?.conditions ?? [];
    const status = isReady ? "True" : "False";
    const completed = isReady ? JSON.stringify(template) : workload.status?.currentRevision;
    const progressing = { type: "Progressing", status: "True", reason: "NewReplicaSetAvailable" };
    workload.status = {
      observedGeneration: metadata.generation,
      currentRevision: completed,
      updateRevision: revision,
      replicas: spec.replicas,
      updatedReplicas: JSON.stringify(template) === revision ? spec.replicas : 0,
      readyReplicas: isReady ? spec.replicas : 0,
      conditions: [
        available?.status === status
          ? available
          : { type: "Available", status, lastTransitionTime: this.world.now() },
        ...(kind === "Deployment" && completed === revision ? [progressing] : []),
      ],
    };
  }

  /** The other members of a store do as the first does. */
  #copyFirstPod({ metadata, spec }) {
    const keyAt = (index) => `pod/${metadata.name}-${index}`;
    for (let index = 1; index < spec.replicas || this.objects.has(keyAt(index)); index++) {
      const pod = structuredClone(this.objects.get(keyAt(0)));
      pod.metadata.name = `${metadata.name}-${index}`;
      pod.metadata.uid += `-${index}`;

      if (index < spec.replicas) this.objects.set(keyAt(index), pod);
      else this.objects.delete(keyAt(index));
    }
  }

  run(words, { input, cwd, fault }) {
    const has = (word) => words.includes(word);
    if (has("--all-namespaces") && has("--selector=app.kubernetes.io/name=milvus-operator"))
      return JSON.stringify({ items: this.hasOperator ? [operator] : [] });
    if (has("get") && !this.hasOperator && input?.includes('"kind":"Milvus"'))
      throw 'no matches for kind "Milvus"';

    if (has("create") && !has("--dry-run=server")) {
      this.hasNamespace ||= JSON.parse(input).kind === "Namespace";
      if (JSON.parse(input).kind === "Namespace") return "";
      if (!this.hasNamespace) refuse("NotFound", 'namespaces "shop" not found');
    }
    return kubectl(this, words, (path) => this.world.read(cwd, path), input, fault !== undefined);
  }
}
