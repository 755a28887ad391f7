/** YAML as a tree in which every value knows its position. Aliases and merge keys are already resolved. */
import type { SourceFile, Span } from "../base/text/source.ts";

export interface YamlNode {
  /** The plain value, with everything below it. */
  readonly value: unknown;
  readonly at: Span;
  /** The key of the value, if it is in a map. */
  readonly keyAt?: Span | undefined;
  /** Set for a map. */
  readonly fields?: ReadonlyMap<string, YamlNode>;
  /** Set for a list. */
  readonly items?: readonly YamlNode[];
  /** A tag such as Compose's `!override`. */
  readonly tag?: string | undefined;
}

export interface YamlFile {
  readonly source: SourceFile;
  /** Without the empty ones. */
  readonly documents: readonly YamlNode[];
  /** Keys that a map has twice. The last value is used: Helm accepts that, and Compose does not. */
  readonly repeatedKeys: readonly Span[];
  /** For a `valuesObject` of Argo CD: the key `values` beside it, which Argo CD then ignores. */
  readonly hides?: Span;
}

/** `values` counts what aliases repeat. A long text counts once for every 100 characters. */
export const limits = {
  characters: 2_000_000,
  tokens: 400_000,
  depth: 100,
  values: 200_000,
} as const;

export type Entry = readonly [key: string, node: YamlNode];

export function mapNode(entries: Iterable<Entry>, at: Span, keyAt?: Span): YamlNode {
  const fields = new Map(entries);
  const value = Object.fromEntries([...fields].map(([key, node]) => [key, node.value]));
  // A key called `toString` would make JavaScript throw wherever a reader turns this map into text.
  if (fields.has("toString")) Object.assign(value, { [Symbol.toPrimitive]: () => String({}) });
  return { value, at, keyAt, fields };
}

export function listNode(items: readonly YamlNode[], at: Span, keyAt?: Span): YamlNode {
  return { value: items.map(({ value }) => value), at, keyAt, items };
}

/** The tree of a plain value, all of it at one position. */
export function nodeOf(value: unknown, at: Span): YamlNode {
  if (typeof value !== "object" || value === null) return { value, at };
  if (Array.isArray(value)) return { value, at, items: value.map((item) => nodeOf(item, at)) };
  const fields = new Map<string, YamlNode>();
  for (const [key, one] of Object.entries(value)) fields.set(key, nodeOf(one, at));
  return { value, at, fields };
}

/** A file of documents that were never printed. `source.text` needs to hold only the comments of the header. */
export function fileOf(source: SourceFile, documents: readonly unknown[]): YamlFile {
  const at = { source, start: 0, end: 0 };
  return { source, documents: documents.map((one) => nodeOf(one, at)), repeatedKeys: [] };
}

/** The node at a path. A `null` counts as not written. */
export function get(node: YamlNode | undefined, ...path: readonly string[]): YamlNode | undefined {
  let found = node;
  // A check calls this thousands of times, and `for … of` would create an iterator each time.
  for (let depth = 0; found && depth < path.length; depth += 1)
    found = found.fields?.get(path[depth] as string);
  return found?.value === null ? undefined : found;
}

export function entriesAt(node: YamlNode | undefined, ...path: readonly string[]): Entry[] {
  return [...(get(node, ...path)?.fields ?? [])];
}

export function itemsAt(
  node: YamlNode | undefined,
  ...path: readonly string[]
): readonly YamlNode[] {
  return get(node, ...path)?.items ?? [];
}

/** The text of a string, number or boolean. */
export function textAt(node: YamlNode | undefined, ...path: readonly string[]): string | undefined {
  const value = get(node, ...path)?.value;
  return value === undefined || typeof value === "object" ? undefined : String(value);
}

/** A boolean, also in the spellings of YAML 1.1, which Helm and kubectl read. */
export function flagAt(
  node: YamlNode | undefined,
  ...path: readonly string[]
): boolean | undefined {
  const text = textAt(node, ...path) ?? "";
  if (/^(?:true|yes|y|on)$/i.test(text)) return true;
  return /^(?:false|no|n|off)$/i.test(text) ? false : undefined;
}

/** What a diagnostic about the node underlines: a scalar itself, or the key of a map or list. */
export function spanOfNode(node: YamlNode): Span {
  return typeof node.value === "object" ? (node.keyAt ?? node.at) : node.at;
}

/** Lays one tree over another. Maps are merged, and any other value replaces the earlier one. */
export function merged(base: YamlNode | undefined, over: YamlNode): YamlNode {
  if (base?.fields === undefined || over.fields === undefined) return over;
  const fields = new Map(base.fields);
  for (const [key, node] of over.fields) fields.set(key, merged(fields.get(key), node));
  return mapNode(fields, base.at, base.keyAt);
}

/** All values below a node that are no maps, with their paths. An empty map has none. */
export function leavesOf(
  node: YamlNode | undefined,
  path: readonly string[] = [],
): (readonly [path: readonly string[], node: YamlNode])[] {
  return entriesAt(node).flatMap(([key, one]) =>
    one.fields === undefined ? [[[...path, key], one] as const] : leavesOf(one, [...path, key]),
  );
}

/** Returns the context that the header of an emitted main file records. */
export function readContext(files: readonly YamlFile[]): string | undefined {
  const line = /^(?:#.*\r?\n)*?# ?milvusc:context (\S.*)/;
  return files.flatMap(({ source }) => line.exec(source.text)?.[1]?.trimEnd() ?? [])[0];
}
