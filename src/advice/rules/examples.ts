/** Shorthands for rule examples. Each constant is the opening part of an otherwise valid production cluster. */

const stores =
  'storage woodpecker, etcd { cpu 1 }, minio { cpu 1; memory 4Gi; credentials secret "minio" }';
const login = 'authorization on { root secret "root"; management closed }';

/** The start of a production cluster, without `authorization` or a memory limit for Milvus. */
export const withoutLogin = `cluster a standalone < milvus 2.6.27; environment production; ${stores}`;

/** Leaves out the `memory` of Milvus. */
export const standalone = `${withoutLogin}; ${login}`;

/** Leaves out `storage` and the `memory` of Milvus. */
export const withoutStores = `cluster a standalone < milvus 2.6.27; environment production; ${login}`;

/** Has all sizes. Its `storage` goes on with an object store, or ends for an external one. */
export const withoutObjects = `${withoutStores}; standalone { cpu 2; memory 8Gi }; storage woodpecker, etcd { cpu 1 }`;

/** Leaves out `storage`. The `workload` sizes all processes. */
export const distributed =
  `cluster a distributed < milvus 2.6.27; environment production; ${login}; ` +
  "workload { vectors 1M; dim 768 }";

/** The settings with which a MinIO of several members has no finding. */
export const safeMinio = 'credentials secret "minio"';

/**
 * Expands an example into a full program, adding the cluster name, mode and version where missing.
 * The version is not the default, because examples also name images and patches.
 */
export function programOf(example: string): string {
  if (example.startsWith("cluster ")) return example;
  const [, mode = "standalone", statements = example] =
    /^(distributed) < (.*) >$/.exec(example) ?? [];
  const version = statements.startsWith("milvus ") ? "" : "milvus 2.6.27; ";
  return `cluster a ${mode} < ${version}${statements} >`;
}
