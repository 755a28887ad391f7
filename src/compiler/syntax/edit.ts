/** Edits that add and replace statements. They follow the layout of the file, and leave all other text as it is. */

import type { Edit } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import type * as ast from "./ast.ts";
import { bracketsOf, clusterAt, locate, semicolonIn } from "./find.ts";
import { documentOf } from "./parse.ts";

type Scope = ast.Cluster | ast.Block;

/**
 * A statement: the words that identify it, and the text that follows them, such as `["data etcd", '"./etcd"']` or
 * `["storage etcd", "(3)"]`. Without `rest`, an existing statement keeps its arguments.
 */
export type Level = readonly [words: string, rest?: string];

/** Inserts statements at the top of a cluster, but after a leading `milvus`. `name` is the span of its name. */
export function withStatements(name: Span, ...statements: readonly string[]): Edit[] {
  const cluster = clusterAt(name);
  return cluster === undefined ? [] : insert(cluster, statements);
}

/** Adds a setting to a statement's block, creating the block if needed. Replaces a setting of the same name. */
export function withSetting(words: Span, setting: string): Edit[] {
  const found = locate(words);
  if (found === undefined) return [];
  const { scope, entry, item } = found;

  // The setting may be in another block of the same statement.
  const isNamed = ["storage", "external", "target", "group"].includes(entry.name.text);
  const head = isNamed ? `${entry.name.text} ${item?.values[0]?.text.text}` : entry.name.text;
  const present = findStatements(scope, head)
    .flatMap(({ block }) => block?.entries ?? [])
    .filter(({ name }) => name.text === setting.split(" ")[0]);
  if (present.length > 0) return present.map(({ span }) => ({ span, text: setting }));

  return addToBlock(words, setting);
}

/** Adds a setting to the block of exactly this statement, whatever its repeats have. */
export function addToBlock(words: Span, setting: string): Edit[] {
  const { entry, item } = locate(words) ?? {};
  if (entry === undefined) return [];
  return item?.block ? insert(item.block, [setting]) : [newBlock(item ?? entry, setting)];
}

/**
 * Sets a nested statement in the own body of a cluster. `path` leads from the outermost statement inwards. What is
 * missing is created, and other settings of the blocks stay.
 */
export function setStatement(source: SourceFile, cluster: string, path: readonly Level[]): Edit[] {
  const found = documentOf(source).clusters.find(({ name }) => name?.text === cluster);
  return found === undefined ? [] : setIn(found, path);
}

/** Sets the statements one after the other, because a later one may belong in a block that an earlier one creates. */
export function setStatements(
  source: SourceFile,
  cluster: string,
  paths: readonly (readonly Level[])[],
): SourceFile {
  return paths.reduce(
    (file, path) => ({
      name: file.name,
      text: applyEdits(file.text, setStatement(file, cluster, path)),
    }),
    source,
  );
}

function setIn(scope: Scope, path: readonly Level[]): Edit[] {
  const [level, ...inner] = path;
  if (level === undefined) return [];
  const [words, rest] = level;
  const statements = findStatements(scope, words);
  const [first] = statements;
  if (first === undefined) return insert(scope, [printPath(path)]);

  // A statement can be repeated, and its repetitions must not get different values.
  const written = statements.map((statement) => textOfSpan(statement.rest)).find(Boolean);
  const heads = written ? statements.filter((head) => textOfSpan(head.rest) === written) : [first];
  const edits =
    rest === undefined ? [] : heads.map((head) => ({ span: head.rest, text: spaced(rest) }));
  if (inner.length === 0) return edits;

  const depths = statements.map(({ block }) => countWrittenLevels(block, inner));
  const deepest = statements.filter((_, index) => depths[index] === Math.max(...depths));
  const owners = depths.includes(inner.length) ? deepest : deepest.slice(0, 1);
  return [
    ...edits,
    ...owners.flatMap(({ block, rest: span }) =>
      block ? setIn(block, inner) : [newBlock({ span }, printPath(inner))],
    ),
  ];
}

