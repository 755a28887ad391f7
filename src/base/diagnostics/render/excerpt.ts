/** Renders the source excerpt of a diagnostic: numbered lines with underlined ranges. */
import { lineText, placeAt, rangeOf } from "../../text/lines.ts";
import type { SourceFile, Span } from "../../text/source.ts";
import type { Severity } from "../diagnostic.ts";
import { cellsOf, printable, widthOf } from "./cells.ts";
import { type PrettyStyle, paint, symbolsOf, type Tone, wrap } from "./style.ts";

export interface Mark {
  readonly span: Span;
  readonly message: string;
  readonly primary: boolean;
}

/** An underlined range within one line. `start` and `end` are zero-based UTF-16 offsets. */
interface LineMark {
  readonly line: number;
  readonly start: number;
  readonly end: number;
  readonly message: string;
  readonly primary: boolean;
}

/** Used if the terminal width is unknown. Longer source lines are cropped. */
const defaultColumns = 120;
const leastColumns = 40;
const leastMessageColumns = 24;

/** Renders an excerpt of one file, headed by the position of the first mark. `gutter` is the line number width. */
export function excerpt(
  marks: readonly Mark[],
  severity: Severity,
  style: PrettyStyle,
  gutter: number,
): string[] {
  const first = (marks[0] as Mark).span;
  const signs = symbolsOf(style);
  const { start } = rangeOf(first);
  const name = printable(first.source.name.replace(/^-$/, "<stdin>"), style.ascii);
  const pad = " ".repeat(gutter);
  // Such a finding is about the whole file, and an underlined first word would look like its cause.
  const isWholeFile = marks.every(({ span, message }) => span.end === 0 && message === "");
  if (isWholeFile && first.source.text !== "")
    return [`${pad} ${paint(style, "quiet", signs.corner)} ${name}`];

  const lines = [
    `${pad} ${paint(style, "quiet", signs.corner)} ${name}:${start.line}:${start.column}`,
  ];
  const byLine = groupByLine(marks.flatMap(lineMarks));
  let previous: number | undefined;
  for (const [line, lineMarksHere] of byLine) {
    if (previous !== undefined && line - previous === 2)
      lines.push(...sourceLine(first.source, line - 1, [], severity, style, gutter));
    else if (previous !== undefined && line - previous > 2)
      lines.push(`${pad} ${paint(style, "quiet", signs.gap)}`);
    lines.push(...sourceLine(first.source, line, lineMarksHere, severity, style, gutter));
    previous = line;
  }
  return lines;
}

/** Returns the width of the line number column. `added` is the number of lines that a fix inserts. */
export function gutterOf(spans: readonly Span[], added = 0): number {
  return spans.reduce((width, span) => {
    const { start, end } = rangeOf(span);
    return Math.max(width, String(Math.max(start.line, end.line) + added).length);
  }, 1);
}

/** A line such as `4 │ text`, without trailing spaces. */
export function gutterLine(
  style: PrettyStyle,
  gutter: number,
  head: string,
  text: string,
  tone: Tone = "quiet",
  sign = symbolsOf(style).wall,
): string {
  const before = paint(style, tone, `${head.padStart(gutter)} ${sign}`);
  return text === "" ? before : `${before} ${text}`;
}

/** A single line, cropped around `at` if it is too long. */
export function croppedText(line: string, at: number, style: PrettyStyle, gutter: number): string {
  const mark = { line: 1, start: at, end: at + 1, message: "", primary: true };
  return windowOf(line, [mark], style, gutter).text;
}

function groupByLine(marks: readonly LineMark[]): [number, LineMark[]][] {
  const byLine = Map.groupBy(marks, ({ line }) => line);
  for (const list of byLine.values())
    list.sort((a, b) => a.start - b.start || Number(b.primary) - Number(a.primary));
  return [...byLine].sort(([a], [b]) => a - b);
}

/** For a span over several lines, only its first and last lines are marked. */
function lineMarks({ span, message, primary }: Mark): LineMark[] {
  const start = placeAt(span.source, span.start);
  const end = placeAt(span.source, span.end);
  if (end.line === start.line)
    return [{ line: start.line, start: start.unit, end: end.unit, message, primary }];
  const last = end.unit === 0 ? end.line - 1 : end.line;
  const head = {
    line: start.line,
    start: start.unit,
    end: lineText(span.source, start.line).length,
    message: last === start.line ? message : "",
    primary,
  };
  if (last === start.line) return [head];
  const text = lineText(span.source, last);
  const tail = {
    line: last,
    start: Math.max(0, text.search(/\S/)),
    end: end.unit === 0 ? text.length : end.unit,
    message,
    primary,
  };
  return [head, tail];
}

