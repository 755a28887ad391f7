/** Tells which findings an earlier version of the files had too. Positions do not count, because lines move. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { SourceFile, Span } from "../../base/text/source.ts";

/** Whether text may have moved from a file of the earlier version into one of the present version. */
type MayMove = (from: SourceFile, to: SourceFile) => boolean;

type Match = (earlier: Span, present: Span) => boolean;

/** Returns those of `findings` that `baseline` has too. Each of the baseline stands for one, so a copy is new. */
export function oldFindings(
  findings: readonly Diagnostic[],
  baseline: readonly Diagnostic[],
  mayMove: MayMove,
): ReadonlySet<Diagnostic> {
  const isSameFile: Match = (earlier, present) => earlier.source.name === present.source.name;
  const closestFirst: readonly Match[] = [
    (earlier, present) => isSameFile(earlier, present) && lineOf(earlier) === lineOf(present),
    isSameFile,
    (earlier, present) => mayMove(earlier.source, present.source),
  ];

  const candidates = Map.groupBy(baseline, identityOf);
  const [old, paired] = [new Set<Diagnostic>(), new Set<Diagnostic>()];
  for (const matches of closestFirst)
    for (const finding of findings.filter((finding) => !old.has(finding))) {
      const partner = candidates.get(identityOf(finding))?.find(
        (earlier) =>
          !paired.has(earlier) &&
          // A finding has a label for each further role with the same mistake.
          earlier.labels.length >= finding.labels.length &&
          hasAllBindings(earlier, finding) &&
          hasAllSubjects(earlier, finding) &&
          matches(earlier.primary, finding.primary),
      );
      if (partner === undefined) continue;
      paired.add(partner);
      old.add(finding);
    }
  return old;
}

function hasAllBindings(earlier: Diagnostic, { bindings = [] }: Diagnostic): boolean {
  return bindings.every(({ address, port }) =>
    earlier.bindings?.some(
      (old) => old.port === port && (old.address === undefined || old.address === address),
    ),
  );
}

function hasAllSubjects(earlier: Diagnostic, { subjects = [] }: Diagnostic): boolean {
  return subjects.every((subject) => earlier.subjects?.includes(subject));
}

function identityOf({ code, severity, harm, component, message, primary }: Diagnostic): string {
  const withoutPlaces = message
    .replace(/(?<=\.(?:ya?ml|mvs))(?::\d+)+/g, "")
    .replaceAll(primary.source.name, "");
  return JSON.stringify([code, severity, harm, component, withoutPlaces]);
}

function lineOf({ source: { text }, start }: Span): string {
  const end = text.indexOf("\n", start);
  return text.slice(text.lastIndexOf("\n", start) + 1, end === -1 ? undefined : end).trim();
}
