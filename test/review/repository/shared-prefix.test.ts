import { describe, expect, test } from "vitest";
import { linesWith } from "../lines.ts";
import { compose, diffOf, expectCases, release } from "./support.ts";

const on = (host, prefix = "shop") =>
  release(
    "",
    `cluster: {enabled: false}\nminio: {enabled: false}
externalS3: {enabled: true, host: ${host}, port: 443, useSSL: true, bucketName: vectors, rootPath: ${prefix}}\n`,
  );
const amazon = on("s3.eu-west-1.amazonaws.com");
const allow = '# milvusc: allow data-left-behind "it replaces prod"\n';
const allowed =
  "allow:\n  - {code: data-left-behind, paths: [staging/], reason: it replaces prod}\n";

describe("a copy of a release", () => {
  expectCases({ "prod/milvus.yaml": amazon }, [
    ["with the same prefix", { "staging/milvus.yaml": amazon }, "shared-data"],
    ["that comes first by name", { "dev/milvus.yaml": amazon }, "shared-data"],
    ["with another prefix", { "staging/milvus.yaml": amazon.replace("shop", "staging") }, "passes"],
    ["in another region", { "staging/milvus.yaml": amazon.replace("eu-", "us-") }, "passes"],
    ["with an allow", { "staging/milvus.yaml": allow + amazon }, "passes"],
    [
      "that the project file allows",
      { "staging/milvus.yaml": amazon, ".milvusc.yaml": allowed },
      "passes",
    ],
    ["whose original is deleted", { "prod/milvus.yaml": null, "eu/milvus.yaml": amazon }, "passes"],
  ]);
});

describe.each(["minio", "minio.storage", "minio.storage.svc.cluster.local", "10.0.0.7"])(
  "each Kubernetes cluster can have its own %s",
  (host) =>
    expectCases({ "prod/milvus.yaml": on(host) }, [
      ["a copy", { "staging/milvus.yaml": on(host) }, "passes"],
    ]),
);

test("a shared prefix is not offered the allow for copied data", async () => {
  const { text } = await diffOf({ "prod/milvus.yaml": amazon }, { "eu/milvus.yaml": amazon });
  expect(linesWith(/^ {4}.*bucket/, text)).toMatchSnapshot();
  expect(text).not.toContain("milvusc explain data-left-behind");
});

describe("a copy of a Compose file", () => {
  const file = compose
    .replace('MINIO_ADDRESS: "minio:9000"', 'MINIO_ADDRESS: "s3.example.com:443"')
    .replace(/ {2}minio:\n(?: {4}.*\n)+/, "");
  expectCases({ "prod/compose.yaml": file }, [
    [
      "for another project",
      { "eu/compose.yaml": file.replace("name: shop", "name: eu") },
      "shared-data",
    ],
    ["for the same project", { "gpu/compose.yaml": file }, "passes"],
  ]);
});

describe("two releases that shared before", () => {
  expectCases({ "prod/milvus.yaml": amazon, "eu/milvus.yaml": amazon }, [
    ["another edit", { "eu/milvus.yaml": ["10m", "5m"] }, "passes"],
  ]);
});
