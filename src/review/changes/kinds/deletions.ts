/**
 * Finds the changes after which something is deleted: rows by Milvus, a bucket's contents by the chart, or Kubernetes
 * objects by Helm, Argo CD or Flux. A tool "prunes" when it deletes the objects that have left the files.
 */

import { neverPruned } from "../../../../targets/shared/kubernetes/objects.ts";
import { fieldsOf, isSame } from "../../../base/fields.ts";
import { normalizeKey } from "../../../catalog/configuration.ts";
import { isSameResolved, resolvedOf, type Value } from "../../../view/value.ts";
import { expirationKey } from "../harmless.ts";
import { defineChange, type FoundChange } from "../kind.ts";
import type { Comparison } from "../pair.ts";
import type { Platform } from "../platform.ts";
import { about } from "../sentences.ts";
import { partsNamed, titlesOf, topic } from "../subject.ts";

const purgedBucket = defineChange({
  code: "purged-bucket",
  rank: "data",
  summary: "the Helm chart empties the bucket that Milvus uses",
  why: "MinIO's chart will delete every object in the bucket after each `helm upgrade`. They can't be recovered.",
  help: "Remove `purge: true` from the bucket's entry in `minio.buckets`.",
  source: "zilliztech/milvus-helm charts/minio/templates/_helper_create_bucket.txt",
  example: {
    target: "helm",
    before: "{ cluster: { enabled: false }, minio: { mode: standalone } }",
    after:
      "{ cluster: { enabled: false }, minio: { mode: standalone, buckets: [{ name: milvus-bucket, purge: true }] } }",
  },
  // A `purge` that the old files had too is reported, because any change runs the chart's hook again.
  find: ({ before, after }, platform) =>
    (isSame(before.root.value, after.root.value) ? [] : (platform.deletions?.(after) ?? []))
      .filter(({ when }) => when === "applied")
      .map(({ object, message, at }) => ({
        subjects: partsNamed(object),
        message,
        at,
        causes: [],
        store: "minio",
      })),
});

/** The lifetime of rows in seconds. It is infinite if rows never expire, and NaN if the files do not give the value. */
function lifetimeOf(value: Value | undefined): number {
  const seconds = value === undefined ? 0 : Number(resolvedOf(value));
  return seconds <= 0 ? Number.POSITIVE_INFINITY : seconds;
}

const expiredRows = defineChange({
  code: "expired-rows",
  rank: "data",
  summary: "rows expire, or expire sooner",
  why:
    "Milvus will delete all older rows from every collection that doesn't have its own TTL. " +
    "They can't be recovered.",
  help:
    "Revert the change. To expire rows in a single collection, " +
    "set that collection's `collection.ttl.seconds` property.",
  source: "milvus-io/milvus configs/milvus.yaml (common.entityExpiration)",
  example: {
    target: "compose",
    before: "standalone < milvus 2.5.27 >",
    after: "standalone < milvus 2.5.27; config { common.entityExpiration 3600 } >",
  },
  find({ before, after }) {
    const [old, now] = [before, after].map(
      ({ settings }) => settings.get(normalizeKey(expirationKey))?.value,
    );
    if (now === undefined || isSameResolved(old, now) || lifetimeOf(now) >= lifetimeOf(old))
      return [];
    const message =
      `rows will expire${old === undefined ? "" : " sooner"}, ` +
      `because ${expirationKey} will be set to ${now.text} seconds`;
    return [
      {
        subjects: topic("old rows"),
        message,
        at: now.at,
        causes: [
          ["configuration", expirationKey],
          ["configuration", ""],
        ],
      },
    ];
  },
});

const resource = "apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }";

export const unprotectedClaims = defineChange({
  code: "unprotected-claims",
  rank: "restart",
  needsManualStep: true,
  summary: "PVCs are no longer protected from deletion",
  why:
    "Nothing will be deleted now. But the PVCs will no longer be protected, " +
    "so a later removal or rename can permanently delete your data.",
  help: "Revert this change, unless you can afford to lose the data.",
  source: "zilliztech/milvus-operator pkg/controllers/milvus.go; kubernetes.io/docs, StatefulSet",
  example: {
    target: "operator",
    before: `{ ${resource}, spec: {} }`,
    after:
      `{ ${resource}, spec: { dependencies: ` +
      "{ etcd: { inCluster: { deletionPolicy: Delete, pvcDeletion: true } } } } }",
  },
  find({ before, after }, platform) {
    const old = platform.deletions?.(before) ?? [];
    return (platform.deletions?.(after) ?? [])
      .filter(({ when }) => when === "later")
      .filter(
        (one) =>
          !old.some(({ object, message }) => object === one.object && message === one.message),
      )
      .map(({ object, message, at }) => ({
        subjects: partsNamed(object),
        message,
        at,
        causes: [],
      }));
  },
});

/** The Kubernetes objects that only the old files have, such as `Service shop`. */
export function goneObjects({ before, after, isOtherInstallation }: Comparison): readonly string[] {
  return Object.entries(isOtherInstallation ? {} : before.others)
    .filter(([name, object]) => "kind" in fieldsOf(object) && !Object.hasOwn(after.others, name))
    .map(([name]) => name);
}

