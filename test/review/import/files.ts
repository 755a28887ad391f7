/** Hand-written deployments with the traits of public ones. */
import { stringify } from "yaml";

type Tree = Record<string, unknown>;

/** `${TEXT}`, as Compose writes variables. */
export const variable = (text: string) => `\${${text}}`;

function laidOver(base: unknown, over: unknown): unknown {
  if (base?.constructor !== Object || over?.constructor !== Object) return over;
  const entries = Object.entries(over).map(([key, one]) => [
    key,
    laidOver((base as Tree)[key], one),
  ]);
  return { ...base, ...Object.fromEntries(entries) };
}

/** A standalone in folders. Maps are merged into it, lists replace, and `undefined` removes. */
export function standalone(services: Tree = {}, top: Tree = {}): string {
  const base = {
    etcd: {
      image: "quay.io/coreos/etcd:v3.5.5",
      command:
        "etcd --data-dir /etcd -listen-client-urls http://0.0.0.0:2379 -advertise-client-urls=http://etcd:2379",
      volumes: [`${variable("DATA:-.")}/volumes/etcd:/etcd`],
    },
    minio: {
      image: "minio/minio:RELEASE.2023-03-20T20-16-18Z",
      command: "minio server /objects",
      volumes: [`${variable("DATA:-.")}/volumes/minio:/objects`],
    },
    milvus: {
      image: "milvusdb/milvus:v2.6.27",
      command: ["milvus", "run", "standalone"],
      environment: { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000" },
      volumes: [`${variable("DATA:-.")}/volumes/milvus:/var/lib/milvus`],
      ports: ["19530:19530"],
      depends_on: ["etcd", "minio"],
    },
  };
  return stringify({ services: laidOver(base, services), ...top }, { lineWidth: 0 });
}

export function inVolumes(services: Tree = {}, top: Tree = {}): string {
  const mounts = {
    etcd: { volumes: ["etcd:/etcd"] },
    minio: { volumes: [{ type: "volume", source: "objects", target: "/objects" }] },
    milvus: { volumes: ["milvus_data:/var/lib/milvus"] },
  };
  const volumes = {
    etcd: null,
    objects: { labels: { owner: "shop" } },
    milvus_data: { driver: "local" },
  };
  return standalone(laidOver(mounts, services) as Tree, { volumes, ...top });
}

export function distributed(
  roles = "rootcoord datacoord querycoord proxy querynode querynode datanode indexnode",
): string {
  const services = roles.split(" ").map((role, index) => [
    `${role}${index}`,
    {
      image: "registry.example.com/milvus:v2.4.24",
      command: `milvus run ${role}`,
      environment: [
        "ETCD_ENDPOINTS=etcd:2379",
        "MINIO_ADDRESS=minio:9000",
        "PULSAR_ADDRESS=pulsar://queue:6650",
      ],
      ports: role === "proxy" ? ["19530:19530"] : [],
    },
  ]);
  const queue = {
    image: "apachepulsar/pulsar:2.8.2",
    command: "bin/pulsar standalone",
    volumes: ["./queue:/pulsar/data"],
  };
  return standalone({ milvus: undefined, queue, ...Object.fromEntries(services) });
}

const single = {
  ETCD_ENDPOINTS: undefined,
  MINIO_ADDRESS: undefined,
  ETCD_USE_EMBED: "true",
  COMMON_STORAGETYPE: "local",
};

export function embedded(folder?: string): string {
  const milvus = { environment: { ...single, ETCD_DATA_DIR: folder }, depends_on: undefined };
  return standalone({ etcd: undefined, minio: undefined, milvus });
}

export const composeFiles = {
  "folders below a variable": standalone(),
  "named volumes": inVolumes(),
  "a named project": inVolumes({}, { name: "search" }),
  "a required variable": standalone({
    etcd: { volumes: [`${variable("DISK:?")}/meta data:/etcd`] },
  }),
  "one container": embedded("/var/lib/milvus/meta"),
  distributed: distributed(),
};

const small = "cluster: {enabled: false}\npulsarv3: {enabled: false}\n";

/** Chart version and values. */
export const helmValues = {
  "the chart's cluster with Pulsar": [
    "4.2.58",
    "cluster: {enabled: true}\nqueryNode: {replicas: 2}",
  ],
  "Pulsar 2": [
    "4.1.36",
    "cluster: {enabled: true}\npulsar: {enabled: true, zookeeper: {replicaCount: 1}}",
  ],
  "the chart's standalone": ["5.0.19", small],
  Kafka: ["4.2.58", "cluster: {enabled: true}\npulsarv3: {enabled: false}\nkafka: {enabled: true}"],
  "own names, classes and claims": [
    "5.0.19",
    `${small}nameOverride: vectors
standalone: {persistence: {persistentVolumeClaim: {existingClaim: kept}}}
etcd: {replicaCount: 1, persistence: {storageClass: fast, size: 7Gi}}
minio: {mode: standalone, bucketName: shop, rootPath: v1, persistence: {size: 20Gi}}`,
  ],
  "an external object store": [
    "4.2.58",
    `${small}minio: {enabled: false}
externalS3: {enabled: true, host: s3.example.com, port: 443, useSSL: true, bucketName: shop,
  accessKey: hunter1-id, secretKey: hunter2-key}`,
  ],
} as const;

export function resource(spec: Tree = {}): string {
  const base = { mode: "cluster", components: { image: "milvusdb/milvus:v2.5.27" } };
  const metadata = { name: "search", namespace: "shop" };
  return stringify({
    apiVersion: "milvus.io/v1beta1",
    kind: "Milvus",
    metadata,
    spec: laidOver(base, spec),
  });
}

/** Milvus under its owner's names, beside an application that has a `minio` of its own. */
export const application = `# The shop.
x-limits: &limits {mem_limit: 1g}

# All that runs.
services:
  meta:
    image: quay.io/coreos/etcd:v3.5.25
    command: >
      etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379
      --advertise-client-urls http://meta:2379
    networks: [shop]
    volumes:
    - meta:/etcd

  objects:
    image: milvusdb/minio:RELEASE.2024-12-18T13-15-44Z
    command: minio server /objects
    environment: {MINIO_ROOT_USER: keeper, MINIO_ROOT_PASSWORD: hunter2$$key}

#    ports: [9001:9001]
    networks: [shop]
    volumes: [objects:/objects]

  # Vectors
  vectors:
    image: milvusdb/milvus:v2.6.27
    container_name: shop-vectors
    command: milvus run standalone
    environment:
      ETCD_ENDPOINTS: meta:2379
      MINIO_ADDRESS: objects:9000
      MINIO_ACCESS_KEY_ID: keeper
      MINIO_SECRET_ACCESS_KEY: hunter2$$key
    shm_size: 1g
    networks: [shop]
    ports: ["127.0.0.1:19530:19530"]
    volumes: [./data:/var/lib/milvus]
    # cpus: 2
  # The application
  app:
    <<: *limits
    image:   'shop:1'   # pinned
    networks: [shop]
    volumes: [objects:/objects:ro]
    depends_on: [vectors]

  minio: {image: "example/files:1", networks: [shop]}

volumes:
  meta:
  objects:

networks:
  shop:
    driver: bridge
`;
