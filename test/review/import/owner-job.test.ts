/** Milvus' Compose file has a job that sets the data folder's owner, and that shares Milvus' image. */
import { expect, test } from "vitest";
import { parse } from "yaml";
import { lineOf } from "../../../src/catalog/version.ts";
import { milvusc } from "../../support/command-line.ts";

const awaitsJob = "depends_on: { prepare: { condition: service_completed_successfully } }";

const filesWith = ({ command = "chown -R milvus /var/lib/milvus", more = "" } = {}) => ({
  "compose.yaml": `name: shop
x-image: &image milvusdb/milvus:v3.0.2
services:
  prepare:
    image: *image
    user: "0:0"
    restart: "no"
    entrypoint: [sh, -c, ${command}]
    volumes: [./milvus:/var/lib/milvus]
  etcd:
    image: quay.io/coreos/etcd:v3.5.25
    command: etcd --data-dir /etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
    volumes: [./etcd:/etcd]
  standalone:
    image: *image
    command: [milvus, run, standalone]
    environment: { ETCD_ENDPOINTS: "etcd:2379", COMMON_STORAGETYPE: local }
    volumes: [./milvus:/var/lib/milvus]
    ${awaitsJob}
${more}`,
});

test.each([
  ["removes the job", {}, []],
  ["keeps a job that does something else", { command: "touch /var/lib/milvus/a" }, ["prepare"]],
  [
    "keeps a job that an application waits for",
    { more: `  app:\n    image: shop:1\n    ${awaitsJob}\n` },
    ["prepare", "app"],
  ],
])("import --in-place %s", async (_, variant, services) => {
  const { exit, errors, files } = await milvusc(["import", "compose.yaml", "--in-place"], {
    files: filesWith(variant),
  });
  expect(exit, errors).toBe(0);
  const file = parse(files["compose.yaml"]);
  expect(Object.keys(file.services ?? {})).toEqual(services);
  expect(file.services, "Compose refuses `services` without a value").not.toBeNull();
  expect(parse(files[file.include[0]]).services).toHaveProperty("standalone-owner");
});

test("the job follows Milvus to the patch with the security fixes", async () => {
  const words = ["check", "compose.yaml", "--fix-yaml", "--unsafe-fixes"];
  const { files } = await milvusc(words, { files: filesWith() });
  const { prepare, standalone } = parse(files["compose.yaml"]).services;
  expect(standalone.image).toBe(`milvusdb/milvus:v${lineOf("3.0.2").newest}`);
  expect(prepare.image).toBe(standalone.image);
});
