/** Binds the clusters of a file and its imports: checks names, binds bodies and merges parents. */

import { createReport, nearestFix, writeFix } from "../../base/diagnostics/define.ts";
import { createCollector, type Result } from "../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { once } from "../../base/text/once.ts";
import type { Span } from "../../base/text/source.ts";
import type * as ast from "../syntax/ast.ts";
import { bind } from "./bind.ts";
import type { Body, Bound } from "./bound.ts";
import { type BindReport, bindCodes } from "./diagnostics.ts";
import { isName } from "./evaluate.ts";
import { inherit } from "./inherit.ts";
import { type LoadedFile, visibleFiles, withImportLabel } from "./load.ts";
import { forMode } from "./modes.ts";
import { inheritablePart } from "./not-inherited.ts";
import { reportUnusedRemovals } from "./removals.ts";
import { reportUpperCase } from "./reports.ts";
import type { Adviser } from "./scope.ts";

/** A bound cluster, merged with its parents. */
export interface BoundCluster {
  readonly name: string;
  readonly nameSpan: Span;
  readonly document: ast.Document;
  readonly lineage: Lineage;
  readonly mode?: "standalone" | "distributed";
  /** Where `standalone` or `distributed` is written, which may be in a parent cluster. */
  readonly modeSpan?: Span;
  /**
   * Later steps use this object as a cache key. It is unique to the cluster, and is replaced only when the cluster or a
   * parent changes.
   */
  readonly body: Body;
  /** The `standby-of` that pairs this cluster with another. deploy/pairs.ts finds it. */
  readonly pair?: { readonly statement: Bound; readonly isStandby: boolean } | undefined;
}

interface Lineage {
  readonly declaration: ast.Cluster;
  readonly parent: Lineage | undefined;
}

/** Returns the cluster's own declaration, and then those of its parents. */
export function listDeclarations({ lineage }: BoundCluster): readonly ast.Cluster[] {
  const declarations: ast.Cluster[] = [];
  for (let level: Lineage | undefined = lineage; level; level = level.parent)
    declarations.push(level.declaration);
  return declarations;
}

interface Declared {
  readonly cluster: ast.Cluster;
  readonly via: ast.Import | undefined;
}

/** Bound bodies by cluster, shared by all files of one run so that errors are reported once. */
export type BodyCache = Map<ast.Cluster, Body>;

/** Returns the clusters declared in this file, in order. Imported clusters only serve as parents. */
export function bindProgram(
  file: LoadedFile,
  cache: BodyCache,
  adviser?: Adviser,
): Result<readonly BoundCluster[]> {
  const log = createCollector();
  const report = createReport(bindCodes, log.add);
  const declared = declare(file, report);
  for (const { cluster, via } of declared.all) {
    if (cache.has(cluster)) continue;
    const { value, diagnostics } = bind(cluster, adviser);
    for (const diagnostic of diagnostics)
      log.add(via ? withImportLabel(diagnostic, via) : diagnostic);
    cache.set(cluster, value);
  }
  const isWhole = visibleFiles(file).every(
    ({ file: one }) => one.imports.length === one.document.imports.length,
  );
  const hierarchy: Hierarchy = { byName: declared.byName, bodies: cache, merged: new Map() };
  const clusters = file.document.clusters.flatMap((cluster): BoundCluster[] => {
    const { name, parent, span } = cluster;
    // Do not report an unknown parent after a failed import: the parent may be in that file.
    if (parent !== undefined && isWhole && !declared.byName.has(parent.text))
      reportUnknownParent(report, cluster, parent, declared.byName);
    const merged = mergeParents(cluster, hierarchy, report);
    if (merged?.lineage === undefined) return [];
    const { inherited, mode, lineage } = merged;
    const own = cache.get(cluster) ?? noBody;
    reportUnusedRemovals(report, inherited, own);
    const body = mode
      ? inheritOnce(forModeOnce(inherited, mode.text))(own)
      : inheritOnce(inherited)(own);
    return [
      {
        name: name?.text ?? "",
        nameSpan: name?.span ?? span,
        document: file.document,
        lineage,
        body,
        ...(mode && { mode: mode.text as "standalone" | "distributed", modeSpan: mode.span }),
      },
    ];
  });
  return { value: clusters, diagnostics: log.diagnostics };
}

function declare(file: LoadedFile, report: BindReport) {
  const all: Declared[] = [];
  const byName = new Map<string, Declared>();
  for (const { file: one, via } of visibleFiles(file).reverse()) {
    for (const cluster of one.document.clusters) {
      const declared = { cluster, via };
      all.push(declared);
      const { name } = cluster;
      if (name === undefined) continue;
      if (via === undefined) checkName(name, report);
      const earlier = byName.get(name.text);
      if (earlier === undefined) byName.set(name.text, declared);
      else reportTwice(report, name, earlier, via);
    }
  }
  return { all, byName };
}

function reportTwice(
  report: BindReport,
  name: ast.Text,
  earlier: Declared,
  via: ast.Import | undefined,
): void {
  const params = { name: name.text };
  const first = (earlier.cluster.name as ast.Text).span;
  const see = [{ span: first, message: "first defined here" }];
  const importSpan = earlier.via?.span ?? via?.span;
  if (importSpan !== undefined) see.push({ span: importSpan, message: "imported here" });
  const help = "Rename one of them, or remove it.";
  const variant = importSpan ? "imported" : "twice";
  report("duplicate-cluster", variant, { at: name.span, see, params, help });
}

