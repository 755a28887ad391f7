/** The pages that the site adds to docs/, or shows in another form. `npm run site` writes them, and Git has none. */
import { readdirSync, readFileSync } from "node:fs";
import { extname, posix } from "node:path";
import { pictureOf } from "../../src/advice/diagram/picture/picture.ts";
import { pictureSvg } from "../../src/advice/diagram/picture/svg.ts";
import { compile } from "../../src/review/programs.ts";
import redirects from "../../website/redirects.json" with { type: "json" };
import { pagePaths, sitePath } from "../manual-layout.ts";
import { fenced, page } from "./pages.ts";
import { rulePages } from "./rule-pages.ts";

/** The manual, and the files outside it to which former pages have moved, such as the changelog. */
const publishedFiles = new Set([
  ...Object.values(pagePaths()),
  ...Object.values(redirects).flatMap((targets) => Object.values(targets).map(withoutAnchor)),
  "examples/README.md",
]);

export async function generate(): Promise<Record<string, string>> {
  const rules = await rulePages();
  const pages = [...publishedFiles].map((path) => [
    sitePath(path),
    withSiteLinks(read(path), path),
  ]);

  return {
    ...Object.fromEntries(pages),
    "README.md": frontPage(),
    "opening.svg": await drawFirstProgram(read("README.md")),
    "examples.md": examplesPage(),
    "reference/rules.md": read("docs/reference/rules.md").replace(
      /`([a-z\d-]+)`(?= \|)/g,
      (cell, code) => (`rules/${code}.md` in rules ? `[${cell}](../rules/${code}.md)` : cell),
    ),
    ...rules,
  };
}

async function drawFirstProgram(markdown: string): Promise<string> {
  const text = /```mvs\n(.*?)```/s.exec(markdown)?.[1];
  if (text === undefined) throw new Error("the front page has no program to draw");

  const { resolved } = await compile([{ name: "cluster.mvs", text }], {});
  return pictureSvg(resolved.map((cluster) => pictureOf(cluster)));
}

/** The README without the part for contributors, and with the picture of its program below the row of links. */
function frontPage(): string {
  const picture = "![The roles and stores of the one-line cluster](./opening.svg)";
  const readme = withSiteLinks(read("README.md"), "README.md")
    .replace(/^## Contributing$.*/ms, "")
    .replace(
      /\[Playground\]\(.*?\)/,
      '<a href="playground/index.html" target="_self">Playground</a>',
    )
    .replace(/^\[Quickstart\].*?\n\n/ms, `$&${picture}\n\n`)
    // The grammar of a shell session paints all output in one colour.
    .replaceAll("```console", "```text");
  return `---\naside: false\npageClass: front\n---\n\n${readme}`;
}

function read(path: string): string {
  return readFileSync(path, "utf8");
}

function withoutAnchor(link: string): string {
  return link.replace(/#.*/, "");
}

/** Rewrites the links of the repository's file `path`. A link to a file that the site lacks becomes plain text. */
function withSiteLinks(markdown: string, path: string): string {
  return markdown.replace(/\[([^[\]]+)\]\((?!\w+:|#)([^)\s]+)\)/g, (_, words, link) => {
    const target = posix.join(posix.dirname(path), link);
    if (!target.startsWith("docs/") && !publishedFiles.has(withoutAnchor(target))) return words;
    return `[${words}](./${posix.relative(posix.dirname(sitePath(path)), sitePath(target))})`;
  });
}

/** The table of examples/README.md, and then the files of each example. */
function examplesPage(): string {
  const readme = read("examples/README.md");
  const row = /^\| \[([\w-]+)\]\(([\w.-]+)[^)]*\)/gm;
  const sections = [...readme.matchAll(row)].flatMap(([, name, entry = ""]) => {
    const path = `examples/${entry}`;
    const files = extname(path) ? [path] : readdirSync(path).map((file) => `${path}/${file}`);
    const shown = files.flatMap((file) => [
      `\`${file}\`:`,
      fenced(extname(file).slice(1), [read(file).trim()]),
    ]);
    return [`## ${name}`, ...shown];
  });
  return page([
    withSiteLinks(readme.replace(row, "| [$1](#$1)"), "examples/README.md"),
    ...sections,
  ]);
}
