/** Templates escape all values and reject missing ones. */
import { expect, test } from "vitest";
import { renderTemplate } from "../../../targets/shared/template.ts";

const shout = (text: string) => text.toUpperCase();

test("values are escaped, text is not, and code leaves no empty lines", () => {
  const template =
    "a <%= it.one %>\n<% for (const n of it.many) { -%>\n- <%= n %>\n<% } -%>\nend\n";
  expect(renderTemplate(template, { one: "x&<y>", many: ["p", 2] }, shout)).toBe(
    "a X&<Y>\n- P\n- 2\nend\n",
  );
});

test("a misspelt property throws", () => {
  for (const [template, name] of [
    ["<%= it.nme %>", "a"],
    ["<%= it.name %>", {}],
  ] as const)
    expect(() => renderTemplate(template, { name }, shout)).toThrowErrorMatchingSnapshot();
});
