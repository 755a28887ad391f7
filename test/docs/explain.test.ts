/** `milvusc explain` prints each page of the manual, and everything that a message or header tells users to look up. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { pagePaths, readPage } from "../../scripts/manual-layout.ts";
import { formerPages, pageText } from "../../src/cli/explain/page.ts";
import { pages } from "../../src/cli/generated/pages.ts";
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
  expect(await explain("--all")).toMatch(
    /Pages of the manual:\n(?:.+\n)* {2}upgrades +Upgrading Milvus\n/,
  );
  const { exit, errors } = await milvusc(["explain", "troubleshoting"]);
  expect([exit, errors]).toEqual([2, expect.stringContaining('"troubleshooting"')]);
});

test("alone, it shows each page on one screen", async () => {
  const lines = (await explain()).trimEnd().split("\n");
  expect(lines.length).toBeLessThan(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  const [pagesPart, details = ""] = lines.join("\n").split("NAME-reference, for");
  const shown = [
    ...pagesPart.split(/\s+/),
    ...details.split(/\s+/).map((name) => `${name}-reference`),
  ];
  expect(names.filter((name) => !shown.includes(name))).toEqual([]);
});

/** Emitted headers and users' notes name them. If a page goes, add it to `formerPages`. Never shorten this list. */
const releasedPages =
  `api application backups changes checking-yaml commands compatibility compose configuration
  data-check doctor editors environments existing-deployments glossary groups helm hooks-and-ci install kubernetes
  language monitoring moving-data offline operator own-settings podman production reference rules standby targets
  troubleshooting tutorial upgrades verification adopting connecting disks how-to passwords removing security sizes
  backups-reference changes-reference checking-yaml-reference compose-reference configuration-reference
  data-check-reference doctor-reference environments-reference existing-deployments-reference groups-reference
  helm-reference hooks-and-ci-reference kubernetes-reference language-reference monitoring-reference
  moving-data-reference operator-reference own-settings-reference security-reference sizes-reference
  standby-reference upgrades-reference verification-reference`.split(/\s+/);

test.each(releasedPages)("%s, a released page, still prints a page", async (name) => {
  const [heading] = /^# .*/m.exec(pages[formerPages[name] ?? name]);
  expect(await explain(name)).toContain(`${heading}\n`);
  expect(await explain(`docs/${name}.md`)).toContain(`${heading}\n`);
});

test("a former name leads to its new page, and hides no page", () => {
  expect(pageText("charts", { charts: "helm" })).toBe(
    `The page charts is now part of helm.\n\n${pageText("helm")}`,
  );
  for (const [name, successor] of Object.entries(formerPages))
    expect([name in pages, successor in pages], name).toEqual([false, true]);
});

test("a link becomes the command that prints the page", async () => {
  expect(await explain("compatibility")).toContain("(milvusc explain upgrades)");
});

test("a name of both a statement and a page shows both", async () => {
  expect(await explain("data-check")).toMatch(/^data-check: .*\nUsage:\n.*\n# The data check\n/s);
});

test("a statement and its page lead to each other", async () => {
  expect(await explain("target", "compose")).toMatch(/\nManual: milvusc explain compose\n$/);
  expect(await explain("compose")).toMatch(/\nAll settings: milvusc explain target compose\n$/);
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
