/** Hand-written deployments, with the same fields as those of `deploy`. */
import {
  type Connection,
  Deployment,
  type StartDependency,
  type Template,
} from "../../../src/ir/schema.ts";
import { data, each, endpoint, etcd, gibi, host, kafka, milvus, minio } from "./components.ts";

export function need(from: string, to: string, endpoint?: string): Connection {
  return { from, to, ...(endpoint && { endpoint }), why: "by hand" };
}

export function ready(waiter: string, ...all: string[]): StartDependency[] {
  return all.map((one) => ({ component: waiter, for: one, until: "ready" }));
}

type Draft = Partial<Deployment> & Pick<Deployment, "components">;

export function deployment(draft: Draft): Deployment {
  return Deployment.parse({
    name: "prod",
    file: "prod.mvs",
    mode: "distributed",
    environment: "development",
    milvusVersion: "2.3.5",
    registries: [],
    jobs: [],
    dependencies: [],
    dataCheck: "off",
    externals: [],
    connections: [],
    networks: [
      {
        name: "backend",
        internal: false,
        members: draft.components.map(({ name }) => name),
      },
    ],
    startDependencies: [],
    publications: [],
    secrets: [],
    authorization: false,
    tls: "off",
    configuration: { settings: [] },
    dataNames: {
      metadataPrefix: "by-dev",
      bucket: "a-bucket",
      objectPrefix: "files",
      channelPrefix: "by-dev",
    },
    allowances: [],
    balancerImage: "haproxy:3.0.26-alpine",
    targets: {},
    ...draft,
  } satisfies Deployment);
}

export function standalone(draft: Partial<Deployment> = {}): Deployment {
  const wiring = {
    ETCD_ENDPOINTS: [host("etcd"), ":2379"],
    MINIO_ADDRESS: [host("minio"), ":9000"],
    MQ_TYPE: "rocksmq",
  };
  const components = [
    etcd(1),
    minio(1, "minioadmin", "minioadmin"),
    milvus("standalone", wiring, {
      endpoints: [endpoint("client", 19530, "grpc"), endpoint("metrics", 9091, "http")],
      volumes: [data("/var/lib/milvus", 100)],
      exclusive: true,
    }),
  ];
  return deployment({
    name: "dev",
    file: "dev.mvs",
    mode: "standalone",
    components,
    connections: [need("standalone", "etcd", "client"), need("standalone", "minio", "api")],
    networks: [
      { name: "frontend", internal: false, members: ["standalone"] },
      { name: "backend", internal: true, members: ["etcd", "minio", "standalone"] },
    ],
    startDependencies: ready("standalone", "etcd", "minio"),
    publications: [
      {
        component: "standalone",
        endpoint: "client",
        port: 19530,
      },
      {
        component: "standalone",
        endpoint: "metrics",
        port: 9091,
        address: "127.0.0.1",
      },
    ],
    ...draft,
  });
}

export const roles235 = [
  "rootcoord",
  "datacoord",
  "querycoord",
  "indexcoord",
  "datanode",
  "querynode",
  "indexnode",
  "proxy",
] as const;

const secret = (key: string): Template => [{ kind: "secret", secret: "milvus-minio", key }];

/** Milvus 2.3.5 with two replicas of each role that supports them, three brokers, three etcd and four MinIO. */
export function distributed(draft: Partial<Deployment> = {}): Deployment {
  const dependencies = [etcd(3), minio(4, secret("accesskey"), secret("secretkey")), kafka(3)];
  const wiring = {
    ETCD_ENDPOINTS: [each("etcd", ["SELF", ":2379"])],
    MINIO_ADDRESS: [host("minio"), ":9000"],
    MINIO_ACCESS_KEY_ID: secret("accesskey"),
    MINIO_SECRET_ACCESS_KEY: secret("secretkey"),
    MQ_TYPE: "kafka",
    KAFKA_BROKER_LIST: [each("kafka", ["SELF", ":9092"])],
  };
  const processes = roles235.map((role) =>
    milvus(role, wiring, {
      count: role === "proxy" || role === "querynode" || role === "datanode" ? 2 : 1,
      logging: { maxSize: "100m", maxFile: 3 },
      requirements:
        role === "querynode"
          ? { cpu: { request: 100, limit: 1500 }, memory: { request: gibi / 4, limit: 2 * gibi } }
          : { cpu: {}, memory: {} },
      ...(role === "proxy" && {
        endpoints: [
          endpoint("client", 19530, "grpc"),
          endpoint("internal", 19529, "grpc"),
          endpoint("metrics", 9091, "http"),
        ],
      }),
    }),
  );
  const components = [...dependencies, ...processes];
  const names = components.map(({ name }) => name);
  return deployment({
    components,
    connections: roles235.flatMap((role) => [
      need(role, "etcd", "client"),
      need(role, "minio", "api"),
      need(role, "kafka", "broker"),
      ...(role.endsWith("coord")
        ? [need(role, "proxy", "internal"), need(role, "querynode", "internal")]
        : [need(role, "rootcoord", "internal")]),
      need("proxy", role, "internal"),
    ]),
    networks: [
      { name: "frontend", internal: false, members: ["proxy"] },
      { name: "backend", internal: true, mtuBytes: 9000, members: names },
    ],
    startDependencies: roles235.flatMap((role) => ready(role, "etcd", "minio", "kafka")),
    publications: [{ component: "proxy", endpoint: "client", port: 19530 }],
    secrets: [
      {
        name: "milvus-minio",
        purpose: "objects",
        keys: [
          {
            key: "accesskey",
            file: false,
            hint: "MinIO's user, 3 characters or more",
          },
          { key: "secretkey", file: false, hint: "MinIO's password, 8 or more" },
        ],
      },
    ],
    ...draft,
  });
}
