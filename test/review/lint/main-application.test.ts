/** `check` of a folder whose main Compose file has the application, while Milvus is in a file beside it. */
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { milvusc } from "../../support/command-line.ts";
import { standalone } from "../import/files.ts";

async function check(files: Record<string, string>): Promise<string> {
  const { output, errors } = await milvusc(["check", ".", "--verbose"], { files });
  return output + errors;
}

const client = (host: string, more = {}) => ({
  image: "example/app:1",
  environment: { MILVUS_URI: `http://${host}:19530` },
  ...more,
});

test.each([
  ["another network", client("milvus", { networks: ["web"] }), {}, ["unreachable-milvus"]],
  ["localhost", client("localhost"), {}, ["unreachable-milvus"]],
  ["Milvus' host port", client("milvus", { ports: ["19530:80"] }), {}, ["duplicate-host-port"]],
  ["the right address", client("milvus"), {}, []],
  ["no use for Milvus", { image: "example/app:1", ports: ["19530:80"] }, {}, []],
  [
    "a network that the other file adds",
    client("milvus", { networks: ["web"] }),
    { app: { networks: ["default"] } },
    [],
  ],
  [
    "another version in the other file",
    client("milvus", { networks: ["web"] }),
    { app: client("milvus") },
    [],
  ],
])("an application with %s", async (_, app, services, codes) => {
  const text = await check({
    "docker-compose.yml": stringify({ services: { app }, networks: { web: {} } }),
    "docker-compose.infra.yml": standalone(services),
  });
  expect(text.match(/(?<=\[)(?:unreachable-milvus|duplicate-host-port)/g) ?? [], text).toEqual(
    codes,
  );
});

test("a wrong port of MinIO gets one piece of advice", async () => {
  const environment = { MINIO_ADDRESS: "minio:9010", MQ_TYPE: "woodpecker" };
  const checkWith = (minio: object) =>
    check({ "compose.yaml": standalone({ milvus: { environment }, minio }) });

  const text = await checkWith({});
  expect(text).toMatch(/help: .*9000/);
  expect(text).not.toContain("MINIO_PORT");
  expect(await checkWith({ command: "minio server /objects --address :9010" })).toMatch(
    /MINIO_PORT .*9010/,
  );
});
