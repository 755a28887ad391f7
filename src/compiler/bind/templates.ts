/** Finds the templates that no rule has seen: their mode may have been forgotten. */
import type { SourceFile } from "../../base/text/source.ts";
import type { Resolved } from "../../ir/origins.ts";
import { documentOf } from "../syntax/parse.ts";

/** Returns the clusters without a mode that nothing extends. A shared file may offer more than is used. */
export function findUnusedTemplates(
  programs: readonly SourceFile[],
  clusters: readonly Resolved[],
): readonly string[] {
  const documents = programs.map(documentOf);
  const parents = new Set(
    documents.flatMap(({ clusters }) => clusters.map(({ parent }) => parent?.text)),
  );
  const checked = Map.groupBy(clusters, ({ origins }) => origins.placeOf([]).source.name);

  return documents.flatMap((document) => {
    const names = document.clusters.flatMap(({ name }) => name?.text ?? []);
    const own = checked.get(document.clusters[0]?.span.source.name ?? "") ?? [];
    const isLibrary =
      clusters.length > 0 && own.length === 0 && names.some((name) => parents.has(name));
    const withMode = new Set(own.map(({ deployment }) => deployment.name));
    return isLibrary ? [] : names.filter((name) => !parents.has(name) && !withMode.has(name));
  });
}
