/** The order pass on hand-written Compose files. */
import { expect, test } from "vitest";
import { yamlOf } from "../../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../../support/command-line.ts";

const healthy = (name: string, more = "") =>
  `depends_on: { ${name}: { condition: service_healthy${more} } }`;
const role = (name: string, ...lines: string[]) => [
  "image: milvusdb/milvus:v2.6.27",
  `command: milvus run ${name}`,
  'healthcheck: { test: [CMD, curl, -f, "localhost:9091/healthz"] }',
  "ETCD_ENDPOINTS: etcd:2379",
  "MINIO_ADDRESS: minio:9000",
  ...lines,
];
const app = (...lines: string[]) => ["image: example/app:1", ...lines];

async function findMessages(code: string, services): Promise<string> {
  const files = { "compose.yaml": yamlOf(services) };
  const { errors, exit } = await milvusc(["check", "--verbose", "compose.yaml"], { files });
  expect(exit).toBeLessThan(2);
  return [...errors.matchAll(new RegExp(`\\[${code}\\].*: (.*)`, "g"))]
    .map(([, text]) => text)
    .join();
}

const latest = "image: milvusdb/milvus:latest";

test.each([
  ["a coordinator after a ready proxy", {}, "brain → front → brain"],
  [
    "the same without a version",
    { front: role("proxy", latest), brain: role("mixcoord", latest, healthy("front")) },
    "brain → front → brain",
  ],
  [
    "through an application",
    { brain: role("mixcoord", "depends_on: [app]"), app: app(healthy("front")) },
    "app → front → brain → app",
  ],
  ["only after its container", { brain: role("mixcoord", "depends_on: [front]") }, ""],
  ["an optional wait", { brain: role("mixcoord", healthy("front", ", required: false")) }, ""],
  [
    "a check of the port",
    { front: role("proxy", "healthcheck: { test: nc -z localhost 9091 }") },
    "",
  ],
  ["a second coordinator that does not wait", { spare: role("mixcoord") }, ""],
])("cycle: %s", async (_, changed, path) => {
  const services = {
    standalone: [],
    front: role("proxy"),
    brain: role("mixcoord", healthy("front")),
  };
  expect(await findMessages("start-cycle", { ...services, ...changed })).toBe(path);
});

const address = "MILVUS_URI: http://standalone:19530";
const afterTask = "depends_on: { poll: { condition: service_completed_successfully } }";

test.each([
  ["only an address", { app: app(address) }, true],
  ["only `depends_on`", { app: app("depends_on: [standalone]") }, true],
  ["another Milvus", { app: app("MILVUS_URI: http://elsewhere.example.com:19530") }, false],
  [
    "a wait through another service",
    { app: app(address, "depends_on: [api]"), api: app(healthy("standalone")) },
    false,
  ],
  [
    "a task that polls",
    { app: app(address, afterTask), poll: app("depends_on: [standalone]") },
    false,
  ],
])("an application with %s", async (_, services, isNoted) => {
  const messages = await findMessages("early-client", services);
  expect(/"app".*"standalone"/.test(messages)).toBe(isNoted);
});