function sourceLine(
  source: SourceFile,
  line: number,
  marks: readonly LineMark[],
  severity: Severity,
  style: PrettyStyle,
  gutter: number,
): string[] {
  const { text, place } = windowOf(lineText(source, line), marks, style, gutter);
  const lines = [gutterLine(style, gutter, String(line), text.trimEnd())];
  for (const mark of marks) lines.push(...underline(mark, place(mark), severity, style, gutter));
  return lines;
}

function underline(
  { message, primary }: LineMark,
  { start, width }: { start: number; width: number },
  severity: Severity,
  style: PrettyStyle,
  gutter: number,
): string[] {
  const signs = symbolsOf(style);
  const tone = primary ? severity : "label";
  const line = (at: number, text: string) =>
    gutterLine(style, gutter, "", " ".repeat(at) + paint(style, tone, text));
  const bar = (primary ? signs.primary : signs.label).repeat(width);
  const text = printable(message, style.ascii);
  if (text === "") return [line(start, bar)];
  const behind = start + width + 1;
  const room = (style.columns ?? Number.POSITIVE_INFINITY) - gutter - 3;
  if (behind + widthOf(text) <= room) return [line(start, `${bar} ${text}`)];
  if (room - behind >= leastMessageColumns) {
    const [first, ...rest] = wrap(text, room - behind);
    return [line(start, `${bar} ${first}`), ...rest.map((words) => line(behind, words))];
  }
  const at = Math.max(0, Math.min(start, room - leastColumns));
  return [line(start, bar), ...wrap(text, room - at).map((words) => line(at, words))];
}

/** Crops a line to the terminal width. Returns the visible text and a function that locates a mark in it. */
function windowOf(line: string, marks: readonly LineMark[], style: PrettyStyle, gutter: number) {
  const room = Math.max(style.columns ?? defaultColumns, leastColumns) - gutter - 3;
  // A single line can contain a whole file, so only the part near the main mark is processed.
  const reach = 8 * room;
  const skipped = Math.max(0, (mainMark(marks)?.start ?? 0) - reach);
  const cells = cellsOf(line.slice(skipped, skipped + 2 * reach), style.ascii);
  const offsets = [0];
  for (const { width } of cells) offsets.push((offsets.at(-1) as number) + width);
  const total = offsets.at(-1) as number;
  const edge = (cell: number) => offsets[Math.max(0, Math.min(cell, cells.length))] as number;
  const at = (unit: number) => edge(unit - skipped);
  const from = total <= room ? 0 : windowStart(marks, at, room, total);
  const to = total <= room ? total : from + room;
  const { cut } = symbolsOf(style);
  // Reserve one column for the `…` at each cropped end.
  const first = from > 0 ? from + 1 : 0;
  const last = to < total ? to - 1 : total;
  const text = cells
    .filter((_, index) => edge(index) >= first && edge(index + 1) <= last)
    .map((cell) => cell.text)
    .join("");
  const left = cells.findIndex((_, index) => edge(index) >= first);
  // If cropping cuts a double-width character in half, pad with a space to keep the underlines aligned.
  const hole = from > 0 && left >= 0 ? edge(left) - first : 0;
  const place = ({ start, end }: LineMark) => {
    const begin = Math.min(Math.max(at(start), from), Math.max(from, to - 1)) - from;
    const stop = Math.min(Math.max(at(end), from), to) - from;
    return { start: total <= room ? at(start) : begin, width: Math.max(1, stop - begin) };
  };
  return {
    text: (from > 0 ? cut : "") + " ".repeat(hole) + text + (to < total ? cut : ""),
    place,
  };
}

function mainMark(marks: readonly LineMark[]): LineMark | undefined {
  return marks.find(({ primary }) => primary) ?? marks[0];
}

/**
 * Returns the first visible column of a cropped line. If all marks fit, a third of the spare width goes to their left.
 * If not, the visible part starts just before the main mark.
 */
function windowStart(
  marks: readonly LineMark[],
  at: (cell: number) => number,
  room: number,
  total: number,
): number {
  const main = mainMark(marks);
  if (main === undefined) return 0;
  const first = Math.min(...marks.map(({ start }) => at(start)));
  const last = Math.max(...marks.map(({ end }) => at(end)));
  const fits = last - first <= room - 2;
  const begin = fits ? first - Math.floor((room - (last - first)) / 3) : at(main.start) - 8;
  return Math.max(0, Math.min(begin, total - room));
}
