/** A report shows the line, the key and the values that the user edited, and raises no alarm about other things. */
import { expect, test } from "vitest";
import { compose, diffOf, type Edits, type Files, values } from "../repository/support.ts";

async function changesOf(files: Files, edits: Edits) {
  return (await diffOf(files, edits)).changes;
}

const manifest = (name: string, container: string, volumes = ""): string => `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  template:
    metadata: {labels: {app: ${name}}}
    spec: {containers: [{name: ${name}, ${container}}], volumes: [${volumes}]}
`;
const milvus = 'image: "milvusdb/milvus:v2.6.27", args: [milvus, run, standalone]';

test("a shared Helm value is shown at its line, with its section and a written default", async () => {
  const files = { "values.yaml": `${values}log:\n  level: info\n` };
  expect(await changesOf(files, { "values.yaml": ["info", "warn"] })).toMatchObject([
    { message: expect.stringContaining("(log.level info -> warn)"), range: { start: { line: 7 } } },
  ]);
});

test("a mounted user.yaml is compared key by key, also beside another edit", async () => {
  const mount = '/var/lib/milvus", "./user.yaml:/milvus/configs/user.yaml"';
  const files = {
    "compose.yaml": compose.replace('/var/lib/milvus"', mount),
    "user.yaml": "log:\n  level: info\nplugin:\n  code: canary-one\n",
  };
  const edit = { "user.yaml": "log:\n  level: warn\nplugin:\n  code: canary-two\n" };
  const change = {
    code: "updated-in-place",
    message: expect.stringContaining("(log.level info -> warn, plugin.code changed)"),
    file: "new/user.yaml",
    range: { start: { line: 2 } },
  };

  expect(await changesOf(files, edit)).toMatchObject([change]);
  expect(await changesOf(files, { ...edit, "compose.yaml": ["8g", "16g"] })).toMatchObject([
    { code: "replaced-together" },
    change,
  ]);
});

test.each([
  [
    "user.yaml: 'log: {level: info}'",
    "volumeMounts: [{name: own, mountPath: /milvus/configs/user.yaml, subPath: user.yaml}]",
  ],
  ["LOG_LEVEL: info", "envFrom: [{configMapRef: {name: own}}]"],
])("a ConfigMap with %s is compared key by key", async (data, use) => {
  const settings = `{apiVersion: v1, kind: ConfigMap, metadata: {name: own}, data: {${data}}}\n`;
  const text =
    settings + manifest("milvus", `${milvus}, ${use}`, "{name: own, configMap: {name: own}}");
  expect(await changesOf({ "a.yaml": text }, { "a.yaml": ["info", "warn"] })).toMatchObject([
    { object: "ConfigMap own", message: expect.stringContaining("(log.level info -> warn)") },
  ]);
});

test("only a node port that leads to Milvus is an address of Milvus", async () => {
  const service = (name: string, port: number, nodePort: number): string =>
    `---\n{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: ` +
    `{type: NodePort, selector: {app: ${name}}, ports: [{port: ${port}, nodePort: ${nodePort}}]}}\n`;
  const text = [
    manifest("milvus", milvus) + service("milvus", 19530, 30001),
    manifest("proxy", "image: envoy") + service("proxy", 19530, 30002),
    manifest("web", "image: web") + service("web", 80, 30003),
  ].join("");
  const rankOf = async (port: string) =>
    (await changesOf({ "a.yaml": text }, { "a.yaml": [port, "30009"] }))[0].rank;

  expect(await rankOf("30001")).toBe("outage");
  expect(await rankOf("30002")).toBe("outage");
  expect(await rankOf("30003")).toBe("restart");
});

test.each([
  ["s3.eu-west-1.amazonaws.com", 0],
  ["s3.cn-north-1.amazonaws.com.cn", 1],
  ["s3.example.com", 1],
])("the global endpoint of Amazon S3 becomes %s", async (host, exit) => {
  const external =
    "{enabled: false}\nexternalS3: {enabled: true, host: s3.amazonaws.com, port: 443, bucketName: a}";
  const files = { "values.yaml": values.replace("{mode: standalone}", external) };
  expect(await diffOf(files, { "values.yaml": ["s3.amazonaws.com", host] })).toMatchObject({
    exit,
  });
});

test("two clusters may use one etcd and one MinIO service, but not one folder each for themselves", async () => {
  const warningsWith = async (folder: string): Promise<string[]> => {
    const second =
      "  second:\n    image: milvusdb/milvus:v2.6.27\n    command: [milvus, run, standalone]\n" +
      '    environment: {ETCD_ENDPOINTS: "etcd:2379", ETCD_ROOTPATH: b, MINIO_ADDRESS: "minio:9000", MINIO_BUCKETNAME: b}\n' +
      `    volumes: ["./${folder}:/var/lib/milvus"]\n`;
    const { json } = await diffOf({ "compose.yaml": compose + second }, {});
    return JSON.parse(json).differences.flatMap(({ warnings }) => warnings);
  };
  expect(await warningsWith("second")).toEqual([]);
  expect(await warningsWith("milvus")).toHaveLength(1);
});

test("an unchanged resource without a `spec` drops no section", async () => {
  const files = { "a.yaml": "{apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: {name: a}}" };
  expect(await changesOf(files, {})).toEqual([]);
});
