/** Each fact that ages has a source and the day of its last check. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { facts } from "../../scripts/generate/facts.ts";
import { advisories } from "../../src/catalog/lines.ts";
import tools from "../../src/catalog/tools.json" with { type: "json" };
import { lines } from "../../src/catalog/version.ts";

test.each(facts)("$kind of $name has a source and a day", ({ source, checked }) => {
  expect(source).toMatch(/\w{4}/);
  expect(new Date(checked).toISOString().slice(0, 10)).toBe(checked);
});

test("no line inherits its days from the line before", () => {
  expect(new Set(lines.map(({ checked }) => checked)).size).toBe(lines.length);
});

test("each advisory belongs to a line, and so has its day", () => {
  const listed = lines.flatMap(({ fixes, listedUpTo }) => Object.keys({ ...fixes, ...listedUpTo }));
  expect([...new Set(listed)].sort()).toEqual(Object.keys(advisories).sort());
});

test.each(tools)("$file uses $name $version", ({ file, version }) => {
  expect(readFileSync(file, "utf8")).toContain(version);
});
