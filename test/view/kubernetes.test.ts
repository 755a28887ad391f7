import { expect, test } from "vitest";
import { manifests, read, resource, storesIn } from "./support.ts";

test("manifests: stores are found through Services, ConfigMaps and claims", async () => {
  expect(await storesIn(manifests)).toEqual([
    "etcd(1) shop claim:data-etcd:data",
    "local claim:vectors:data",
    "rocksmq by-dev claim:vectors:rdb_data",
  ]);
});

test.each([
  [
    "ConfigMap other",
    manifests.replace("configMap: { name: settings }", "configMap: { name: other }"),
  ],
  ["Secret all", manifests.replace(/env: .*/, "envFrom: [{ secretRef: { name: all } }]")],
])("manifests: without %s the stores are unknown", async (name, text) => {
  const [first] = await storesIn(text);
  expect(first).toMatch(new RegExp(`^unknown: ${name} `));
  expect(first).toMatchSnapshot();
});

const standalone = "USER-SUPPLIED VALUES:\ncluster: { enabled: no }\nminio: { mode: standalone }\n";

test.each([
  ["4.2.58", "rocksmq by-dev claim:shop-milvus:rdb_data"],
  ["5.0.19", "woodpecker by-dev"],
])("values: chart %s gives its own defaults", async (chart, queue) => {
  expect(await storesIn(standalone, { chart, place: { release: "shop" } })).toEqual([
    "etcd(3) by-dev claim:data-shop-etcd",
    "minio(1) milvus-bucket file claim:shop-minio",
    queue,
  ]);
});

test.each([
  ["", "<release>-minio"],
  ["---\n# milvusc:place release=a namespace=n chart=5.0.19\n", "a-minio"],
  [
    "# Start:  helm upgrade --install my-minio milvus/milvus --version 4.2.58 --namespace n\n",
    "my-minio",
  ],
])("values: after %j the claim is %s", async (comment, claim) => {
  expect((await storesIn(comment + standalone))[1]).toBe(
    `minio(1) milvus-bucket file claim:${claim}`,
  );
});

test("values: user.yaml wins over the chart, and a variable over both", async () => {
  const text = `${standalone}externalS3: { enabled: true, host: s3.example.com, port: 443, bucketName: a, rootPath: a }
extraConfigFiles: { user.yaml: "minio: { bucketName: b, rootPath: b }" }
standalone: { extraEnv: [{ name: MINIO_ROOTPATH, value: c }] }`;
  expect((await storesIn(text))[1]).toBe("s3 s3.example.com:443 b c");
});

test.each([
  "etcd: { endpoints: [a] }\nminio: { address: b }\npulsar: { port: 1 }\nqueryNode: { port: 2 }",
  "cluster: { enabled: true }\nimage: { tag: 7 }",
])("%j is not taken for values", async (text) => {
  expect(await read(text)).toEqual({ value: undefined, diagnostics: [] });
});

test("resource: the data is named after it, and Milvus has no claim by default", async () => {
  expect(await storesIn(resource("components: { image: milvusdb/milvus:v2.5.27 }"))).toEqual([
    "etcd(1) shop claim:data-shop-etcd",
    "minio(1) shop files claim:shop-minio",
    "rocksmq shop none",
  ]);
});

test("resource: `config` changes names, but no address", async () => {
  const spec =
    "mode: cluster, config: { etcd: { rootPath: r, endpoints: [x] } }, dependencies: { msgStreamType: kafka, etcd: { external: true, endpoints: [a:1, b:2] } }";
  expect(await storesIn(resource(spec))).toEqual([
    "etcd a:1 b:2 r",
    "minio(4) shop files claim:export-shop-minio",
    "kafka(3) shop claim:data-shop-kafka claim:data-shop-kafka-zookeeper",
  ]);
});

test.each([
  ["cluster: { enabled: false }", undefined, "standalone"],
  ["null", "5.0.19", "distributed"],
])("%j is taken for values with chart %s", async (text, chart, mode) => {
  expect((await read(text, { chart })).value).toMatchObject({ target: "helm", mode });
});

test("values of a parent chart take the chart's version from Chart.yaml", async () => {
  const files = {
    "values.yaml": "milvus: { queryNode: { replicas: 2 } }",
    "Chart.yaml": "dependencies: [{ name: milvus, version: 5.0.19 }]",
  };
  expect((await read(files)).value).toMatchObject({
    chart: { text: "5.0.19" },
    milvus: { text: "2.6.15" },
  });
});
