/** Decides from its findings and its gaps whether `check` fails, and how much it shows of each finding. */

import { asksSomething, type Diagnostic, type Harm } from "../../base/diagnostics/diagnostic.ts";
import { defineNotices, message } from "../../base/diagnostics/notice.ts";
import type { Shortened } from "../../base/diagnostics/render/folded.ts";
import { type Verdict, verdictFrom } from "../../base/diagnostics/verdict.ts";
import type { ComparedOutcome } from "./changes.ts";
import { isMinor } from "./minor.ts";

const notice = defineNotices({
  "failing-findings": { effect: "blocks", text: message`findings that fail the check: ${"count"}` },
  "unchecked-deployments": {
    effect: "blocks",
    text: message`deployments that were not checked: ${"count"}`,
  },
});

export interface Policy {
  readonly isStrict: boolean;
  readonly failOn: Harm | undefined;
  readonly shortens: boolean;
  /** Whether the notes that ask for nothing are reported too. */
  readonly showsAll: boolean;
}

/** `gaps` has the deployments of which nothing was checked, if they fail `--strict`. */
export interface CheckVerdict extends Verdict, Shortened {
  readonly inFull: readonly Diagnostic[];
  /** These are only counted. */
  readonly old: readonly Diagnostic[];
}

/** What fails the run is always shown in full, however old it is. */
export function verdictOf(
  { diagnostics: all, short, old, tally }: ComparedOutcome,
  policy: Policy,
): CheckVerdict {
  const diagnostics = policy.showsAll ? all : all.filter(asksSomething);
  const { missed = [], overlooked = 0 } = policy.isStrict ? tally : {};
  const passes = (finding: Diagnostic): boolean =>
    !fails(finding, policy) && !missed.includes(finding);
  const passing = diagnostics.filter(passes);
  const counted = passing.filter((finding) => old?.has(finding));
  const cut = policy.shortens ? short.filter(passes).filter(asksSomething) : [];

  const unchecked = missed.length + overlooked;
  const gaps = unchecked > 0 ? [notice("unchecked-deployments", { count: unchecked })] : [];
  const failing = diagnostics.length - passing.length;
  const reasons = [
    ...(failing > 0 ? [notice("failing-findings", { count: failing })] : []),
    ...gaps,
  ];

  const shortened = new Set([...counted, ...cut]);
  return {
    ...verdictFrom(reasons, gaps),
    inFull: diagnostics.filter((finding) => !shortened.has(finding)),
    brief: cut.filter((finding) => !isMinor(finding)),
    folded: cut.filter(isMinor),
    old: counted,
  };
}

function fails({ severity, harm }: Diagnostic, { isStrict, failOn }: Policy): boolean {
  const isRisky = failOn !== undefined && (harm === "data" || harm === failOn);
  return isRisky || severity === "error" || (isStrict && severity === "warning");
}
