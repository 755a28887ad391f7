import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";

const file = (environment, volumes) =>
  `services: { milvus: { image: "milvusdb/milvus:v2.5.27", command: [milvus, run, standalone], environment: { ${environment} }, volumes: [${volumes}] } }`;
const embedded =
  'ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local';
const external = 'ETCD_ENDPOINTS: "etcd.lan:2379", MINIO_ADDRESS: "s3.lan:9000"';

test.each([
  ['"./m:/var/lib/milvus"', true],
  ["", false],
])("with the volumes [%s], reverting a move brings the data back: %s", async (volumes, isBack) => {
  const files = { "a.yaml": file(embedded, volumes), "b.yaml": file(external, volumes) };
  const { output } = await milvusc(["diff", "a.yaml", "b.yaml"], { files });
  expect(output.includes("you'll get everything back"), output).toBe(isBack);
  expect(output.includes("won't bring the data back"), output).toBe(!isBack);
});
