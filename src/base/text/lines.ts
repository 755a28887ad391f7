/** Converts offsets, which the compiler uses, to the lines and columns shown to users. */
import { once } from "./once.ts";
import type { SourceFile, Span } from "./source.ts";

/** Line and column are 1-based. Columns count code points. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The offsets at which lines start. A line ends with LF, CRLF or a single CR. */
export const lineStarts = once(({ text }: SourceFile): readonly number[] => {
  const starts = [0];
  for (let end = 1; end <= text.length; end += 1) {
    const last = text[end - 1];
    if (last === "\n" || (last === "\r" && text[end] !== "\n")) starts.push(end);
  }
  return starts;
});

/** The offsets of low surrogates, which do not count as columns. */
const pairEnds = once(({ text }: SourceFile): readonly number[] =>
  [...text.matchAll(/[\uD800-\uDBFF][\uDC00-\uDFFF]/g)].map(({ index }) => index + 1),
);

/** The end is exclusive. */
export interface Range {
  readonly start: Position;
  readonly end: Position;
}

export function rangeOf({ source, start, end }: Span): Range {
  return { start: positionAt(source, start), end: positionAt(source, end) };
}

export function positionAt(source: SourceFile, offset: number): Position {
  const { line, unit } = placeAt(source, offset);
  const start = lineStarts(source)[line - 1] as number;
  const ends = pairEnds(source);
  return { line, column: unit - countBelow(ends, offset) + countBelow(ends, start) + 1 };
}

/** Converts an offset to a 1-based line and a 0-based column in UTF-16 code units. */
export function placeAt(source: SourceFile, offset: number): { line: number; unit: number } {
  const starts = lineStarts(source);
  const line = countBelow(starts, offset + 1);
  const start = starts[line - 1] as number;
  return { line, unit: Math.max(0, offset - start) };
}

/** The text of a line (from 1), without its line break. */
export function lineText(source: SourceFile, line: number): string {
  const { text } = source;
  const start = lineStarts(source)[line - 1] as number;
  let end = lineStarts(source)[line] ?? text.length;
  while (end > start && /[\r\n]/.test(text[end - 1] as string)) end -= 1;
  return text.slice(start, end);
}

/** Counts the numbers below `limit`. They must be sorted. */
export function countBelow(numbers: readonly number[], limit: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((numbers[middle] as number) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns a predicate that tests whether a span overlaps any of `spans`. Uses binary search, because a file may have
 * thousands of diagnostics.
 */
export function overlapsAny(spans: readonly Span[]): (span: Span) => boolean {
  // The spans are sorted by start. `furthestEnds[i]` is the largest end among spans 0 to i.
  const bySource = new Map<SourceFile, { starts: number[]; furthestEnds: number[] }>();
  for (const { source, start, end } of spans.toSorted((a, b) => a.start - b.start)) {
    const index = bySource.get(source) ?? { starts: [], furthestEnds: [] };
    bySource.set(source, index);
    index.starts.push(start);
    index.furthestEnds.push(Math.max(index.furthestEnds.at(-1) ?? 0, end));
  }
  return ({ source, start, end }) => {
    const { starts = [], furthestEnds = [] } = bySource.get(source) ?? {};
    return (furthestEnds[countBelow(starts, end) - 1] ?? 0) > start;
  };
}

/** Returns the text with these lines at its end, and with the line ends that it has. */
export function appendLines(text: string, lines: readonly string[]): string {
  const end = text.includes("\r\n") ? "\r\n" : "\n";
  const start = text === "" || text.endsWith("\n") ? text : text + end;
  return start + lines.map((line) => line + end).join("");
}

/** Returns a name or a value for a message, with `\n` for each line break. So it starts no line of its own. */
export function oneLine(text: string): string {
  return text.replace(/\r?\n|\r/g, "\\n");
}
