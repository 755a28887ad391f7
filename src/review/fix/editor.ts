/** Edits of YAML text that leave all other bytes alone. Each function takes a node as its own file has it. */
import type { Edit } from "../../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { entriesAt, itemsAt, leavesOf, type YamlNode } from "../../view/node.ts";
import { commentsIn } from "../../view/yaml.ts";

/** A finding gets no fix here. The message is the reason, as a clause. */
export class Unfixable extends Error {
  /** What the user must know before making the edit by hand, as a clause. */
  readonly caution: string | undefined;

  constructor(reason: string, { caution }: { caution: string | undefined } = { caution: reason }) {
    super(reason);
    this.caution = caution;
  }
}

/** For a reason that binds only the fixer, or that the finding has already. */
export const noCaution = { caution: undefined } as const;

export type NewValue = string | number | boolean | readonly string[] | NewEntries;

export interface NewEntries {
  readonly [key: string]: NewValue;
}

/** Replaces the last match in the text of a scalar, so that its quotes and line breaks stay. */
export function replaceWithin(scalar: Span, pattern: string | RegExp, text: string): Edit {
  const written = textOfSpan(scalar);
  const match = typeof pattern === "string" ? undefined : [...written.matchAll(pattern)].at(-1);
  const [index, old] =
    typeof pattern === "string"
      ? [written.lastIndexOf(pattern), pattern]
      : [match?.index ?? -1, match?.[0] ?? ""];
  if (index === -1) throw new Unfixable("the value is defined somewhere else", noCaution);

  return edit(scalar.source, scalar.start + index, scalar.start + index + old.length, text);
}

