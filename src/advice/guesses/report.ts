/** Words the error for a guess. */

import { createReport, diagnosticOf, unsafeFix } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Span } from "../../base/text/source.ts";
import { bindCodes } from "../../compiler/bind/diagnostics.ts";
import { type Attempt, lookUp } from "../../compiler/bind/scope.ts";
import { type Answer, adviceFor, type Translation } from "../dictionary/advice.ts";
import type { Reading } from "./phrases.ts";
import { isKeyword, splitWords, type Word } from "./words.ts";

/** Returns the one error for the statement at `span`. Its fix is only offered, because the reading may be wrong. */
export function describeGuess(
  attempt: Attempt,
  span: Span,
  reading: Reading,
  answer: Answer,
): Diagnostic {
  const { help, advises, inPlace } = advise(attempt, answer);
  const isKnown = lookUp(attempt.scope, attempt.written.name.text) !== undefined;
  const canReplace = isKnown && inPlace !== undefined && keepsAllValues(inPlace, span);

  return {
    ...chooseError(attempt, span, reading),
    help,
    advises,
    fixes: canReplace ? [unsafeFix("replace the statement", { span, text: inPlace })] : [],
    covers: { span, isAnswered: true },
  };
}

/** The binder's own message stays if it is about the right word. */
function chooseError(
  { written, scope, errors: [original] }: Attempt,
  span: Span,
  { phrases }: Reading,
): Diagnostic {
  const name = written.name.text;
  const keyword = phrases.find(
    ({ keyword, first }) => keyword === first.text && first.span.start > span.start,
  );
  const isAboutArguments = original?.code === "invalid-arguments" && written.items.length === 1;
  // The help gives the one form that the user needs, so the message doesn't list them all.
  if (original && isAboutArguments && original.variant === "missing")
    return diagnosticOf("invalid-arguments", bindCodes["invalid-arguments"], "incomplete", {
      at: original.primary,
      params: { name },
    });
  if (
    original &&
    (lookUp(scope, name) === undefined || (isAboutArguments && keyword === undefined))
  )
    return original;

  const value = phrases.find(({ keyword, first }) => keyword !== "replicas" && first.text !== name);
  const { text: found, span: at } =
    (keyword ?? value)?.first ?? (splitWords(span).slice(0, 3).at(-1) as Word);
  // The help replaces the whole statement, and would seem to replace only that setting.
  const isSetting = written.items.some(
    ({ block }) => block && block.span.start < at.start && at.end < block.span.end,
  );
  if (original && isSetting) return original;

  const errors: Diagnostic[] = [];
  createReport(bindCodes, (error) => errors.push(error))("invalid-arguments", "guess", {
    at,
    params: { name, found },
  });
  return errors[0] as Diagnostic;
}

/** The answer replaces the guess, so only the other statements count as declaring a store. */
function advise({ written, siblings, scope }: Attempt, answer: Answer): Translation {
  const question = { ...scope.surroundings, word: written.name.text, written };
  if (scope.owner !== undefined) return adviceFor(answer, question);

  const others = siblings.filter((entry) => entry !== written);
  const stores = others
    .flatMap(({ name, items }) => (name.text === "storage" ? items : []))
    .flatMap(({ values }) => values[0]?.text.text ?? []);
  return adviceFor(answer, { ...question, stores });
}

/** A topic skips the values that it does not know, and may write a placeholder. A fix must do neither. */
function keepsAllValues(statement: string, guess: Span): boolean {
  const isKept = ({ text }: Word) => isKeyword(text) || statement.includes(text);
  return !/[A-Z]{4}/.test(statement) && splitWords(guess).every(isKept);
}
