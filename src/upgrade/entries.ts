/** Finds statements in the text of a program, and removes parts of them. */
import { componentNames } from "../catalog/products.ts";
import type { Edit } from "../diagnostics/diagnostic.ts";
import { removal } from "../diagnostics/removal.ts";
import type * as ast from "../syntax/ast.ts";
import { parse } from "../syntax/parse.ts";
import { type SourceFile, type Span, spanOf, textOf } from "../text/source.ts";

/** Returns a cluster and its ancestors, nearest first. Skips sources that are not programs. */
export function familyOf(sources: readonly SourceFile[], name: string): readonly ast.Cluster[] {
  const programs = sources.filter((source) => source.name === "-" || /\.mvs$/.test(source.name));
  const all = programs.flatMap((source) => parse(source).value.clusters);
  const family: ast.Cluster[] = [];
  for (let next: string | undefined = name; next !== undefined; ) {
    const found = all.find((one) => one.name?.text === next);
    if (found === undefined || family.includes(found)) break;
    family.push(found);
    next = found.parent?.text;
  }
  return family;
}

/** The innermost statement or setting that contains a span. */
export function entryAt(place: Span): ast.Entry | undefined {
  const isAround = ({ span }: { readonly span: Span }) =>
    span.start <= place.start && place.end <= span.end;
  const { clusters } = parse(place.source).value;
  let entries = clusters.find(isAround)?.entries ?? [];
  for (let found: ast.Entry | undefined; ; ) {
    const inner = entries.find(isAround);
    if (inner === undefined) return found;
    found = inner;
    entries = inner.items.flatMap(({ block }) => block?.entries ?? []);
  }
}

/** Name and arguments of a statement, without the block at its end. */
export function wordsOf({ name, items, span }: ast.Entry): Span {
  const ends = items.flatMap(({ values }) => values.map((value) => value.span.end));
  return { ...span, end: Math.max(name.span.end, ...ends) };
}

export function removeEntry(entry: ast.Entry): readonly Edit[] {
  return removal(wordsOf(entry), componentNames);
}

/** Removes a name from a list such as `members proxy, indexnode`. Removes the statement if it has only that name. */
export function removeName(place: Span): readonly Edit[] {
  const entry = entryAt(place);
  if (entry === undefined) return [];
  const values = entry.items.flatMap((item) => item.values.map(({ span }) => span));
  const at = values.findIndex(({ start }) => start === place.start);
  const [before, after] = [values[at - 1], values[at + 1]];
  const gone = (start: number, end: number) => [
    { span: spanOf(place.source, start, end), text: "" },
  ];
  if (entry.items.length > 1 && after !== undefined) return gone(place.start, after.start);
  if (entry.items.length > 1 && before !== undefined) return gone(before.end, place.end);
  // In `members all except indexnode`, this also removes `except`.
  if (before !== undefined && textOf(before) === "except")
    return gone((values[at - 2] ?? before).end, place.end);
  return removeEntry(entry);
}
