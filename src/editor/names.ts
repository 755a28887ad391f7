/** Finds where names are declared and used, across imports, and renames clusters. */

import type { Edit } from "../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, spanInFile, spanOf } from "../base/text/source.ts";
import { withoutGroup } from "../catalog/milvus/groups.ts";
import { isName } from "../compiler/bind/evaluate.ts";
import { type LoadedFile, load, visibleFiles } from "../compiler/bind/load.ts";
import { namedFiles } from "../compiler/bind/named-files.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { resolvedAt } from "./hover.ts";
import { type Place, placeAt } from "./place.ts";
import type { Analysis } from "./program.ts";

/** Go to definition, for a cluster name, a file name or a component name. */
export function definition(analysis: Analysis, offset: number): Span | undefined {
  const place = placeAt(analysis, offset);
  if (place === undefined) return undefined;
  const { kind, text } = place;
  const link = links(analysis).find(({ span }) => span.start <= offset && offset <= span.end);
  if (link !== undefined) return spanOf(link.file, 0, 0);
  if (kind === "cluster" || kind === "parent")
    return declarationOf(loadFile(analysis, analysis.parts), text.text);
  return kind === "value" ? componentAt(analysis, place) : undefined;
}

export interface FileLink {
  /** The name of the file, with quotes. */
  readonly span: Span;
  readonly file: SourceFile;
}

/** Returns links to the files named by `import`, `config file` and `values`. */
export function links({ document, load: read, file }: Analysis): FileLink[] {
  const names = Object.values(namedFiles(document)).flat();
  return names.flatMap(({ text, span }) => {
    const found = read(text, file);
    return "problem" in found ? [] : { span: spanInFile(span), file: found };
  });
}

/** Finds the statement that defines the component in an argument such as `querynode` or `minio.console`. */
function componentAt(analysis: Analysis, place: Place): Span | undefined {
  const resolved = resolvedAt(analysis, place);
  const [name] = place.text.text.split(".");
  const component = resolved?.deployment.components.find((one) =>
    [one.name, one.group, withoutGroup(one.name)].includes(name as string),
  );
  if (resolved === undefined || component === undefined) return undefined;
  return spanInFile(resolved.origins.placeOf(["components", component.name]));
}

/** The name of the cluster at a position. Only clusters can be renamed. */
export function nameAt(analysis: Analysis, offset: number): Span | undefined {
  const place = placeAt(analysis, offset);
  const isCluster = place?.kind === "cluster" || place?.kind === "parent";
  return isCluster ? spanInFile(place.text.span) : undefined;
}

/** Finds all occurrences of the cluster name at `offset`. Also searches `others`, which may import this program. */
export function references(
  analysis: Analysis,
  offset: number,
  others: readonly SourceFile[] = [],
): Span[] {
  const place = placeAt(analysis, offset);
  if (place?.kind !== "cluster" && place?.kind !== "parent") return [];
  const name = place.text.text;
  const own = loadFile(analysis, analysis.parts);
  const declared = declarationOf(own, name);
  if (declared === undefined) return [];
  const files = new Map<string, LoadedFile>();
  for (const root of [own, ...others.map((other) => loadFile(analysis, [other]))])
    for (const { file } of visibleFiles(root))
      if (!files.has(file.document.source.name)) files.set(file.document.source.name, file);
  return [...files.values()]
    .filter((file) => isSame(declarationOf(file, name), declared))
    .flatMap(({ document }) => document.clusters.flatMap((one) => usesOf(one, name)));
}

/** Undefined if the new name is not valid. */
export function rename(
  analysis: Analysis,
  offset: number,
  name: string,
  others?: readonly SourceFile[],
): Edit[] | undefined {
  if (!isName(name)) return undefined;
  return references(analysis, offset, others).map((span) => ({ span, text: name }));
}

/** The names of all clusters that this program can extend. */
export function clusterNames(analysis: Analysis): string[] {
  const files = visibleFiles(loadFile(analysis, analysis.parts));
  const clusters = files.flatMap(({ file }) => file.document.clusters);
  return [...new Set(clusters.flatMap(({ name }) => name?.text ?? []))];
}

function loadFile({ load: read }: Analysis, parts: readonly SourceFile[]): LoadedFile {
  return load(parts, read, new Map()).value;
}

/**
 * Finds where a cluster is declared. If the name is declared twice, the first wins, as in src/compiler/bind/program.ts.
 */
function declarationOf(file: LoadedFile, name: string): Span | undefined {
  const clusters = visibleFiles(file)
    .reverse()
    .flatMap(({ file: { document } }) => document.clusters);
  const found = clusters.find((cluster) => cluster.name?.text === name)?.name;
  return found && spanInFile(found.span);
}

function isSame(a: Span | undefined, b: Span): boolean {
  return a?.source.name === b.source.name && a.start === b.start;
}

function usesOf({ name, parent }: ast.Cluster, text: string): Span[] {
  return [name, parent].flatMap((one) => (one?.text === text ? [spanInFile(one.span)] : []));
}
