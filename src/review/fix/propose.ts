/** Asks the fixers for the edits of each finding. Nothing is tried here, so a plain `check` can afford it. */
import type { Diagnostic, Edit, Fix } from "../../base/diagnostics/diagnostic.ts";
import { uniqueBy } from "../../base/text/lists.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";
import type { Reading } from "../../view/find/found.ts";
import { readFiles } from "../../view/read.ts";
import type { View, Workload } from "../../view/view.ts";
import type { CheckedDeployment } from "../check/checked.ts";
import { applyAllows } from "../lint/allow.ts";
import { mostClusters } from "../lint/clusters.ts";
import { contextOf } from "../lint/context.ts";
import { pathFrom, projectAround } from "../repository/files/sources.ts";
import { noCaution, Unfixable } from "./editor.ts";
import { type FieldEdit, isSameSpan } from "./fixer.ts";
import { fixersByTarget } from "./fixers/index.ts";
import {
  disposalTestOf,
  refuseForeignFile,
  refuseLostContainer,
  refuseRestartUnderLog,
  refuseSharedAnchor,
} from "./guards.ts";

export interface Candidate {
  readonly finding: Diagnostic;
  readonly fix: Fix;
  readonly fields: readonly FieldEdit[];
}

export interface Skipped {
  readonly finding: Diagnostic;
  readonly reason: string;
  /** See `Unfixable`. */
  readonly caution?: string | undefined;
}

export interface Proposals {
  readonly candidates: readonly Candidate[];
  readonly skipped: readonly Skipped[];
}

/** Returns a view for each cluster in the files, given that of the first. */
export function viewsOf(first: View, { reader, files, given }: Reading): readonly View[] {
  const length = Math.min(first.clusters ?? 1, mostClusters);
  return Array.from({ length }).flatMap((_, cluster) =>
    cluster === 0 ? first : (readFiles(reader, files, { ...given, cluster }).value ?? []),
  );
}

export function folderAround({ view, run: { host, flags } }: CheckedDeployment): string {
  return projectAround(host, view.root.at.source, flags.root);
}

export function proposeFixes(
  deployment: CheckedDeployment,
  views: readonly View[],
  findings: readonly Diagnostic[],
): Proposals {
  const [candidates, skipped]: [Candidate[], Skipped[]] = [[], []];
  for (const finding of findings) {
    try {
      const [candidate] = views.flatMap((view) => proposeFix(deployment, view, finding) ?? []);
      if (candidate) candidates.push(candidate);
    } catch (error) {
      if (!(error instanceof Unfixable)) throw error;
      skipped.push({ finding, reason: error.message, caution: error.caution });
    }
  }
  return { candidates, skipped };
}

function proposeFix(
  deployment: CheckedDeployment,
  view: View,
  finding: Diagnostic,
): Candidate | undefined {
  const fixer = fixersByTarget[view.target]?.[finding.code];
  if (fixer === undefined) return undefined;
  if ((view.clusters ?? 1) > mostClusters)
    throw new Unfixable(`the files have more than ${mostClusters} clusters`, noCaution);

  const marked = [finding.primary, ...finding.labels.map(({ span }) => span)];
  const marks = (span: Span | undefined): boolean => marked.some((mark) => isSameSpan(mark, span));
  const isAllowedFor = ({ component }: Workload): boolean => {
    const own = { ...finding, component };
    return !applyAllows([own], view, []).includes(own) || deployment.isAllowed(own);
  };
  const { reading, environment = "development" } = deployment;
  const context = contextOf(view, reading.reader, environment, reading.given.load);
  const isDisposable = disposalTestOf(deployment, view);
  const pathInRepository = (file: SourceFile): string =>
    pathFrom(deployment.run.host, folderAround(deployment), file);

  const proposal = fixer({
    ...context,
    finding,
    marks,
    isAllowedFor,
    isDisposable,
    pathInRepository,
  });
  const edits = distinctEdits(proposal?.fields ?? []);
  if (proposal === undefined || edits.length === 0) return undefined;

  const { title, warning, fields } = proposal;
  for (const { span } of edits) refuseForeignFile(deployment, span.source);
  refuseSharedAnchor(view, fields);
  const replaced = fields.flatMap(({ replaces }) => replaces.map(({ name }) => name));
  refuseLostContainer(view, replaced, isDisposable);
  refuseRestartUnderLog(view, replaced);

  const fix = { title, safe: warning === undefined, edits, ...(warning && { warning }) };
  return { finding, fix, fields };
}

/** Returns each edit once. Roles that share an anchor all ask for the same one. */
export function distinctEdits(
  parts: readonly { readonly edits: readonly Edit[] }[],
): readonly Edit[] {
  return uniqueBy(
    parts.flatMap(({ edits }) => edits),
    ({ span, text }) => [span.source.name, span.start, span.end, text].join("\n"),
  );
}

/** Returns what is equal for the same finding in two deployments that share a file. */
export function keyOfFinding({ code, message, primary }: Diagnostic): string {
  return [primary.source.name, primary.start, code, message].join("\n");
}
