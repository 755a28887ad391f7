/** The report of `import` accounts for each value. test/oracles/import.test.ts lets Compose and Helm judge that. */
import { expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { distributed, resource, standalone, variable } from "./files.ts";
import { imported, scripted } from "./support.ts";

const file = (text) => ({ "docker-compose.yml": text });

test.each([
  [
    "--address of minio, which will be :9000",
    { minio: { command: "minio server /objects --address :9010" } },
  ],
  ["a_field_of_tomorrow.depth of etcd", { etcd: { a_field_of_tomorrow: { depth: 1 } } }],
  ["security_opt label:disable of minio", { minio: { security_opt: ["label:disable"] } }],
  ["ports 53:53/udp of milvus", { milvus: { ports: ["19530:19530", "53:53/udp"] } }],
  ["depends_on app of milvus", { milvus: { depends_on: ["app"] }, app: { image: "a:1" } }],
  ["logging.options.tag of milvus", { milvus: { logging: { options: { tag: "" } } } }],
  [
    String.raw`image \S+TAG:-v2.6.27\} -> milvusdb/milvus:v2.6.27`,
    { milvus: { image: `milvusdb/milvus:${variable("TAG:-v2.6.27")}` } },
  ],
])("the report has %s", async (pattern, services) => {
  expect((await imported(file(standalone(services)))).report).toMatch(new RegExp(pattern));
});

test("a key that only one role has is reported for the roles that get it", async () => {
  const text = distributed().replace("- ETCD_ENDPOINTS", "- LOG_LEVEL=debug\n      $&");
  expect((await imported(file(text))).report).toMatch(/datacoord1, .*: log\.level info -> debug/);
});

test("a neighbour that dials a port which changes is named", async () => {
  const text = standalone({
    minio: { command: "minio server /objects --address :9010" },
    milvus: { environment: { MINIO_ADDRESS: "minio:9010" } },
    uploader: { image: "a:1", environment: { S3: "minio:9010" } },
  });
  const { report } = await imported(file(text));
  expect(report).toContain("minio.address minio:9010 -> minio:9000");
  expect(report).toMatch(/:\d+: "uploader" .*port 9010 of "minio".* 9000/);
});

test("an option of etcd is kept as a variable", async () => {
  const etcd = { command: "etcd --data-dir /etcd --quota-backend-bytes 8589934592" };
  const { program, report } = await imported(file(standalone({ etcd })));
  expect(program).toContain("ETCD_QUOTA_BACKEND_BYTES 8589934592");
  expect(report).not.toMatch(/quota/i);
});

test("only the services whose profile is active are started", async () => {
  const text = standalone({ web: { image: "a:1" }, wipe: { image: "a:1", profiles: ["tools"] } });
  expect((await scripted(file(text))).report).toContain("up -d --no-deps web\n");
});

test("a node label without a value is kept", async () => {
  const text = resource({ components: { proxy: { nodeSelector: { pool: "" } } } });
  expect((await imported({ "milvus.yaml": text })).program).toContain('node-label "pool" ""');
});

test("the node's disk is refused where it would hide objects", async () => {
  const input =
    "cluster a standalone < milvus 2.5.27; storage local; target helm { node-disk on } >";
  const { exit, errors } = await milvusc(["build", "-", "--target", "helm"], { input });
  expect(exit).toBe(1);
  expect(linesWith(/^error/, errors)).toMatchSnapshot();
});
