/** The defaults that milvusc corrects: where they apply, and what replaces them. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { program, targets } from "../operate/apply/world.ts";
import { milvusc } from "../support/command-line.ts";

const key = "woodpecker.logstore.segmentSyncPolicy.maxInterval";
const interval = "WOODPECKER_LOGSTORE_SEGMENTSYNCPOLICY_MAXINTERVAL";
const timeout = "STREAMING_WALBALANCER_OPERATIONTIMEOUT";
const metadata = "AWS_EC2_METADATA_DISABLED";
const checksums = "AWS_REQUEST_CHECKSUM_CALCULATION";
const reset = "kafka.consumer.auto.offset.reset";

const ownFile = "woodpecker: { logstore: { segmentSyncPolicy: { maxInterval: 200ms } } }";
const s3 = (host, settings = "credentials secret s3") =>
  `external s3 "${host}:443" { bucket all; ${settings} }`;

async function build(text) {
  const ran = await milvusc(["build", "cluster.mvs"], {
    files: { "cluster.mvs": text, "own.yaml": ownFile },
  });
  expect(ran.exit, ran.errors).toBe(0);

  const emitted = Object.entries(ran.files).filter(([path]) => path.startsWith("deploy/"));
  return { ...ran, text: emitted.map(([, content]) => content).join("\n") };
}

test.each([
  ["2.6.11", "", [interval, timeout, metadata]],
  ["2.6.2", "", [timeout, metadata]],
  ["2.6.3", "", [interval, timeout, metadata]],
  ["2.6.4", "storage kafka", [timeout, metadata, reset]],
  ["2.6.5", "storage kafka", [timeout, metadata]],
  ["3.0.6", `${s3("s3.example.com")}; config { minio.ssl.useCRC32C true }`, [metadata]],
  ["2.6.12", "", [interval, metadata]],
  ["2.5.27", "", [metadata]],
  ["3.0.6", "storage woodpecker, seaweedfs", [interval, metadata]],
  ["2.6.27", "storage woodpecker, minio(4) { sync on; heal on }", [metadata]],
  ["2.6.27", "storage kafka", [metadata]],
  ["2.6.27", "storage woodpecker, local", []],
  ["2.6.27", `config { ${key} 200ms }`, [metadata]],
  ["2.6.27", 'config file "own.yaml"', [metadata]],
  ["2.6.27", `roles { variables { MILVUS_CONF_${interval} 90ms } }`, [metadata]],
  ["2.6.27", s3("s3.example.com"), [metadata]],
  ["3.0.6", s3("s3.example.com"), [metadata, checksums]],
  ["3.0.6", s3("s3.eu-west-1.amazonaws.com"), [metadata]],
  ["3.0.6", s3("oss-cn-hangzhou.aliyuncs.com"), [metadata]],
  ["3.0.6", s3("s3.eu-west-1.amazonaws.com", ""), []],
  ["3.0.6", s3("s3.amazonaws.com"), []],
])("Milvus %s with `%s` gets %j", async (version, statements, expected) => {
  const { files } = await build(program("compose", statements, { version }));
  const { environment } = parse(files["deploy/compose.yaml"], { merge: true }).services.standalone;

  expect(
    [interval, timeout, metadata, checksums, reset].filter((name) => name in environment),
  ).toEqual(expected);
});

test.each([
  ["2.6.11", "woodpecker, minio", "30m"],
  ["2.6.11", "kafka, minio(4) { sync on; heal on }", "30m"],
  ["2.6.11", "woodpecker, minio(4) { sync on; heal on }", "2m"],
  ["2.6.15", "woodpecker, minio(4) { sync on; heal on }", "2m"],
  ["2.6.16", "woodpecker, minio(4) { sync on; heal on }", undefined],
])("Milvus %s with %s gives a channel %s to open", async (version, stores, expected) => {
  const { files } = await build(program("compose", `storage ${stores}`, { version }));
  const { standalone } = parse(files["deploy/compose.yaml"], { merge: true }).services;

  expect(standalone.environment[timeout]).toBe(expected);
});

test.each([
  ["2.6.22", "", true],
  ["2.6.11", "storage woodpecker, local", true],
  ["2.6.11", s3("s3.example.com"), true],
  ["2.5.27", "storage kafka", true],
  ["3.0.0", "storage pulsar", true],
  ["2.5.13", "storage rocksmq", true],
  ["2.5.14", "storage rocksmq", false],
  ["2.6.11", "storage rocksmq", false],
  ["2.6.23", "", false],
  ["3.0.1", "", false],
  ["2.2.16", "", false],
  ["2.5.27", "storage natsmq", false],
  ["2.6.11", "storage woodpecker, minio(4) { sync on; heal on }", false],
  ["2.6.11", "config { common.gracefulStopTimeout 20 }", false],
  ["2.6.11", 'config { profile.pprof.path "/var/lib/milvus" }', false],
])("a standalone %s with `%s` gives up its handover: %s", async (version, statements, givesUp) => {
  const { files } = await build(program("compose", statements, { version }));
  const { standalone } = parse(files["deploy/compose.yaml"], { merge: true }).services;

  expect(standalone.environment.QUERYNODE_GRACEFULSTOPTIMEOUT).toBe(givesUp ? "2" : undefined);
  expect(standalone.stop_grace_period).toBe("30s");
});

test.each(targets)("%s: a query node that can have a successor waits for it", async (target) => {
  const text = `cluster a distributed < milvus 2.6.11; target ${target} { out "deploy" } >`;
  expect((await build(text)).text).not.toMatch(/gracefulStopTimeout/i);
});

test.each(["helm", "operator"])("%s: `defaults chart` has none", async (target) => {
  for (const [version, statements] of [
    ["2.6.11", ""],
    ["3.0.6", s3("s3.example.com")],
  ]) {
    const { text } = await build(program(target, statements, { version, block: "defaults chart" }));
    expect(text).not.toMatch(/maxInterval|operationTimeout|AWS_|queryNode.\s*gracefulStop/i);
  }
});

test.each([
  ["helm", `set "extraConfigFiles[user.yaml]" lines "${ownFile}"`],
  ["helm", `set standalone.extraEnv "[{ name: ${interval}, value: 200ms }]"`],
  ["operator", `set spec.config.${key} "200ms"`],
  ["operator", `set spec.components.env "[{ name: ${interval}, value: 200ms }]"`],
])("%s: `%s` wins", async (target, block) => {
  const { text } = await build(program(target, "", { block }));
  expect(text.match(/\b\d+ms\b/g)).toEqual(["200ms"]);
});

test("the operator, which never removes a variable, can lose each default that would do harm", async () => {
  const { text } = await build(program("operator"));
  expect(text).toMatch(/maxInterval: "?30ms/);
  expect(text).not.toContain(interval);

  const withIdentity = await build(program("operator", s3("s3.eu-west-1.amazonaws.com", "")));
  expect(withIdentity.text).toMatch(new RegExp(`${metadata}\\s+valueFrom`));
});

test.each([
  [`${interval}: 200ms`, /maxInterval "?200ms/],
  [`${interval}: 50ms`, /maxInterval "?50ms/],
  [`${metadata}: "false"`, /METADATA_DISABLED "?false/],
])("import keeps %s", async (variable, statement) => {
  const text = `services:
  etcd: { image: "quay.io/coreos/etcd:v3.5.25", command: etcd --data-dir /etcd, volumes: [./etcd:/etcd] }
  minio: { image: "minio/minio:RELEASE.2024-12-18T13-15-44Z", command: server /data, volumes: [./minio:/data] }
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    volumes: [./milvus:/var/lib/milvus]
    environment: { ETCD_ENDPOINTS: "etcd:2379", MINIO_ADDRESS: "minio:9000", MQ_TYPE: woodpecker, ${variable} }
`;
  const { output, errors } = await milvusc(["import", "compose.yaml"], {
    files: { "compose.yaml": text },
  });
  expect(output, errors).toMatch(statement);
});
