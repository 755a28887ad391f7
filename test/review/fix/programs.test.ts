/** `--unsafe-fixes` mends in a program what it mends in YAML, under the same guards. */
import { expect, test } from "vitest";
import { programOf } from "../../../src/advice/rules/examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const withdrawn = "minio/minio:RELEASE.2023-03-20T20-16-18Z";
const fixAll = (text, files = {}) =>
  milvusc(["check", "--fix", "--unsafe-fixes"], { files: { "a.mvs": text, ...files } });

test.each([
  [`storage minio { image "${withdrawn}" }`, '"milvusdb/minio:RELEASE.2024-12-18'],
  [`storage minio { image "${withdrawn}" }; target operator { }`, '"pgsty/silo:'],
  ['storage minio { image "minio/minio:latest" }', '"pgsty/silo:'],
  ["milvus 2.4.4", "milvus 2.4.24"],
  ["milvus 2.5.4", "milvus 2.5.27"],
  ['attu { image "mirror.example.com/zilliz/attu:v2.4.12" }', "example.com/zilliz/attu:v2.6."],
  ["expose minio 9000", "expose minio 127.0.0.1:9000"],
  ["expose minio.console 0.0.0.0:9001", "127.0.0.1:9001"],
  ["expose standalone.metrics 9091", "127.0.0.1:9091"],
])("%s", async (body, result) => {
  const text = programOf(body);
  const safe = await milvusc(["check", "--fix"], { files: { "a.mvs": text } });
  expect(safe.files["a.mvs"]).toBe(text);

  const { files, errors } = await fixAll(text);
  expect(files["a.mvs"]).toContain(result);
  expect(linesWith(/^warning: /, errors)).toMatchSnapshot();
});

const application = `services:
  app:
    image: app:1
    environment: { S3_ENDPOINT: "host.docker.internal:9000" }
`;

test.each([
  [`storage minio { image "${withdrawn}@sha256:${"a".repeat(64)}" }`, {}],
  [`storage minio { image "${withdrawn}"; disk off }`, {}],
  [`storage woodpecker, minio(4) { sync on; heal on; image "${withdrawn}" }`, {}],
  ["expose minio 192.168.1.5:9000", {}],
  ["expose minio 9000; target k8s { }", {}],
  ['expose minio 9000; target compose { out "." }', { "compose.override.yaml": application }],
  [
    "expose etcd 2379",
    { "b.mvs": 'cluster b standalone < milvus 2.6.27; external etcd "db.example.com:2379" >' },
  ],
])("%s stays, with the reason", async (body, around) => {
  const text = programOf(body);
  const { files, errors } = await fixAll(text, around);
  expect(files["a.mvs"]).toBe(text);
  expect(linesWith("--fix ", errors)).toMatchSnapshot();
});

test("a finding that the project file accepts stays", async () => {
  const text = programOf("expose standalone.metrics 9091");
  const project = "allow:\n  - { code: exposed-metrics, reason: a lab }\n";
  expect(await fixAll(text, { ".milvusc.yaml": project })).toMatchObject({
    exit: 0,
    files: { "a.mvs": text },
  });
});
