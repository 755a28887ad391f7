import { expect, test } from "vitest";
import { resource } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";

test.each([
  ["minio", true],
  ["minio.shop", true],
  ["minio.shop.svc.cluster.local", true],
  ["minio.storage.svc", false],
  ["minio.shop.example.com", false],
])(
  "the host %s is a Service whose variables reach the namespace shop: %s",
  async (host, isLinked) => {
    const text = resource(
      `dependencies: { storage: { external: true, endpoint: "${host}:9000" } }`,
    );
    const files = { "milvus.yaml": text.replace("name: search", "$&, namespace: shop") };

    const { output, errors } = await milvusc(["check", "milvus.yaml"], { files });
    expect((output + errors).includes("service-link-conflict")).toBe(isLinked);
  },
);
