/** Each withdrawn image is replaced, or named in the last lines. */
import { expect, test } from "vitest";
import { resource, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { siloClientImage, siloImage } from "../../../src/catalog/stores/withdrawn-images.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";

const main = "compose.yaml";
const fix = (files, ...words) => milvusc(["check", "--fix-yaml", ...words], { files });
const lastLines = ({ errors }) => errors.split(/withdrawn images? \w+ not replaced:\n/)[1];

const copied = "minio/minio:RELEASE.2024-12-18T13-15-44Z";
const copy = copied.replace("minio/", "milvusdb/");
const recent = "minio/minio:RELEASE.2025-04-22T22-12-26Z";
const uploads = (image, ...lines) => ({
  uploads: [`image: ${image}`, "command: server /data", "volumes: [./uploads:/data]", ...lines],
});
const client = (script) => ({ buckets: ["image: minio/mc", `entrypoint: sh -c '${script}'`] });
const kafka = (tag, ...lines) => ({
  events: [`image: bitnami/kafka:${tag}`, "volumes: [./events:/bitnami]", ...lines],
});

test.each([
  ["the application's MinIO", uploads(copied), copied, copy],
  ["a service of a profile", uploads(copied, "profiles: [extra]"), copied, copy],
  ["the application's Kafka", kafka("3.7"), "bitnami/kafka", "docker.io/bitnamilegacy/kafka"],
  ["a variable's default", { minio: `image: \${STORE:-${copied}}` }, copied, copy],
  ["a shared anchor", { minio: `image: &store ${copied}`, ...uploads("*store") }, copied, copy],
])("a copy is safe for %s", async (_, example, from, to) => {
  const ran = await fix({ [main]: yamlOf(example) });
  expect(ran.files[main], ran.errors).toBe(yamlOf(example).replace(from, to));
  expect(ran.errors).not.toMatch(/not replaced:|restart anything/);
});

test.each([
  [recent, { minio: `image: ${recent}` }, siloImage],
  ["quay.io/minio/minio", { minio: "image: quay.io/minio/minio" }, siloImage],
  ["minio/minio:latest", uploads("minio/minio:latest"), siloImage],
  ["minio/mc", client("mc alias set s http://minio:9000 a b; mc mb s/files"), siloClientImage],
])("%s needs --unsafe-fixes", async (image, example, successor) => {
  const files = { [main]: yamlOf(example), "compose.prod.yaml": "services: { etcd: { cpus: 2 } }" };
  const safe = await fix(files);
  expect(safe.files).toEqual(files);
  expect(lastLines(safe)).toMatch(new RegExp(`${image}: .*${successor}`));

  const unsafe = await fix(files, "--unsafe-fixes");
  expect(unsafe.files[main], unsafe.errors).toBe(files[main].replace(image, successor));
  expect(lastLines(unsafe)).toBeUndefined();
});

test.each([
  ["no public image", { minio: "image: minio/minio:RELEASE.2020-12-03T00-03-10Z" }],
  ["`silo`", uploads(recent, "command: sh -c 'mkdir /data/a && minio server /data'")],
  ["/root/.minio", uploads(recent, "volumes: [./u:/data, ./c:/root/.minio/certs]")],
  ['"uploads" has no volume', uploads(copied, "volumes: [./uploads:/other]")],
  ['whether "cache" keeps', { cache: "image: bitnami/redis:7.2" }],
  ["`mc alias set`", client("mc config host add s http://minio:9000 a b")],
  ["use ZooKeeper", kafka("latest", "KAFKA_CFG_ZOOKEEPER_CONNECT: keeper:2181")],
  ["`allow`", `# milvusc: allow unavailable-image "cached"\n${yamlOf(uploads(copied))}`],
])("the last lines say why an image is left: %s", async (reason, example) => {
  const files = { "milvus.yaml": yamlOf(example) };
  const ran = await fix(files, "milvus.yaml", "--unsafe-fixes");
  expect(ran.files).toEqual(files);
  expect(lastLines(ran), ran.errors).toContain(reason);
});

test("they name images in other files, but no comment, chart, mirror or excluded file", async () => {
  const files = {
    [main]: yamlOf({ minio: `image: ${copied}`, cache: "image: bitnami/redis:latest" }),
    "tools/Dockerfile": "# FROM minio/minio\nFROM minio/mc AS client\n",
    "other/compose.yaml": `services:\n  a: { image: example.com/${recent} }\n  b: { image: "${recent}" }\n`,
    "releases.yaml": "chart: bitnami/kafka\n",
    "vendor.yaml": `image: ${recent}\n`,
    ".milvusc.yaml": "exclude: [vendor.yaml]",
  };
  expect(lastLines(await fix(files, "--diff")).match(/\S+:\d+: \S+(?=:)/g)).toEqual([
    `other/compose.yaml:3: ${recent}`,
    "tools/Dockerfile:2: minio/mc",
  ]);
});

test.each([copied, "minio/minio:RELEASE.2023-03-20T20-16-18Z"])(
  "the successor of %s names the operators that it fits",
  async (image) => {
    const written = `image: { repository: ${image.replace(":", ", tag: ")} }`;
    const text = resource(`dependencies: { storage: { inCluster: { values: { ${written} } } } }`);
    expect(
      linesWith("1.3.10", (await fix({ "milvus.yaml": text }, "--unsafe-fixes")).errors),
    ).toMatchSnapshot();
  },
);

test("the images of a copied chart and its subcharts share one line", async () => {
  const values = "a:\n  repository: bitnami/kafka\nb:\n  repository: minio/mc\n";
  const files = { [main]: yamlOf({}) };
  for (const folder of ["chart", "chart/charts/kafka"]) {
    files[`${folder}/Chart.yaml`] = "apiVersion: v2\nname: copied\nversion: 1.0.0\n";
    files[`${folder}/values.yaml`] = values;
  }

  expect(lastLines(await fix(files))).toMatchSnapshot();
});
