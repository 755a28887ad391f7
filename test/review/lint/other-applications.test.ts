/** `check` of a folder in which an application has its own files, or takes Milvus' address from an env_file. */
import { expect, test } from "vitest";
import { stringify } from "yaml";
import { values } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { standalone } from "../import/files.ts";

async function findingsIn(files: Record<string, string>): Promise<string[]> {
  const { output } = await milvusc(["check", ".", "--format=json"], { files });
  return JSON.parse(output)
    .diagnostics.filter(({ code }) => code === "unreachable-milvus")
    .map(({ file, help }) => `${file}: ${help}`);
}

const client = (host: string, more = {}) => ({
  image: "example/app:1",
  environment: { MILVUS_URI: `http://${host}:19530` },
  ...more,
});
const inOwnFolder = (app: object, top = {}, comment = "") => ({
  "vectors/compose.yaml": standalone(),
  "bot/compose.yaml": comment + stringify({ services: { app }, ...top }),
});
const joining = (name: string) => ({ networks: { milvus: { name, external: true } } });
const networks = ["default", "milvus"];

test("an application in another folder gets the address and the network, and the advice ends the finding", async () => {
  expect(await findingsIn(inOwnFolder(client("localhost")))).toMatchSnapshot();
  expect(await findingsIn(inOwnFolder(client("milvus")))).toHaveLength(1);
  expect(
    await findingsIn(inOwnFolder(client("milvus", { networks }), joining("vectors_default"))),
  ).toEqual([]);
});

test.each([
  ["on the host's network", inOwnFolder(client("localhost", { network_mode: "host" }))],
  [
    "of a project with another name",
    inOwnFolder(client("milvus", { networks }), joining("prod_default")),
  ],
  ["with another server", inOwnFolder(client("vectors"))],
  [
    "with an allow",
    inOwnFolder(client("localhost"), {}, '# milvusc: allow unreachable-milvus "a tunnel"\n'),
  ],
  [
    "that a file includes with Milvus",
    {
      ...inOwnFolder(client("milvus")),
      "compose.yaml": "include: [bot/compose.yaml, vectors/compose.yaml]\n",
    },
  ],
])("an application %s has no finding", async (_, files) => {
  expect(await findingsIn(files)).toEqual([]);
});

test("a pod beside a Helm release takes localhost from a ConfigMap", async () => {
  const container = {
    name: "app",
    image: "example/app:1",
    envFrom: [{ configMapRef: { name: "app" } }],
  };
  const filesWith = (...sidecars: object[]) => ({
    "milvus/values.yaml": values("standalone: { replicas: 1 }"),
    "app/settings.yaml": stringify({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "app" },
      data: { MILVUS_HOST: "localhost" },
    }),
    "app/pod.yaml": stringify({
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "app" },
      spec: { containers: [container, ...sidecars] },
    }),
  });
  expect(await findingsIn(filesWith())).toEqual([
    "app/settings.yaml: Set MILVUS_HOST to <release>-milvus.",
  ]);
  expect(await findingsIn(filesWith({ name: "tunnel", image: "example/tunnel:1" }))).toEqual([]);
});

const shared = { env_file: "app.env" };
test.each([
  ["an application", { app: { build: ".", ...shared } }, 1],
  ["a database", { db: { image: "postgres:16", ...shared } }, 0],
  ["a front end", { frontend: { build: ".", ...shared } }, 0],
  [
    "a service beside the real client",
    { docs: { build: ".", ...shared }, app: client("milvus", shared) },
    0,
  ],
])("localhost in the env_file of %s without depends_on", async (_, services, count) => {
  const files = {
    "compose.yaml": standalone(services),
    "app.env": "MILVUS_URI=http://localhost:19530\n",
  };
  expect(await findingsIn(files)).toHaveLength(count);
});
