/** Separates the cluster of `--cluster` from the others, so that a mistake in one of those does not stop it. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import type * as ast from "../syntax/ast.ts";
import { clusterAt, lineageOf } from "../syntax/find.ts";
import { textArgument } from "./bound.ts";
import { type LoadedFile, visibleFiles } from "./load.ts";
import type { BoundCluster } from "./program.ts";

export interface Chosen {
  /** The named cluster, with its standby or its primary: each takes settings from the other. */
  readonly clusters: ReadonlySet<BoundCluster>;
  /** Whether a diagnostic of parsing or binding is about text that these clusters depend on. */
  concerns(diagnostic: Diagnostic): boolean;
}

interface Program {
  readonly file: LoadedFile;
  readonly value: readonly BoundCluster[];
}

/** Returns undefined if no program has the cluster. Any error may then be the reason. */
export function chooseCluster(programs: readonly Program[], name: string): Chosen | undefined {
  const clusters = new Set<BoundCluster>();
  const files = new Set<string>();
  const names = new Set<string | undefined>();

  for (const { file, value: bound } of programs) {
    const named = bound.find((cluster) => cluster.name === name && cluster.mode !== undefined);
    if (named === undefined) continue;

    const documents = visibleFiles(file).map((visible) => visible.file.document);
    for (const { source } of documents) files.add(source.name);

    const declarations = documents.flatMap((document) => document.clusters);
    const byName = new Map(declarations.map((cluster) => [cluster.name?.text, cluster]));
    const needed = file.document.clusters.filter((other) => isNeededBy(named, other, bound));
    for (const cluster of needed.flatMap((child) => lineageOf(child, byName)))
      names.add(cluster.name?.text);
    for (const cluster of bound)
      if (needed.some((other) => other.name?.text === cluster.name)) clusters.add(cluster);
  }
  if (clusters.size === 0) return undefined;

  const isInOwnCluster = (span: Span): boolean =>
    files.has(span.source.name) && names.has(clusterAt(span)?.name?.text);
  const concerns = ({ primary, labels }: Diagnostic): boolean =>
    (files.has(primary.source.name) && clusterAt(primary)?.name === undefined) ||
    [primary, ...labels.map(({ span }) => span)].some(isInOwnCluster);
  return { clusters, concerns };
}

/** A faulty `standby-of` may mean this cluster, which would otherwise be built without its replication. */
function isNeededBy(
  named: BoundCluster,
  other: ast.Cluster,
  all: readonly BoundCluster[],
): boolean {
  const primaryOf = (cluster: BoundCluster | undefined): string | undefined =>
    textArgument(cluster?.body.get("standby-of"), "primary");
  const name = other.name?.text;
  if (name === undefined) return false;
  if (name === named.name || name === primaryOf(named)) return true;
  if (!other.entries.some((entry) => /^stand-?by/i.test(entry.name.text))) return false;

  const primary = primaryOf(all.find((cluster) => cluster.name === name));
  const thirdClusters = all.filter((cluster) => cluster !== named && cluster.name !== name);
  return !thirdClusters.some((cluster) => cluster.name === primary && cluster.mode !== undefined);
}
