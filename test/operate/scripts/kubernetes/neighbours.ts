/** Other people's objects that have the labels of the cluster `a`. No request of a script may change one. */
import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { keyOf } from "../../../support/kubernetes/server.ts";

const release = { "app.kubernetes.io/instance": "a", release: "a" };
export const milvusLabels = {
  ...release,
  "app.kubernetes.io/name": "milvus",
  "app.kubernetes.io/managed-by": "milvusc",
  "app.kubernetes.io/component": "standalone",
  component: "standalone",
};

export function workload(kind, name, labels, { image = "example.com/shop:1", claimName } = {}) {
  const volumes = claimName ? [{ name: "data", persistentVolumeClaim: { claimName } }] : [];
  const template = { metadata: { labels }, spec: { containers: [{ name, image }], volumes } };
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, labels },
    spec: { replicas: 1, template },
  };
}

/** A restored backup of a spare has its labels and its state. */
const cloneOfSpare = (suffix) => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: {
    name: `clone-of-${suffix}-1`,
    labels: { "milvusc/spare": suffix, "milvusc/instance": "a" },
    annotations: { "milvusc/state": "kept" },
  },
  spec: {},
});

/** The labels of what the scripts create for themselves. */
const scriptLabels = [
  { "milvusc/spare": "spare", "milvusc/instance": "a" },
  { "milvusc/spare": "2-6-26", "milvusc/instance": "a", "milvusc/purpose": "trial" },
  { "milvusc/spare": "2-6-26", "milvusc/instance": "a", "milvusc/purpose": "copy" },
  { "milvusc/copy": "a", "milvusc/lock": "a", "job-name": "restore" },
];

const emptyPod = { containers: [{ name: "shop", image: "example.com/shop:1" }], volumes: [] };
const makers = {
  Deployment: (name, labels) => workload("Deployment", name, labels),
  StatefulSet: (name, labels) => workload("StatefulSet", name, labels),
  Pod: () => ({ spec: emptyPod }),
  PersistentVolumeClaim: () => ({ spec: {}, rows: "orders" }),
  VolumeSnapshot: () => ({ spec: {}, rows: "orders" }),
  Job: () => ({ spec: { template: { spec: emptyPod } }, status: { succeeded: 1 } }),
  CronJob: () => ({ status: { active: [{ name: "report-1" }] } }),
  Service: () => ({ spec: {} }),
  ConfigMap: () => ({ data: {} }),
  Secret: () => ({ data: {} }),
  NetworkPolicy: () => ({ spec: {} }),
};

/** The doctor, which ends each procedure, would report such a pod as a data check that never finishes. */
const isTakenForTask = (kind, name) =>
  /^(?:Deployment|StatefulSet)$/.test(kind) && name.startsWith("data-check");

/**
 * Foreign objects of each kind, with names that begin or end like those in the cluster. For each of our sets of labels,
 * one object of each kind has all of them. The others have a part.
 */
export function foreignObjects(cluster) {
  const own = [...cluster.objects.values()].filter(({ kind }) => kind !== "Pod");
  const names = [...own.map(({ metadata }) => metadata.name), "restore", "a-copy", "backup"];
  const workloadLabels = own.flatMap(({ spec }) => spec?.template?.metadata?.labels ?? []);
  const distinct = new Map(workloadLabels.map((labels) => [JSON.stringify(labels), labels]));
  const labelSets = [...distinct.values(), milvusLabels, ...scriptLabels];

  const nearName = fc
    .tuple(fc.constantFrom(...new Set(names)), fc.constantFrom("shop-*", "*-shop", "*s", "*-0-old"))
    .map(([name, form]) => form.replace("*", name));
  const someLabels = fc
    .constantFrom(...labelSets)
    .chain((labels) => fc.subarray(Object.entries(labels)).map(Object.fromEntries));
  const objectOf = (kind, anyLabels) =>
    fc
      .tuple(
        nearName.filter((name) => !isTakenForTask(kind, name)),
        anyLabels,
      )
      .map(([name, labels]) => ({
        apiVersion: "v1",
        kind,
        ...makers[kind](name, labels),
        metadata: { name, labels },
      }));

  return fc.tuple(
    ...Object.keys(makers).flatMap((kind) => [
      ...labelSets.map((labels) => objectOf(kind, fc.constant(labels))),
      objectOf(kind, someLabels),
      objectOf(kind, someLabels),
    ]),
  );
}

export class Neighbours {
  #cluster;
  #objects;

  constructor(cluster) {
    const objects = [
      workload("Deployment", "shop-web", milvusLabels),
      workload("StatefulSet", "shop-exporter", milvusLabels),
      workload("StatefulSet", "shop-postgresql", release),
      {
        kind: "CronJob",
        metadata: { name: "report", labels: release },
        status: { active: [{ name: "report-1" }] },
      },
      ...["spare", "2-6-26"].map(cloneOfSpare),
    ];
    this.#cluster = cluster;
    this.#objects = objects.map((object) => structuredClone(cluster.create(object)));
  }

  /** Of two objects with one name, the first stays. */
  add(objects) {
    for (const { metadata, ...fields } of objects) {
      const uid = `foreign${this.#objects.length}`;
      const object = {
        ...fields,
        metadata: { ...metadata, uid, resourceVersion: "1", generation: 1 },
      };
      if (this.#cluster.objects.has(keyOf(object))) continue;

      this.#cluster.objects.set(keyOf(object), structuredClone(object));
      this.#objects.push(structuredClone(object));
    }
    this.#cluster.settle();
  }

  check(request) {
    for (const object of this.#objects)
      if (!isDeepStrictEqual(this.#cluster.objects.get(keyOf(object)), object))
        throw new Error(`the foreign ${keyOf(object)} was changed by: ${request}`);
  }
}
