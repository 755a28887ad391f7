/** A plain `check` says what the fixer knows: how many fixes there are, and what an edit risks. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { values, yamlOf } from "../../../src/advice/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../lines.ts";
import { drawnProjects } from "./drawn.ts";

type Files = Readonly<Record<string, string>>;

const check = async (files: Files, ...words: string[]): Promise<string> =>
  (await milvusc(["check", ".", ...words], { files })).errors;

/** Returns the help of each finding about an image or a version. */
async function helpsOf(files: Files): Promise<string[]> {
  const { output } = await milvusc(["check", ".", "--format", "json"], { files });
  return JSON.parse(output)
    .diagnostics.filter(({ code }) => /image|version|release|vulnerab/.test(code))
    .map(({ help }) => help);
}
async function expectTrueCount(files: Files): Promise<void> {
  const offer = (await check(files, "--verbose")).trimEnd().split("\n").at(-1) ?? "";
  if (offer.includes("--diff")) return;

  const safe = /--fix-yaml (?!--unsafe-fixes)\D*(\d+)/.exec(offer)?.[1] ?? "0";
  const all = /(\d+)(?: with --unsafe-fixes)?$/.exec(offer)?.[1] ?? "0";
  const made = async (...flags: string[]) =>
    /^fixed (\d+) problem/m.exec(await check(files, "--fix-yaml", ...flags))?.[1] ?? "0";
  expect([await made(), await made("--unsafe-fixes")], offer).toEqual([safe, all]);
}

const withdrawn = "image: minio/minio:RELEASE.2024-12-18T13-15-44Z";
const chart = (...lines: string[]): Files => ({
  "milvus/values.yaml": values("# milvusc:place chart=5.0.14", ...lines),
});
const underLog = chart(
  "pulsarv3: { enabled: false }",
  "woodpecker: { enabled: true }",
  "minio: { mode: distributed, replicas: 4 }",
);

test.each([
  ["Woodpecker's log on several members", underLog],
  ["a job of the chart", chart("minio: { buckets: [{ name: uploads }] }")],
  ["a store without a volume", { "compose.yaml": yamlOf({ minio: [withdrawn, "volumes:"] }) }],
  ["an upgrade", { "compose.yaml": yamlOf({ standalone: "image: milvusdb/milvus:v2.5.6" }) }],
])("the help and the count know of %s", async (_, files) => {
  const helps = await helpsOf(files);
  expect(helps).not.toEqual([]);
  expect(helps).toMatchSnapshot();
  for (const help of helps) expect(await check(files)).toContain(help.split("\n")[0]);
  await expectTrueCount(files);
});

test("a reason that binds only the fixer is no caution", async () => {
  const text = `# Generated, do not edit\n${yamlOf({ minio: withdrawn })}`;
  expect(await helpsOf({ "compose.yaml": text })).toMatchSnapshot();
});

test("a program's finding says without --fix why its fix is skipped", async () => {
  const store = `storage woodpecker, minio(4) { sync on; heal on; ${withdrawn.replace(/: (.*)/, ' "$1"')} }`;
  const report = await check({ "a.mvs": `cluster a distributed < milvus 2.6.27; ${store} >` });
  expect(linesWith("Woodpecker", report)).toMatchSnapshot();
});

test("the count is that of the fixes which are then made", async () => {
  const property = fc.property(drawnProjects, ({ files }) => expectTrueCount(files));
  await fc.assert(property, { seed: 1, numRuns: process.env.SAMPLE ? 4 : 40, endOnFailure: true });
});
