/** A Compose file that amends the cluster of another one is a deployment of its own, for `check`, `diff` and `import`. */
import { describe, expect, test } from "vitest";
import { milvusc } from "../../support/command-line.ts";
import { compose as faultless } from "../../view/support.ts";
import { linesWith, warningsIn } from "../lines.ts";
import { compose, diffOf, expectCases } from "./support.ts";

const prod = "docker-compose.prod.yml";
const services = (text) => `services: {${text}}\n`;
const movesObjects = services("minio: {volumes: [/srv/a:/data]}");
const scalesApp = services("app: {mem_limit: 1g}");

describe("a file that moves the objects", () => {
  expectCases({ "docker-compose.yml": compose, [prod]: movesObjects }, [
    ["another folder", { [prod]: ["/srv/a", "/srv/b"] }, "moved-volume"],
    ["no longer amends the cluster", { [prod]: scalesApp }, "moved-volume"],
    [
      "is undone and accepted",
      { [prod]: `# milvusc: allow data-left-behind "copied"\n${scalesApp}` },
      "passes",
    ],
    ["is broken", { [prod]: "services: {minio: [" }, "unchecked"],
    ["is deleted", { [prod]: null }, "deleted"],
    ["is renamed", { [prod]: null, "compose.live.yaml": movesObjects }, "passes"],
    ["is copied", { "docker-compose.test.yml": movesObjects.replace("/a", "/t") }, "passes"],
    ["a new application", { [prod]: ["}}", "}, web: {image: nginx}}"] }, "silent"],
  ]);
});

describe("a file about the application", () => {
  const named = compose
    .replace('"./minio:/data"', "objects:/data")
    .concat("volumes: {objects: }\n");
  const bucket = "milvus: {environment: {MINIO_BUCKET_NAME: other}}";
  const device = "volumes: {objects: {driver_opts: {type: none, o: bind, device: /mnt}}}\n";

  expectCases({ "docker-compose.yml": named, [prod]: scalesApp }, [
    ["gets a mount", { [prod]: movesObjects }, "moved-volume"],
    ["gets a bucket", { [prod]: services(bucket) }, "moved-objects"],
    ["gets a project", { [prod]: `name: other\n${scalesApp}` }, "renamed-cluster"],
    ["puts a volume on a disk", { [prod]: device }, "moved-volume"],
    ["gets a limit for Milvus", { [prod]: services("milvus: {mem_limit: 9g}") }, "passes"],
  ]);
});

describe("files that move no data", () => {
  const gpu = services("milvus: {image: milvusdb/milvus:v2.6.27-gpu, gpus: all}");
  const otherStack = services(
    "minio: {image: minio/minio, command: server /data, volumes: [./q:/data]}, qdrant: {image: qdrant}",
  );

  expectCases({ "docker-compose.yml": compose, "gpu.yml": gpu, "qdrant.yml": otherStack }, [
    ["one is deleted", { "gpu.yml": null }, "passes"],
    ["another stack moves its own MinIO", { "qdrant.yml": ["./q:", "./r:"] }, "passes"],
  ]);
});

describe("a whole stack with another database under Milvus's name", () => {
  const app = "app: {image: shop}";
  const stack = services(
    `milvus: {image: "pgvector/pgvector:1", environment: {A: b}, volumes: [./pg:/data]}, ${app}`,
  );

  expectCases({ "compose.milvus.yml": compose, "compose.pg.yml": stack }, [
    ["gets another image", { "compose.pg.yml": ["pgvector:1", "pgvector:2"] }, "passes"],
    ["moves its data", { "compose.pg.yml": ["./pg:", "./sql:"] }, "passes"],
  ]);
});

test("an edit of the base is reported and accepted once", async () => {
  const files = { "docker-compose.yml": compose, [prod]: movesObjects };
  const edit = { "docker-compose.yml": ["./etcd:", "./meta:"] };

  const { changes, text } = await diffOf(files, edit);
  expect(changes.filter(({ code }) => code === "moved-volume")).toHaveLength(1);
  expect(linesWith(`${prod} (Compose)`, text)).toMatchSnapshot();

  const allow = "allow: [{code: data-left-behind, paths: docker-compose.yml, reason: copied}]";
  expect((await diffOf(files, { ...edit, ".milvusc.yaml": allow })).exit).toBe(0);
});

test("a new variant passes, and warns if its data is elsewhere", async () => {
  const added = (text) => diffOf({ "docker-compose.yml": compose }, { [prod]: text });

  const { exit, text } = await added(movesObjects);
  expect(exit).toBe(0);
  expect(warningsIn(text)).toMatchSnapshot();
  expect((await added(services("milvus: {mem_limit: 9g}"))).text).not.toContain("warning");
});

test("a variant shows only the changes that its base lacks", async () => {
  const files = { "docker-compose.yml": compose, [prod]: movesObjects };
  const edits = { "docker-compose.yml": ["./etcd:", "./meta:"], [prod]: ["/srv/a", "/srv/b"] };

  const { changes } = await diffOf(files, edits);
  const moved = changes.filter(({ code }) => code === "moved-volume").map(({ object }) => object);
  expect(moved.sort()).toEqual(["data of etcd", "data of minio"]);
});

describe("check", () => {
  const findingsOf = async (operands, files) => {
    const { output } = await milvusc(["check", ...operands, "--format", "json"], { files });
    return JSON.parse(output).diagnostics.map(({ severity, code }) => `${severity} ${code}`);
  };

  test.each([[["."]], [[prod]]])("%s judges the two files together", async (operands) => {
    const files = { "compose.yaml": faultless, [prod]: services("meta: {volumes: !reset []}") };
    expect(await findingsOf(operands, files)).toContain("warning unmounted-data");
  });

  test("a variant repeats no finding, and has none for what it leaves to its base", async () => {
    const base = { "compose.yaml": faultless.replace("restart: always", "") };
    const gpu = services("milvus: {image: milvusdb/milvus:v2.6.27, mem_limit: 8g}");
    expect(await findingsOf(["."], { ...base, [prod]: gpu })).toEqual(
      await findingsOf(["."], base),
    );
  });

  test.each([
    ["blobs", ["error invalid-yaml"]],
    ["web", []],
  ])("a broken file about %s gives %j", async (service, findings) => {
    const files = { "compose.yaml": faultless, [prod]: `services:\n  ${service}:\n\tuser: a\n` };
    const all = await findingsOf(["."], files);
    expect(all.filter((finding) => finding.startsWith("error"))).toEqual(findings);
  });

  test("what a third file may add is no error", async () => {
    const files = { "compose.yaml": faultless, [prod]: services("milvus: {secrets: [token]}") };
    expect(await findingsOf(["."], files)).toContain("warning undefined-reference");
  });
});

describe("import", () => {
  const files = {
    "compose.yaml": faultless,
    [prod]: services("blobs: {volumes: [/srv/blobs:/minio_data]}"),
  };

  test("of a variant takes its base too", async () => {
    const alone = await milvusc(["import", prod], { files });
    expect(alone.output).toContain("/srv/blobs");
    expect(alone.output).toBe((await milvusc(["import", "compose.yaml", prod], { files })).output);
  });

  test("of the base names its variants", async () => {
    const { errors } = await milvusc(["import", "compose.yaml"], { files });
    expect(errors).toContain(`milvusc import compose.yaml ${prod}`);
    expect(warningsIn((await milvusc(["import", prod], { files })).errors)).toEqual([]);
  });
});
