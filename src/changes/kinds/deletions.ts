/** Changes after which the platform itself deletes data. */
import { isSame } from "../../read/fields.ts";
import { defineChange } from "../kind.ts";

const purgedBucket = defineChange({
  code: "purged-bucket",
  rank: "data",
  summary: "the chart empties the bucket of Milvus",
  why: "MinIO's chart deletes all objects of the bucket after each upgrade. They cannot be brought back.",
  help: "Remove `purge`.",
  source: "zilliztech/milvus-helm charts/minio/templates/_helper_create_bucket.txt",
  example: {
    target: "helm",
    before: "{ cluster: { enabled: false }, minio: { mode: standalone } }",
    after:
      "{ cluster: { enabled: false }, minio: { mode: standalone, buckets: [{ name: milvus-bucket, purge: true }] } }",
  },
  // An old `purge` counts too, because any change runs the hook again.
  find: ({ before, after }, platform) =>
    (isSame(before.root.value, after.root.value) ? [] : (platform.deletions?.(after) ?? []))
      .filter(({ when }) => when === "applied")
      .map(({ object, message, at }) => ({ object, message, at, causes: [], store: "minio" })),
});

const resource = "apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: a }";

const unprotectedClaims = defineChange({
  code: "unprotected-claims",
  rank: "restart",
  needsCare: true,
  summary: "claims no longer outlive what uses them",
  why: "Nothing is deleted now. Later, a deletion or a rename takes the data with it.",
  help: "Keep the old setting, unless the data may be lost.",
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
      .map(({ object, message, at }) => ({ object, message, at, causes: [] }));
  },
});

export const deletionChanges = [purgedBucket, unprotectedClaims];
