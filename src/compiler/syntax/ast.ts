/**
 * The syntax tree of a source file. All statements have the same shape here; src/compiler/bind gives them their
 * meaning.
 */
import type { SourceFile, Span } from "../../base/text/source.ts";

/** A word or a quoted string. `text` is its value, with quotes removed and escapes resolved. */
export interface Text {
  readonly kind: "text";
  readonly span: Span;
  readonly text: string;
  readonly quoted: boolean;
}

/** An argument with an optional member count, such as `etcd` or `minio(4)`. */
export interface Value {
  readonly kind: "value";
  readonly span: Span;
  readonly text: Text;
  readonly members?: Text;
}

/** One item of a comma-separated list: values, a block, or both. */
export interface Item {
  readonly kind: "item";
  readonly span: Span;
  readonly values: readonly Value[];
  readonly block?: Block;
}

/** A statement of a cluster, or a setting in a block. */
export interface Entry {
  readonly kind: "entry";
  readonly span: Span;
  readonly name: Text;
  readonly items: readonly Item[];
}

export interface Block {
  readonly kind: "block";
  readonly span: Span;
  readonly entries: readonly Entry[];
}

export interface Cluster {
  readonly kind: "cluster";
  readonly span: Span;
  /** Undefined only after a syntax error. */
  readonly name?: Text;
  readonly mode?: Text;
  readonly parent?: Text;
  /** From `<` to `>`. */
  readonly body: Span;
  readonly entries: readonly Entry[];
}

export interface Import {
  readonly kind: "import";
  readonly span: Span;
  readonly file: Text;
}

/** Comments are not part of the tree; the formatter places them by offset. */
export interface Comment {
  readonly kind: "comment";
  readonly span: Span;
  readonly text: string;
}

export interface Document {
  readonly kind: "document";
  readonly source: SourceFile;
  readonly span: Span;
  readonly imports: readonly Import[];
  readonly clusters: readonly Cluster[];
  /** Imports and clusters in source order. */
  readonly parts: readonly (Import | Cluster)[];
  readonly comments: readonly Comment[];
}
