/**
 * The formatter's output buffer. print.ts passes in each word with the spacing before it, and this module inserts the
 * comments, following the line breaks in the source. Comments can occur between any two tokens, so they are all handled
 * here.
 */
import type { Span } from "../../base/text/source.ts";
import type * as ast from "./ast.ts";

/** The space between two words. */
export interface Gap {
  /** `line` and `close` start a new line. `close` is for a closing bracket: comments above it stay indented. */
  readonly kind: "none" | "space" | "line" | "close";
  /** Indentation of a line that starts in this gap. */
  readonly indent: number;
  /** Written directly after the previous word. */
  readonly separator?: ";" | ",";
  /**
   * By default, a blank line in the source is kept. `always` forces a blank line. `not-first` drops a blank line
   * directly after an opening bracket.
   */
  readonly blank?: "always" | "not-first";
}

export const indentation = 2;

/** A checkpoint of the output. The printer rolls back to it if a one-line layout turns out too long. */
export interface Mark {
  readonly lineCount: number;
  readonly line: string;
  readonly comment: number;
  readonly end: number;
}

/** A word or comment, and whether a line break or empty line comes before it. */
interface Piece {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  readonly isLineComment: boolean;
  breaks: boolean;
  blank: boolean;
}

export class Page {
  readonly #text: string;
  readonly #comments: readonly ast.Comment[];
  readonly #lines: string[] = [];
  #line = "";
  /** Index of the next comment, and the source offset after the last written word or comment. */
  #comment = 0;
  #end = 0;

  constructor({ source, comments }: ast.Document) {
    this.#text = source.text;
    this.#comments = comments;
  }

  get column(): number {
    return this.#line.length;
  }

  mark(): Mark {
    const { length: lineCount } = this.#lines;
    return { lineCount, line: this.#line, comment: this.#comment, end: this.#end };
  }

  backTo(mark: Mark): void {
    this.#lines.length = mark.lineCount;
    this.#line = mark.line;
    this.#comment = mark.comment;
    this.#end = mark.end;
  }

  isOneLine({ start, end }: Span): boolean {
    return !this.#hasBreak(start, end);
  }

  hasCommentBefore(offset: number): boolean {
    return (this.#comments[this.#comment]?.span.start ?? Number.POSITIVE_INFINITY) < offset;
  }

  /** Writes a word, after the comments that precede it. */
  put(text: string, start: number, end: number, gap: Gap): void {
    const comments = this.#takeComments(start);
    const { separator, kind } = gap;
    if (separator !== undefined) this.#keepBefore(separator, comments);
    // Omit `;` at a line break, unless the next line starts with a quote and would be parsed as a continuation.
    const isImplied = separator === ";" && kind === "line" && !text.startsWith('"');
    if (!isImplied) this.#line += separator ?? "";
    const word: Piece = piece(text, start, end, false);
    const pieces = [...comments, word];
    this.#decide(pieces, gap);
    this.#requireBreak(pieces, gap);
    this.#requireBlank(pieces, gap);
    const commentIndent = gap.indent + (kind === "close" ? indentation : 0);
    for (const comment of comments) this.#write(comment, commentIndent);
    this.#write(word, gap.indent, comments.length > 0 || kind !== "none");
  }

  #write({ breaks, blank, text, end }: Piece, indent: number, isSpaced = true): void {
    if (breaks) this.#startLine(blank, indent);
    else if (this.#line !== "" && isSpaced) this.#line += " ";
    this.#line += text;
    this.#end = end;
  }

  /** Writes the remaining comments and returns the text. */
  finish(): string {
    const comments = this.#takeComments(Number.POSITIVE_INFINITY);
    this.#decide(comments, { kind: "line", indent: 0 });
    for (const comment of comments) this.#write(comment, 0);
    const text = [...this.#lines, this.#line].join("\n");
    return text === "" ? "" : `${text}\n`;
  }

  // Writes inline comments that precede the separator, so that `a /* note */, b` keeps its order.
  #keepBefore(separator: string, comments: Piece[]): void {
    for (;;) {
      const [comment] = comments;
      if (comment === undefined || comment.isLineComment || comment.text.includes("\n")) break;
      const between = this.#text.slice(this.#end, comment.start);
      if (between.includes(separator) || /[\r\n]/.test(between)) break;
      this.#line += ` ${comment.text}`;
      this.#end = comment.end;
      comments.shift();
    }
  }

  #decide(pieces: readonly Piece[], gap: Gap): void {
    const word = pieces.length - 1;
    const breaksLine = gap.kind === "line" || gap.kind === "close";
    for (const [index, each] of pieces.entries()) {
      const before = pieces[index - 1];
      const inSource = this.#hasBreak(before?.end ?? this.#end, each.start);
      // Inside a statement, line breaks are kept only around comments on separate lines.
      const kept = inSource && (index < word || breaksLine || before?.breaks === true);
      each.breaks = before?.isLineComment === true || kept;
    }
    for (const [index, each] of pieces.entries()) each.blank = this.#isBlank(pieces, index, gap);
  }

  #requireBreak(pieces: readonly Piece[], { kind }: Gap): void {
    if (kind === "close") (pieces.at(-1) as Piece).breaks = true;
    else if (kind === "line" && !pieces.some(({ breaks }) => breaks))
      (pieces[0] as Piece).breaks = true;
  }

  #isBlank(pieces: readonly Piece[], index: number, gap: Gap): boolean {
    if (gap.kind !== "line" && gap.kind !== "close") return false;
    if (index === 0 && gap.blank === "not-first") return false;
    if (gap.kind === "close" && index === pieces.length - 1) return false;
    const from = pieces[index - 1]?.end ?? this.#end;
    const between = this.#text.slice(from, (pieces[index] as Piece).start);
    return /(?:\r\n|\n|\r(?!\n))[^\S\r\n]*[\r\n]/.test(between);
  }

  #requireBlank(pieces: readonly Piece[], gap: Gap): void {
    if (gap.blank !== "always" || pieces.some(({ breaks, blank }) => breaks && blank)) return;
    const first = pieces.find(({ breaks }) => breaks);
    if (first !== undefined) first.blank = true;
  }

  /** Starts a new line, except at the top of the file. */
  #startLine(blank: boolean, indent: number): void {
    if (this.#line !== "" || this.#lines.length > 0) {
      this.#lines.push(this.#line);
      if (blank) this.#lines.push("");
    }
    this.#line = " ".repeat(indent);
  }

  #takeComments(offset: number): Piece[] {
    const taken: Piece[] = [];
    for (;;) {
      const comment = this.#comments[this.#comment];
      if (comment === undefined || comment.span.start >= offset) return taken;
      const isLineComment = comment.text.startsWith("//");
      const text = isLineComment ? comment.text.trimEnd() : comment.text.replace(/\r\n?/g, "\n");
      taken.push(piece(text, comment.span.start, comment.span.end, isLineComment));
      this.#comment += 1;
    }
  }

  #hasBreak(from: number, to: number): boolean {
    return /[\r\n]/.test(this.#text.slice(from, to));
  }
}

function piece(text: string, start: number, end: number, isLineComment: boolean): Piece {
  return { text, start, end, isLineComment, breaks: false, blank: false };
}
