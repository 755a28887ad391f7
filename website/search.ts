/** What the site's search indexes: the sections that `milvusc explain WORD` searches. */
import { readFileSync } from "node:fs";
import { basename, dirname } from "node:path";
import Slugger from "github-slugger";
import { sectionsOf } from "../src/cli/explain/manual-sections.ts";

interface SearchSection {
  readonly anchor: string;
  readonly titles: string[];
  readonly text: string;
}

export function searchSections(file: string): SearchSection[] {
  // The contents only list pages, and a README is the front page or describes source. The changelog tells of the past.
  if (["README.md", "contents.md", "changelog.md"].includes(basename(file))) return [];
  const all = sectionsOf(file, readFileSync(file, "utf8"));
  // Examples would match the name of any statement, and rank above the page that explains it.
  const hasExamples = basename(dirname(file)) === "rules" || basename(file) === "examples.md";
  const sections = hasExamples ? all.slice(0, 1) : all;
  const slugger = new Slugger();
  const parents: string[] = [];
  return sections.map(({ title, depth, keywords, text }) => {
    const heading = escapeHtml(title.replaceAll("`", ""));
    parents.splice(depth - 1, Infinity, heading);
    // The search ranks a word in the last title above one in the text.
    const shown = keywords.length > 0 ? `${heading} (${escapeHtml(keywords.join(", "))})` : heading;
    return { anchor: slugger.slug(title), titles: [...parents.slice(0, -1), shown], text };
  });
}

/**
 * Returns the weight of a result for one word of the query. The top of the guide that is named after the word comes
 * first. A rule's page has one word in its title and little text, so it would outrank the guide, and so would a short
 * step of the tutorial. VitePress copies this function's source into the page, so it can use nothing from outside.
 */
export function weighResult(
  address: string,
  term: string,
  section?: Record<string, unknown>,
): number {
  if (/\/(?:rules|reference)\/|(?:troubleshooting|tutorial)\./.test(address)) return 0.7;

  const page = /([^/]+)\.html/.exec(address)?.[1];
  const isTop = Array.isArray(section?.titles) && section.titles.length === 0;
  return isTop && (page === term || page === `${term}s`) ? 4 : 1;
}

/** Returns the words of a text, and also each whole code such as `exceeded-quota`. VitePress copies this source too. */
export function splitIntoTerms(text: string): string[] {
  return [...text.split(/[\n\r\p{Z}\p{P}]+/u), ...(text.match(/\b\w+(?:-\w+)+/g) ?? [])];
}

/** The results show titles as HTML. */
function escapeHtml(text: string): string {
  return text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
}
