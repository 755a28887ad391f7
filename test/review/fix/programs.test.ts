/** `--unsafe-fixes` mends in a program what it mends in YAML, under the same guards. */
import { expect, test } from "vitest";
import { programOf } from "../../../src/compiler/rules/examples.ts";
import { milvusc } from "../../support/command-line.ts";

const withdrawn = "minio/minio:RELEASE.2023-03-20T20-16-18Z";
const fixAll = (text, files = {}) =>
  milvusc(["check", "--fix", "--unsafe-fixes"], { files: { "a.mvs": text, ...files } });

test.each([
  [`storage minio { image "${withdrawn}" }`, '"milvusdb/minio:RELEASE.2024-12-18', "backup"],
  [`storage minio { image "${withdrawn}" }; target operator { }`, '"pgsty/silo:', "backup"],
  ['storage minio { image "minio/minio:latest" }', '"pgsty/silo:', "may refuse a disk"],
  ["milvus 2.4.4", "milvus 2.4.24", "backup"],
  ["milvus 2.5.4", "milvus 2.5.27", "backup"],
  [
    'attu { image "mirror.example.com/zilliz/attu:v2.4.12" }',
    "example.com/zilliz/attu:v2.6.",
    "Attu",
  ],
  ["expose minio 9000", "expose minio 127.0.0.1:9000", "close ports"],
  ["expose minio.console 0.0.0.0:9001", "127.0.0.1:9001", "close ports"],
  ["expose standalone.metrics 9091", "127.0.0.1:9091", "close ports"],
])("%s", async (body, result, warning) => {
  const text = programOf(body);
  const safe = await milvusc(["check", "--fix"], { files: { "a.mvs": text } });
  expect(safe.files["a.mvs"]).toBe(text);

  const { files, errors } = await fixAll(text);
  expect(files["a.mvs"]).toContain(result);
  expect(errors).toMatch(new RegExp(`^warning: .*${warning}`, "m"));
});

const application = `services:
  app:
    image: app:1
    environment: { S3_ENDPOINT: "host.docker.internal:9000" }
`;

test.each([
  [`storage minio { image "${withdrawn}@sha256:${"a".repeat(64)}" }`, "digest", {}],
  [`storage minio { image "${withdrawn}"; disk off }`, "no volume", {}],
  [
    `storage woodpecker, minio(4) { sync on; heal on; image "${withdrawn}" }`,
    "Woodpecker's log",
    {},
  ],
  ["expose minio 192.168.1.5:9000", "on purpose", {}],
  ["expose minio 9000; target k8s { }", "inside Kubernetes", {}],
  [
    'expose minio 9000; target compose { out "." }',
    'S3_ENDPOINT in "app"',
    { "compose.override.yaml": application },
  ],
  [
    "expose etcd 2379",
    'cluster "b"',
    { "b.mvs": 'cluster b standalone < milvus 2.6.27; external etcd "db.example.com:2379" >' },
  ],
])("%s stays: %s", async (body, reason, around) => {
  const text = programOf(body);
  const { files, errors } = await fixAll(text, around);
  expect(files["a.mvs"]).toBe(text);
  expect(errors).toMatch(new RegExp(`--fix skips this because .*${reason}`));
});

test("a finding that the project file accepts stays", async () => {
  const text = programOf("expose standalone.metrics 9091");
  const project = "allow:\n  - { code: exposed-metrics, reason: a lab }\n";
  expect(await fixAll(text, { ".milvusc.yaml": project })).toMatchObject({
    exit: 0,
    files: { "a.mvs": text },
  });
});
