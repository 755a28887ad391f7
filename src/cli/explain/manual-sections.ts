/** Cuts the pages of the manual into sections. `milvusc explain WORD` and the site's search both search these. */

export interface Section {
  readonly page: string;
  readonly title: string;
  /** 1 for the title of the page. */
  readonly depth: number;
  /** Other words for the subject, from the comment `<!-- keywords: rollback, undo -->` below the heading. */
  readonly keywords: readonly string[];
  /** Markdown, without the addresses of links. */
  readonly text: string;
}

export const keywordsComment = /^<!-- keywords: (.+) -->\n/gm;

export function sectionsOf(page: string, markdown: string): readonly Section[] {
  const parts: { title: string; depth: number; body: string }[] = [];
  let isCode = false;
  for (const line of markdown.split("\n")) {
    if (/^ *```/.test(line)) isCode = !isCode;
    const [, hashes, title] = (!isCode && /^(#+) (.+)/.exec(line)) || [];
    const last = parts.at(-1);
    if (hashes && title) parts.push({ title, depth: hashes.length, body: "" });
    else if (last !== undefined) last.body += `${line}\n`;
  }
  return parts.map(({ title, depth, body }) => ({
    page,
    title,
    depth,
    keywords: [...body.matchAll(keywordsComment)].flatMap(([, list = ""]) => list.split(", ")),
    text: body.replace(keywordsComment, "").replace(/\]\([^)]*\)/g, "]"),
  }));
}
