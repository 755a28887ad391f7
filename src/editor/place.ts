/** Finds out what is written at a position of a program. */
import { type Entries, type Entry, own } from "../../grammar/entry.ts";
import { type SourceFile, type Span, spanInFile, spanOf } from "../base/text/source.ts";
import { bodyEntries } from "../compiler/bind/bind.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { parse } from "../compiler/syntax/parse.ts";
import type { Analysis } from "./program.ts";

/** A statement or setting that encloses the position. */
export interface Level {
  readonly written: ast.Entry;
  /** The definition in the vocabulary. Undefined for an unknown name. */
  readonly entry: Entry | undefined;
  /** The item that contains the position. Undefined if the position is in the name of the statement or setting. */
  readonly item?: ast.Item;
}

/** A word and its context. `kind` is `setting` for the name of a statement or setting, and `value` for an argument. */
export interface Place {
  readonly kind: "import" | "cluster" | "mode" | "parent" | "setting" | "value";
  readonly text: ast.Text;
  readonly cluster?: ast.Cluster | undefined;
  /** The statement and the nested settings around the position, the outermost first. */
  readonly levels: readonly Level[];
  /** The statements or settings allowed in the enclosing block. */
  readonly scope: Scope;
  readonly siblings: readonly ast.Entry[];
}

/** The settings that a block may contain. `open` describes a setting that may have any name. */
export interface Scope {
  readonly entries: Entries;
  readonly open?: Entry | undefined;
}

const bodyScope: Scope = { entries: bodyEntries };

/** The part of the file that contains an offset, and the offset within that part. */
function partAt({ parts, file }: Analysis, offset: number): [SourceFile, number] {
  const part = parts.findLast(({ within }) => (within?.start ?? 0) <= offset) ?? file;
  return [part, offset - (part.within?.start ?? 0)];
}

export function placeAt(analysis: Analysis, offset: number): Place | undefined {
  const [part, inPart] = partAt(analysis, offset);
  return placeIn(analysis.document, part, inPart);
}

/** The word or quoted text that is being written at an offset, and the text before it. */
export function wordBefore(
  analysis: Analysis,
  offset: number,
): { readonly span: Span; readonly before: SourceFile } {
  const [part, end] = partAt(analysis, offset);
  const { name, text } = part;
  const line =
    text
      .slice(0, end)
      .split(/[\r\n]/)
      .at(-1) ?? "";
  const [, quoted] = /^(?:[^"]*"[^"]*")*[^"]*("[^"]*)$/.exec(line) ?? [];
  const [word = ""] = /[\w.-]*$/.exec(line) ?? [];
  const start = end - (quoted ?? word).length;
  // Include the closing quote, which editors insert automatically.
  const isClosed = quoted !== undefined && text[end] === '"';
  const span = spanOf(part, start, isClosed ? end + 1 : end);
  return { span: spanInFile(span), before: { name, text: text.slice(0, start) } };
}

/** Returns the place of the next word to be typed after `before`, by appending a dummy word and parsing the result. */
export function placeAfter(before: SourceFile): Place | undefined {
  const written = { ...before, text: `${before.text}x` };
  return placeIn(parse(written).value, written, written.text.length);
}

function placeIn(document: ast.Document, source: SourceFile, offset: number): Place | undefined {
  const touches = (span: Span) =>
    span.source === source && span.start <= offset && offset <= span.end;
  return placesIn(document, touches).next().value;
}

/** Yields a `Place` for each word, in order. Skips nodes whose span `isAsked` rejects. */
export function* placesIn(
  { parts }: ast.Document,
  isAsked: (span: Span) => boolean,
): Generator<Place, undefined> {
  const outside = { levels: [], scope: bodyScope, siblings: [] };
  for (const part of parts) {
    if (!isAsked(part.span)) continue;
    if (part.kind === "import") {
      if (isAsked(part.file.span)) yield { kind: "import", text: part.file, ...outside };
      continue;
    }
    const { name, mode, parent } = part;
    const head = { cluster: name, mode, parent } as const;
    for (const kind of ["cluster", "mode", "parent"] as const) {
      const text = head[kind];
      if (text !== undefined && isAsked(text.span)) yield { kind, text, cluster: part, ...outside };
    }
    for (const inside of placesInEntries(part.entries, bodyScope, isAsked, []))
      yield { ...inside, cluster: part };
  }
}

function* placesInEntries(
  siblings: readonly ast.Entry[],
  scope: Scope,
  isAsked: (span: Span) => boolean,
  above: readonly Level[],
): Generator<Place> {
  for (const written of siblings) {
    if (!isAsked(written.span)) continue;
    const { name, items } = written;
    const entry = scope.open ?? own(scope.entries, name.text);
    const around = { scope, siblings };
    if (isAsked(name.span))
      yield { kind: "setting", text: name, levels: [...above, { written, entry }], ...around };
    for (const item of items) {
      const levels = [...above, { written, entry, item }];
      for (const { span, text } of item.values)
        if (isAsked(span)) yield { kind: "value", text, levels, ...around };
      if (item.block !== undefined && isAsked(item.block.span))
        yield* placesInEntries(item.block.entries, blockScope(entry, item), isAsked, levels);
    }
  }
}

export function blockScope(entry: Entry | undefined, { values: [first] }: ast.Item): Scope {
  const owner = entry?.settingsBy ? own(entry.settingsBy, first?.text.text ?? "") : entry;
  return { entries: owner?.settings ?? {}, open: owner?.open };
}
