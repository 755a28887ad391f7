/** Dependencies that only run inside a standalone Milvus, and store their data on its disk. */
import type { Product } from "../catalog.ts";
import { withoutProcess } from "../processes.ts";
import { queueVariables, variable } from "../variables.ts";
import { hasFeature } from "../version.ts";

/**
 * Defaults for products that store data on Milvus' own disk. They only work in standalone mode, because other processes
 * cannot read that disk.
 */
const insideMilvus = {
  ...withoutProcess,
  inside: "disk",
  supports: ({ mode }) => mode === "standalone",
} as const satisfies Partial<Product>;

export const embeddedEtcd: Product = {
  ...insideMilvus,
  name: "embedded-etcd",
  kind: "metadata",
  summary: "etcd embedded in a standalone instance",
  source:
    "milvus-io/milvus scripts/standalone_embed.sh, configs/advanced/etcd.yaml, " +
    "pkg/util/etcd/etcd_server.go",
  clientVariables: ({ milvusVersion }) => [
    variable("ETCD_USE_EMBED", "true"),
    variable("ETCD_DATA_DIR", "/var/lib/milvus/etcd"),
    ...(hasFeature(milvusVersion, "embeddedEtcdFile")
      ? [variable("ETCD_CONFIG_PATH", "/milvus/configs/advanced/etcd.yaml")]
      : []),
    ...(hasFeature(milvusVersion, "deployMode") ? [variable("DEPLOY_MODE", "STANDALONE")] : []),
  ],
  managedKeys: ["etcd.config.path", "etcd.data.dir", "etcd.use.embed"],
};

export const local: Product = {
  ...insideMilvus,
  name: "local",
  kind: "objects",
  summary: "files on the local disk of a standalone instance, instead of an object store",
  source: "milvus-io/milvus scripts/standalone_embed.sh",
  clientVariables: () => [variable("COMMON_STORAGETYPE", "local")],
  managedKeys: ["common.storageType"],
  dataKeys: { "localStorage.path": "/var/lib/milvus/data/" },
};

export const rocksmq: Product = {
  ...insideMilvus,
  name: "rocksmq",
  kind: "queue",
  summary: "RocksMQ, a message queue embedded in a standalone instance",
  source: "milvus-io/milvus internal/util/dependency/factory.go: it panics in a cluster",
  clientVariables: (context) => [
    ...queueVariables(context, "rocksmq"),
    // Milvus 2.2 selects RocksMQ by this path.
    variable("ROCKSMQ_PATH", "/var/lib/milvus/rdb_data"),
  ],
  managedKeys: ["mq.type", "rocksmq.path"],
};

export const natsmq: Product = {
  ...insideMilvus,
  name: "natsmq",
  kind: "queue",
  summary: "NATS, a message queue embedded in a standalone instance (removed in Milvus 2.6)",
  source: "milvus-io/milvus internal/util/dependency/factory.go @2.4.0; wal_selector.go @2.6.0",
  supports: ({ mode, version }) => mode === "standalone" && hasFeature(version, "natsmq"),
  clientVariables: (context) => [
    ...queueVariables(context, "natsmq"),
    variable("NATSMQ_SERVER_STORE_DIR", "/var/lib/milvus/nats"),
  ],
  managedKeys: ["mq.type", "natsmq.server.storeDir"],
};
