/** Reads existing Milvus configuration files as dotted keys. */
import { expect, test } from "vitest";
import { build } from "../../src/index.ts";
import { readYamlKeys } from "../../src/view/config-keys.ts";

function read(text: string) {
  return readYamlKeys({ name: "user.yaml", text });
}

test("sections become dotted keys", () => {
  const text = "proxy:\n  http:\n    port: 8080\nmq: {type: kafka}\n";
  const found = read(text);
  expect("keys" in found && found.keys.map(({ key, value }) => [key, value])).toEqual([
    ["proxy.http.port", 8080],
    ["mq.type", "kafka"],
  ]);
});

test.each([
  ["a: 1\nb: 2\na: 3\n", "a", 10],
  ["a: {b: 1, b: 2}\n", "b", 10],
  ["a:\n  - {b: 1, b: 2}\n", "b", 14],
  ["1: a\n1: b\n", "1", 5],
])("a repeated key in one map is a problem: %j", (text, key, at) => {
  expect(read(text)).toEqual({ problem: `duplicate key "${key}"`, at });
});

test("the same key in two maps is not", () => {
  expect(read("a: {c: 1}\nb: {c: 1}\n")).toHaveProperty("keys");
});

test("thousands of keys are read in one pass", () => {
  // Comparing each key with all others would take minutes.
  const found = read(Array.from({ length: 30_000 }, (_, index) => `key${index}: 1\n`).join(""));
  expect("keys" in found && found.keys).toHaveLength(30_000);
}, 60_000);

async function built(text) {
  const program = {
    name: "a.mvs",
    text: 'cluster a standalone < milvus 2.6.27; config file "user.yaml" >',
  };
  const { files, diagnostics } = await build([program], {
    files: { "user.yaml": text },
    targets: ["compose"],
  });
  return diagnostics.length > 0 ? diagnostics.map(({ message }) => message) : files[0].text;
}

const plain = "proxy:\n  maxNameLength: 300\n  maxFieldNum: 300\n";

test.each([
  ["an anchor", "proxy:\n  maxNameLength: &n 300\n  maxFieldNum: *n\n"],
  ["a merge key", "proxy:\n  <<: { maxNameLength: 1, maxFieldNum: 300 }\n  maxNameLength: 300\n"],
  ["empty groups", `${plain}  http:\nlog:\n  # level: debug\ncommon: {}\n`],
  ["CRLF", plain.replaceAll("\n", "\r\n")],
  ["CR", plain.replaceAll("\n", "\r")],
  ["a byte order mark and a document marker", `\ufeff---\n${plain}`],
])("`config file` with %s gives the same output", async (_, text) => {
  expect(await built(plain)).toContain("maxFieldNum: 300");
  expect(await built(text)).toEqual(await built(plain));
});

test("a misspelled group is reported although it is empty", async () => {
  expect(await built("porxy:\n")).toEqual([expect.stringContaining('"porxy"')]);
});
