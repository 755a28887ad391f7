/** A plain `check` says what the fixer knows: how many fixes there are, and what an edit risks. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { values, yamlOf } from "../../../src/compiler/rules/yaml-examples.ts";
import { milvusc } from "../../support/command-line.ts";
import { drawnProjects } from "./drawn.ts";

type Files = Readonly<Record<string, string>>;

const check = async (files: Files, ...words: string[]): Promise<string> =>
  (await milvusc(["check", ".", ...words], { files })).errors;

async function expectTrueCount(files: Files): Promise<void> {
  const offer = (await check(files, "--verbose")).trimEnd().split("\n").at(-1) ?? "";
  if (offer.includes("--diff")) return;

  const safe = /--fix-yaml can fix up to (\d+)/.exec(offer)?.[1] ?? "0";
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
  ["Woodpecker's log on several members", underLog, /a public copy.*stop Milvus before/],
  [
    "a job of the chart",
    chart("minio: { buckets: [{ name: uploads }] }"),
    /pgsty\/mc.*`mc config`/,
  ],
  [
    "a store without a volume",
    { "compose.yaml": yamlOf({ minio: [withdrawn, "volumes:"] }) },
    /a public copy.*Caution: \\?"minio\\?" has no volume/,
  ],
  [
    "an upgrade",
    { "compose.yaml": yamlOf({ standalone: "image: milvusdb/milvus:v2.5.6" }) },
    /Upgrade to.*Make a backup first/,
  ],
])("the help and the count know of %s", async (_, files, help) => {
  expect(await check(files)).toMatch(help);
  expect((await milvusc(["check", ".", "--format", "json"], { files })).output).toMatch(help);
  await expectTrueCount(files);
});

test("a reason that binds only the fixer is no caution", async () => {
  const text = `# Generated, do not edit\n${yamlOf({ minio: withdrawn })}`;
  expect(await check({ "compose.yaml": text })).toMatch(/a public copy of the same release\.\n/);
});

test("a program's finding says without --fix why its fix is skipped", async () => {
  const store = `storage woodpecker, minio(4) { sync on; heal on; ${withdrawn.replace(/: (.*)/, ' "$1"')} }`;
  const report = await check({ "a.mvs": `cluster a distributed < milvus 2.6.27; ${store} >` });
  expect(report).toContain("stop Milvus before you deploy this change");
});

test("the count is that of the fixes which are then made", async () => {
  const property = fc.asyncProperty(drawnProjects, ({ files }) => expectTrueCount(files));
  await fc.assert(property, { seed: 1, numRuns: process.env.SAMPLE ? 4 : 40, endOnFailure: true });
});
