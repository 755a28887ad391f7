/** Output of `milvusc explain` for statements, settings and diagnostic codes. */

import { argumentsOf, settingsOf, usageOf } from "../../../grammar/describe.ts";
import { type Entry, own } from "../../../grammar/entry.ts";
import { environments, roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { removedCodes, renamedCodes } from "../../base/diagnostics/former-codes.ts";
import { wrap } from "../../base/diagnostics/render/style.ts";
import { addedBy } from "../../compiler/bind/inherit.ts";
import { isUndeployable, productNames, roleNames } from "../../compiler/catalog/products.ts";
import { signatures } from "../../compiler/catalog/signatures.ts";
import type { SystemRule } from "../../operate/doctor/rule.ts";
import { systemRules } from "../../operate/doctor/rules/index.ts";
import { changeKinds } from "../../review/changes/compare.ts";
import type { ChangeKind } from "../../review/changes/kind.ts";
import { deletedDeployment } from "../../review/changes/kinds/deletions.ts";
import { unexplained } from "../../review/changes/kinds/unexplained.ts";
import { allCodes, type Code } from "../../review/codes.ts";
import { unknownName } from "../arguments.ts";
import { block, page, table } from "../help.ts";
import { pageLine, pageList, pageNames } from "./page.ts";
import { explainRefusal } from "./refusal.ts";

export const allChanges = [deletedDeployment, unexplained, ...changeKinds];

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

/** The codes of `check`, `diff` and `doctor`. */
export function codeNames(): string[] {
  return [...new Set([...allCodes(), ...allChanges, ...systemRules].map(({ code }) => code))];
}

export function topicNames(): string[] {
  return [...new Set([...Object.keys(topics), ...codeNames(), ...pageNames()])];
}

export function topicList(): string {
  const codes = allCodes();
  const groups = [...new Set(codes.map(({ group }) => group))];
  return page([
    block(
      "Statements",
      table(Object.entries(statements).map(([name, { summary }]) => [name, summary])),
    ),
    block("Milvus roles", [roleNames.join(", ")]),
    block("Dependencies", [productNames.join(", ")]),
    ...groups.map((group) => {
      const own = codes.filter((one) => one.group === group);
      const rows = own.map(({ code, severity, summary }) => [code, severity, summary]);
      return block(`Diagnostic codes, ${group}`, table(rows));
    }),
    block(
      "Kinds of change, diff",
      table(allChanges.map(({ code, rank, summary }) => [code, rank, summary])),
    ),
    block(
      "Diagnostic codes, doctor",
      table(systemRules.map(({ code, severity, summary }) => [code, String(severity), summary])),
    ),
    pageList(),
    "Run `milvusc explain NAME` for details.",
  ]);
}

/** Explains `even-quorum`, `storage` or `target compose restart`. Undefined if the first word is unknown. */
export function topicText(words: readonly string[]): string | undefined {
  const [first = "", ...rest] = words;
  const code = allCodes().find((one) => one.code === first);
  if (code !== undefined) return codeText(code);
  const kind = allChanges.find((one) => one.code === first);
  if (kind !== undefined) return changeText(kind);
  const fault = systemRules.find((one) => one.code === first);
  if (fault !== undefined) return faultText(fault);
  const refusal = explainRefusal(first);
  if (refusal !== undefined) return refusal;
  const current = renamedCodes.get(first);
  if (current !== undefined) return `${first} is now named ${current}.\n\n${topicText([current])}`;
  if (removedCodes.has(first))
    return `${first} is no longer reported: ${removedCodes.get(first)}. \`allow\` still accepts it.\n`;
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
      block("Settings", Object.entries(settingsOf(entry)).flatMap(settingLines)),
      block("To change it in a running cluster", changeLines(entry)),
      block("Example", entry.example ? [entry.example] : []),
      pageLine(words.join(" ")),
    ])
  );
}

function changeLines({ change = [] }: Entry): string[] {
  return change.flatMap((step, index) =>
    wrap(step, 80).map((line, at) => (at === 0 ? `${index + 1}. ` : "   ") + line),
  );
}

function settingLines([name, entry]: [string, Entry]): string[] {
  const text = entry.summary + (entry.default ? ` (default: ${entry.default})` : "");
  return [...usageOf(name, entry), ...wrap(text, 80).map((line) => `    ${line}`)];
}

function codeText(code: Code): string {
  return page([
    `${code.code} (${severityText(code)})\n${code.summary}`,
    code.why ? `Why: ${code.why}` : "",
    code.help ? `Help: ${code.help}` : "",
    block("Wrong", code.wrong.trim().split("\n")),
    block("Right", code.right.trim().split("\n")),
    ...yamlBlocks(code),
    code.source ? `Source: ${code.source}` : "",
  ]);
}

function yamlBlocks({ yaml }: Code): string[] {
  if (yaml === undefined) return [];
  if ("reason" in yaml) return [`Not checked in YAML files: ${yaml.reason}`];
  return [
    block("Wrong in YAML", yaml.wrong.trim().split("\n")),
    block("Right in YAML", yaml.right.trim().split("\n")),
  ];
}

function changeText({ code, rank, summary, why, help, example, source }: ChangeKind): string {
  return page([
    `${code} (rank ${rank}, found by \`milvusc diff\`)\n${summary}`,
    `Why: ${why}`,
    help ? `Help: ${help}` : "",
    block(`Before, for the target ${example.target}`, example.before.trim().split("\n")),
    block("After", example.after.trim().split("\n")),
    `Source: ${source}`,
  ]);
}

function faultText({ code, severity, summary, symptoms, why, help, source }: SystemRule): string {
  const texts = signatures.flatMap((one) => (one.code === code ? `"${one.text}"` : []));
  return page([
    `${code} (${severity}, found by \`milvusc doctor\`)\n${summary}`,
    `Why: ${why}`,
    `Help: ${help}`,
    block("Shows as", [...symptoms, ...texts]),
    `Source: ${source}`,
  ]);
}

function severityText({ severity, severities }: Code): string {
  if (severities === undefined) return severity;
  return environments.map((name) => `${severities[name]} in ${name}`).join(", ");
}
