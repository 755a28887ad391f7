import { targetEntries } from "../../src/review/targets.ts";
import { readView } from "../../src/view/read.ts";
import { unreadClausesOf } from "../../src/view/view.ts";

/** A standalone as people write it, without any finding. */
export const compose = `services:
  meta:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd -advertise-client-urls=http://meta:2379 -listen-client-urls http://0.0.0.0:2379 --data-dir /etcd --auto-compaction-retention=1
    healthcheck: { test: [CMD, etcdctl, endpoint, health] }
    restart: always
    volumes: [./volumes/etcd:/etcd]
  blobs:
    image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
    container_name: shop-minio
    command: minio server --console-address ":9001" /minio_data
    healthcheck: { test: mc ready local }
    restart: always
    volumes: [objects:/minio_data]
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: [milvus, run, standalone]
    environment:
      - ETCD_ENDPOINTS=meta:2379
      - MINIO_ADDRESS=shop-minio:9000
    depends_on: { meta: { condition: service_healthy }, blobs: { condition: service_healthy } }
    healthcheck: { test: curl -f localhost:9091/healthz, start_period: 90s }
    restart: always
    ports: ["127.0.0.1:19530:19530"]
    volumes: [./volumes/milvus:/var/lib/milvus]
volumes:
  objects:
`;

/** The Compose file with an override for its services, and more files beside it. */
export function overridden(services, more = {}) {
  return {
    "compose.yaml": compose,
    "compose.override.yaml": `services: { ${services} }\n`,
    ...more,
  };
}

export function resource(spec) {
  return `apiVersion: milvus.io/v1beta1\nkind: Milvus\nmetadata: { name: shop }\nspec: { ${spec} }\n`;
}

export const manifests = `apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: settings }
    data:
      mine.yaml: |
        etcd:
          endpoints: [metadata.prod.svc.cluster.local:2379]
          rootPath: shop
  - apiVersion: v1
    kind: Service
    metadata: { name: metadata }
    spec: { selector: { app: etcd }, ports: [{ port: 2379 }] }
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: { name: etcd }
    spec:
      selector: { matchLabels: { app: etcd } }
      template:
        metadata: { labels: { app: etcd } }
        spec:
          containers:
            - name: etcd
              image: milvusdb/etcd:3.5.25-r1
              envFrom: [{ configMapRef: { name: etcd } }]
              volumeMounts: [{ name: data, mountPath: /bitnami/etcd }]
          securityContext: { fsGroup: 1001 }
      volumeClaimTemplates:
        - metadata: { name: data }
          spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: milvus }
    spec:
      selector: { matchLabels: { app: milvus } }
      strategy: { type: Recreate }
      template:
        metadata: { labels: { app: milvus } }
        spec:
          containers:
            - name: milvus
              image: milvusdb/milvus:v2.6.27
              args: [milvus, run, standalone]
              env: [{ name: COMMON_STORAGETYPE, value: local }]
              readinessProbe: { httpGet: { path: /healthz, port: 9091 } }
              volumeMounts:
                - { name: data, mountPath: /var/lib/milvus }
                - { name: settings, mountPath: /milvus/configs/user.yaml, subPath: mine.yaml }
          volumes:
            - { name: data, persistentVolumeClaim: { claimName: vectors } }
            - { name: settings, configMap: { name: settings } }
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: { name: vectors }
    spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
  - apiVersion: v1
    kind: ConfigMap
    metadata: { name: etcd }
    data: { ALLOW_NONE_AUTHENTICATION: "yes", ETCD_AUTO_COMPACTION_RETENTION: "1" }
`;

/** Reads the first of the files. A file whose text is null exists, but cannot be read. */
export function read(files, given = {}) {
  const all = typeof files === "string" ? { "compose.yaml": files } : files;
  const load = (path) => {
    const name = path.replace(/^\.\//, "");
    return typeof all[name] === "string"
      ? { name, text: all[name] }
      : { problem: "missing", text: "none", exists: name in all };
  };
  return readView([load(Object.keys(all)[0])], targetEntries, {
    load,
    folderName: "My Shop",
    ...given,
  });
}

/** One line for each store: product and members, addresses, names, disks. Or why it is unknown. */
export async function storesIn(files, given) {
  const { value, diagnostics } = await read(files, given);
  if (value === undefined) throw new Error(diagnostics[0]?.message);
  return value.stores.map((store) => {
    const [reason] = unreadClausesOf(store);
    if (reason !== undefined) return `unknown: ${reason}`;
    const { account, bucket, prefix, channels } = store.names;
    return [
      store.product + (store.members > 0 ? `(${store.members})` : ""),
      ...[...store.addresses, store.identity, account, bucket, prefix, channels].flatMap(
        (one) => one?.text ?? [],
      ),
      ...store.disks.map(({ kind, source, below }) =>
        [kind, source.text, below].filter(Boolean).join(":"),
      ),
    ].join(" ");
  });
}