type LostWithObject = "data" | "pods" | "other";

/** What is lost when an object is deleted. Undefined if another kind of change reports the object. */
function lossOf(name: string, { before, components }: Comparison): LostWithObject | undefined {
  const { kind, metadata } = fieldsOf(before.others[name]);
  if (kind === "Namespace") return undefined;

  const { labels, annotations } = fieldsOf(metadata);
  // The PVCs that milvusc emits are protected from pruning, unless the program turns that protection off.
  const isDataProtected =
    fieldsOf(labels)["app.kubernetes.io/managed-by"] === "milvusc" &&
    (kind === "StatefulSet" ||
      Object.keys(neverPruned).every((key) => key in fieldsOf(annotations)));
  if (
    /^(?:PersistentVolume|PersistentVolumeClaim|StatefulSet)$/.test(String(kind)) &&
    !isDataProtected
  )
    return "data";
  const own = components.find((one) => one.before.some((workload) => workload.name === name));
  if (own !== undefined) return own.after.length === 0 ? undefined : "other";
  return kind === "Deployment" || kind === "DaemonSet" ? "pods" : "other";
}

const removedFromFiles = "will be removed from the manifests";

function findRemovedObjects(loss: LostWithObject) {
  return (comparison: Comparison, platform: Platform): readonly FoundChange[] => {
    const left = platform.leftovers?.(comparison.before, comparison.after) ?? [];
    return goneObjects(comparison)
      .filter((name) => lossOf(name, comparison) === loss)
      .filter((name) => !left.some(({ objects }) => objects?.includes(name)))
      .map((object) => ({ ...about(object, removedFromFiles), causes: [] }));
  };
}

const pruningSources = "helm.sh/docs/helm/helm_upgrade; argo-cd.readthedocs.io, Automatic Pruning";

function exampleWithoutObject(kind: string, apiVersion: string) {
  const milvus =
    "{ apiVersion: apps/v1, kind: Deployment, metadata: { name: milvus }, spec: { template: { spec: " +
    "{ containers: [{ name: milvus, image: milvusdb/milvus:v2.6.27 }] } } } }";
  const object = `{ apiVersion: ${apiVersion}, kind: ${kind}, metadata: { name: shop } }`;
  return { target: "k8s", before: `${object}\n---\n${milvus}`, after: milvus };
}

const removedClaim = defineChange({
  code: "removed-claim",
  rank: "data",
  summary: "a PVC, a volume or a StatefulSet is removed from the manifests",
  why:
    "Helm will delete it from the cluster, and so will Argo CD and Flux if pruning is on. " +
    "Its data may be deleted with it.",
  help: "Keep it in the manifests.",
  acceptance: "If you've backed up its data or no longer need it, you can instead",
  source: pruningSources,
  example: exampleWithoutObject("PersistentVolumeClaim", "v1"),
  find: findRemovedObjects("data"),
});

const removedWorkload = defineChange({
  code: "removed-workload",
  rank: "outage",
  summary: "another Deployment or DaemonSet is removed from the manifests",
  why: "Helm will delete it along with its pods, and so will Argo CD and Flux if pruning is on.",
  source: pruningSources,
  example: exampleWithoutObject("Deployment", "apps/v1"),
  find: findRemovedObjects("pods"),
});

const removedObject = defineChange({
  code: "removed-object",
  rank: "restart",
  summary: "any other object is removed from the manifests",
  why: "`kubectl apply` will leave it in the cluster, but Helm, Argo CD and Flux may delete it.",
  help: "Check that nothing still uses what you removed, because Helm, Argo CD or Flux may delete it from the cluster.",
  source: pruningSources,
  example: exampleWithoutObject("ConfigMap", "v1"),
  find(comparison, platform) {
    const names = findRemovedObjects("other")(comparison, platform).flatMap(titlesOf);
    return names.length === 0 ? [] : [{ ...about(names, removedFromFiles), causes: [] }];
  },
});

export const deletionChanges = [
  purgedBucket,
  expiredRows,
  unprotectedClaims,
  removedClaim,
  removedWorkload,
  removedObject,
];

/** No comparison of two views finds this: `diff DIR` reports it for a deployment that only the old side has. */
export const deletedDeployment = defineChange({
  code: "deleted-deployment",
  rank: "data",
  summary: "the manifests of a deployment are deleted, or a tool no longer installs it",
  why:
    "Flux and Argo CD will uninstall the deployment, which can delete its PVCs. Without those tools, " +
    "it will keep running with no files to manage it.",
  help:
    "Restore the files. If you meant to delete the deployment, " +
    "allow this check, which is named `data-left-behind`, for the deployment's path in .milvusc.yaml.",
  source: "fluxcd.io/flux/components/kustomize/kustomizations (prune)",
  example: {
    target: "operator",
    before: "{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a } }",
    after: "# The file is deleted.",
  },
  find: () => [],
});

/** The `note` of a deployment that is gone from the files, if no tool uninstalls it for that. */
export const deletedFilesNote =
  "this deployment is no longer in the files, which doesn't stop it or delete its data";
