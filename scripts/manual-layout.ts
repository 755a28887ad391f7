/** The layout of docs/, as its README lists it. `milvusc explain`, the site's sidebar and the tests read it here. */
import { readFileSync } from "node:fs";
import { basename } from "node:path";

export interface Page {
  readonly title: string;
  readonly name: string;
  /** From the top of the repository. */
  readonly path: string;
  /** Whether the list indents it, as a detail of the main page above it. */
  readonly isSubpage: boolean;
}

export interface Part {
  readonly title: string;
  readonly pages: readonly Page[];
}

/** Returns the parts and their pages, in reading order. */
export function manualParts(): Part[] {
  const [, ...sections] = readFileSync("docs/README.md", "utf8").split(/^## /m);

  return sections.map((section) => ({
    title: section.slice(0, section.indexOf("\n")),
    pages: [...section.matchAll(/^( *)\* \[(.+?)\]\((.+?)\)/gm)].map(
      ([, indent, title = "", file = ""]) => ({
        title,
        name: basename(file, ".md"),
        path: `docs/${file}`,
        isSubpage: indent !== "",
      }),
    ),
  }));
}

/** The path of each page, by its base name. */
export function pagePaths(): Record<string, string> {
  const pages = manualParts().flatMap((part) => part.pages);
  pages.sort((a, b) => (a.name < b.name ? -1 : 1));
  return Object.fromEntries(pages.map(({ name, path }) => [name, path]));
}

export function readPage(name: string): string {
  const path = pagePaths()[name];
  if (path === undefined) throw new Error(`the manual has no page ${name}`);
  return readFileSync(path, "utf8");
}

/** Returns where the site has a Markdown file of the repository. The site's root is docs/. */
export function sitePath(path: string): string {
  return path
    .replace(/^docs\/README\.md/, "contents.md")
    .replace(/^examples\/README\.md/, "examples.md")
    .replace(/^CHANGELOG\.md/, "changelog.md")
    .replace(/^docs\//, "");
}
