/** Derives the verdict and the last line of `diff` from what it found and what it could not check. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import {
  defineNotices,
  message,
  type Notice,
  renderNotice,
  uniqueNotices,
} from "../../base/diagnostics/notice.ts";
import { type Verdict, verdictFrom } from "../../base/diagnostics/verdict.ts";
import { counted, listed } from "../../base/text/lists.ts";
import { worstRank } from "./compare.ts";
import type { Difference } from "./difference.ts";
import { nameRank, titles, withAccess } from "./headings.ts";
import { type Change, type Limit, reaches } from "./kind.ts";
import { notFollowedClause, warningsBesidesUnread } from "./render.ts";
import type { ReportedFile } from "./reported.ts";
import { hasOpenUnchecked } from "./unchecked.ts";

const notice = defineNotices({
  "reached-rank": { effect: "blocks", text: message`a change reaches --fail-on ${"limit"}` },
  "file-errors": { effect: "blocks", text: message`errors in the files: ${"count"}` },
});

/** What a run of `diff` has found. */
export interface Findings {
  readonly differences: readonly Difference[];
  readonly errors: readonly Diagnostic[];
  /** The warnings about the whole comparison. */
  readonly warnings: readonly Notice[];
  /** The deployments that were not compared at all. */
  readonly omitted?: readonly string[];
  /** All changed files. Missing if two single files are compared. */
  readonly files?: readonly ReportedFile[];
}

export function verdictOf(findings: Findings, limits: readonly Limit[]): Verdict {
  const { differences, errors } = findings;
  const reasons = [
    ...limits
      .filter((limit) => reachesLimit(findings, [limit]))
      .map((limit) => notice("reached-rank", { limit })),
    ...(errors.length > 0 ? [notice("file-errors", { count: errors.length })] : []),
  ];
  return verdictFrom(reasons, gapsOf(differences.flatMap(({ changes }) => changes)));
}

/** Returns whether one of the values of `--fail-on` stops a change. */
export function reachesLimit({ differences }: Findings, limits: readonly Limit[]): boolean {
  const changes = differences.flatMap((difference) => difference.changes);
  return (
    limits.some((limit) => changes.some((change) => reaches(change, limit))) ||
    (limits.includes("unchecked") && differences.some(hasOpenUnchecked))
  );
}

/** Returns the `result:` line, or undefined if there is no change, warning or error to sum up. */
export function describeResult(findings: Findings): string | undefined {
  const { differences, errors } = findings;
  const changes = differences.flatMap((difference) => difference.changes);
  const warnings = uniqueNotices([
    ...findings.warnings,
    ...differences.flatMap(warningsBesidesUnread),
  ]);

  // In that case, the line "nothing changes" lists what was not read or followed.
  const isAllChecked = differences.every(({ unchecked }) => unchecked === undefined);
  if (changes.length + warnings.length + errors.length === 0 && isAllChecked) return undefined;

  const clauses = [
    withAccess(describeImpact(changes), changes),
    ...describeRisks(warnings),
    ...(warnings.length > 0 ? [counted(warnings.length, "warning")] : []),
    ...describeGaps(findings),
  ];
  return `result: ${clauses.join("; ")}`;
}

/** Returns the skipped checks on which the impact of these changes depends. */
export function gapsOf(changes: readonly Change[]): readonly Notice[] {
  return uniqueNotices(changes.flatMap(({ gaps = [] }) => gaps));
}

function describeImpact(changes: readonly Change[]): string {
  if (changes.length === 0) return "no change found";

  const open = changes.filter(({ allowed }) => allowed === undefined);
  const [worst, worstOpen] = [worstRank(changes), worstRank(open)];
  if (worst === worstOpen) return nameRank(worst, open);

  const accepted = `${titles[worst]}, accepted`;
  return open.length === 0 ? accepted : `${accepted}; ${nameRank(worstOpen, open)}`;
}

/** A warning has no rank, so the impact alone would hide a risk to data that only a warning reports. */
function describeRisks(warnings: readonly Notice[]): readonly string[] {
  const risks = warnings.filter(({ effect }) => effect === "data-at-risk");
  const clauses = risks.map(({ params: { target } }) =>
    target === undefined
      ? "a warning reports data at risk"
      : `data at risk with --target ${target}`,
  );
  return [...new Set(clauses)];
}

function describeGaps({ differences, errors, omitted = [], files = [] }: Findings): string[] {
  const conditions = gapsOf(differences.flatMap(({ changes }) => changes)).map(renderNotice);
  const broken = errors.map(({ primary }) => primary.source.name);
  const unread = differences.flatMap(({ cluster, unread = [], unchecked }) =>
    unread.length > 0 && !unchecked ? cluster : [],
  );
  const unchecked = differences.filter((difference) => difference.unchecked).length;

  return [
    ...nameSome("errors in", broken),
    ...(conditions.length > 0 ? [`not checked: ${conditions.join(", and ")}`] : []),
    ...(unchecked > 0 ? [`${counted(unchecked, "deployment")} not checked`] : []),
    ...nameSome("not compared:", omitted),
    ...nameSome("not fully read:", unread),
    ...[notFollowedClause(files) ?? []].flat(),
  ];
}

const mostNames = 3;

function nameSome(lead: string, all: readonly string[]): readonly string[] {
  const names = [...new Set(all)];
  const more = names.length > mostNames ? [`${names.length - mostNames} more`] : [];
  return names.length === 0 ? [] : [`${lead} ${listed([...names.slice(0, mostNames), ...more])}`];
}
