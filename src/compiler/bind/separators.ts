/**
 * Recovers from a missing or wrong `,` or `;`. The parser cannot do this: in `proxy x2 querynode x2`, only the
 * vocabulary shows that `querynode` starts a new statement.
 */

import type { Entry } from "../../../grammar/entry.ts";
import { adding, safeFix, tentative, writeFix } from "../../base/diagnostics/define.ts";
import { joinSpans, spanOf, textOfSpan } from "../../base/text/source.ts";
import { componentNames, productNames } from "../../catalog/products.ts";
import type * as ast from "../syntax/ast.ts";
import type { BindReport } from "./diagnostics.ts";
import { matchForms } from "./forms.ts";
import { lookUp, type Scope } from "./scope.ts";

/**
 * Reports a malformed list such as `storage etcd minio` or `storage { etcd; minio }`, and reads it as
 * `storage etcd, minio`. Items on later lines were parsed as statements, so they are popped from `following`.
 */
export function gatherItems(
  report: BindReport,
  written: ast.Entry,
  { known, open }: Scope,
  following: ast.Entry[],
): ast.Entry {
  const isList = ["storage", "members"].includes(written.name.text);
  const isNameless =
    !isList && known.includes("members") && componentNames.includes(written.name.text);
  const name = isNameless ? "members" : written.name.text;
  if (open || !known.includes(name) || !(isList || isNameless)) return written;
  const names = name === "storage" ? productNames : componentNames;
  const isItem = (text: ast.Text | undefined) =>
    text !== undefined && !text.quoted && names.includes(text.text) && !known.includes(text.text);
  const split = (item: ast.Item): ast.Item[] => {
    const { values, block } = item;
    if (values.length > 1 && values.every(({ text }) => isItem(text)))
      return values.map((value, index) => {
        const span = { ...value.span, end: values[index + 1] ? value.span.end : item.span.end };
        const last = values[index + 1] === undefined && block !== undefined ? { block } : {};
        return { kind: "item" as const, span, values: [value], ...last };
      });
    const inside = block?.entries ?? [];
    const isBlock = values.length === 0 && inside.length > 0;
    return isBlock && inside.every((one) => isItem(one.name))
      ? inside.flatMap(itemsOf).flatMap(split)
      : [item];
  };
  const items = (isNameless ? itemsOf(written) : written.items).flatMap(split);
  let { span } = written;
  for (let next = following.at(-1); next && isItem(next.name); next = following.at(-1)) {
    // After `storage etcd`, `etcd { … }` has settings for that item, and is no further one.
    const { text } = next.name;
    if (next.items[0]?.block && items.some(({ values }) => values[0]?.text.text === text)) break;
    const further = itemsOf(next).flatMap(split);
    // Nor is `etcd version 3.5.5`.
    if (name === "storage" && further.some(({ values }) => values.length > 1)) break;
    for (const item of further) items.push(item);
    span = joinSpans(span, next.span);
    following.pop();
  }
  if (items.every((item, index) => item === written.items[index])) return written;
  const text = `${name} ${items.map(printItem).join(", ")}`;
  report("invalid-arguments", isNameless ? "nameless" : "items", {
    at: isNameless ? span : (items[1] ?? (items[0] as ast.Item)).span,
    params: { name },
    fixes: [tentative(writeFix(span, text))],
  });
  return { ...written, name: { ...written.name, text: name }, items, span };
}

/** Converts a misparsed statement, such as `minio(4) { … }` or `minio 4`, into a list item. */
function itemsOf({ name, items: [first, ...others], span }: ast.Entry): ast.Item[] {
  const count = /^(?:x?(\d+)|\((\d+)\))$/.exec(first?.values[0]?.text.text ?? "");
  const members =
    count === null ? {} : { members: { ...name, text: String(count[1] ?? count[2]) } };
  const value: ast.Value = { kind: "value", span: name.span, text: name, ...members };
  const rest = first?.values.slice(count === null ? 0 : 1) ?? [];
  const block = first?.block ? { block: first.block } : {};
  return [{ kind: "item", span, values: [value, ...rest], ...block }, ...others];
}

function printItem({ values, block }: ast.Item): string {
  const words = values.map(
    ({ text, members }) => textOfSpan(text.span) + (members ? `(${members.text})` : ""),
  );
  return [...words, ...(block === undefined ? [] : [textOfSpan(block.span)])].join(" ");
}

/** Caps the number of values to match, so that long lists stay fast. Only lists can have more values than this. */
const longestForm = 20;

