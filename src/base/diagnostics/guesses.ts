/** Takes `safe` from the fixes that another error puts in doubt. */
import { countBelow, lineText, placeAt } from "../text/lines.ts";
import { once } from "../text/once.ts";
import type { SourceFile, Span } from "../text/source.ts";
import { type Diagnostic, type Fix, isError } from "./diagnostic.ts";

/** The errors of one file that `--fix` cannot correct. */
interface Doubts {
  readonly errorLines: Set<number>;
  readonly syntaxErrorLines: Set<number>;
  /** In these clusters, it is not known which block a statement belongs to. */
  readonly unclearClusters: Set<number>;
}

const bracketCodes = ["unclosed-bracket", "unexpected-declaration"];

/**
 * After a mistake, the compiler reads on as if its fix were applied. So an error that remains on the same line shows
 * that a tentative fix has misread the line: `milvus, 2.6.27` is not `milvus; 2.6.27`. And if a syntax error remains,
 * no word of its line is certain.
 */
export function withoutGuesses(
  diagnostics: readonly Diagnostic[],
  isSyntaxCode: (code: string) => boolean,
): readonly Diagnostic[] {
  if (!diagnostics.some(hasSafeFix)) return diagnostics;
  const byFile = doubtsByFile(diagnostics, isSyntaxCode);
  const isGuess = ({ isTentative, edits }: Fix, primary: Span): boolean => {
    const doubts = byFile.get(primary.source);
    if (doubts === undefined) return false;
    if (isTentative && doubts.unclearClusters.has(clusterAt(primary))) return true;
    const lines = isTentative ? doubts.errorLines : doubts.syntaxErrorLines;
    return [primary, ...edits.map(({ span }) => span)].some(
      ({ source, start, end }) =>
        lines.has(lineAt(source, start)) || lines.has(lineAt(source, end)),
    );
  };
  return diagnostics.map((one) => ({
    ...one,
    fixes: one.fixes.map((fix) =>
      fix.safe && isGuess(fix, one.primary) ? { ...fix, safe: false } : fix,
    ),
  }));
}

const signCodes = ["unquoted-text", "unexpected-sign", "unexpected-punctuation"];

/**
 * Returns the diagnostics without those about quotes and signs in a statement that has to be written anew. Their fixes
 * would only make another invalid statement of it: `env "TZ=UTC"`.
 */
export function withoutCovered(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const statements = diagnostics.flatMap(({ covers }) => covers ?? []);
  if (statements.length === 0) return diagnostics;

  const isCovered = (diagnostic: Diagnostic): boolean => {
    const { source, start } = diagnostic.primary;
    return statements.some(
      ({ span, isAnswered }) =>
        span.source === source &&
        span.start <= start &&
        start < span.end &&
        (isAnswered || hasSafeFix(diagnostic)),
    );
  };
  return diagnostics
    .filter((diagnostic) => !(signCodes.includes(diagnostic.code) && isCovered(diagnostic)))
    .map(({ covers, ...diagnostic }) =>
      // The binder may have split the statement, and a fix of one part leaves the whole invalid.
      diagnostic.code === "invalid-value" && isCovered(diagnostic)
        ? { ...diagnostic, fixes: diagnostic.fixes.map((fix) => ({ ...fix, safe: false })) }
        : diagnostic,
    );
}

function doubtsByFile(
  diagnostics: readonly Diagnostic[],
  isSyntaxCode: (code: string) => boolean,
): ReadonlyMap<SourceFile, Doubts> {
  const byFile = new Map<SourceFile, Doubts>();
  for (const { code, primary } of diagnostics.filter((one) => isError(one) && !hasSafeFix(one))) {
    const { source, start } = primary;
    const doubts = byFile.get(source) ?? {
      errorLines: new Set(),
      syntaxErrorLines: new Set(),
      unclearClusters: new Set(),
    };
    byFile.set(source, doubts);
    const line = lineAt(source, start);
    // As in a shell, the writer may have continued the line with a backslash.
    const lines = lineText(source, line).trimEnd().endsWith("\\") ? [line, line + 1] : [line];
    for (const one of lines) {
      doubts.errorLines.add(one);
      if (isSyntaxCode(code)) doubts.syntaxErrorLines.add(one);
    }
    if (bracketCodes.includes(code)) doubts.unclearClusters.add(clusterAt(primary));
  }
  return byFile;
}

function hasSafeFix({ fixes }: Diagnostic): boolean {
  return fixes.some(({ safe }) => safe);
}

function lineAt(source: SourceFile, offset: number): number {
  return placeAt(source, offset).line;
}

/** Brackets cannot be trusted here, so a cluster reaches up to the next line that starts with `cluster`. */
const clusterStarts = once(({ text }: SourceFile): readonly number[] =>
  [...text.matchAll(/^cluster\s/gm)].map(({ index }) => index),
);

function clusterAt({ source, start }: Span): number {
  return countBelow(clusterStarts(source), start + 1);
}
