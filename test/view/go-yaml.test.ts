/** Compose and kubectl read each of these texts as the given value. */
import { expect, test } from "vitest";
import { textOfSpan } from "../../src/base/text/source.ts";
import { loadYaml } from "../../src/view/yaml.ts";

const read = (text) => loadYaml({ name: "a.yaml", text });

test.each([
  ['a:\n  b: ["\n    one &&\n    two\n  "]\n  c: 1\n', { a: { b: [" one && two "], c: 1 } }],
  ["a:\n  b: 'one\ntwo'\n  c: 1\n", { a: { b: "one two", c: 1 } }],
  ["a:\n  b: [\n  one,\n  two\n]\n  c: 1\n", { a: { b: ["one", "two"], c: 1 } }],
  ["a:\n  - b: {\n    x: 1\n  }\n    c: |\n      text\n", { a: [{ b: { x: 1 }, c: "text\n" }] }],
  ['a: "one"# a comment\nb: [two]# another\n', { a: "one", b: ["two"] }],
])("%j", (text, value) => {
  expect(read(text).value?.documents[0].value).toEqual(value);
});

test("a quote that is never closed is reported at the end of its line", () => {
  const [{ code, primary }] = read('a:\n  b: "one\n  c: "two"\nd: 3\n').diagnostics;
  expect([code, primary.start]).toEqual(["invalid-yaml", 12]);
});

test("an alias has its own key, and not that of its anchor", () => {
  const [{ fields }] = read("first: &shared [1]\nsecond: *shared\nlist: [*shared]\nempty:\n").value
    .documents;
  const nodes = [...fields.values(), ...fields.get("list").items];

  const keys = nodes.map(({ keyAt }) => keyAt && textOfSpan(keyAt));
  expect(keys).toEqual(["first", "second", "list", "empty", undefined]);
});
