/** Source texts and ranges in them. All positions in the compiler use these types. */

export interface SourceFile {
  /** The name as written by the user. It is only printed, never used as a path. */
  readonly name: string;
  readonly text: string;
  /**
   * Set if this is only a part of a file, such as one cluster in an editor: the whole file, and the offset at which the
   * part starts. Both change when the user edits another part. Then this part does not have to be parsed again.
   */
  readonly within?: { readonly file: SourceFile; readonly start: number } | undefined;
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

/** For a span in a part of a file, the same place in the file. */
export function spanInFile(span: Span): Span {
  const { within } = span.source;
  if (within === undefined) return span;
  const { file, start } = within;
  return { source: file, start: span.start + start, end: span.end + start };
}

export function textOf(span: Span): string {
  return span.source.text.slice(span.start, span.end);
}

/** A key of an existing Milvus configuration file, with its span there. */
export interface FileKey {
  readonly key: string;
  readonly value: unknown;
  readonly span: Span;
}

/** Returns the keys of a YAML text, or the parse error. */
export type FileKeysReader = (
  source: SourceFile,
) => { readonly keys: readonly FileKey[] } | { readonly problem: string; readonly at: number };
