/** Files beyond the limits cause one error. For others, the time grows in proportion to their size. */
import { expect, test } from "vitest";
import { parse, parseSyntax } from "../../../src/compiler/syntax/parse.ts";
import { print } from "../../../src/compiler/syntax/print.ts";
import { compileAnew } from "../../generator/compiled.ts";
import { lastLineOf } from "../../review/lines.ts";
import { milvusc } from "../../support/command-line.ts";

function parseText(text: string) {
  return parse({ name: "a.mvs", text });
}

const mebi = 1024 * 1024;

test.each([
  ["4 MiB of text", "bytes", ` ${"a".repeat(4 * mebi)}`],
  ["4 MiB in fewer characters", "bytes", "ä".repeat(2 * mebi + 1)],
  ["500,001 tokens", "tokens", "a;".repeat(250_001)],
  ["500,001 comments", "tokens", "/**/".repeat(500_001)],
  ["10,001 syntax errors", "errors", `cluster a <${" )".repeat(10_001)}`],
])("%s", (_, word, text) => {
  const { value, diagnostics } = parseText(text);
  expect(diagnostics.map(({ code }) => code)).toEqual(["file-too-large"]);
  expect(diagnostics[0]?.message).toContain(word);
  expect(value.parts).toEqual([]);
});

test("10,000 syntax errors are all reported", () => {
  const { diagnostics } = parseText(`cluster a <${" )".repeat(10_000)} >`);
  expect(diagnostics).toHaveLength(10_000);
});

test("a depth of 64 is fine, one more is not, whatever else is wrong", () => {
  const nested = (depth: number) =>
    `cluster a < ${"b { ".repeat(depth - 1)}${"} ".repeat(depth - 1)}>`;
  const deepest = parseText(nested(64));
  expect(deepest.diagnostics).toEqual([]);
  expect(parseText(print(deepest.value)).diagnostics).toEqual([]);
  for (const text of [
    nested(65),
    `} } ; #\n${nested(65)}`,
    `cluster a < ${"b < ".repeat(100_000)}`,
  ]) {
    const { value, diagnostics } = parseText(text);
    expect(diagnostics.map(({ code }) => code)).toEqual(["file-too-large"]);
    expect(diagnostics[0]?.primary.end).toBeLessThan(text.length);
    expect(value.parts).toEqual([]);
  }
});

test.each([
  ["closed", "*/ cluster a < >", []],
  ["not closed", "", ["unclosed-bracket"]],
])("a comment of 4 MiB that is %s", (_, end, codes) => {
  for (const part of ["a*", "* ", "**/*"]) {
    const inside = part.replaceAll("*/", "* ").repeat(mebi);
    const { diagnostics } = parseText(`/*${inside.slice(0, 4 * mebi - 40)}${end}`);
    expect(diagnostics.map(({ code }) => code)).toEqual(codes);
  }
});

test("nodes of the syntax tree are plain objects", () => {
  const { cst } = parseSyntax({ name: "a.mvs", text: "cluster a < >" }).value;
  expect(Object.getPrototypeOf(cst.children)).toBe(Object.prototype);
});

test("thousands of missing separators are found in one pass", () => {
  // Copying the rest of the text for each separator would take minutes.
  const text = `cluster a distributed < ${"proxy x2 querynode x2 ".repeat(5000)}>`;
  const { diagnostics } = compileAnew(text);
  expect(
    diagnostics.find(({ code }) => code === "missing-separator")?.fixes[0]?.edits,
  ).toHaveLength(9999);
}, 60_000);

test.each([
  ["parents in one long line", (index: number) => `cluster c${index + 1} extends c${index} < >`],
  ["parents in a cycle", (index: number) => `cluster c${index + 1} extends c${index || 8000} < >`],
  ["unknown parents", (index: number) => `cluster c${index + 1} extends nothing${index} < >`],
])(
  "thousands of %s are resolved in one pass",
  (_, clusterText) => {
    const text = Array.from({ length: 8000 }, (_, index) => clusterText(index)).join("\n");
    const { diagnostics } = compileAnew(`cluster c0 < >\n${text}`);
    const codes = new Set(diagnostics.map(({ code }) => code));
    expect([...codes]).toEqual(text.includes("extends c0") ? [] : ["unknown-parent"]);
  },
  60_000,
);

test("thousands of unknown configuration keys are reported in one pass", () => {
  const names = Array.from({ length: 3000 }, (_, index) => `proxy.name${index} 1`);
  const start = "cluster a distributed < milvus 2.6.27; config {";
  const { diagnostics } = compileAnew([start, ...names, "} >"].join("\n"));
  expect(diagnostics.filter(({ code }) => code === "invalid-config")).toHaveLength(3000);
}, 60_000);

test("more mistakes are reported than a call takes as arguments", async () => {
  const input = `cluster a <\n${"a\n".repeat(130_000)}>`;
  const { exit, errors } = await milvusc(["check", "-"], { input });
  expect(exit).toBe(1);
  expect(lastLineOf(errors)).toContain(" 130000 errors");
}, 60_000);

const cluster = `/* a */ cluster a distributed < // big
  proxy x2 { cpu 1..2; memory 2Gi }; // two
  storage pulsar, minio(4), etcd(3);
  expose client 127.0.0.1:19530 >
`;

test.each([
  ["clusters", "", cluster, ""],
  ["statements on one line", "cluster a < ", "proxy x2 { cpu 1 }; ", ">"],
  ["items on one line", "cluster a < storage ", "etcd(3) { cpu 1 }, ", "minio >"],
  ["comments", "cluster a < ", "/* c */ ", ">"],
  ["line comments", "cluster a < ", "// c\n", ">"],
  ["missing separators", "cluster a < ", "a { b 1 } ", ">"],
  ["bodies that are not closed", "", "cluster a < b; ", ""],
  ["brackets", "cluster a < ", "} { ( ) ", ""],
  ["quotes", "cluster a < ", "' \" “ ", ""],
  ["lists that are not closed", "cluster a < b ", "[ ", ""],
  ["lists", "cluster a < b ", "[a, ", ""],
  ["signs", "cluster a < ", "a:b=c ; ", ""],
  ["stars", "/*", "*", ""],
  ["one text", 'cluster a < b "', "aaaaaaaa\\\\", ""],
  ["one word", "cluster a < b ", "aaaaaaaa", "="],
  ["white space", "cluster a <", " \n", ">"],
  ["line ends", "", "\r", ""],
])(
  "%s: long texts are not slow",
  (_, start, part, end) => {
    // If the time grew with the square of the size, the test would time out.
    const text = start + part.repeat(Math.floor(40_000 / part.length)) + end;
    const once = print(parseText(text).value);
    expect(print(parseText(once).value)).toBe(once);
  },
  60_000,
);

test("a configuration key of any length is reported in a short message", () => {
  const text = `cluster a standalone < config { ${"a.".repeat(500_000)}b 1 } >`;
  const { diagnostics } = compileAnew(text);
  const found = diagnostics.find(({ code }) => code === "invalid-config");
  expect(found?.message.length).toBeLessThan(500);
});

// Each of these networks has a warning with a fix. If the time grew with the square, the test would time out.
test("thousands of findings on one line are drawn in one pass", async () => {
  const networks = Array.from({ length: 8000 }, (_, index) => `network n${index} { members all }`);
  const input = `cluster a standalone < milvus 2.6.27; ${networks.join("; ")} >`;
  const { output } = await milvusc(["graph", "-", "--format", "svg"], { input });
  expect(output).toContain("</svg>");
}, 20_000);
