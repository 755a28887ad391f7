/** Limits the number of diagnostics, and counts them. */

import { counted } from "../../text/lists.ts";
import { withCautionInHelp } from "../cautions.ts";
import { type Diagnostic, sortDiagnostics } from "../diagnostic.ts";
import { addMisspeltSecrets, withoutSecrets } from "../secrets/diagnostic.ts";

/** The largest number of diagnostics to print. GitHub rejects SARIF files with more than 25,000. */
export const limits = { people: 100, programs: 10_000 } as const;

export interface Limited {
  readonly shown: readonly Diagnostic[];
  readonly omittedCount: number;
}

const severities = ["error", "warning", "note"] as const;

/** Sorts diagnostics. If there are too many, omits notes first, then warnings. */
export function limited(diagnostics: readonly Diagnostic[], limit: number): Limited {
  // An excerpt of any finding may show the line of another.
  addMisspeltSecrets(diagnostics);

  const sorted = sortDiagnostics(diagnostics);
  if (sorted.length <= limit) return { shown: sorted, omittedCount: 0 };
  const bySeverity = Map.groupBy(sorted, ({ severity }) => severity);
  const ranked = severities.flatMap((severity) => bySeverity.get(severity)?.slice(0, limit) ?? []);
  const chosen = new Set(ranked.slice(0, limit));
  return {
    shown: sorted.filter((diagnostic) => chosen.has(diagnostic)),
    omittedCount: sorted.length - limit,
  };
}

/** What JSON, SARIF and annotations show. A program has no use for a fix whose edits are secret. */
export function forPrograms(diagnostics: readonly Diagnostic[]): Limited {
  const { shown, omittedCount } = limited(diagnostics, limits.programs);
  const safe = shown
    .map(withCautionInHelp)
    .map(withoutSecrets)
    .map((one) => ({ ...one, fixes: one.fixes.filter(({ edits }) => edits.length > 0) }));
  return { shown: safe, omittedCount };
}

export function omittedText(count: number): string {
  return `${count} more ${count === 1 ? "is" : "are"} not shown`;
}

/** Returns a summary such as `2 errors, 1 warning`, or an empty string if there are no diagnostics. */
export function summaryText(diagnostics: readonly Diagnostic[]): string {
  const bySeverity = Map.groupBy(diagnostics, ({ severity }) => severity);
  const texts = severities.flatMap((severity) => {
    const count = bySeverity.get(severity)?.length;
    return count === undefined ? [] : counted(count, severity);
  });
  return texts.join(", ");
}
