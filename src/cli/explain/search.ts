/** Output of `milvusc explain WORD`: the recipes, headings, settings and codes that have the word or a synonym. */

import { settingsOf } from "../../../grammar/describe.ts";
import type { Entries, Entry } from "../../../grammar/entry.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { termsFor } from "../../advice/dictionary/index.ts";
import { generalStatement } from "../../advice/dictionary/term.ts";
import { helpForUnmodelled } from "../../advice/dictionary/unmodelled.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import { keyNames } from "../../catalog/configuration.ts";
import { lineName, stableVersion } from "../../catalog/version.ts";
import { surroundingsIn } from "../../compiler/bind/surroundings.ts";
import { nested } from "../../compiler/syntax/edit.ts";
import { codeNames } from "../../operate/codes.ts";
import { systemRules } from "../../operate/doctor/rules/index.ts";
import { block, page, table } from "../help.ts";
import { type Section, sectionsOf } from "./manual-sections.ts";
import { manual } from "./page.ts";

type Heading = Pick<Section, "page" | "title">;

type Matches = (text: string) => boolean;

/** Undefined if nothing has all the words. */
export function searchText(typed: readonly string[], pages = manual): string | undefined {
  const words = typed.flatMap((one) => one.toLowerCase().split(/\s+/)).filter(Boolean);
  if (words.length === 0) return undefined;
  const patterns = words.map(patternOf);
  const matches: Matches = (text) => patterns.every((one) => one.test(withCamelCaseSplit(text)));
  const codes = codeNames();
  const sections = Object.entries(pages).flatMap(([name, text]) => sectionsOf(name, text));
  const onSubject = sections.filter(({ title, keywords }) =>
    matches([title, ...keywords].join(", ")),
  );
  const recipes = recipesOf(pages["how-to"] ?? "").filter(
    (one) => matches(one.title) || includesHeading(onSubject, one),
  );
  // The headings of the page `reference` only repeat the settings.
  const headings = onSubject.filter(
    (one) =>
      one.page !== "reference" && !codes.includes(one.title) && !includesHeading(recipes, one),
  );
  const settings = settingsWith(matches);
  const lists = [
    block("In a cluster file", translationLines(words.join(" "))),
    block("Problems with this symptom", faultRows(words.join(" "))),
    block("Recipes", pageRows(recipes)),
    block("Headings", pageRows(headings)),
    block("Settings", table(settings.map(([path, { summary }]) => [path, summary]))),
    block(
      "milvus.yaml keys, which you can set in `config`",
      shortList(keyNames(lineName(stableVersion)).filter(matches)),
    ),
    block("Codes", shortList(codes.filter(matches))),
  ];
  const countIn = ({ title, text }: Section) =>
    `${title} ${text}`.split(patterns[0] as RegExp).length;
  const mentions = sections
    .filter((one) => matches(`${one.title}\n${one.text}`))
    .sort((a, b) => countIn(b) - countIn(a));
  const named = [...recipes, ...headings].map((one) => one.page);
  const otherPages = [...new Set(mentions.map((one) => one.page))].filter(
    (name) => !named.includes(name),
  );
  const mentioned =
    named.length === 0 && mentions.length <= mostNames
      ? block("Mentioned in", pageRows(mentions))
      : block("Also mentioned in", shortList(otherPages));
  if (![...lists, mentioned].some(Boolean)) return undefined;
  const example =
    named[0] ??
    settings[0]?.[0] ??
    mentions[0]?.page ??
    (lists[0] ? "dictionary" : "configuration");
  return page([
    ...lists,
    mentioned,
    `To read more, run for example \`milvusc explain ${example}\`.`,
  ]);
}

export function isForeignWord(word: string): boolean {
  return translationLines(word).length > 0;
}

/** What the dictionary says about a word of Kubernetes, the chart or the operator. */
function translationLines(word: string): readonly string[] {
  const term = termsFor(word).find((one) => one.in === undefined || !one.words.startsWith("|"));
  if (term !== undefined) {
    const statement = term.write && nested(generalStatement(term.write)).replace("TARGET", "k8s");
    return [statement ?? [], term.note ? wrap(term.note, 78) : []].flat();
  }
  const help = helpForUnmodelled({ ...surroundingsIn(undefined), word });
  return help === undefined ? [] : wrap(help, 78);
}

/** Returns the faults that show as a state such as `Pending` or `OOMKilled`. */
function faultRows(state: string): readonly string[] {
  const faults = systemRules.filter(({ symptoms }) =>
    symptoms.some((symptom) => symptom.toLowerCase().endsWith(`\`${state}\``)),
  );
  return table(faults.map(({ code, summary }) => [code, summary]));
}

function includesHeading(headings: readonly Heading[], { page, title }: Heading): boolean {
  return headings.some((one) => one.page === page && one.title === title);
}

/** Finds the start of a word, in any of its forms: `passwords` finds "password", and `upgrading` finds "Upgrade". */
function patternOf(word: string): RegExp {
  const stem = /^[a-z-]+$/.test(word)
    ? word.replace(/(?<=.{4})(?:ing|ed|es|e)$|(?<=.{2}[^s])s$/, "")
    : word;
  // A short word must be whole: `out` is not "outage".
  const end = stem.length <= 3 ? "s?(?![a-z])" : "";
  const literal = stem.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
  // `disaster-recovery` finds "disaster recovery", and `air-gapped` finds "airgapped".
  return new RegExp(`(?<![a-z0-9])${literal.replace(/(?<=\w)-(?=\w)/g, "[- ]?")}${end}`, "i");
}

/** Adds the parts of names such as `maxSendSize`, so that `send` finds them. */
function withCamelCaseSplit(text: string): string {
  return `${text} ${text.replace(/(?<=[a-z])(?=[A-Z])/g, " ")}`;
}

/** The recipes are what the table of the page how-to links to. */
function recipesOf(index: string): readonly Heading[] {
  const links = (index.match(/^\|.*/gm) ?? [])
    .join("\n")
    .matchAll(/\[([^\]]+)\]\((?:\.\.\/\w+\/)?([\w-]+)\.md/g);
  return [...links].map(([, title = "", page = ""]) => ({ page, title }));
}

function pageRows(sections: readonly Heading[]): readonly string[] {
  return table(sections.map(({ page, title }) => [page, title]));
}

/** Each setting once, with the words that `explain` takes for it. Those with the word in their name come first. */
function settingsWith(matches: Matches): readonly (readonly [path: string, entry: Entry])[] {
  const all = uniqueBy(pathsOf({ querynode: roleStatement, ...statements }), ([, entry]) => entry);
  const lastWord = (path: string) => path.split(" ").at(-1) as string;
  const named = all.filter(([path]) => matches(lastWord(path)));
  const described = all.filter(
    (one) => !named.includes(one) && matches(`${lastWord(one[0])} ${one[1].summary}`),
  );
  return [...named, ...described];
}

function pathsOf(entries: Entries): (readonly [path: string, entry: Entry])[] {
  return Object.entries(entries).flatMap(([name, entry]) => [
    [name, entry] as const,
    ...pathsOf(entry.open ? {} : settingsOf(entry)).map(
      ([path, inner]) => [`${name} ${path}`, inner] as const,
    ),
  ]);
}

const mostNames = 12;

function shortList(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  const more = names.length > mostNames ? `, and ${names.length - mostNames} more` : "";
  return wrap(names.slice(0, mostNames).join(", ") + more, 78);
}
