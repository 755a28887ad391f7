/** Decides from its findings and its gaps whether `check` fails, and how much it shows of each finding. */

import { asksSomething, type Diagnostic, type Harm } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import type { Shortened } from "../../base/diagnostics/render/folded.ts";
import { type Verdict, verdictFrom } from "../../base/diagnostics/verdict.ts";
import type { ComparedOutcome } from "./changes.ts";

const notice = defineNotices({
  "failing-findings": { effect: "blocks", text: message`findings that fail the check: ${"count"}` },
  "unchecked-deployments": {
    effect: "blocks",
    text: message`deployments that were not checked: ${"count"}`,
  },
});

export interface Policy {
  readonly isStrict: boolean;
  /** Warnings with this harm fail the run, as those that can lose data always do. */
  readonly failOn: Harm;
  /** Whether harmless findings with the same message share one block. */
  readonly shortens: boolean;
  /** Whether minor findings, and notes that ask for nothing, are reported too. */
  readonly showsAll: boolean;
}

/** `gaps` has the deployments of which nothing was checked, if they fail `--strict`. */
export interface CheckVerdict extends Verdict, Shortened {
  readonly inFull: readonly Diagnostic[];
  /** These are only counted. */
  readonly old: readonly Diagnostic[];
}

/** What fails the run is always shown in full. A finding that the base commit has too never fails it. */
export function verdictOf(
  { diagnostics: all, short, old, tally }: ComparedOutcome,
  policy: Policy,
): CheckVerdict {
  const isNew = (finding: Diagnostic): boolean => !old?.has(finding);
  const reported = policy.showsAll ? all : all.filter(asksSomething);
  const diagnostics = reported.filter(isNew);

  const { missed = [], overlooked = 0 } = policy.isStrict ? tally : {};
  const passing = diagnostics.filter(
    (finding) => !fails(finding, policy) && !missed.includes(finding),
  );
  const folded = policy.showsAll ? [] : passing.filter(({ isMinor }) => isMinor);
  const mayBeBrief = new Set(policy.shortens ? short : []);
  const brief = passing.filter((finding) => mayBeBrief.has(finding) && !finding.isMinor);

  const unchecked = missed.filter(isNew).length + overlooked;
  const gaps = unchecked > 0 ? [notice("unchecked-deployments", { count: unchecked })] : [];
  const failing = diagnostics.length - passing.length;
  const reasons = [
    ...(failing > 0 ? [notice("failing-findings", { count: failing })] : []),
    ...gaps,
  ];

  const shortened = new Set([...brief, ...folded]);
  return {
    ...verdictFrom(reasons, gaps),
    inFull: diagnostics.filter((finding) => !shortened.has(finding)),
    brief,
    folded,
    old: reported.filter((finding) => !isNew(finding)),
  };
}

function fails({ severity, harm }: Diagnostic, { isStrict, failOn }: Policy): boolean {
  const isRisky = harm === "data" || harm === failOn;
  return isRisky || severity === "error" || (isStrict && severity === "warning");
}
