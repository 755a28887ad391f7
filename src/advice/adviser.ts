/** The binder's `Adviser`. A valid cluster file never needs it, so it's loaded only after an error. */
import type { Diagnostic } from "../base/diagnostics/diagnostic.ts";
import type { Attempt, Review } from "../compiler/bind/scope.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { withExactFix } from "./guesses/exact-fix.ts";
import { readGuess, withClosers, withoutFutileFixes } from "./guesses/guess.ts";
import { withLastHelp } from "./guesses/last-help.ts";
import { withWholeHelp } from "./guesses/whole-help.ts";

export { adviseOnArguments } from "./dictionary/arguments.ts";
export { nearestWord, translate } from "./dictionary/index.ts";

/** Returns one error if the statement is a guess, or else its own errors with better help. */
export function review(
  attempt: Attempt,
  found: readonly Diagnostic[],
  bindPlainly: (cluster: ast.Cluster) => readonly Diagnostic[],
): Review {
  const span = withClosers(attempt.written.span);
  const withFix = (error: Diagnostic) => withExactFix(error, span, attempt, bindPlainly);
  const guess = readGuess(attempt, bindPlainly);
  if (guess !== undefined)
    return { diagnostics: [withFix(withWholeHelp(guess.error, attempt))], meant: guess.keywords };

  const reviewed = withoutFutileFixes(attempt, bindPlainly);
  const ownErrors = new Set(attempt.errors);
  const diagnostics = found.map((error) =>
    ownErrors.has(error)
      ? withWholeHelp(withLastHelp(reviewed.get(error) ?? error, attempt), attempt)
      : error,
  );

  const [only, another] = diagnostics;
  const needsFix = only && !another && ownErrors.size === 1 && !only.fixes.some(({ safe }) => safe);
  return { diagnostics: needsFix ? [withFix(only)] : diagnostics };
}
