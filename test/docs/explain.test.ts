/** `milvusc explain` prints each page of the manual, and everything that a message or header tells users to look up. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { manualParts, pagePaths, readPage } from "../../scripts/manual-layout.ts";
import { milvusc } from "../support/command-line.ts";
import { listFiles } from "../support/fixture.ts";

const read = (path) => readFileSync(path, "utf8");
const below = (...folders) =>
  folders.flatMap((folder) => listFiles(folder).map((name) => `${folder}/${name}`));
const explain = async (...words) => (await milvusc(["explain", ...words])).output;

const names = Object.keys(pagePaths());
const list = explain("--all");
const source = below("src", "targets", "grammar", "examples");

test.each(names)("prints %s, with its code unchanged and commands for its links", async (name) => {
  const [page, output] = [readPage(name), await explain(name)];
  const [heading, title] = /^# (.*)/m.exec(page);
  expect(output).toContain(heading);
  expect(await list).toMatch(new RegExp(`\\n  ${name} +${title.split(" ")[0]}`));
  for (const code of page.match(/^```[\s\S]*?^```/gm) ?? []) expect(output).toContain(code);
  expect(output.match(/\]\([\w./-]+\.md.*/g)).toBeNull();
});

test("lists the pages, and suggests one for a misspelt name", async () => {
  expect(await explain("--all")).toMatch(/\n\S.*:\n(?:.+\n)* {2}upgrades +Upgrade and roll back\n/);
  const { exit, errors } = await milvusc(["explain", "troubleshoting"]);
  expect([exit, errors]).toEqual([2, expect.stringContaining('"troubleshooting"')]);
});

test("alone, it shows each main page on one screen", async () => {
  const lines = (await explain()).trimEnd().split("\n");
  expect(lines.length).toBeLessThan(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const shown = lines.join(" ").split(/\s+/);
  const mainPages = manualParts().flatMap(({ pages }) => pages.filter((page) => !page.isSubpage));
  expect(mainPages.filter(({ name }) => !shown.includes(name))).toEqual([]);
});

test("a link becomes the command that prints the page", async () => {
  expect(await explain("compatibility")).toContain("(milvusc explain upgrades)");
});

test("a name of both a statement and a page shows both", async () => {
  expect(await explain("data-check")).toMatch(/^data-check: .*\nUsage:\n.*\n# The data check\n/s);
});

test("a statement and its page lead to each other", async () => {
  expect(await explain("target", "compose")).toMatch(/\n[\w ]+: milvusc explain compose\n$/);
  expect(await explain("compose")).toMatch(/\n[\w ]+: milvusc explain target compose\n$/);
});

test("a statement shows its details, and a code its background", async () => {
  expect(await explain("target", "compose", "label")).toContain("environment variables");
  expect(await explain("partly-checked")).toContain("allow: [{ code: partly-checked");
  expect(await explain("duplicate-host-port")).toContain("`context`");
  expect(await explain("low-room")).toContain("2.5.6");
});

test("takes the file name that the headers of earlier releases give", async () => {
  expect(await explain("docs/helm.md")).toBe(await explain("helm"));
});

test("a program may have the name of a page", async () => {
  const files = { production: "cluster a standalone < milvus 2.6.27 >" };
  const { output } = await milvusc(["explain", "production", "a.milvus"], { files });
  expect(output).toMatch(/^a\.milvus = 2\.6\.27/);
});

test("each `milvusc explain NAME` in the source, the manual and emitted files works", async () => {
  const emitted = below("fixtures/valid", "fixtures/invalid", "fixtures/headers");
  const mention = /(?<=milvusc explain )(?:target [a-z\d]+|[a-z][a-z\d-]*)(?![\w-]|\.\w)/g;
  const mentioned = new Set(
    [...source, ...emitted, ...below("docs")].flatMap((path) => read(path).match(mention) ?? []),
  );
  expect([...mentioned]).toEqual(expect.arrayContaining(["compose", "kubernetes", "own-settings"]));
  for (const words of mentioned)
    expect((await milvusc(["explain", ...words.split(" ")])).exit, words).toBe(0);
});

test("no message or header names a file of docs/, which a user may not have", () => {
  const file = new RegExp(`(?<![\\w/])docs/(?:\\w+/)?(?:${names.join("|")})\\.md`);
  const isComment = (line) => /^\s*(?:\/\/|\/?\*)/.test(line);
  const named = source
    .filter((path) => /\.(?:ts|ejs|mvs)$/.test(path) && path !== "src/cli/generated/pages.ts")
    .flatMap((path) => read(path).split("\n"))
    .filter((line) => !isComment(line) && file.test(line));
  expect(named).toEqual([]);
});

test.each([
  ["ipv6", "[::1]:19530"],
  ["uid", "compose.override.yaml"],
  ["non-root", "runAsUser"],
  ["bulk insert", "bucket"],
])("knows the word %s", async (word, answer) => {
  expect(await explain(word)).toContain(answer);
});

test("a user ID is no login", async () => {
  const files = { "a.mvs": 'cluster a standalone < milvus 2.6.27; user "1000:1000" >' };
  expect((await milvusc(["check"], { files })).errors).toContain("milvusc explain runAsUser");
});
