/** Output of `milvusc explain` for the pages of the manual. */
import { own } from "../../../grammar/entry.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { changelog, pages, parts } from "../generated/pages.ts";
import { block, page, table } from "../help.ts";
import { formerPages, type Successor } from "./former-pages.ts";
import { keywordsComment } from "./manual-sections.ts";

/** The page that treats a statement, where the two have different names. */
const pagesOfStatements: Readonly<Record<string, string>> = {
  authorization: "passwords",
  "authorization root": "passwords",
  "storage credentials": "passwords",
  backup: "backups",
  config: "configuration",
  monitor: "monitoring",
  "log-files": "status",
  workload: "sizes",
  "target compose": "compose",
  "target k8s": "kubernetes",
  "target helm": "helm",
  "target operator": "operator",
};

/** The text of each page, by its name. */
export const manual = pages;

export function pageNames(): string[] {
  return Object.keys(pages);
}

/** `explain` alone. It fits a terminal of 24 lines and 80 columns. */
export function overview(): string {
  const lines = Object.entries(parts).flatMap(([title, names]) =>
    wrap(names, 64).map((line, at) => (at === 0 ? title : "").padEnd(14) + line),
  );
  return page([
    block("Main pages of the manual", lines),
    table([
      ["milvusc explain PAGE", "prints a page, such as how-to"],
      ["milvusc explain NAME", "describes a statement or a code, such as storage"],
      ["milvusc explain WORD", "finds recipes and settings, such as disk"],
      ["milvusc explain changelog", "prints what's new, and how to update"],
      ["milvusc explain --all", "lists all statements, codes and pages"],
    ]).join("\n"),
  ]);
}

export function pageList(): string {
  const rows = Object.entries(pages).map(([name, text]) => [
    name,
    /^# (.*)/m.exec(text)?.[1] ?? "",
  ]);
  return block("Pages of the manual", table(rows));
}

/** Takes `helm`, and also the path of its file, which the headers of earlier releases give without a folder. */
export function pageText(word: string): string | undefined {
  const name = /^(?:docs\/(?:[a-z]+\/)?)?(.*)\.md$/.exec(word)?.[1] ?? word;
  if (name === "changelog") return forTerminal(changelog);

  const successor = own(formerPages, name);
  if (successor !== undefined) return successorText(name, successor);

  const text = own(pages, name);
  if (text === undefined) return undefined;
  const statement = Object.keys(pagesOfStatements).find((one) => pagesOfStatements[one] === name);
  const settings = statement ? `\nAll settings: milvusc explain ${statement}\n` : "";
  return forTerminal(text.replace(keywordsComment, "").replace(/^<!--.*-->\s*/, "")) + settings;
}

function successorText(name: string, successor: Successor): string {
  const text = pageText(successor.page) ?? "";
  const section = text
    .split(/^(?=## )/m)
    .find((part) => part.startsWith(`## ${successor.heading}\n`));

  return section === undefined
    ? `The page ${name} is now part of ${successor.page}.\n\n${text}`
    : `${section}To read the whole page: milvusc explain ${successor.page}\n`;
}

/** The last line of a statement's explanation, or "" if no page treats the statement. */
export function pageLine(statement: string): string {
  const name = own(pagesOfStatements, statement);
  return name === undefined ? "" : `Manual: milvusc explain ${name}`;
}

/** Markdown reads well as it is, except for links: a link to a page becomes the command that prints that page. */
function forTerminal(text: string): string {
  const codeOrLink = /^ *```[\s\S]*?^ *```|`[^`\n]*`|!?\[([^\]]+)\]\(([^)\s]+)\)/gm;
  return text.replace(codeOrLink, (whole, words: string | undefined, address: string) => {
    if (words === undefined) return whole;
    const [file = ""] = address.split("#");
    if (file === "") return words;
    const name = /^(?:[a-z.]+\/)*([a-z-]+|CHANGELOG)\.md$/.exec(file)?.[1]?.toLowerCase();
    return `${words} (${name ? `milvusc explain ${name}` : address.replace(/^\.\.\//, "")})`;
  });
}
