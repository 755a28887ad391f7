/** Document outline, cluster search and folding ranges for editors. */

import { lineStarts, placeAt } from "../base/text/lines.ts";
import { type SourceFile, type Span, spanInFile, spanOf } from "../base/text/source.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { parse } from "../compiler/syntax/parse.ts";
import type { Analysis } from "./program.ts";

export interface Outlined {
  readonly name: string;
  /** The mode and parent of a cluster, or the arguments of a statement. */
  readonly detail: string;
  readonly span: Span;
  readonly nameSpan: Span;
  readonly children: readonly Outlined[];
}

export function outline({ document }: Analysis): Outlined[] {
  return document.clusters.map(({ name, mode, parent, span, entries }) => ({
    name: name?.text ?? "cluster",
    detail: [mode?.text, parent && `extends ${parent.text}`].filter(Boolean).join(" "),
    span: spanInFile(span),
    nameSpan: spanInFile(name?.span ?? span),
    children: entries.map(outlineEntry),
  }));
}

/** The spans of all cluster names that contain `letters`, ignoring case. */
export function clustersIn(files: readonly SourceFile[], letters: string): Span[] {
  return files
    .flatMap((file) => parse(file).value.clusters)
    .flatMap(({ name }) => name ?? [])
    .filter(({ text }) => text.toLowerCase().includes(letters.toLowerCase()))
    .map(({ span }) => spanInFile(span));
}

/** Folding ranges for multi-line clusters, blocks and comments. The line with the closing bracket stays visible. */
export function folds({ document }: Analysis): Span[] {
  const blocks = document.clusters.flatMap(({ body, entries }) => [body, ...blocksIn(entries)]);
  const spans = [
    ...blocks.map(withoutLastLine),
    ...document.comments.map(({ span }) => spanInFile(span)),
  ];
  return spans.filter(
    ({ source, start, end }) => placeAt(source, start).line < placeAt(source, end).line,
  );
}

function blocksIn(entries: readonly ast.Entry[]): Span[] {
  return entries
    .flatMap(({ items }) => items.flatMap(({ block }) => block ?? []))
    .flatMap((block) => [block.span, ...blocksIn(block.entries)]);
}

function withoutLastLine(span: Span): Span {
  const { source, start, end } = spanInFile(span);
  const lastLine = lineStarts(source)[placeAt(source, end).line - 1] as number;
  return spanOf(source, start, Math.max(start, lastLine - 1));
}

function outlineEntry({ name, items, span }: ast.Entry): Outlined {
  return {
    name: name.text,
    detail: items.map(({ values }) => values.map(writtenValue).join(" ")).join(", "),
    span: spanInFile(span),
    nameSpan: spanInFile(name.span),
    children: items.flatMap(({ block }) => block?.entries.map(outlineEntry) ?? []),
  };
}

function writtenValue({ text, members }: ast.Value): string {
  return members === undefined ? text.text : `${text.text}(${members.text})`;
}
