/** The links of all pages lead somewhere, and the programs and commands in the manual are valid. */
import { readdirSync, readFileSync } from "node:fs";
import { lexer, walkTokens } from "marked";
import { expect, test } from "vitest";
import { pagePaths } from "../../scripts/manual-layout.ts";
import { roles } from "../../src/catalog/milvus/roles.ts";
import { products } from "../../src/catalog/products.ts";
import { commands } from "../../src/cli/commands/index.ts";
import { check } from "../../src/index.ts";
import { described } from "../support/compile.ts";
import { listFiles } from "../support/fixture.ts";
import { deadLinks, leadsSomewhere } from "./links.ts";

const read = (path) => readFileSync(path, "utf8");
const below = (...folders) =>
  folders.flatMap((folder) => listFiles(folder).map((name) => `${folder}/${name}`));
const isPage = (path) => path.endsWith(".md");
const manual = below("docs").filter(isPage);
const product = below("src", "targets", "grammar", "examples", "editors");

const blocks = [];
for (const page of ["README.md", ...manual])
  walkTokens(lexer(read(page)), ({ type, lang, text }) => {
    if (type === "code") blocks.push({ page, lang, text, start: text.split("\n")[0] });
  });

test("links lead to a file and a heading", () => {
  const pages = [...readdirSync("."), ...manual, ...product, ...below("test", "fixtures", "bench")];
  expect(pages.filter(isPage).flatMap(deadLinks)).toEqual([]);
});

test("the pages that comments name exist", () => {
  // A `source` cites the pages of other projects, and docs/design is the operator's.
  const own = (text) => text.replace(/\bsource"?:[\s\S]*?",?\n/g, "");
  const named = product.flatMap(
    (path) => own(read(path)).match(/(?<![\w/])docs\/(?!design\/)[a-z/-]+\.md(?:#[\w-]+)?/g) ?? [],
  );
  expect(named).toContain("docs/configure/language.md");
  expect(named.filter((link) => !leadsSomewhere(link))).toEqual([]);
});

test("the README lists each page, and no base name is used twice", () => {
  expect(["docs/README.md", ...Object.values(pagePaths())].sort()).toEqual(manual.toSorted());
});

const programs = blocks.filter(
  ({ lang, text }) => lang === "mvs" || (!lang && /^cluster .*</m.test(text)),
);

test.each(programs)("$page compiles: $start", async ({ page, text }) => {
  // A program may import the first one of its page, and read Milvus' usual file of settings.
  const files = { "cluster.mvs": programs.find((one) => one.page === page).text, "user.yaml": "" };
  const found = await check([{ name: "example.mvs", text }], { files });
  // The README says that its one line names no version.
  const isUnsaid = ({ code }) => page === "README.md" && code !== "unpinned-version";
  const diagnostics = found.filter((finding) => finding.severity === "error" || isUnsaid(finding));
  expect(described({ diagnostics })).toBe("");
});

test("command lines use commands and options that exist", async () => {
  const lines = blocks
    .filter(({ lang }) => lang === "sh")
    .flatMap(({ text }) => text.match(/(?<=^|npx |[|&] )milvusc [a-z][^|#&;\n]*/gm) ?? []);
  expect(lines).not.toEqual([]);
  for (const line of lines) {
    const known = (await commands[line.split(" ")[1]]?.())?.options.map(({ name }) => `--${name}`);
    expect(known && [...known, "--help"], line).toEqual(
      expect.arrayContaining(line.match(/--[a-z-]+/g) ?? []),
    );
  }
});

test("the tables of the language have each role and each store", () => {
  const rows = read("docs/configure/language.md").match(/^## Roles$.*/ms)[0];
  const stores = products.filter(({ kind }) => ["metadata", "objects", "queue"].includes(kind));
  const isListed = ({ name }) => new RegExp(`\`(?:storage |external )?${name}\``).test(rows);
  expect([...roles, ...stores].filter((one) => !isListed(one)).map(({ name }) => name)).toEqual([]);
});
