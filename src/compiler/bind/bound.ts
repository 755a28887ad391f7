/** Types and accessors for bound statements, whose names have been looked up and whose values have been parsed. */

import type { Entry, Form, Spelt } from "../../../grammar/entry.ts";
import type { Keyword } from "../../../grammar/vocabulary.ts";
import type { Span } from "../../base/text/source.ts";
import type { ParentCount } from "../../ir/origins.ts";

/** A parsed argument value (see evaluate.ts). */
export type Value =
  | string
  | number
  | { kind: "range"; request: number | undefined; limit: number | undefined }
  | { kind: "replicas"; least: number; most: number }
  | { kind: "endpoint-name"; component: string; endpoint: string | undefined }
  | { kind: "host-port"; address: string | undefined; port: number }
  | { kind: "address"; scheme: string | undefined; host: string; port: number }
  | { kind: "product"; product: string; members?: number };

export interface BoundValue {
  readonly value: Value;
  /** As written, without quotes and escapes. */
  readonly text: string;
  readonly quoted: boolean;
  readonly span: Span;
}

/** A keyword, and for a repeatable statement what tells it from the others: `milvus`, `target:helm`. */
type Key = Keyword | `${Keyword | "dependency"}:${string}`;

export interface Bound extends Statement {
  /** Two entries with the same key in one body are merged. */
  readonly key: string;
  /** The other statements of the same body that were merged into this one. */
  readonly repeats?: Bound[];
  /** Of a store without a number, whose parent has several members. */
  readonly droppedCount?: ParentCount;
  /** Of a `config file`: the keys in the `config` blocks of its parents, which override the file. */
  readonly parentKeys?: readonly Span[];
}

/** A statement or setting with its evaluated values. */
export interface Statement {
  /** The kind of statement, such as `storage`. All Milvus roles share the keyword `role`. */
  readonly keyword: Keyword;
  /** The name as written, such as `querynode` or `proxy.maxNameLength`. */
  readonly name: string;
  readonly nameSpan: Span;
  /** Name and arguments, without the block. */
  readonly words: Span;
  readonly entry: Entry;
  /** The form in `entry.forms` that the arguments matched. Empty if there are no arguments. */
  readonly form: Form;
  readonly args: ReadonlyMap<string, readonly BoundValue[]>;
  readonly settings: Body;
  /** Set if the arguments end with `not-inherited`. That word is part of `words`, but not of `form`. */
  readonly isNotInherited?: true;
}

/** Entries by key, in source order. */
export interface Body extends ReadonlyMap<string, Bound> {
  get<Name extends string>(key: Spelt<Name, Key>): Bound | undefined;
  has<Name extends string>(key: Spelt<Name, Key>): boolean;
  /** Names and spans of invalid entries, which have been reported. */
  readonly invalid?: ReadonlyMap<string, Span>;
}

export function bodyOf(entries: Map<string, Bound>, invalid: ReadonlyMap<string, Span>): Body {
  return invalid.size === 0 ? entries : Object.assign(entries, { invalid });
}

/** Whether an entry is missing. An invalid entry counts as present, so that it does not cause a second error. */
export function lacks(body: Body, name: Keyword): boolean {
  return !body.has(name) && body.invalid?.has(name) !== true;
}

/** Whether the arguments include a fixed word, such as `off` in `disk off`. */
export function hasWord(bound: Statement | undefined, word: string): boolean {
  return bound?.form.includes(word) ?? false;
}

/** A statement such as `attu`, unless it is missing or `attu off`. */
export function enabled(body: Body, keyword: Keyword): Bound | undefined {
  const bound = body.get(keyword);
  return hasWord(bound, "off") ? undefined : bound;
}

export function argumentOf(bound: Statement | undefined, argument: string): BoundValue | undefined {
  return bound?.args.get(argument)?.[0];
}

export function textArgument(bound: Statement | undefined, argument: string): string | undefined {
  const value = argumentOf(bound, argument)?.value;
  return typeof value === "string" ? value : undefined;
}

export function numberOf(bound: Statement | undefined, argument: string): number | undefined {
  const value = argumentOf(bound, argument)?.value;
  return typeof value === "number" ? value : undefined;
}

export function valuesOf(bound: Statement | undefined, argument: string): readonly BoundValue[] {
  return bound?.args.get(argument) ?? [];
}

type Kinds = Extract<Value, { kind: string }>;

export function kindOf<K extends Kinds["kind"]>(
  kind: K,
  value: BoundValue | undefined,
): Extract<Kinds, { kind: K }> | undefined {
  const inner = value?.value;
  return typeof inner === "object" && inner.kind === kind
    ? (inner as Extract<Kinds, { kind: K }>)
    : undefined;
}

/** Returns the first fixed word of the arguments, such as `always` in `restart always`. */
export function wordOf(bound: Statement | undefined): string | undefined {
  return bound?.form.find((part) => typeof part === "string") as string | undefined;
}

/** Returns `etcd` for `storage etcd` or `external etcd …`, and an empty string for other statements. */
export function productName(bound: Statement): string {
  return argumentOf(bound, bound.keyword === "external" ? "kind" : "product")?.text ?? "";
}

/** All entries with this keyword, in source order. */
export function entriesOf(body: Body, keyword: Keyword): Bound[] {
  return [...body.values()].filter((bound) => bound.keyword === keyword);
}
