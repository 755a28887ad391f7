/** Hardening follows the image that runs. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { milvusc } from "../../support/command-line.ts";

const digest = `@sha256:${"a".repeat(64)}`;
const minio = "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z";

test.each([
  ["storage minio", minio, true],
  ["storage minio", minio + digest, true],
  ["storage minio", "mirror.example.com/minio/minio:RELEASE.2023-03-20T20-16-18Z", true],
  ["storage minio", "mirror.example.com/bitnami/minio:2024.12.18", false],
  ["storage minio { variables { MINIO_USERNAME store } }, minio", minio, false],
  ["storage rocksmq, minio(4)", minio, true],
  ["storage woodpecker, minio { sync on; heal on }, minio(4)", minio, false],
  ["storage etcd", "quay.io/coreos/etcd:v3.5.35", true],
  ["storage etcd", `mirror.example.com:5000/quay/coreos/etcd:v3.5.25${digest}`, true],
  ["storage etcd", "quay.io/coreos/etcd:v3.5.25-ours", false],
  ["storage kafka", "apache/kafka:3.9.2", true],
  ["storage seaweedfs", "docker.io/chrislusf/seaweedfs:4.44", true],
  ["storage seaweedfs", "not-chrislusf/seaweedfs:4.44", false],
  ["standalone", "mirror.example.com/milvusdb/milvus:v2.6.27", true],
])("%s with %s: %s", async (statement, image, isHardened) => {
  const text = `cluster a standalone < milvus 2.6.27; ${statement} { image "${image}" } >`;
  const { output, errors } = await milvusc(["build", "a.mvs", "--target", "compose"], {
    files: { "a.mvs": text },
  });

  const { services } = parse(output, { merge: true });
  const [, service] = Object.entries(services).find(
    ([name, candidate]) => name !== "data-check" && candidate.image.endsWith(image),
  );
  expect(service.cap_drop).toEqual(isHardened ? ["ALL"] : undefined);
  expect(errors.includes("`cap_drop`")).toBe(!isHardened);
});
