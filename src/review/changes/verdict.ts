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
import { type Change, isAtLeastRank, type Rank } from "./kind.ts";
import { nameRank, notFollowedClause, titles, warningsBesidesUnread } from "./render.ts";
import type { ReportedFile } from "./reported.ts";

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

export function verdictOf(findings: Findings, limit: Rank | undefined): Verdict {
  const { differences, errors } = findings;
  const reasons = [
    ...(limit && reachesLimit(findings, limit) ? [notice("reached-rank", { limit })] : []),
    ...(errors.length > 0 ? [notice("file-errors", { count: errors.length })] : []),
  ];
  return verdictFrom(reasons, gapsOf(differences.flatMap(({ changes }) => changes)));
}

/** Returns whether a change that no `allow` accepts reaches the impact level of `--fail-on`. */
export function reachesLimit({ differences }: Findings, limit: Rank | undefined): boolean {
  const changes = differences.flatMap((difference) => difference.changes);
  return (
    limit !== undefined &&
    changes.some(({ rank, allowed }) => allowed === undefined && isAtLeastRank(rank, limit))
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
  if (changes.length + warnings.length + errors.length === 0) return undefined;

  const clauses = [
    describeImpact(changes),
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

function describeGaps({ differences, errors, omitted = [], files = [] }: Findings): string[] {
  const conditions = gapsOf(differences.flatMap(({ changes }) => changes)).map(renderNotice);
  const broken = errors.map(({ primary }) => primary.source.name);
  const unread = differences.flatMap(({ cluster, unread = [] }) =>
    unread.length > 0 ? cluster : [],
  );
  const inputs = files.filter((file) => file.class === "perhaps-input").map(({ path }) => path);

  return [
    ...nameSome("errors in", broken),
    ...(conditions.length > 0 ? [`not checked: ${conditions.join(", and ")}`] : []),
    ...nameSome("not compared:", [...omitted, ...inputs]),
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
