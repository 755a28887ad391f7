/** Takes a tree apart into its single values, also those of a file that is written inside a string. */
import { namesSecret } from "../base/diagnostics/secrets/names.ts";
import { lineStarts, placeAt } from "../base/text/lines.ts";
import { once } from "../base/text/once.ts";
import { type SourceFile, type Span, spanOf } from "../base/text/source.ts";
import { entriesAt, get, textAt, type YamlNode } from "./node.ts";
import { outlineOf } from "./outline.ts";
import { loadYaml } from "./yaml.ts";

export interface Leaf {
  /** The keys that lead to it. They can be printed. */
  readonly path: readonly string[];
  /** The path with the items of lists. The values of one list share it. */
  readonly id: string;
  readonly value: string;
  readonly at: Span;
}

/** As YAML if the name and the text allow it, and else by its outline. */
export function documentsOf(source: SourceFile): readonly YamlNode[] {
  const file = /\.(?:ya?ml|json)$/i.test(source.name) ? loadYaml(source).value : undefined;
  return file?.documents ?? outlineOf(source);
}

/** For a file inside a string. Each route to a deployment asks for the same patches again. */
export const documentsInside = once((node: YamlNode) =>
  documentsOf({ name: "inner.yaml", text: String(node.value) }),
);

export function leavesIn(
  node: YamlNode | undefined,
  path: readonly string[] = [],
  id = path.join("/"),
): readonly Leaf[] {
  if (node === undefined) return [];
  return path.length === 0 && id === "" ? leavesOfWhole(node) : leavesBelow(node, path, id);
}

/** Each route to a deployment asks for the same objects again. */
const leavesOfWhole = once((node: YamlNode) => leavesBelow(node, [], ""));

function leavesBelow(node: YamlNode, path: readonly string[], id: string): readonly Leaf[] {
  if (node.items?.length) return node.items.flatMap((one, index) => ofItem(one, path, id, index));
  if (node.fields?.size) return ofMap(node, path, id);
  if (typeof node.value === "string" && isFile(node.value, path.at(-1)))
    return ofInnerFile(node, path, id);
  const value = typeof node.value === "object" ? JSON.stringify(node.value) : String(node.value);
  // An empty section is the same as none, but for the kind of a volume.
  const isEmpty = (node.fields ?? node.items) !== undefined && path.at(-1) !== "emptyDir";
  return isEmpty ? [] : [{ path, id, value, at: node.at }];
}

function ofItem(
  item: YamlNode,
  path: readonly string[],
  id: string,
  index: number,
): readonly Leaf[] {
  const [, name, value] = /^(-{0,2}[A-Za-z][\w.-]{0,80})=([^=].*)$/s.exec(textAt(item) ?? "") ?? [];
  if (name !== undefined) return leavesIn({ value, at: item.at }, [...path, name], `${id}/${name}`);
  if (!item.fields || nameOfPair(item) !== undefined) return leavesIn(item, path, id);
  return leavesIn(item, path, `${id}/${textAt(item, "name") ?? index}`);
}

function ofMap(node: YamlNode, path: readonly string[], id: string): readonly Leaf[] {
  const name = nameOfPair(node);
  return entriesAt(node).flatMap(([key, one]) => {
    if (name === undefined)
      return leavesIn(one, key === "" ? path : [...path, key], `${id}/${key}`);
    if (key === "name") return [];
    const own = key === "value" ? [name] : [name, key];
    return leavesIn(one, [...path, ...own], [id, ...own].join("/"));
  });
}

/** For `{ name: MINIO_ADDRESS, value: … }`, whose name is a key. */
function nameOfPair(node: YamlNode): string | undefined {
  const name = (get(node, "value") ?? get(node, "valueFrom")) && textAt(node, "name");
  return name && /^[\w.[\]\\/-]{1,120}$/.test(name) ? name : undefined;
}

function isFile(text: string, key = ""): boolean {
  // The keys of a file are printed, so no part of a password may be taken for one.
  if (text.startsWith("ENC[") || namesSecret(key)) return false;
  return text.trim().includes("\n") || (/\.(?:ya?ml|json)$/.test(key) && text.includes(": "));
}

function ofInnerFile(node: YamlNode, path: readonly string[], id: string): readonly Leaf[] {
  const { value, at } = node;
  const documents = documentsInside(node);
  if (!documents.some(({ fields, items }) => fields ?? items))
    return [{ path, id, value: String(value), at }];
  return documents
    .flatMap((one) => leavesIn(one, path, id))
    .map((leaf) => ({ ...leaf, at: spanInBlock(at, leaf.at) }));
}

/** In a `|` block, each value keeps its own line. */
export function spanInBlock(block: Span, inner: Span): Span {
  const { source, start } = block;
  if (source.text[start] !== "|") return block;
  const line = placeAt(source, start).line + placeAt(inner.source, inner.start).line;
  const begin = lineStarts(source)[line - 1] ?? start;
  const first = begin + Math.max(0, source.text.slice(begin, begin + 200).search(/\S/));
  return spanOf(source, first, first);
}

export interface ChangedLeaf<T extends Leaf> {
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** The order of keys makes no difference, and that of the values in a list does. */
export function changedLeaves<T extends Leaf>(
  before: readonly T[],
  after: readonly T[],
): readonly ChangedLeaf<T>[] {
  const [old, now] = [Map.groupBy(before, ({ id }) => id), Map.groupBy(after, ({ id }) => id)];
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((id) => {
    const [earlier, later] = [old.get(id) ?? [], now.get(id) ?? []];
    const isKept = (one: T, index: number) => one.value === later[index]?.value;
    if (earlier.length === later.length && earlier.every(isKept)) return [];
    const [removed, added] = [missingIn(later, earlier), missingIn(earlier, later)];
    if (removed.length + added.length === 0) return { before: earlier[0], after: later[0] };
    const length = Math.max(removed.length, added.length);
    return Array.from({ length }, (_, index) => ({ before: removed[index], after: added[index] }));
  });
}

function missingIn<T extends Leaf>(others: readonly T[], leaves: readonly T[]): readonly T[] {
  const values = new Set(others.map(({ value }) => value));
  return leaves.filter(({ value }) => !values.has(value));
}
