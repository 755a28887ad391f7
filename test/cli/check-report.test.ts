/** What the report of `check` begins with, what it never folds, and what it leaves to `--verbose`. */

import { describe, expect, test } from "vitest";
import { values, yamlOf } from "../../src/advice/rules/yaml-examples.ts";
import { codesByStake } from "../../src/base/diagnostics/render/order.ts";
import { alwaysMinor, minorIfShortLived } from "../../src/review/check/minor.ts";
import { allCodes } from "../../src/review/codes.ts";
import { milvusc } from "../support/command-line.ts";
import { linesWith } from "../support/printed.ts";

type Files = Readonly<Record<string, string>>;

const check = async (files: Files, ...words: string[]): Promise<string> =>
  (await milvusc(["check", ".", ...words], { files })).errors;
const codesIn = (report: string): string[] => report.match(/(?<=^\w+\[)[\w-]+/gm) ?? [];
const program = (body: string, version = "2.6.27"): Files => ({
  "a.mvs": `cluster a standalone <\n  milvus ${version}\n${body}\n>\n`,
});

test("the listed codes exist, and no harmless one has anything at stake", () => {
  const harmlessCodes = [...alwaysMinor, ...minorIfShortLived];
  const atStake: readonly string[] = Object.values(codesByStake).flat();
  expect(allCodes().map(({ code }) => code)).toEqual(
    expect.arrayContaining([...atStake, ...harmlessCodes]),
  );
  expect(harmlessCodes.filter((code) => atStake.includes(code))).toEqual([]);
});

describe("the worst finding comes first", () => {
  test("in a program", async () => {
    const body =
      "workload { vectors 1M; dim 8; qps 20 }\nauthorization off\nexpose client 80\nexpose minio.console 9001";
    expect(codesIn(await check(program(body)))[0]).toBe("exposed-console");
  });

  test.each([[[]], [["--verbose"]]])("in YAML, with %j", async (flags) => {
    const text = yamlOf({ etcd: "restart:", standalone: "image: milvusdb/milvus:v2.5.6" });
    expect(codesIn(await check({ "compose.yaml": text }, ...flags))).toEqual([
      "known-vulnerability",
      "missing-restart-policy",
    ]);
  });
});

test("a message and a consequence are said once", async () => {
  const report = await check({ "compose.yaml": yamlOf({ etcd: "volumes:", minio: "volumes:" }) });
  expect(report.match(/\[unmounted-data\]: "?etcd/g)).toHaveLength(1);
  expect(report.match(/\[unmounted-data\]: "?minio/g)).toHaveLength(1);
  expect(report.match(/`docker compose down`/g)).toHaveLength(1);
});

describe("a folder does not fold", () => {
  test("a login that can be bypassed", async () => {
    const text = yamlOf({ standalone: "image: milvusdb/milvus:v2.5.6" });
    expect(linesWith(await check({ "compose.yaml": text }), /^warning.*2\.5\.6/)).toMatchSnapshot();
  });

  test("a misspelt key of the chart", async () => {
    const report = await check({ "milvus/values.yaml": values("queryNode: { replica: 2 }") });
    expect(report).toMatch(/unknown-chart-key.*\n(?:.+\n)+.*`queryNode.replicas`/);
  });
});

test.each([
  ["2.5.6", true],
  ["2.5.27", false],
])("the advice of a login for Milvus %s names the bypass: %s", async (version, isNamed) => {
  const standalone = [`image: milvusdb/milvus:v${version}`, "ports: [19530:19530]"];
  const yaml = { "compose.yaml": yamlOf({ standalone }) };
  for (const report of [
    await check(yaml),
    await check(yaml, "--as", "production"),
    await check(program("", version), "--as", "production"),
  ]) {
    expect(codesIn(report)).toContain("missing-authorization");
    expect(report.includes("2.5.6 (CVE-2025-64513)")).toBe(isNamed);
  }
});

test.each([
  ["minio server /data", "wrong-port"],
  ["minio server /data --console-address :9001", "exposed-console"],
])("with `%s`, port 9001 has only %s", async (command, code) => {
  const minio = [`command: ${command}`, "volumes: [./objects:/data]", "ports: [9001:9001]"];
  expect(codesIn(await check({ "compose.yaml": yamlOf({ minio }) }))).toEqual([code]);
});

test.each([
  'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }',
  "proxy { cpu 2..4 }",
  "proxy x2 { spread zone }; target compose { }; target k8s { }",
])("the note about `%s` is only in --verbose and JSON", async (body) => {
  const files = { "a.mvs": `cluster a distributed < milvus 2.6.27; ${body} >` };
  const built = await milvusc(["build", "a.mvs", "--target", "compose", "--out", "o"], { files });
  const json = await milvusc(["check", "--format", "json"], { files });

  expect([await check(files), codesIn(built.errors)]).toEqual(["", []]);
  expect(await check(files, "--verbose")).toContain("note[unsupported-by-compose]");
  expect(json.output).toContain('"unsupported-by-compose"');
});
