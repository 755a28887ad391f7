/** Edits that remove statements, settings and list items, and blocks that become empty. Comments stay. */
import type { Edit } from "../../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { bracketsOf, type Located, locate, semicolonIn } from "./find.ts";

/**
 * Removes a statement or setting with its block and `;`, or one item of a list. If the enclosing block becomes empty,
 * it is removed too. `validWithoutBlock` lists the statements to keep even after they lose their block.
 */
export function removal(words: Span, validWithoutBlock: readonly string[]): Edit[] {
  const found = locate(words);
  if (found === undefined) return [];
  const { entry, item } = found;
  const at = item === undefined ? 0 : entry.items.indexOf(item);
  const [before, after] = [entry.items[at - 1], entry.items[at + 1]];
  if (item !== undefined && after !== undefined && words.end > entry.name.span.end)
    return gone(words.source, item.span.start, after.span.start);
  if (item !== undefined && before !== undefined && words.start > entry.span.start)
    return gone(words.source, before.span.end, item.span.end);
  return removeRun(found, found, validWithoutBlock);
}

/** Removes several statements. Neighbours are removed as one range, because their edits would overlap. */
export function removalOfAll(words: readonly Span[], validWithoutBlock: readonly string[]): Edit[] {
  const runs: [first: Located, last: Located][] = [];
  const sorted = [...words].sort((a, b) => a.start - b.start);
  for (const found of sorted.flatMap((span) => locate(span) ?? [])) {
    const run = runs.find(
      ([, last]) => last.scope === found.scope && found.index <= last.index + 1,
    );
    if (run === undefined) runs.push([found, found]);
    else run[1] = found;
  }
  return runs.flatMap(([first, last]) => removeRun(first, last, validWithoutBlock));
}

function removeRun(first: Located, last: Located, validWithoutBlock: readonly string[]): Edit[] {
  const { scope, parent } = first;
  const { source, start } = first.entry.span;
  const { end } = last.entry.span;
  const { text } = source;
  const brackets = bracketsOf(scope);
  const [previous, next] = [scope.entries[first.index - 1], scope.entries[last.index + 1]];
  const from = previous?.span.end ?? brackets.start;
  const to = next?.span.start ?? brackets.end;
  const around = text.slice(from, start) + text.slice(end, to);
  if (parent !== undefined && /^\{[\s;]*\}$/.test(around))
    return removeBlock(parent, brackets, validWithoutBlock);
  const before = from + text.slice(from, start).trimEnd().length;
  const own = semicolonIn(source, end, to);
  // Removing `b` from `{ a; b }` also removes the `;`. If another fix removes `a`, the two edits conflict, and `--fix`
  // removes `b` in its next round.
  if (next === undefined && semicolonIn(source, before - 1, before) !== undefined)
    return gone(source, before - 1, own ?? end);
  const after = own === undefined ? end : own + 1;
  const [rest = "", blanks = "", newline] = /^([ \t]*)(\r?\n)?/.exec(text.slice(after, to)) ?? [];
  const lineBreak = text.slice(before, start).lastIndexOf("\n");
  if (newline !== undefined && lineBreak !== -1)
    return gone(source, before + lineBreak + 1, after + rest.length);
  return gone(source, start, after + blanks.length);
}

/** Also removes the statement that owns the block, unless that statement is valid on its own. */
function removeBlock(owner: Located, block: Span, validWithoutBlock: readonly string[]): Edit[] {
  const { name } = owner.entry;
  const value = owner.item?.values.at(-1);
  if (value === undefined && !validWithoutBlock.includes(name.text))
    return removeRun(owner, owner, validWithoutBlock);
  const { source, end } = (value ?? name).span;
  const hasComment = source.text.slice(end, block.start).trim() !== "";
  return gone(source, hasComment ? block.start : end, block.end);
}

function gone(source: SourceFile, start: number, end: number): Edit[] {
  return [{ span: spanOf(source, start, end), text: "" }];
}
