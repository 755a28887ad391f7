/** What `diff` says about Helm values without Helm. The oracle charts/restarts compares such answers with the chart. */
import { expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { diff } from "../../../src/index.ts";
import { merged } from "../../oracles/charts/render.ts";
import { askDiff } from "../../oracles/charts/restarts.ts";

const roles = ["datanode", "mixcoord", "proxy", "querynode", "streamingnode"];

function values(text: string, chart = "5.0.19"): string {
  const all = merged({ image: { all: { tag: "v2.6.15" } } }, parse(`{ ${text} }`));
  return `# milvusc:place release=shop namespace=a chart=${chart}\n${stringify(all)}`;
}

async function changesBetween(...texts: string[]) {
  const [before, after] = texts.map((text) => [{ name: "values.yaml", text }]);
  return (await diff(before, after)).differences[0].changes;
}

const pulsar = (part: string, text: string): string => `pulsarv3: { ${part}: { ${text} } }`;
const larger = "resources: { requests: { memory: 6Gi } }";

test.each([
  ["", "minio: { rootPath: prod }", "data", roles],
  ["", "global: { imageRegistry: registry.example.com }", "restart", ["etcd"]],
  ["", "global: { storageClass: fast }", "refused", []],
  ["", "etcd: { podManagementPolicy: OrderedReady }", "refused", []],
  ["", "etcd: { persistence: { size: 10240Mi } }", "nothing", []],
  ["", "externalS3: { host: s3.example.com }", "nothing", []],
  ["", "novel: 1, x-shared: { pool: a }", "nothing", []],
  ["", "log: { level: info }", "nothing", []],
  ["", "minio: { resources: null }", "restart", ["minio"]],
  ["", 'proxy: { nodeSelector: { spot: "" } }', "restart", ["proxy"]],
  ["", "proxy: { affinity: { nodeAffinity: {} } }", "restart", ["proxy"]],
  ["", "proxy: { nodeSelector: {}, tolerations: [] }", "nothing", []],
  ["", "etcd: { extraEnvVars: [] }", "restart", ["etcd"]],
  [
    "proxy: { nodeSelector: { pool: edge } }",
    "proxy: { nodeSelector: { pool: edge } }, nodeSelector: { pool: milvus }",
    "outage",
    roles.filter((role) => role !== "proxy"),
  ],
  ["", pulsar("broker", "configData: { maxMessageSize: '9' }"), "outage", roles],
  ["", pulsar("broker", "configData: { numIOThreads: '9' }"), "restart", []],
  ["", pulsar("broker", "replicaCount: 3"), "restart", []],
  ["", pulsar("broker", larger), "restart", ["pulsar-broker"]],
  [
    pulsar("broker", "replicaCount: 1"),
    pulsar("broker", `replicaCount: 1, ${larger}`),
    "outage",
    ["pulsar-broker"],
  ],
  ...[
    ["bookkeeper", "pulsar-bookie"],
    ["zookeeper", "pulsar-zookeeper"],
  ].flatMap(([part, name]) =>
    [2, 3].map((count) => [
      pulsar(part, `replicaCount: ${count}`),
      pulsar(part, `replicaCount: ${count}, ${larger}`),
      count < 3 ? "outage" : "restart",
      [name],
    ]),
  ),
  ["", pulsar("autorecovery", larger), "restart", ["pulsar-recovery"]],
  ["", pulsar("components", "proxy: false"), "outage", []],
  [
    "kafka: { enabled: true, zookeeper: { replicaCount: 1 } }",
    `kafka: { enabled: true, zookeeper: { replicaCount: 1, ${larger} } }`,
    "outage",
    ["zookeeper"],
  ],
])("{ %s } becomes { %s }", async (before, after, rank, restarted) => {
  expect(await askDiff([values(before), values(after)])).toEqual({ rank, restarted });
});

test.each([
  ["5.0.16", "5.0.17", "", []],
  ["5.0.16", "5.0.17", "replicaResourceGroups: []", []],
  ["5.0.9", "5.0.10", "", ["etcd"]],
  ["5.0.9", "5.0.10", "etcd: { image: { tag: 3.5.18-r1 } }", []],
  ["5.0.8", "5.0.7", "", roles],
])("chart %s becomes %s with { %s }", async (from, to, text, restarted) => {
  expect((await askDiff([values(text, from), values(text, to)])).restarted).toEqual(restarted);
});

test("an unknown chart or key is reported once", async () => {
  const step = await changesBetween(values("", "5.0.38"), values("novelty: 1", "5.0.99"));
  expect(step).toMatchObject([{ code: "changed-chart", rank: "outage" }]);

  const keys = await changesBetween(values("", "5.0.99"), values("one: 1, two: 2", "5.0.99"));
  expect(keys).toMatchObject([{ code: "unknown-effect", rank: "outage", object: "one, two" }]);
});

test.each([
  [1, "outage"],
  [2, "restart"],
])("replacing the operator's %i Pulsar brokers is ranked %s", async (count, rank) => {
  const resource = (more: string): string => `apiVersion: milvus.io/v1beta1
kind: Milvus
metadata: { name: shop }
spec:
  mode: cluster
  components: { image: milvusdb/milvus:v2.6.15 }
  dependencies: { pulsar: { inCluster: { values: { broker: { replicaCount: ${count}, ${more} } } } } }`;

  const changes = await changesBetween(resource(""), resource(larger));
  expect(changes).toMatchObject([{ object: "pulsar.broker", rank }]);
});

test("a chart version that moves into a variable invents no other defaults", async () => {
  const release = (version: string): string => `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: { name: milvus, namespace: milvus }
spec:
  chart: { spec: { chart: milvus, version: "${version}", sourceRef: { kind: HelmRepository, name: milvus } } }
  values: { image: { all: { tag: v2.3.5 } } }`;

  const changes = await changesBetween(release("4.1.13"), release("$CHART"));
  expect(changes).toMatchObject([{ code: "changed-chart" }]);
});

test("more memory for the query nodes of a cluster file restarts only them on Helm", async () => {
  const [before, after] = ["8Gi", "32Gi"].map((memory) => [
    {
      name: "a.mvs",
      text: `cluster a distributed < milvus 2.6.27; querynode x2 { memory ${memory} } >`,
    },
  ]);
  const [{ changes }] = (await diff(before, after, { targets: ["helm"] })).differences;
  expect(changes.filter(({ rank }) => rank !== "restart")).toEqual([]);
  expect(changes.filter(({ code }) => code === "rolling-restart")).toMatchObject([
    { object: "queryNode" },
  ]);
});