function countWrittenLevels(block: ast.Block | undefined, path: readonly Level[]): number {
  const [level, ...inner] = path;
  const statements = block && level ? findStatements(block, level[0]) : [];
  return Math.max(
    0,
    ...statements.map((statement) => 1 + countWrittenLevels(statement.block, inner)),
  );
}

interface Statement {
  /** The arguments after the identifying words. */
  readonly rest: Span;
  readonly block: ast.Block | undefined;
}

function findStatements(scope: Scope, words: string): readonly Statement[] {
  const [name, ...keys] = words.split(" ");
  const statements = scope.entries
    .filter((entry) => entry.name.text === name)
    .flatMap((entry) => statementsIn(entry, keys));
  // The block of `config file "milvus.yaml"` does not take every key, so keys go into a `config` of their own.
  return statements.filter(
    ({ block, rest }) => words !== "config" || (block && rest.start === rest.end),
  );
}

function statementsIn({ name, items }: ast.Entry, keys: readonly string[]): readonly Statement[] {
  const after = ({ source, end }: Span, item: ast.Item | undefined): Statement => ({
    rest: spanOf(source, end, item?.values.at(-1)?.span.end ?? end),
    block: item?.block,
  });
  if (keys.length === 0) return [after(name.span, items.at(-1))];
  return items
    .filter(({ values }) => keys.every((key, at) => values[at]?.text.text === key))
    .map((item) => after((item.values[keys.length - 1] as ast.Value).text.span, item));
}

export function printPath(path: readonly Level[]): string {
  return path
    .map(([words, rest = ""]) => words + spaced(rest))
    .reduceRight((inner, outer) => `${outer} { ${inner} }`);
}

function spaced(rest: string): string {
  return rest === "" || rest.startsWith("(") ? rest : ` ${rest}`;
}

function newBlock({ span }: { readonly span: Span }, setting: string): Edit {
  return { span: { ...span, start: span.end }, text: ` { ${setting} }` };
}

/** Where the existing statements have their own lines, each new one gets a line too. */
function insert(scope: Scope, statements: readonly string[]): Edit[] {
  const { source, start, end } = bracketsOf(scope);
  const { text } = source;
  // Recovery invents a bracket that is missing.
  if (text[start] !== "<" && text[start] !== "{") return [];
  const write = (at: number, added: string): Edit[] => [
    { span: spanOf(source, at, at), text: added },
  ];
  const [first, second] = scope.entries;
  const version = scope.kind === "cluster" && first?.name.text === "milvus" ? first : undefined;
  const next = version === undefined ? first : second;
  const limit = next?.span.start ?? end;
  const mark = version === undefined ? start : semicolonIn(source, version.span.end, limit);
  const at = mark === undefined ? (version as ast.Entry).span.end : mark + 1;
  const [, lineRest = "", newline, indent] =
    /^([ \t]*(?:\/\/[^\r\n]*)?)(\r?\n)(?:\s*\n)?([ \t]*)/.exec(text.slice(at, limit)) ?? [];
  if (newline === undefined)
    return write(at, `${mark === undefined ? ";" : ""} ${statements.join("; ")}${next ? ";" : ""}`);
  const lines = statements.map((one) => `${newline}${indent}${next ? "" : "  "}${one}`);
  return write(at + lineRest.length, lines.join(""));
}

/** Returns the smallest edit that turns the span into `text`. */
export function withoutEqualEnds(span: Span, text: string): Edit {
  const old = textOfSpan(span);
  const shortest = Math.min(old.length, text.length);
  let [head, tail] = [0, 0];
  // The end comes first, so that added lines begin with their line break, and a preview shows only them.
  while (tail < shortest && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
  while (head + tail < shortest && old[head] === text[head]) head += 1;
  return {
    span: spanOf(span.source, span.start + head, span.end - tail),
    text: text.slice(head, text.length - tail),
  };
}

/** The heads of the blocks, the outermost first, and then the setting. */
export type StatementPath = readonly string[];

export function nested(path: StatementPath): string {
  return path.reduceRight((inner, head) => `${head} { ${inner} }`);
}
