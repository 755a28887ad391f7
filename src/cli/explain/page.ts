/** Output of `milvusc explain` for the pages of the manual. */
import { own } from "../../../grammar/entry.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { pages, parts } from "../generated/pages.ts";
import { block, page, table } from "../help.ts";
import { keywordsComment } from "./manual-sections.ts";

/** The page that treats a statement, where the two have different names. */
const pagesOfStatements: Readonly<Record<string, string>> = {
  authorization: "passwords",
  "authorization root": "passwords",
  "storage credentials": "passwords",
  backup: "backups",
  config: "configuration",
  monitor: "monitoring",
  "log-files": "monitoring",
  tls: "security",
  workload: "sizes",
  "target compose": "compose",
  "target k8s": "kubernetes",
  "target helm": "helm",
  "target operator": "operator",
};

/** Pages that a release had and that were renamed or merged, with the page that has their content now. */
export const formerPages: Readonly<Record<string, string>> = {};

/** The text of each page, by its name. */
export const manual = pages;

export function pageNames(): string[] {
  return Object.keys(pages);
}

/** `explain` alone. It fits a terminal of 24 lines and 80 columns. */
export function overview(): string {
  const details = pageNames().flatMap((name) => /^(.+)-reference$/.exec(name)?.[1] ?? []);
  const rows = Object.entries({ ...parts, Details: `NAME-reference, for ${details.join(" ")}` });
  const lines = rows.flatMap(([title, names]) =>
    wrap(names, 64).map((line, at) => (at === 0 ? title : "").padEnd(14) + line),
  );
  return page([
    block("Pages of the manual", lines),
    table([
      ["milvusc explain PAGE", "prints a page, such as how-to"],
      ["milvusc explain NAME", "describes a statement or a code, such as storage"],
      ["milvusc explain WORD", "finds recipes, headings and settings, such as disk"],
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
export function pageText(word: string, former = formerPages): string | undefined {
  const name = /^(?:docs\/(?:[a-z]+\/)?)?(.*)\.md$/.exec(word)?.[1] ?? word;
  const successor = own(former, name);
  if (successor !== undefined)
    return `The page ${name} is now part of ${successor}.\n\n${pageText(successor)}`;
  const text = own(pages, name);
  if (text === undefined) return undefined;
  const statement = Object.keys(pagesOfStatements).find((one) => pagesOfStatements[one] === name);
  const settings = statement ? `\nAll settings: milvusc explain ${statement}\n` : "";
  return forTerminal(text.replace(keywordsComment, "").replace(/^<!--.*-->\s*/, "")) + settings;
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
    const name = /^(?:\.\.\/[a-z]+\/)?([a-z-]+)\.md$/.exec(file)?.[1];
    return `${words} (${name ? `milvusc explain ${name}` : address.replace(/^\.\.\//, "")})`;
  });
}
