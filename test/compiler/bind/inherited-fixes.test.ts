/** A fix belongs to one cluster. */
import { expect, test } from "vitest";
import { check } from "../../../src/index.ts";
import { milvusc } from "../../support/command-line.ts";
import { applyFix } from "../../support/fixes.ts";

const family = (base, staging, prod) =>
  `cluster base < milvus 2.6.27; ${base} >\n` +
  `cluster staging distributed extends base < ${staging} >\n` +
  `cluster prod distributed extends base < ${prod} >`;
const production = "environment production";

async function findingOf(text, code, options = {}) {
  return (await check([{ name: "a.mvs", text }], options)).find((finding) => finding.code === code);
}

async function follow(text, code) {
  return applyFix({ text }, (await findingOf(text, code)).fixes[0]);
}

test.each([
  ["single-member", "storage etcd { cpu 1 }, kafka(3), minio(4)", "storage etcd(3)"],
  ["low-memory", "querynode x3 { cpu 2; memory 2Gi }", "querynode { memory 8Gi }"],
  [
    "plaintext-credentials",
    "storage kafka, minio(4)",
    'storage minio(4) { credentials secret "prod-minio" }',
  ],
])("%s is fixed in the child that has it", async (code, base, statement) => {
  expect(await follow(family(base, "", production), code)).toBe(
    family(base, "", `${statement}; ${production}`),
  );
});

test.each([
  ["asks for the same", production],
  ["overrides the value", "querynode { memory 1Gi }"],
])("the template is edited if the other child %s", async (_, staging) => {
  const text = family("querynode { memory 2Gi }", staging, production);
  expect(await follow(text, "low-memory")).toBe(text.replace("2Gi", "8Gi"));
});

test("one fix serves all children that share a finding, and no third", async () => {
  const [base, third] = ["querynode { memory 2Gi }", "\ncluster dev distributed extends base < >"];
  const fixed = `querynode { memory 8Gi }; ${production}`;
  expect(await follow(family(base, production, production) + third, "low-memory")).toBe(
    family(base, fixed, fixed) + third,
  );
});

test("a template's variable becomes its key", async () => {
  const text = family("roles { variables { PROXY_MAXFIELDNUM 128 } }", "", "");
  expect(await follow(text, "config-in-variable")).toBe(
    family("config { proxy.maxFieldNum 128 };", "", ""),
  );
});

test("a role is not taken from a sibling whose release has it", async () => {
  const { fixes, labels } = await findingOf(
    family("indexnode x3", "", "milvus 2.5.27"),
    "unsupported-role",
  );
  expect(fixes).toEqual([]);
  expect(labels.at(-1).message).toMatch(/"staging".*"prod"/);
});

test("a cluster that another one extends gets no fix that changes both", async () => {
  const text = `cluster prod distributed < milvus 2.6.27; ${production}; storage etcd, kafka(3), minio(4) >
    cluster dev extends prod < environment development >`;
  expect((await findingOf(text, "single-member")).fixes).toEqual([]);
});

test("a template that is only imported may have other children", async () => {
  const files = { "base.mvs": "cluster base < milvus 2.6.27; querynode { memory 2Gi } >" };
  const text = `import "base.mvs"\ncluster prod distributed extends base < ${production} >`;
  const [{ edits }] = (await findingOf(text, "low-memory", { files })).fixes;
  expect(edits.map(({ span }) => span.source.name)).toEqual(["a.mvs"]);
});

test("each child that shares a finding gets its own Secret", async () => {
  const text = family("storage kafka, minio(4)", production, production);
  expect(await follow(text, "plaintext-credentials")).toMatch(
    /\(4\) >\n.*"staging-minio".*\n.*"prod-minio"/,
  );
});

async function fixed(text, ...options) {
  const words = ["check", "--fix", "--unsafe-fixes", ...options];
  return (await milvusc(words, { files: { "a.mvs": text } })).files["a.mvs"];
}

test.each([
  "cluster prod distribted extends base < querynode x2 >",
  "cluster prod distributed extends bsae < querynode x2 >",
  "cluster prod distributed extend base < querynode x2 >",
  "cluster prod distributed extends base < querynode x2 { nonsense 1 } >",
  "clutser prod distributed extends base < querynode x2 >",
  "cluster prod distributed extends base { querynode x2",
])("a fix for dev leaves the template of `%s` alone", async (prod) => {
  const base = "cluster base < milvus 2.6.4 >";
  const text = `${base}\ncluster dev standalone extends base < >\n${prod}\n`;
  expect(await fixed(text, "--cluster", "dev")).toContain(base);
});

const sharing = (name, environment) =>
  `cluster ${name} distributed < milvus 2.6.27; ${environment}; ` +
  'external s3 "s3.example.com:443" { bucket vectors; credentials secret s3 }; ' +
  `target k8s { namespace ${name} } >\n`;

test.each([
  [
    [
      ["staging", "environment test"],
      ["prod", production],
    ],
    [],
    "staging",
  ],
  [
    [
      ["prod", production],
      ["staging", "environment test"],
    ],
    [],
    "staging",
  ],
  [
    [
      ["staging", "environment test"],
      ["prod", "proxy x2"],
    ],
    [],
    "staging",
  ],
  [
    [
      ["us", production],
      ["eu", production],
    ],
    [],
    undefined,
  ],
  [
    [
      ["prod", production],
      ["staging", "environment test"],
    ],
    ["--cluster", "prod"],
    undefined,
  ],
])("in one bucket, the fix for %j %j moves %s", async (clusters, options, moved) => {
  const text = clusters.map((cluster) => sharing(...cluster)).join("");
  expect(/root-path (\w+)/.exec(await fixed(text, ...options))?.[1]).toBe(moved);
});
