import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parse } from "yaml";
import { createNodeHost } from "../../../src/base/host/node.ts";
import { milvusc } from "../../support/command-line.ts";
import { compose, manifests, overridden } from "../../view/support.ts";
import { linesWith } from "../lines.ts";

const open = compose.replace("127.0.0.1:19530:19530", "9091:9091");

test.each([
  ["json", '"line": 24'],
  ["sarif", '"startLine": 24'],
  ["github", "::warning file=a.yml,line=24"],
])("%s names the line of the YAML", async (format, line) => {
  const ran = await milvusc(["check", "a.yml", "--format", format], { files: { "a.yml": open } });
  expect(ran).toMatchObject({ exit: 0, output: expect.stringContaining(line) });
});

test.each([open, JSON.stringify(parse(open))])(
  "standard input is recognised by its content (%#)",
  async (input) => {
    expect(await milvusc(["check", "--strict", "-"], { input })).toMatchObject({
      exit: 1,
      errors: expect.stringContaining("exposed-metrics"),
    });
  },
);

test("a folder means its programs, and --fix changes only programs", async () => {
  const files = { "a.yml": open, "b.mvs": "cluster b standalone < milvus v2.6.27 >" };
  expect((await milvusc(["check", "."], { files })).errors).not.toContain("a.yml");
  const fixed = await milvusc(["check", "--fix", "a.yml", "b.mvs"], { files });
  expect(Object.values(fixed.files).sort()).toEqual([files["b.mvs"].replace("v2", "2"), open]);
  expect(fixed.errors).toContain("exposed-metrics");
});

test("a file without Milvus says so and passes", async () => {
  const ran = await milvusc(["check", "--strict", "ci.yml"], { files: { "ci.yml": "on: push\n" } });
  expect(ran.exit).toBe(0);
  expect(ran.errors).toMatchSnapshot();
});

test.each([
  ["an override file", [], overridden("milvus: { image: milvusdb/milvus:v2.6.27 }")],
  [
    "manifests of one folder",
    [],
    Object.fromEntries(
      parse(manifests).items.map((one, at) => [`${at}.json`, JSON.stringify(one)]),
    ),
  ],
  [
    "--merge",
    ["--merge"],
    { "a.yml": open, "b.yml": "services: { milvus: { ports: !reset [] } }" },
  ],
])("%s: the files are checked together", async (_, flags, files) => {
  expect(await milvusc(["check", ...flags, ...Object.keys(files)], { files })).toMatchObject({
    exit: 0,
    errors: "",
  });
});

test("an override file alone is checked with its main file", async () => {
  const files = overridden("milvus: { ports: [9091:9091] }");
  expect((await milvusc(["check", "compose.override.yaml"], { files })).errors).toContain(
    "exposed-metrics",
  );
});

test("a file outside the root is not read", async () => {
  const files = {
    "app/a.yml": compose.replace("    ports:", "    env_file: ../a.env\n    ports:"),
    "a.env": "",
  };
  expect((await milvusc(["check", "app/a.yml"], { files })).errors).toBe("");
  expect(
    linesWith("a.env", (await milvusc(["check", "app/a.yml", "--root", "app"], { files })).errors),
  ).toMatchSnapshot();
});

const wide = () => Buffer.from("\ufeffname: 向量 😀", "utf16le");

test.each([
  ["little-endian", wide(), { kind: "text", text: "name: 向量 😀" }],
  ["big-endian", wide().swap16(), { kind: "text", text: "name: 向量 😀" }],
  ["cut off", wide().subarray(0, -2), { kind: "binary" }],
])("UTF-16, %s", (_, bytes, expected) => {
  const folder = mkdtempSync(join(tmpdir(), "milvusc-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "a"), bytes);
  expect(createNodeHost().read(join(folder, "a"))).toMatchObject(expected);
});

test("a finding in an env_file does not show the value", async () => {
  const files = overridden("blobs: { env_file: .env }", {
    ".env": "MINIO_ROOT_PASSWORD=not-for-logs",
  });
  const { errors } = await milvusc(["check", "compose.yaml"], { files });
  expect(errors).toContain("MINIO_ROOT_PASSWORD=************");
  expect(errors).not.toContain("not-for-logs");
});
