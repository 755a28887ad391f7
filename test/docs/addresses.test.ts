/** Each page and heading that a release had still leads to its text, in `milvusc explain` and on the site. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { formerPages } from "../../src/cli/explain/former-pages.ts";
import { pages } from "../../src/cli/generated/pages.ts";
import redirects from "../../website/redirects.json" with { type: "json" };
import { milvusc } from "../support/command-line.ts";
import { leadsSomewhere } from "./links.ts";

/** Each line has a page and its anchors. Never shorten that file. */
const released = readFileSync("test/docs/released-addresses.txt", "utf8")
  .trim()
  .split("\n")
  .map((line) => line.split(" "));

test("each released address exists, or is in website/redirects.json", () => {
  const targets = released.flatMap(([path, ...anchors]) => {
    const moved = redirects[path] ?? {};
    const page = moved[""] ?? `docs/${path}.md`;
    return [page, ...anchors.map((anchor) => moved[anchor] ?? `${page.split("#")[0]}#${anchor}`)];
  });
  expect(targets.filter((target) => !leadsSomewhere(target))).toEqual([]);
});

test("no redirect hides a page or a heading", () => {
  const sources = Object.entries(redirects).flatMap(([path, moved]) =>
    Object.keys(moved).map((anchor) => `docs/${path}.md${anchor && `#${anchor}`}`),
  );
  expect(sources.filter(leadsSomewhere)).toEqual([]);
  expect(Object.keys(formerPages).filter((name) => name in pages)).toEqual([]);
});

// The site redirects the former pages that end in `-reference`, but `explain` has dropped those names.
const paths = released.map(([path]) => path).filter((path) => !/\/index$|-reference$/.test(path));

test.each(paths)("explain prints %s, by its name and by its file", async (path) => {
  const name = basename(path);
  const { page = name, heading } = formerPages[name] ?? {};
  const title = heading ? `## ${heading}` : /^# .*/m.exec(pages[page])[0];

  for (const word of [name, `docs/${name}.md`, `docs/${path}.md`])
    expect((await milvusc(["explain", word])).output).toContain(`${title}\n`);
});

test("a page that has become a section prints that section, and names its page", async () => {
  const { output } = await milvusc(["explain", "autopilot"]);
  expect(output.match(/^#+ .*/gm)).toEqual(["## GKE Autopilot"]);
  expect(output).toMatch(/milvusc explain clouds\n$/);
});

test("the page on compatibility leads to the steps for an update", async () => {
  expect((await milvusc(["explain", "compatibility"])).output).toContain(
    "(milvusc explain changelog)",
  );
  expect((await milvusc(["explain", "changelog"])).output).toContain(
    "## Updating from an older release\n",
  );
});

test("`explain drain`, which the warnings name, prints the procedure", async () => {
  const { output } = await milvusc(["explain", "drain"]);
  expect(output).toMatch(/^# Drain a Kubernetes node\n.*mc admin heal.*milvusc stop/s);
});
