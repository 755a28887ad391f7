/** Parses YAML: Milvus configuration files into dotted keys with source spans, and emitted files into plain data. */
import {
  isMap,
  isScalar,
  type Node,
  type Pair,
  parseAllDocuments,
  parseDocument,
  visit,
  type YAMLMap,
} from "yaml";
import { once } from "../text/once.ts";
import type { FileKey, FileKeysReader, SourceFile, Span } from "../text/source.ts";

/** Uses YAML 1.1 like Milvus (gopkg.in/yaml.v2), where `yes` is true and `0123` is 83. */
export const readYamlKeys: FileKeysReader = once((source: SourceFile) => {
  // The library's `uniqueKeys` check is quadratic and takes minutes on a long file. `repeatedKey` replaces it.
  const document = parseDocument(source.text, { version: "1.1", uniqueKeys: false });
  const [error] = document.errors;
  if (error !== undefined) return { problem: firstLine(error.message), at: error.pos[0] };
  const { contents } = document;
  const repeated = repeatedKey(contents);
  if (repeated !== undefined)
    return {
      problem: `duplicate key "${keyText(repeated)}"`,
      at: rangeOf(repeated.key)?.[0] ?? 0,
    };
  if (contents === null) return { keys: [] };
  if (!isMap(contents)) return { problem: "it holds no keys", at: 0 };
  return { keys: keysOf(source, contents, []) };
});

function keysOf(source: SourceFile, map: YAMLMap, path: readonly string[]): FileKey[] {
  return map.items.flatMap((pair) => {
    const own = [...path, keyText(pair)];
    if (isMap(pair.value) && pair.value.items.length > 0) return keysOf(source, pair.value, own);
    return [{ key: own.join("."), value: valueOfPair(pair), span: spanOfPair(source, pair) }];
  });
}

/** Finds the first duplicate key in any map of the document. */
function repeatedKey(contents: Node | null): Pair | undefined {
  let repeated: Pair | undefined;
  visit(contents, {
    Map: (_, { items }) => {
      const seen = new Set<string>();
      repeated = items.find((pair) => seen.size === seen.add(keyText(pair)).size);
      return repeated === undefined ? undefined : visit.BREAK;
    },
  });
  return repeated;
}

function keyText({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : String(key);
}

function valueOfPair({ value }: Pair): unknown {
  if (isScalar(value)) return value.value;
  return typeof value === "object" && value !== null && "toJSON" in value
    ? (value as { toJSON: () => unknown }).toJSON()
    : null;
}

/** From the key to the end of its value. */
function spanOfPair(source: SourceFile, { key, value }: Pair): Span {
  const [start, keyEnd] = rangeOf(key) ?? [0, 0];
  return { source, start, end: rangeOf(value)?.[1] ?? keyEnd };
}

function rangeOf(node: unknown): readonly [number, number] | undefined {
  const range = (node as { range?: readonly [number, number, number] | null } | null)?.range;
  return range ? [range[0], range[1]] : undefined;
}

function firstLine(text: string): string {
  return (text.split("\n")[0] ?? text).replace(/ at line \d+, column \d+:?$/, "").trim();
}

/** Parses all documents of a YAML file. Returns none after a syntax error, since such a file cannot be deployed. */
export function readYaml(text: string): readonly unknown[] {
  const documents = parseAllDocuments(text, { merge: true });
  if (!Array.isArray(documents) || documents.some(({ errors }) => errors.length > 0)) return [];
  return documents.map((document) => document.toJS({ maxAliasCount: -1 }));
}
