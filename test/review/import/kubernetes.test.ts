/** `import` of Helm values and of the operator's resource. */
import { expect, test } from "vitest";
import { diff, importDeployment } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { helmValues, resource } from "./files.ts";
import { expectRendered, imported, installed, obstaclesIn, refused } from "./support.ts";

test.each([
  ["helm", helmValues["the chart's cluster with Pulsar"][1]],
  ["operator", resource({ dependencies: { etcd: { inCluster: { pvcDeletion: true } } } })],
])("program and report for %s", async (target, text) => {
  const place = { release: "search", namespace: "shop", chart: "4.2.58" };
  const { program, report } = await importDeployment([{ name: "old.yaml", text }], place);
  expectRendered(target, `${program}\n${report}`);
});

test.each([
  [
    "the chart's cluster with Pulsar",
    ["journal 100Gi", "ledgers 200Gi", "zookeeper 20Gi", "namespace shop"],
  ],
  [
    "the chart's standalone",
    ["minio(4)", "disk 500Gi", "minio.bucketName milvus-bucket", "minio.rootPath file"],
  ],
  ["Pulsar 2", ["zookeepers 1", "pulsar:2."]],
  ["Kafka", ["kafka(3)", "disk 300Gi"]],
  [
    "own names, classes and claims",
    ["name-override vectors", "existing standalone kept", "storage-class etcd fast"],
  ],
  ["an external object store", ['external s3 "s3.example.com:443"', "credentials given"]],
] as const)("values pin what is installed: %s", async (name, statements) => {
  const [chart, text] = helmValues[name];
  const { program, report } = await imported({ "values.yaml": text }, ...installed(chart));
  for (const words of statements) expect(program).toContain(words);
  expect(program + report).not.toContain("hunter");
});

test("release, namespace, chart and version are never assumed", async () => {
  const values = { "values.yaml": helmValues.Kafka[1] };
  expect(await refused(values)).toContain("--release NAME --namespace NAME --chart VERSION");
  const bare =
    "{apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: {name: a}, spec: {mode: cluster}}";
  expect(await refused({ "milvus.yaml": bare })).toMatch(/--namespace NAME.*--milvus VERSION/s);
});

test("manifests are only checked", async () => {
  const files = { "a.mvs": "cluster a standalone < milvus 2.6.27 >" };
  const { output } = await milvusc(["build", "a.mvs", "--target", "k8s"], { files });
  expect(
    obstaclesIn(await refused({ "all.yaml": output })).replace(/:\d+:/, ":"),
  ).toMatchSnapshot();
});

test("other objects in the file are left to the user", async () => {
  const text = `{ apiVersion: v1, kind: Namespace, metadata: { name: shop } }\n---\n${resource({})}`;
  const { report } = await imported({ "m.yaml": text }, "--namespace", "shop");
  expect(linesWith("Namespace shop", report)).toMatchSnapshot();
});

test("empty input is not taken for the chart's defaults", async () => {
  expect(
    obstaclesIn(await refused({ "values.yaml": "\n" }, ...installed("5.0.19"))),
  ).toMatchSnapshot();
  const none = { "values.yaml": "USER-SUPPLIED VALUES:\nnull\n" };
  expect((await imported(none, ...installed("5.0.19"))).program).toContain("pulsar(3)");
});

test("--chart does not make Milvus of another chart's values", async () => {
  const text = Array.from({ length: 20 }, (_, index) => `option${index}: 1\n`).join("");
  expect(
    obstaclesIn(await refused({ "values.yaml": text }, ...installed("5.0.19"))),
  ).toMatchSnapshot();
});

test.each(["2.2.0", "2.2.16"])("the tenant of an external Pulsar is kept: %s", async (version) => {
  const text = `image: {all: {tag: v${version}}}
pulsar: {enabled: false}
externalPulsar: {enabled: true, host: pulsar.example.com, port: 6650, tenant: shop}`;
  const { program } = await imported({ "values.yaml": text }, ...installed("4.0.34"));
  expect(program).toContain('external pulsar "pulsar.example.com:6650" { tenant shop }');
});

test("a mode for which the chart runs no MinIO is refused", async () => {
  const files = { "values.yaml": "cluster: {enabled: true}\nminio: {mode: Standalone}" };
  expect(
    linesWith("values.yaml:2: minio.mode", await refused(files, ...installed("5.0.19"))),
  ).toMatchSnapshot();
});

test("metadata in MySQL is refused, if the chart still has MySQL", async () => {
  const files = { "values.yaml": "cluster: {enabled: true}\nmysql: {enabled: true}" };
  expect(linesWith("MySQL", await refused(files, ...installed("4.0.34")))).toMatchSnapshot();
  await imported(files, ...installed("4.1.36"));
});

test.each([
  "shared.infra:2379",
  "search-etcd.other:2379",
  "search-etcd-0.search-etcd-headless.other.svc.cluster.local:2379",
  "search-etcd2:2379",
])("the operator's Milvus dials a written etcd without `external`: %s", async (address) => {
  const files = { "m.yaml": resource({ dependencies: { etcd: { endpoints: [address] } } }) };
  expect((await imported(files)).program).toContain(`external etcd "${address}"`);
  const [before, after] = [files["m.yaml"], resource()].map((text) => [{ name: "m.yaml", text }]);
  expect((await diff(before, after)).differences.map(({ rank }) => rank)).toContain("data");
});

test.each([
  "search-etcd:2379",
  "http://search-etcd.shop:2379",
  "search-etcd-0.search-etcd-headless.shop.svc.cluster.local:2379",
])("the address of the operator's own etcd is no external one: %s", async (address) => {
  const files = { "m.yaml": resource({ dependencies: { etcd: { endpoints: [address] } } }) };
  expect((await imported(files)).program).toContain("storage etcd(3)");
});

test.each(["milvus.yaml", "user.yaml"])("a resource that mounts its own %s", async (subPath) => {
  const components = {
    volumes: [{ name: "own", configMap: { name: "own" } }],
    volumeMounts: [{ name: "own", mountPath: `/milvus/configs/${subPath}`, subPath }],
  };
  expect(obstaclesIn(await refused({ "m.yaml": resource({ components }) }))).toMatchSnapshot();
});

test("a default.yaml in the values replaces the chart's addresses", async () => {
  const files = { "values.yaml": 'extraConfigFiles: { default.yaml: "minio: { bucketName: x }" }' };
  expect(await refused(files, ...installed("5.0.19"))).toContain("localhost:2379");
});

test("a resource that Kubernetes refuses for its mode is not imported", async () => {
  const report = await refused({ "m.yaml": resource({ mode: "distributed" }) });
  expect(obstaclesIn(report)).toMatchSnapshot();
});
