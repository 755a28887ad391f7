/** Source texts and ranges in them. All positions in the compiler use these types. */

import { stripByteOrderMark } from "./decode.ts";

export interface SourceFile {
  /** The name as written by the user. It is only printed, never used as a path. */
  readonly name: string;
  readonly text: string;
  /**
   * Set if this text is a slice of a larger file, such as one cluster in an editor. Edits elsewhere in the file only
   * change `file` and `start`, so the slice need not be parsed again.
   */
  readonly within?: { readonly file: SourceFile; readonly start: number } | undefined;
}

/** Returns a caller's file as milvusc would have read it. It is the same object unless it has a byte order mark. */
export function normalizeSource(source: SourceFile): SourceFile {
  const text = stripByteOrderMark(source.text);
  return text === source.text ? source : { ...source, text };
}

/** Reads a file that another names. The implementation resolves the path and rejects files outside the root folder. */
export type Load = (file: string, from: SourceFile) => SourceFile | LoadProblem;

export interface LoadProblem {
  readonly problem: "missing" | "outside";
  readonly text: string;
  /** Set if the file is there, but cannot be read. */
  readonly exists?: boolean;
}

/** A half-open range of UTF-16 offsets from 0. Lines and columns are only calculated for output. */
export interface Span {
  readonly source: SourceFile;
  readonly start: number;
  readonly end: number;
}

export function spanOf(source: SourceFile, start: number, end: number): Span {
  return { source, start, end };
}

/** The smallest span that contains both. They must be in the same source. */
export function joinSpans(first: Span, last: Span): Span {
  if (first === last) return first;
  return {
    source: first.source,
    start: Math.min(first.start, last.start),
    end: Math.max(first.end, last.end),
  };
}

/** Converts a span in a slice of a file (see `SourceFile.within`) to a span in the whole file. */
export function spanInFile(span: Span): Span {
  const { within } = span.source;
  if (within === undefined) return span;
  const { file, start } = within;
  return { source: file, start: span.start + start, end: span.end + start };
}

export function textOfSpan(span: Span): string {
  return span.source.text.slice(span.start, span.end);
}

/** A key read from a Milvus configuration file. `span` is its position in that file. */
export interface FileKey {
  readonly key: string;
  readonly value: unknown;
  readonly span: Span;
}

/** Returns the keys of a YAML text, or the parse error. */
export type FileKeysReader = (
  source: SourceFile,
) => { readonly keys: readonly FileKey[] } | { readonly problem: string; readonly at: number };
