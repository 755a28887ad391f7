/** Output of `milvusc explain` for statements, settings and diagnostic codes. */

import { argumentsOf, settingsOf, usageOf } from "../../../grammar/describe.ts";
import { type Entry, own } from "../../../grammar/entry.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { isUndeployable, productNames, roleNames } from "../../catalog/products.ts";
import { addedBy } from "../../compiler/bind/inherit.ts";
import { codeNames } from "../../operate/codes.ts";
import { unknownName } from "../arguments.ts";
import { block, page, table } from "../help.ts";
import { codeLists, explainCode } from "./code.ts";
import { pageLine, pageList, pageNames } from "./page.ts";

/** Maps each topic to the statement that documents it: `etcd`, for example, maps to `storage`. */
const topics: Readonly<Record<string, readonly [name: string, entry: Entry]>> = {
  ...Object.fromEntries(
    productNames.map((name) => {
      const store = isUndeployable(name) ? "external" : "storage";
      const statement = addedBy.get(name) === "monitor" ? "monitor" : store;
      return [name, [statement, statements[statement]]];
    }),
  ),
  ...Object.fromEntries(roleNames.map((name) => [name, [name, roleStatement]])),
  ...Object.fromEntries(Object.entries(statements).map((named) => [named[0], named])),
};

export function topicNames(): string[] {
  return [...new Set([...Object.keys(topics), ...codeNames(), ...pageNames()])];
}

export function topicList(): string {
  return page([
    block(
      "Statements",
      table(Object.entries(statements).map(([name, { summary }]) => [name, summary])),
    ),
    block("Milvus roles", wrap(roleNames.join(", "), 78)),
    block("Dependencies", wrap(productNames.join(", "), 78)),
    ...codeLists(),
    pageList(),
    "Run `milvusc explain NAME` for details.",
  ]);
}

/** Explains `even-quorum`, `storage` or `target compose restart`. Undefined if the first word is unknown. */
export function topicText(words: readonly string[]): string | undefined {
  const [first = "", ...rest] = words;
  const ofCode = explainCode(first);
  if (ofCode !== undefined) return ofCode;

  let [title, entry] = own(topics, first) ?? [];
  let usage = title;
  for (const word of rest) {
    if (entry === undefined) return undefined;
    const settings = settingsOf(entry);
    // The usage line keeps the statement before an argument (`target compose`), but not before a setting (`cpu`).
    usage = entry.settingsBy ? `${title} ${word}` : word;
    title += ` ${word}`;
    entry = own(settings, word);
    if (entry === undefined) throw unknownName("setting", word, Object.keys(settings));
  }
  return (
    entry &&
    page([
      `${title}: ${entry.summary}`,
      block("Usage", usageOf(usage as string, entry)),
      block("Arguments", table(argumentsOf(entry))),
      entry.default ? `Default: ${entry.default}` : "",
      ...(entry.details ?? []).map((paragraph) => wrap(paragraph, 80).join("\n")),
      block("Settings", Object.entries(settingsOf(entry)).flatMap(settingLines)),
      block("To change it in a running cluster", changeLines(entry)),
      block("Example", entry.example ? [entry.example] : []),
      pageLine(words.join(" ")),
    ])
  );
}

function changeLines({ change = [] }: Entry): string[] {
  return change.flatMap((step, index) =>
    wrap(step, 75).map((line, at) => (at === 0 ? `${index + 1}. ` : "   ") + line),
  );
}

function settingLines([name, entry]: [string, Entry]): string[] {
  const text = entry.summary + (entry.default ? ` (default: ${entry.default})` : "");
  return [...usageOf(name, entry), ...wrap(text, 74).map((line) => `    ${line}`)];
}