/** Splits statements that lack a `;` between them, such as `proxy x2 querynode x2` or `milvus 2.6.27, attu`. */
export function splitAtNames(report: BindReport, written: ast.Entry, scope: Scope): ast.Entry[] {
  const entries: ast.Entry[] = [];
  let { name } = written;
  let items: ast.Item[] = [];
  let entry = lookUp(scope, name.text);
  /** The arguments read so far. Reset for each item of a list such as `storage etcd, minio`. */
  let taken: ast.Value[] = [];
  const end = (): ast.Entry => {
    const span = joinSpans(name.span, items.at(-1)?.span ?? name.span);
    return { ...written, name, items, span };
  };
  for (const item of written.items) {
    let first = 0;
    if (entry?.list === "items") taken = [];
    for (const [index, value] of item.values.entries()) {
      const isNext =
        entry !== undefined &&
        !value.text.quoted &&
        scope.known.includes(value.text.text) &&
        (isAfterBlock(items, index) || !mayBelongTo(entry, value.text.text, item)) &&
        isComplete(entry, taken, item.values.slice(index, index + longestForm), {
          isListed: items.length > 0 && index === first,
        });
      if (!isNext) {
        taken.push(value);
        continue;
      }
      const last = item.values[index - 1];
      if (index > first && last !== undefined)
        items.push({
          kind: "item",
          span: joinSpans((item.values[first] as ast.Value).span, last.span),
          values: item.values.slice(first, index),
        });
      const before = end();
      entries.push(before);
      reportSeparator(report, value.text, before.span.end);
      [name, items, taken, first] = [value.text, [], [], index + 1];
      entry = lookUp(scope, name.text);
    }
    const rest = first === 0 ? item : itemFrom(item, first);
    if (rest !== undefined) items.push(rest);
  }
  return entries.length === 0 ? [written] : [...entries, end()];
}

function isAfterBlock(items: readonly ast.Item[], index: number): boolean {
  return index === 0 && items.at(-1)?.block !== undefined;
}

/**
 * Whether a `;` before this word could change the meaning. `proxy x2 logging { … }` may be about the proxy alone, and
 * `network front proxy` and `proxy network front` name a member.
 */
function mayBelongTo({ settings = {} }: Entry, word: string, { block, values }: ast.Item): boolean {
  const isMember = Object.hasOwn(settings, "members") && componentNames.includes(word);
  const joins = word === "network" && block === undefined;
  const listens =
    word === "host" && values.some(({ text }) => /^(?:0|127)\.0\.0\./.test(text.text));
  return Object.hasOwn(settings, word) || isMember || joins || listens;
}

/** The item without the values before index `first`; undefined if nothing is left. */
function itemFrom(item: ast.Item, first: number): ast.Item | undefined {
  const values = item.values.slice(first);
  const start = (values[0] ?? item.block)?.span.start;
  return start === undefined ? undefined : { ...item, values, span: { ...item.span, start } };
}

/**
 * Whether the current statement ends before `behind[0]`, which is a known statement name. After a `,`, it always does.
 * Without a `,`, it ends if `before` is a valid argument list and appending `behind` would make it invalid.
 */
function isComplete(
  entry: Entry,
  before: readonly ast.Value[],
  behind: readonly ast.Value[],
  { isListed }: { isListed: boolean },
): boolean {
  const kept = before.slice(0, longestForm);
  const fits = (values: readonly ast.Value[]) => matchForms(entry, values).kind === "fits";
  return isListed || (fits(kept) && !fits([...kept, ...behind]));
}

/** Reports a missing `;`, or a `,` in its place. */
function reportSeparator(report: BindReport, { text, span }: ast.Text, end: number): void {
  const { source, start } = span;
  const between = source.text.slice(end, start);
  const comma = between.indexOf(",");
  const params = { found: text };
  if (comma === -1) {
    const fixes = [tentative(safeFix(adding(";"), { span: spanOf(source, end, end), text: ";" }))];
    report("missing-separator", "missing", { at: span, params, fixes });
    return;
  }
  const at = spanOf(source, end + comma, end + comma + 1);
  const isLineEnd = /[\r\n]/.test(between);
  if (isLineEnd)
    report("missing-separator", "end", {
      at,
      fixes: [safeFix("remove the `,`", { span: at, text: "" })],
    });
  else
    report("missing-separator", "comma", {
      at,
      params,
      fixes: [tentative(writeFix(at, ";"))],
    });
}
