/** `check` fails for data that the files show to be at risk, and states nothing that they don't show. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { standalone } from "../import/files.ts";

const image = "milvusdb/minio:RELEASE.2024-12-18T13-15-44Z";
const compose = (services, top) =>
  standalone({ ...services, minio: { image, ...services.minio } }, top);

const check = (text, ...flags) =>
  milvusc(["check", "compose.yaml", ...flags], { files: { "compose.yaml": text } });

async function findings(text) {
  const { output } = await check(text, "--format", "json");
  return JSON.parse(output).diagnostics;
}

test("a warning about data loss fails the check until it is allowed", async () => {
  const text = compose({ minio: { volumes: ["./minio:/elsewhere"] } });
  const { exit, errors } = await check(text);
  expect(exit).toBe(1);
  expect(errors).toMatch(/the check fails until you fix or `allow` unmounted-data\n$/);

  const allowed = await check(`# milvusc: allow unmounted-data "only for tests"\n${text}`);
  expect(allowed.exit, allowed.errors).toBe(0);
  expect(allowed.errors).toContain("warning[");
});

describe("a store that a script starts", () => {
  const scripted = (...volumes) =>
    compose({ minio: { command: ["sh", "/start.sh"], entrypoint: [], volumes } });
  const messagesOf = async (text, wanted) =>
    (await findings(text)).filter(({ code }) => code === wanted).map(({ message }) => message);

  test("loses its data if only the script is mounted, but the folder is unknown", async () => {
    expect(await messagesOf(scripted("./start.sh:/start.sh"), "unmounted-data")).toEqual([
      '"minio" stores data files without a persistent volume',
    ]);
  });

  test("is not cleared by a volume at some path", async () => {
    const text = scripted("./minio:/backups");
    expect(await messagesOf(text, "unmounted-data")).toEqual([]);
    expect((await messagesOf(text, "partly-checked")).join()).toContain(
      'whether "minio" keeps its data on a volume',
    );
  });
});

test("a port is either open or unreachable", async () => {
  const codesWith = async (internal) => {
    const services = {
      etcd: { ports: ["2379:2379"] },
      minio: { ports: ["9000"] },
      milvus: { ports: ["19530:19530", "9091:9091"] },
    };
    const all = await findings(compose(services, { networks: { default: { internal } } }));
    const codes = all.map(({ code }) => code);
    return [...new Set(codes)].filter((code) => /exposed|unreachable|authoriz/.test(code)).sort();
  };
  expect(await codesWith(true)).toEqual(["unreachable-port"]);
  expect(await codesWith(false)).toEqual([
    "exposed-metrics",
    "exposed-store",
    "missing-authorization",
  ]);
});

test.each([
  ["S3_SERVER_PASSWORD", false],
  ["MINIO_SECURITY", false],
  ["S3_SERVER", true],
])("the variable %s may be an address: %s", async (name, isAddress) => {
  const app = { image: "shop:1", environment: { [name]: "$SETTING" } };
  const { errors } = await check(compose({ minio: { ports: ["9000:9000"] }, app }));
  expect(errors.includes(`${name} in "app" may connect`), errors).toBe(isAddress);
});

test.each(["{ configMapRef: { name: } }", "{ secretRef: {} }"])(
  "the `envFrom` entry %s names no object",
  async (entry) => {
    const container = `{ name: m, image: "milvusdb/milvus:v2.6.28", args: [milvus, run, standalone], envFrom: [${entry}] }`;
    const { errors } = await check(
      `{ apiVersion: v1, kind: Pod, metadata: { name: m }, spec: { containers: [${container}] } }`,
      "--verbose",
    );
    expect(errors).toContain("an `envFrom` entry has no name");
    expect(errors).not.toContain("undefined");
  },
);

test("annotations that are written as a list give no patch for an unnamed key", async () => {
  const resource = (components) =>
    `{ apiVersion: milvus.io/v1beta1, kind: Milvus, metadata: { name: m }, spec: { components: { image: "milvusdb/milvus:v2.6.28", ${components} } } }`;
  const diff = async (old) => {
    const files = { "old.yaml": resource(old), "new.yaml": resource("") };
    const { output, errors } = await milvusc(["diff", "old.yaml", "new.yaml"], { files });
    return output + errors;
  };
  expect(await diff("podAnnotations: { team: a }")).toContain('"team":null');
  expect(await diff("podAnnotations: [{ team: a }]")).not.toContain("undefined");
});