/** Replaces the value of a key by a scalar, or by a list on one line. */
export function replaceValue(node: YamlNode, value: NewValue): Edit {
  const { source, start } = node.at;
  const end = start + textOfSpan(node.at).trimEnd().length;
  const key = node.keyAt;
  const isPlain = key && /^\s*:\s*$/.test(source.text.slice(key.end, start));
  if (!isPlain) throw new Unfixable("the value has a YAML anchor, a tag or a comment", noCaution);
  if (commentsIn(source).some((comment) => start <= comment.start && comment.start < end))
    throw new Unfixable("the value has a comment, which would be lost", noCaution);

  const text = flowText(value, source);
  const isOnKeysLine = lineStart(source, start) <= key.start;
  if (!isOnKeysLine || start === end) return edit(source, key.end, end, `: ${text}`);

  const quote = typeof value === "string" && /^["']/.exec(textOfSpan(node.at))?.[0];
  return edit(source, start, end, quote ? `${quote}${value}${quote}` : text);
}

/**
 * Adds entries to a map, after its last entry that fits on one line. The end of the map is only the second choice,
 * because edits for different depths meet there. The top is the last one.
 */
export function addEntries(map: YamlNode, entries: NewEntries): Edit {
  const { source, start } = map.at;
  const column = columnOf(source, start);
  const short = entriesAt(map)
    .map(([, node]) => node)
    .filter((node) => hasOwnKey(map, node) && isOnOneLine(node));

  if (isFlow(map)) return addInFlow(map, short.at(-1), flowEntries(entries, source));

  const last = short.findLast(({ keyAt }) => keyAt && columnOf(source, keyAt.start) === column);
  const lines = blockLines(entries, source, indentStepOf(map));
  return addLines(map, last ?? findValueOnLastLine(map), lines);
}

/** Returns undefined if the map ends in something longer, such as a block of text, whose empty lines may count. */
function findValueOnLastLine(map: YamlNode): YamlNode | undefined {
  const { source, end } = map.at;
  const [, leaf] =
    leavesOf(map).findLast(([, node]) => hasOwnKey(map, node) && isOnOneLine(node)) ?? [];
  if (leaf === undefined) return undefined;

  const rest = source.text.slice(lineEnd(source, leaf.at.end), end);
  return /^ *[^\s#]/m.test(rest) ? undefined : leaf;
}

export function addItems(list: YamlNode, items: readonly string[]): Edit {
  const { source } = list.at;
  const last = itemsAt(list).findLast((item) => item.at.start > list.at.start && isOnOneLine(item));
  const texts = items.map((item) => flowText(item, source));

  if (isFlow(list)) return addInFlow(list, last, texts.join(", "));
  return addLines(
    list,
    last,
    texts.map((text) => `- ${text}`),
  );
}

/** Turns a list of names into a map. `values` has an entry for each name, and may have further ones. */
export function listToMap(list: YamlNode, values: Readonly<Record<string, NewEntries>>): Edit {
  const { source, start, end } = list.at;
  const items = itemsAt(list);
  const isWrittenOut = items.every((item) => item.at.start > start && isOnOneLine(item));
  if (!isWrittenOut || list.keyAt === undefined || list.keyAt.start > start)
    throw new Unfixable("the list comes from a YAML anchor", noCaution);

  const further = Object.fromEntries(
    Object.entries(values).filter(([name]) => !items.some(({ value }) => String(value) === name)),
  );
  const entriesOf = ({ value }: YamlNode): NewEntries => values[String(value)] ?? {};

  if (isFlow(list)) {
    const entries = items.map((item, index) => {
      const upToName = source.text.slice(items[index - 1]?.at.end ?? start + 1, item.at.end);
      return `${upToName}: ${flowText(entriesOf(item), source)}`;
    });
    const all = [entries.join(""), flowEntries(further, source)].filter(Boolean).join(", ");
    const rest = source.text.slice(items.at(-1)?.at.end ?? start + 1, end - 1);
    return edit(source, start, end, `{${all}${rest}}`);
  }

  // The dashes of a list may stand in the column of its key. The keys of a map may not.
  const step = indentStepOf(list);
  const column = columnOf(source, list.keyAt.start) + step;
  const below = (entries: NewEntries, indent: number): string =>
    asNextLines(blockLines(entries, source, step), source, indent);

  let [text, offset] = ["", lineStart(source, start)];
  for (const item of items) {
    const comments = source.text.slice(offset, lineStart(source, item.at.start));
    offset = lineEnd(source, item.at.end);
    const key = `${" ".repeat(column)}${textOfSpan(item.at)}:${source.text.slice(item.at.end, offset)}`;
    text += comments + key + below(entriesOf(item), column + step);
  }
  return edit(source, lineStart(source, start), offset, text + below(further, column));
}

/** False for an entry that `<<` has merged in. */
function hasOwnKey(map: YamlNode, { keyAt }: YamlNode): boolean {
  return keyAt !== undefined && map.at.start <= keyAt.start && keyAt.start < map.at.end;
}

function addInFlow({ at }: YamlNode, last: YamlNode | undefined, text: string): Edit {
  if (last) return edit(at.source, last.at.end, last.at.end, `, ${text}`);

  const isEmpty = textOfSpan(at).slice(1, -1).trim() === "";
  return edit(at.source, at.start + 1, at.start + 1, isEmpty ? text : ` ${text},`);
}

function addLines({ at }: YamlNode, last: YamlNode | undefined, lines: readonly string[]): Edit {
  const { source, start } = at;
  const column = columnOf(source, start);
  if (last) {
    const end = lineEnd(source, last.at.end);
    return edit(source, end, end, asNextLines(lines, source, column));
  }

  const toNextLine = lineBreakOf(source) + " ".repeat(column);
  return edit(source, start, start, lines.map((line) => line + toNextLine).join(""));
}

function asNextLines(lines: readonly string[], source: SourceFile, column: number): string {
  return lines.map((line) => lineBreakOf(source) + " ".repeat(column) + line).join("");
}

function blockLines(entries: NewEntries, source: SourceFile, step: number): readonly string[] {
  return Object.entries(entries).flatMap(([name, value]) => {
    const key = flowText(name, source);
    if (!isEntries(value)) return `${key}: ${flowText(value, source)}`;
    return [`${key}:`, ...blockLines(value, source, step).map((line) => " ".repeat(step) + line)];
  });
}

function flowEntries(entries: NewEntries, source: SourceFile): string {
  return Object.entries(entries)
    .map(([key, value]) => `${flowText(key, source)}: ${flowText(value, source)}`)
    .join(", ");
}

/** Words and durations that YAML 1.1 and 1.2 both read as text. */
const needsNoQuotes =
  /^(?!(?:y|n|yes|no|on|off|true|false|null)$)(?:[a-z][\w./=-]*|(?:\d+[hms])+)$/i;

function flowText(value: NewValue, source: SourceFile): string {
  if (isEntries(value)) return `{ ${flowEntries(value, source)} }`;
  if (typeof value === "object") return `[${value.map((word) => JSON.stringify(word)).join(", ")}]`;

  const isJson = /^\s*\{\s*"/.test(source.text);
  return !isJson && needsNoQuotes.test(String(value)) ? String(value) : JSON.stringify(value);
}

export function isEntries(value: NewValue): value is NewEntries {
  return typeof value === "object" && !Array.isArray(value);
}

function isFlow({ at }: YamlNode): boolean {
  return /[[{]/.test(at.source.text.charAt(at.start));
}

/** False for an alias too, because its node has the position of the anchor. */
function isOnOneLine({ at, keyAt = at, value }: YamlNode): boolean {
  return value !== null && keyAt.start <= at.start && at.end <= lineEnd(at.source, keyAt.start);
}

function indentStepOf({ at, keyAt = at }: YamlNode): number {
  const step = columnOf(at.source, at.start) - columnOf(at.source, keyAt.start);
  return step > 0 ? step : 2;
}

function lineBreakOf({ text }: SourceFile): string {
  return /\r\n?|\n/.exec(text)?.[0] ?? "\n";
}

function columnOf(source: SourceFile, offset: number): number {
  return offset - lineStart(source, offset);
}

function lineStart({ text }: SourceFile, offset: number): number {
  let start = offset;
  while (start > 0 && !"\r\n".includes(text.charAt(start - 1))) start -= 1;
  return start;
}

function lineEnd({ text }: SourceFile, offset: number): number {
  return offset + text.slice(offset).search(/[\r\n]|$/);
}

function edit(source: SourceFile, start: number, end: number, text: string): Edit {
  return { span: spanOf(source, start, end), text };
}
