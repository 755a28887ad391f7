/** Keeps the examples of rules short. The constants are beginnings of production clusters that break no other rule. */
import { stableVersion } from "../catalog/version.ts";

const stores = 'storage woodpecker, minio { memory 4Gi; credentials secret "minio" }';
const login = 'authorization on { root secret "root" }';

/** Without `authorization` and a memory size for Milvus. */
export const withoutLogin = `cluster a standalone < milvus 2.6.27; environment production; ${stores}`;

/** Without a memory size for Milvus. */
export const standalone = `${withoutLogin}; ${login}`;

/** Without the stores, the queue and a memory size for Milvus. */
export const withoutStores = `cluster a standalone < milvus 2.6.27; environment production; ${login}`;

/** Without the stores. The workload decides the sizes of all processes. */
export const distributed =
  `cluster a distributed < milvus 2.6.27; environment production; ${login}; ` +
  "workload { vectors 1M; dim 768 }";

/** Completes an example that has no `cluster NAME`, no version or no mode. */
export function programOf(example: string): string {
  if (example.startsWith("cluster ")) return example;
  const [, mode = "standalone", statements = example] =
    /^(distributed) < (.*) >$/.exec(example) ?? [];
  const version = statements.startsWith("milvus ") ? "" : `milvus ${stableVersion}; `;
  return `cluster a ${mode} < ${version}${statements} >`;
}
