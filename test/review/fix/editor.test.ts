/** The exact bytes of each kind of edit. */
import { expect, test } from "vitest";
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { addEntries, addItems, listToMap, replaceValue } from "../../../src/review/fix/editor.ts";
import { loadYaml } from "../../../src/view/yaml.ts";

function edited(text, edit, value) {
  const [document] = loadYaml({ name: "a.yaml", text }).value.documents;
  return applyEdits(text, [edit(document.fields.get("a"), value)]);
}

test.each([
  ["a:\n    b: 1 # c\n", "a:\n    b: 1 # c\n    k:\n        l: v\n"],
  ["a:\r\n  b: 1", "a:\r\n  b: 1\r\n  k:\r\n    l: v"],
  ["a:\n  b: |+\n    t\n\n", "a:\n  k:\n    l: v\n  b: |+\n    t\n\n"],
  ["x: &x {b: 1}\na:\n  <<: *x\n", "x: &x {b: 1}\na:\n  k:\n    l: v\n  <<: *x\n"],
  ["a: {b: 1, # c\n  }", "a: {b: 1, k: { l: v }, # c\n  }"],
  ["a: {}", "a: {k: { l: v }}"],
  ['{"a": {"b": 1}}', '{"a": {"b": 1, "k": { "l": "v" }}}'],
])("adds an entry to %j", (before, after) => {
  expect(edited(before, addEntries, { k: { l: "v" } })).toBe(after);
});

test.each([
  ["a:\n- b # c\n", "a:\n- b # c\n- K=1\n"],
  ["a: ['b',]", "a: ['b', K=1,]"],
])("adds an item to %j", (before, after) => {
  expect(edited(before, addItems, ["K=1"])).toBe(after);
});

test.each([
  ["a:\n- 'b' # 1\n# 2\n- c", "a:\n  'b': # 1\n    k: 1\n# 2\n  c:\n    k: 2"],
  ["a: [ b ] # 1", "a: { b: { k: 1 }, c: { k: 2 } } # 1"],
  ["a: []", "a: {b: { k: 1 }, c: { k: 2 }}"],
])("makes a map of %j", (before, after) => {
  expect(edited(before, listToMap, { b: { k: 1 }, c: { k: 2 } })).toBe(after);
});

test("a new value keeps the quotes, and replaces no comment", () => {
  expect(edited("a:  'b' # c", replaceValue, "v")).toBe("a:  'v' # c");
  expect(edited("a:\n- b\n- c\nd: 1", replaceValue, ["v"])).toBe('a: ["v"]\nd: 1');
  expect(() => edited("a:\n- b # c\n- d\n", replaceValue, ["v"])).toThrow("comment");
});
