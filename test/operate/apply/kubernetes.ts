/** kubectl and one namespace in memory. A failure is thrown as the text that kubectl prints. */

import { parse, parseAllDocuments, stringify } from "yaml";
import { emittedResources } from "../../../src/operate/apply/kubernetes/pruning/leftovers.ts";

export const titleOf = ({ kind, metadata }) => `${kind} ${metadata.name}`;
export const documentsOf = (text) => parseAllDocuments(text).map((document) => document.toJS());

const lastApplied = "kubectl.kubernetes.io/last-applied-configuration";
const isMap = (value) => typeof value === "object" && value !== null && !Array.isArray(value);

/** As `kubectl apply`: what only `earlier` has is removed, and containers are merged by name. */
export function merge(live, patch, earlier = {}) {
  if (!isMap(patch)) return patch;
  const result = { ...live };
  for (const key of Object.keys(earlier ?? {})) if (!(key in patch)) delete result[key];
  for (const [key, value] of Object.entries(patch))
    result[key] =
      key === "containers"
        ? value.map((item, index) => merge(result[key]?.[index], item, earlier?.[key]?.[index]))
        : merge(result[key], value, earlier?.[key]);
  return result;
}

/** It runs in another namespace. */
const operator = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "milvus-operator", labels: { "app.kubernetes.io/version": "1.3.8" } },
  spec: { template: { spec: { containers: [] } } },
};

export class Kubernetes {
  objects = new Map();
  hasNamespace = false;
  hasOperator = true;
  hasEtcdData = false;
  isQueueSetUp = false;
  /** No node takes a pod of Milvus, as during a drain. */
  isDrained = false;
  version = 0;

  constructor(world) {
    this.world = world;
  }

  /** The first upgrade of a release removes its Jobs, and tells etcd that its cluster exists. */
  state() {
    const objects = [...this.objects.values()]
      .filter(({ kind }) => kind !== "Pod" && kind !== "Job")
      .map((object) => [titleOf(object), object.spec, object.data, object.status?.readyReplicas])
      .map((fields) => JSON.stringify(fields).replace('"existing"', '"new"'));
    return [this.isQueueSetUp, ...objects.sort()];
  }

  /** Stores an object with some of the defaults of a server. */
  put(object) {
    const title = titleOf(object);
    const old = this.objects.get(title);
    const next = JSON.parse(JSON.stringify({ apiVersion: "v1", ...object }));
    if (/^(?:Deployment|StatefulSet)$/.test(next.kind)) {
      next.spec = merge(
        { replicas: 1, template: { spec: { dnsPolicy: "ClusterFirst" } } },
        next.spec,
      );
      for (const container of next.spec.template.spec.containers)
        container.imagePullPolicy ??= "IfNotPresent";
    }
    const isSameSpec = JSON.stringify(old?.spec) === JSON.stringify(next.spec);
    if (old?.kind === "Job" && !isSameSpec) throw "field is immutable";
    if (old?.immutable && JSON.stringify(old.data) !== JSON.stringify(next.data))
      throw "is immutable";
    if (JSON.stringify(old) === JSON.stringify(next)) return;

    Object.assign(next.metadata, {
      uid: old?.metadata.uid ?? `uid-${this.version}`,
      creationTimestamp: old?.metadata.creationTimestamp ?? this.world.now(),
      generation: (old?.metadata.generation ?? 0) + (old && isSameSpec ? 0 : 1),
      resourceVersion: String(++this.version),
    });
    if (next.kind === "Deployment")
      next.status ??= {
        conditions: [{ type: "Available", status: "False", lastTransitionTime: this.world.now() }],
      };
    this.objects.set(title, next);
    this.world.changed.push(title);
  }

  patch(title, fields) {
    if (!this.objects.has(title)) throw `${title} not found`;
    this.put(merge(this.objects.get(title), fields));
  }

  remove(title) {
    if (this.objects.delete(title)) this.world.changed.push(title);
  }

  ofKind(...kinds) {
    return [...this.objects.values()].filter(({ kind }) => kinds.includes(kind));
  }

  /** The controllers. No node has a label, and Milvus needs etcd. */
  reconcile() {
    for (const resource of this.ofKind("Milvus")) this.#operate(resource);
    for (const job of this.ofKind("Job").filter(({ spec }) => !spec.template.spec.nodeSelector)) {
      job.status = { conditions: [{ type: "Complete", status: "True" }] };
      this.isQueueSetUp = true;
    }
    for (const workload of [...this.ofKind("StatefulSet"), ...this.ofKind("Deployment")])
      this.#rollOut(workload);
  }

