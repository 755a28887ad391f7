/** Decides from its findings and its gaps whether `check` fails, and how much it shows of each finding. */
import { asksSomething, type Diagnostic, type Harm } from "../../base/diagnostics/diagnostic.ts";
import type { Shortened } from "../../base/diagnostics/render/folded.ts";
import type { ComparedOutcome } from "./changes.ts";
import { isMinor } from "./minor.ts";

export interface Policy {
  readonly isStrict: boolean;
  readonly failOn: Harm | undefined;
  readonly shortens: boolean;
  /** Whether the notes that ask for nothing are reported too. */
  readonly showsAll: boolean;
}

export interface Verdict extends Shortened {
  readonly hasFailed: boolean;
  /** `--strict` has met a deployment of which nothing was checked. */
  readonly failsForGap: boolean;
  readonly inFull: readonly Diagnostic[];
  /** These are only counted. */
  readonly old: readonly Diagnostic[];
}

/** What fails the run is always shown in full, however old it is. */
export function verdictOf(
  { diagnostics: all, short, old, tally }: ComparedOutcome,
  policy: Policy,
): Verdict {
  const diagnostics = policy.showsAll ? all : all.filter(asksSomething);
  const { missed = [], overlooked = 0 } = policy.isStrict ? tally : {};
  const passes = (finding: Diagnostic): boolean =>
    !fails(finding, policy) && !missed.includes(finding);
  const passing = diagnostics.filter(passes);
  const counted = passing.filter((finding) => old?.has(finding));
  const cut = policy.shortens ? short.filter(passes).filter(asksSomething) : [];
  const failsForGap = missed.length + overlooked > 0;

  const shortened = new Set([...counted, ...cut]);
  return {
    hasFailed: passing.length < diagnostics.length || failsForGap,
    failsForGap,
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
