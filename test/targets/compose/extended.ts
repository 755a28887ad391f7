/** A hand-written deployment with everything that the ones in deployments.ts do not have. */
import type { Deployment } from "../../../src/ir/schema.ts";
import { attu, component, data, each, endpoint, gibi, milvus } from "./components.ts";
import { deployment, need, ready } from "./deployments.ts";

/** Returns a deployment with jobs, external services, files, joined networks, aliases, data folders and variables. */
export function extended(draft: Partial<Deployment> = {}): Deployment {
  const wiring = {
    ETCD_ENDPOINTS: "etcd.infra:2379",
    MINIO_ADDRESS: "s3.example.com:443",
    MQ_TYPE: "pulsar",
    PULSAR_ADDRESS: ["pulsar://", each("pulsar-broker", ["SELF", ":6650"])],
    HTTP_PROXY: [
      { kind: "environment", variable: "OUR_PROXY", default: "http://p:3128/$1" } as const,
    ],
    NO_PROXY: [{ kind: "environment", variable: "OUR_EXCEPTIONS" } as const],
  };
  const process = { image: "milvusdb/milvus:v2.4.24" };
  const components = [
    component("pulsar-zookeeper", {
      image: "apachepulsar/pulsar:3.0.7",
      group: "pulsar",
      count: 3,
      user: { uid: 10000, gid: 0 },
      endpoints: [endpoint("client", 2181)],
      volumes: [data("/pulsar/data")],
    }),
    component("pulsar-broker", {
      image: "apachepulsar/pulsar:3.0.7",
      group: "pulsar",
      endpoints: [endpoint("broker", 6650), endpoint("admin", 8080, "http")],
    }),
    milvus("mixcoord", wiring, process),
    milvus("querynode", wiring, {
      ...process,
      volumes: [{ name: "cache", path: "/var/lib/milvus", sizeBytes: gibi, persistent: false }],
      requirements: { cpu: { limit: 8000 }, memory: { limit: 1_500_000_000 }, gpu: { count: 2 } },
      spread: "zone",
    }),
    milvus("proxy", wiring, {
      ...process,
      count: 2,
      aliases: ["milvus-proxy"],
      endpoints: [
        endpoint("client", 19530, "grpc"),
        endpoint("internal", 19529, "grpc"),
        endpoint("metrics", 9091, "http"),
      ],
      secretFiles: [{ secret: "milvus-tls", key: "certificate", path: "/milvus/tls/server.pem" }],
    }),
    attu(),
  ];
  const inside = components.map(({ name }) => name);
  return deployment({
    name: "shared",
    file: "shared.mvs",
    milvusVersion: "2.4.24",
    components,
    jobs: [
      {
        name: "pulsar-init",
        component: "pulsar-broker",
        command: ["bin/pulsar", "initialize-cluster-metadata", "--cluster", "shared"],
        variables: [],
        done: ["true"],
      },
    ],
    externals: [{ name: "s3", addresses: [{ host: "s3.example.com", port: 443 }], tls: true }],
    connections: [
      ...["mixcoord", "querynode", "proxy"].flatMap((one) => [
        need(one, "s3"),
        need(one, "pulsar-broker", "broker"),
        need(one, "mixcoord", "internal"),
      ]),
      need("mixcoord", "proxy", "internal"),
      need("proxy", "querynode", "internal"),
      need("attu", "proxy", "client"),
    ],
    networks: [
      { name: "frontend", internal: false, members: ["proxy", "attu", "mixcoord"] },
      { name: "backend", internal: true, members: inside.filter((name) => name !== "attu") },
    ],
    startDependencies: [
      ...ready("pulsar-init", "pulsar-zookeeper"),
      { component: "pulsar-broker", for: "pulsar-init", until: "completed" },
      ...["mixcoord", "querynode", "proxy"].flatMap((one) => ready(one, "pulsar-broker")),
    ],
    publications: [
      { component: "proxy", endpoint: "client", port: 443 },
      {
        component: "attu",
        endpoint: "web",
        port: 3000,
        address: "::1",
      },
    ],
    secrets: [
      {
        name: "milvus-tls",
        purpose: "TLS",
        keys: [{ key: "tls.crt", file: true, hint: "the server's certificate" }],
      },
    ],
    configuration: {
      file: "/milvus/configs/user.yaml",
      settings: [
        { key: "common.security.authorizationEnabled", value: true },
        { key: "common.security.defaultRootPassword", value: "pa$$w0rd: #1" },
        { key: "quotaAndLimits.dml.insertRate.max", value: 8.5 },
        { key: "trace.sampleFraction", value: "1e3" },
      ],
    },
    allowances: [{ code: "default-credentials", component: "minio", reason: "a demonstration" }],
    targets: {
      compose: [
        {
          name: "project",
          arguments: { name: { kind: "environment", variable: "PROJECT", default: "shared" } },
          settings: [],
        },
        { name: "data", arguments: { component: "all", place: "./volumes" }, settings: [] },
        {
          name: "data",
          arguments: { component: ["pulsar-zookeeper", "pulsar-broker"], place: "old-data" },
          settings: [],
        },
        {
          name: "join",
          arguments: { network: "apps" },
          settings: [{ name: "members", arguments: { members: ["proxy"] }, settings: [] }],
        },
        { name: "restart", arguments: { choice: "always" }, settings: [] },
      ],
    },
    ...draft,
  });
}