  #operate(resource) {
    const { name, generation } = resource.metadata;
    const metadata = { labels: { "app.kubernetes.io/instance": name } };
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
    const title = `Pod ${metadata.name}-0`;
    const old = this.objects.get(title);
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
      this.ofKind("StatefulSet").some(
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
    this.objects.set(title, {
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
    const titleAt = (index) => `Pod ${metadata.name}-${index}`;
    for (let index = 1; index < spec.replicas || this.objects.has(titleAt(index)); index++) {
      const pod = structuredClone(this.objects.get(titleAt(0)));
      pod.metadata.name = `${metadata.name}-${index}`;
      pod.metadata.uid += `-${index}`;

      if (index < spec.replicas) this.objects.set(titleAt(index), pod);
      else this.objects.delete(titleAt(index));
    }
  }

  run(all, { input, cwd, fault }) {
    const words = all.filter(
      (word, index) => !word.startsWith("--namespace") && all[index - 1] !== "--namespace",
    );
    const [verb, first, ...rest] = words;
    const after = (option) => words[words.indexOf(option) + 1];
    const read = (path) => (path === "-" ? input : this.world.read(cwd, path));

    if (verb === "config") return JSON.stringify({ "current-context": "lab" });
    if (verb === "api-resources") return emittedResources.join("\n");
    if (verb === "apply" && words.includes("--dry-run=server"))
      return JSON.stringify({ items: JSON.parse(input).items.map((item) => this.#merged(item)) });
    if (words.includes("--dry-run=server")) return "";
    if (verb === "delete" && first === "-f") return this.#delete(JSON.parse(input).items, words);
    if (verb === "logs") return "";
    if (verb === "exec") throw 'cannot create resource "pods/exec"';
    if (verb === "get" && first.startsWith("configmap/"))
      return this.#find([{ kind: "ConfigMap", metadata: { name: first.split("/")[1] } }]);
    if (verb === "get")
      return first === "-f" ? this.#find(JSON.parse(input).items) : this.#list(first, rest);
    if (verb === "create" && JSON.parse(input).kind === "Namespace") {
      this.hasNamespace = true;
      return "";
    }
    if (verb === "create" || verb === "replace") return this.#write(JSON.parse(input), verb);
    if (verb === "annotate" && first.startsWith("secret/")) {
      const annotations = Object.fromEntries([rest[0].split("=")]);
      return this.patch(`Secret ${first.split("/")[1]}`, { metadata: { annotations } });
    }
    if (verb === "patch" && first === "--local")
      return stringify(merge(parse(read(after("-f"))), parse(read(after("--patch-file")))));
    if (verb === "patch" && first.startsWith("persistentvolumeclaim/")) {
      const requests = { storage: JSON.parse(after("-p")).at(-1).value };
      return this.patch(`PersistentVolumeClaim ${first.split("/")[1]}`, {
        spec: { resources: { requests } },
      });
    }
    if (verb === "patch") {
      for (const name of rest.slice(0, -2))
        this.patch(`Deployment ${name}`, JSON.parse(after("-p")));
      return "";
    }
    if (verb === "delete") {
      for (const object of this.#ofResource(first))
        if (rest.includes(object.metadata.name)) this.remove(titleOf(object));
      return "";
    }
    if (words.includes("--create-annotation") && JSON.parse(input).kind === "StatefulSet")
      return this.patch(titleOf(JSON.parse(input)), {
        metadata: { annotations: { [lastApplied]: input } },
      });
    if (verb !== "apply") throw new Error(`kubectl ${all.join(" ")}`);

    const paths = first === "-k" ? parse(read("kustomization.yaml")).resources : [after("-f")];
    const objects = paths.flatMap((path) => documentsOf(read(path)));
    for (const object of fault ? objects.slice(0, objects.length / 2) : objects) this.apply(object);
    return "";
  }

  apply(object) {
    this.put(this.#merged(object));
  }

  #delete(items, options) {
    for (const object of items.flatMap((item) => this.objects.get(titleOf(item)) ?? [])) {
      if (object.metadata.finalizers?.length > 0) {
        object.metadata.deletionTimestamp = this.world.now();
        continue;
      }
      this.remove(titleOf(object));
      if (options.includes("--cascade=orphan")) continue;

      const isOwned = ({ metadata }) =>
        metadata.ownerReferences?.some(({ uid }) => uid === object.metadata.uid);
      this.#delete([...this.objects.values()].filter(isOwned), options);
    }
  }

  #merged(object) {
    if (object.kind === "Namespace") delete object.metadata.namespace;
    const live = this.objects.get(titleOf(object));
    const next = merge(live, object, JSON.parse(live?.metadata.annotations?.[lastApplied] ?? "{}"));
    return merge(next, { metadata: { annotations: { [lastApplied]: JSON.stringify(object) } } });
  }

  #write(object, verb) {
    const live = this.objects.get(titleOf(object));
    if (!this.hasNamespace) throw 'Error from server (NotFound): namespaces "shop" not found';
    if (verb === "create" && live) throw "Error from server (AlreadyExists)";
    if (verb === "replace" && live?.metadata.resourceVersion !== object.metadata.resourceVersion)
      throw "Error from server (Conflict)";
    this.put(object);
  }

  #find(items) {
    if (!this.hasOperator && items.some(({ kind }) => kind === "Milvus"))
      throw 'no matches for kind "Milvus"';
    const live = items.flatMap((item) => this.objects.get(titleOf(item)) ?? []);
    return live.length === 0 ? "" : JSON.stringify(items.length === 1 ? live[0] : { items: live });
  }

  #ofResource(resources) {
    const names = resources.split(",").map((name) =>
      name
        .split(".")[0]
        .replace(/ies$/, "y")
        .replace(/(?<=ss)es$|(?<!s)s$/, ""),
    );
    return [...this.objects.values()].filter(({ kind }) => names.includes(kind.toLowerCase()));
  }

  #list(resources, options) {
    const asksForOperator = [
      "--all-namespaces",
      "--selector=app.kubernetes.io/name=milvus-operator",
    ];
    if (asksForOperator.every((option) => options.includes(option)))
      return JSON.stringify({ items: this.hasOperator ? [operator] : [] });

    const terms =
      options
        .find((word) => word.startsWith("--selector="))
        ?.slice(11)
        .split(",") ?? [];
    const matches = ({ metadata: { labels = {} } }) =>
      terms
        .map((term) => term.split("="))
        .every(([key, value = labels[key] ?? ""]) => labels[key] === value);
    const names = resources === "secrets" && options.includes("--") ? options : undefined;
    const isNamed = ({ metadata }) => names?.includes(metadata.name) ?? true;
    return JSON.stringify({ items: this.#ofResource(resources).filter(matches).filter(isNamed) });
  }
}
