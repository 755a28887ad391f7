/** Each fact that ages has a source and the day of its last check. `UPDATE=1` overwrites the list of all of them. */
import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import table from "../../src/catalog/images.json" with { type: "json" };
import { advisories, agingSources } from "../../src/catalog/lines.ts";
import tools from "../../src/catalog/tools.json" with { type: "json" };
import { lines } from "../../src/catalog/version.ts";

const ofLines = lines.flatMap((line) =>
  [
    ["newest", "newest patch", line.newest],
    ["fixes", "advisories", Object.keys(line.fixes).join(", ")],
    ["keysKnownUpTo", "configuration keys", line.keysKnownUpTo],
    ["charts", "charts", `${line.charts.first} to ${line.charts.last}, uses ${line.charts.used}`],
  ].map(([field, kind, value]) => ({
    kind,
    name: `Milvus ${line.name}`,
    value,
    source: agingSources[field],
    checked: line.checked[field],
  })),
);

const ofImages = Object.entries({ milvus: { all: table.milvus }, ...table.images }).flatMap(
  ([product, pins]) =>
    Object.entries(pins).map(([line, pin]) => ({
      ...pin,
      kind: "image",
      name: line === "all" ? product : `${product} for ${line}`,
      value: pin.image,
    })),
);

const ofTools = tools.map((tool) => ({ ...tool, kind: "tool", value: tool.version }));
const facts = [...ofLines, ...ofImages, ...ofTools];

test.each(facts)("$kind of $name has a source and a day", ({ source, checked }) => {
  expect(source).toMatch(/\w{4}/);
  expect(new Date(checked).toISOString().slice(0, 10)).toBe(checked);
});

test("no line inherits its days from the line before", () => {
  expect(new Set(lines.map(({ checked }) => checked)).size).toBe(lines.length);
});

test("each advisory belongs to a line, and so has its day", () => {
  const fixed = new Set(lines.flatMap(({ fixes }) => Object.keys(fixes)));
  expect([...fixed].sort()).toEqual(Object.keys(advisories).sort());
});

test.each(tools)("$file uses $name $version", ({ file, version }) => {
  expect(readFileSync(file, "utf8")).toContain(version);
});

test("src/catalog/checked.md is current", () => {
  const rows = facts
    .toSorted((a, b) => a.checked.localeCompare(b.checked))
    .map((one) => `| ${one.checked} | ${one.kind} | ${one.name} | ${one.value} | ${one.source} |`);
  const page = `# Facts that age

\`test/catalog/checked.test.ts\` writes this list, the oldest fact first.
[CONTRIBUTING.md](../../CONTRIBUTING.md#facts-that-age) says how to refresh each kind.

| checked | kind | of | value | source |
|---|---|---|---|---|
${rows.join("\n")}
`;
  if (process.env.UPDATE === "1") writeFileSync("src/catalog/checked.md", page);
  expect(readFileSync("src/catalog/checked.md", "utf8"), "UPDATE=1 writes it anew").toBe(page);
});