function checkName(name: ast.Text, report: BindReport): void {
  const { text, span } = name;
  if (isName(text)) return;
  const why =
    text.length > 40
      ? "use at most 40 characters"
      : "use lower-case letters, digits and `-`, starting with a letter and not ending with `-`";
  const dashed = text.replaceAll("_", "-");
  const fixes = isName(dashed) ? [writeFix(span, dashed, false)] : [];
  if (text !== text.toLowerCase()) reportUpperCase(report, name);
  else report("invalid-name", "form", { at: span, params: { found: text, why }, fixes });
}

/** A cluster's body and mode after inheritance. */
interface Merged {
  /** What children inherit. It has the roles of both modes, because a child may have the other one. */
  readonly body: Body;
  /** The body of the parent. */
  readonly inherited: Body;
  readonly mode: ast.Text | undefined;
  readonly lineage?: Lineage;
}

interface Hierarchy {
  readonly byName: ReadonlyMap<string, Declared>;
  readonly bodies: ReadonlyMap<ast.Cluster, Body>;
  /** The clusters merged so far. The value is undefined if a parent is unknown or part of a cycle. */
  readonly merged: Map<ast.Cluster, Merged | undefined>;
}

const noBody: Body = new Map();
/** Memoized `inherit`: unchanged clusters keep the same body object, so later steps can reuse cached results. */
const inheritOnce = once((parent: Body) => once((child: Body) => inherit(parent, child)));
const bodiesByMode = once((_parent: Body) => new Map<string, Body>());

function forModeOnce(parent: Body, mode: string): Body {
  const known = bodiesByMode(parent);
  if (!known.has(mode)) known.set(mode, forMode(parent, mode));
  return known.get(mode) as Body;
}

/**
 * Merges a cluster with its parents. A parent is merged only once, however many children it has. Loops replace
 * recursion, because the chain of parents can be long.
 */
function mergeParents(
  cluster: ast.Cluster,
  { byName, bodies, merged }: Hierarchy,
  report: BindReport,
): Merged | undefined {
  const line: ast.Cluster[] = [];
  let known: Merged | undefined = { body: noBody, inherited: noBody, mode: undefined };
  for (let one: ast.Cluster | undefined = cluster; one !== undefined;) {
    if (merged.has(one)) {
      known = merged.get(one);
      const start = line.indexOf(one);
      if (start !== -1) reportCycle(line.slice(start), report);
      break;
    }
    merged.set(one, undefined);
    line.push(one);
    if (one.parent === undefined) break;
    one = byName.get(one.parent.text)?.cluster;
    if (one === undefined) known = undefined;
  }
  for (const one of line.reverse()) {
    if (known === undefined) return undefined;
    const body = inheritOnce(known.body)(inheritablePart(bodies.get(one) ?? noBody));
    const lineage: Lineage = { declaration: one, parent: known.lineage };
    known = { body, inherited: known.body, mode: one.mode ?? known.mode, lineage };
    merged.set(one, known);
  }
  return known;
}

/** Reports an `extends` cycle once, at the cluster that comes first in the source. */
function reportCycle(members: readonly ast.Cluster[], report: BindReport): void {
  const first = members.reduce((a, b) => (placeKey(b) < placeKey(a) ? b : a));
  const start = members.indexOf(first);
  const names = [...members.slice(start), ...members.slice(0, start), first].map(nameOf);
  const path = names.length > 8 ? [...names.slice(0, 4), "…", ...names.slice(-3)] : names;
  report("unknown-parent", "cycle", {
    at: (first.parent as ast.Text).span,
    params: { name: nameOf(first), path: path.join(" → ") },
  });
}

function nameOf({ name }: ast.Cluster): string {
  return name?.text ?? "?";
}

/** Sort key by file and position. */
function placeKey({ span }: ast.Cluster): string {
  return `${span.source.name}\n${String(span.start).padStart(10, "0")}`;
}

function reportUnknownParent(
  report: BindReport,
  cluster: ast.Cluster,
  parent: ast.Text,
  byName: ReadonlyMap<string, Declared>,
): void {
  // Skip the spelling suggestion in huge programs, where it would dominate the compile time.
  const found = byName.size > 1000 ? undefined : suggest(parent.text, [...byName.keys()]);
  // Suggesting the cluster itself or one of its children would create a cycle.
  const near = found !== undefined && leadsTo(cluster, found.name, byName) ? undefined : found;
  report("unknown-parent", "unknown", {
    at: parent.span,
    params: { name: parent.text },
    fixes: nearestFix(parent.span, near),
    help: near
      ? undefined
      : `Declare it in this file with \`cluster ${parent.text} < … >\`, or put \`import "FILE.mvs"\` at the top.`,
  });
}

/** Whether the cluster called `name` is `cluster` itself or one of its descendants. */
function leadsTo(
  cluster: ast.Cluster,
  name: string,
  byName: ReadonlyMap<string, Declared>,
): boolean {
  const seen = new Set<ast.Cluster>();
  let one = byName.get(name)?.cluster;
  while (one !== undefined && !seen.has(one)) {
    if (one === cluster) return true;
    seen.add(one);
    one = byName.get(one.parent?.text ?? "")?.cluster;
  }
  return false;
}
