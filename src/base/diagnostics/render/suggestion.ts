/** Previews a fix by showing the changed source lines. */
import { lineStarts, lineText, placeAt, rangeOf } from "../../text/lines.ts";
import { type SourceFile, textOfSpan } from "../../text/source.ts";
import type { Edit } from "../diagnostic.ts";
import { applyEdits } from "../fix.ts";
import { croppedText, gutterLine } from "./excerpt.ts";
import { type PrettyStyle, symbolsOf } from "./style.ts";

const shownLines = 6;

/** Renders the lines that a fix changes in `source`. Edits to other files are not shown. */
export function suggestion(
  edits: readonly Edit[],
  source: SourceFile,
  style: PrettyStyle,
  gutter: number,
): string[] {
  const here = edits
    .filter(({ span }) => span.source === source)
    .sort((a, b) => a.span.start - b.span.start);
  let added = 0;
  return groupByLines(here).flatMap((group) => {
    const lines = changedLines(group, source, style, gutter, added);
    added += group.reduce(
      (sum, { span, text }) => sum + breaksIn(text) - breaksIn(textOfSpan(span)),
      0,
    );
    return lines;
  });
}

export function breaksIn(text: string): number {
  return text.split(/\r\n|\n|\r/).length - 1;
}

/** The lines that an edit changes. If it ends at the start of a line, that line is not included. */
function linesOf({ span }: Edit): { readonly first: number; readonly last: number } {
  const { start, end } = rangeOf(span);
  const isWhole = end.column === 1 && end.line > start.line;
  return { first: start.line, last: isWhole ? end.line - 1 : end.line };
}

/** Groups edits on the same or adjacent lines, which are shown together. */
function groupByLines(edits: readonly Edit[]): Edit[][] {
  const groups: Edit[][] = [];
  let end = Number.NEGATIVE_INFINITY;
  for (const edit of edits) {
    const { first, last } = linesOf(edit);
    if (first <= end + 1) (groups.at(-1) as Edit[]).push(edit);
    else groups.push([edit]);
    end = Math.max(end, last);
  }
  return groups;
}

/**
 * Renders edits as `+` and `-` lines. The `+` line numbers are shifted by `added`, the number of lines that earlier
 * edits inserted. The `-` lines keep their original numbers.
 */
function changedLines(
  edits: readonly Edit[],
  source: SourceFile,
  style: PrettyStyle,
  gutter: number,
  added: number,
): string[] {
  const first = Math.min(...edits.map((edit) => linesOf(edit).first));
  const last = Math.max(...edits.map((edit) => linesOf(edit).last));
  const from = lineStarts(source)[first - 1] as number;
  const to = lineStarts(source)[last] ?? source.text.length;
  const text = applyEdits(source.text.slice(from, to), edits, from);
  const lines = text.split(/\r\n|\n|\r/);
  if (lines.at(-1) === "") lines.pop();
  const line = (number: number, sign: string, content: string, at: number) =>
    gutterLine(
      style,
      gutter,
      String(number),
      croppedText(content, at, style, gutter).trimEnd(),
      "fix",
      sign,
    );
  const isEmpty = lines.every((content) => content.trim() === "");
  const at = edits[0] === undefined ? 0 : placeAt(source, edits[0].span.start).unit;
  const kept = (isEmpty ? [] : lines).map((content, index) =>
    line(first + added + index, "+", content, index === 0 ? at : 0),
  );
  const gone = deletedLines(edits, source, first, last).map((number) =>
    line(number, "-", lineText(source, number), 0),
  );
  // A new statement is inserted at the end of the line before it, which stays as it is.
  const keepsFirst = first === last && kept.length > 1 && lines[0] === lineText(source, first);
  const all = [...kept.slice(keepsFirst ? 1 : 0), ...gone];
  if (all.length <= shownLines) return all;
  return [
    ...all.slice(0, shownLines),
    gutterLine(style, gutter, "", symbolsOf(style).cut, "fix", "+"),
  ];
}

/** Lines that the fix deletes completely. */
function deletedLines(
  edits: readonly Edit[],
  source: SourceFile,
  first: number,
  last: number,
): number[] {
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  return numbers.filter((number) => {
    const content = lineText(source, number);
    const start = (lineStarts(source)[number - 1] as number) + content.search(/\S|$/);
    const end = start + content.trim().length;
    const isGone = ({ span, text }: Edit) => text === "" && span.start <= start && end <= span.end;
    return content.trim() !== "" && edits.some(isGone);
  });
}
