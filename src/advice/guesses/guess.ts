/**
 * Answers a guess by its meaning. The errors of `proxy depends_on mixcoord` would be about a count and a missing `;`.
 * So an invalid statement is read again as loose words, and one error with the right statement replaces them.
 */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { type Attempt, lookUp, type Scope } from "../../compiler/bind/scope.ts";
import { innerEntries } from "../../compiler/bind/surroundings.ts";
import { hasSkippedWords } from "../../compiler/syntax/find.ts";
import { type Answer, adviceFor } from "../dictionary/advice.ts";
import { termsFor, translate } from "../dictionary/index.ts";
import { componentOf, hasTopics, headFrom, headText } from "../dictionary/question.ts";
import { findTopic } from "../dictionary/topics/index.ts";
import { shapes } from "../dictionary/topics/topic.ts";
import { answerValues } from "../dictionary/values/index.ts";
import { answerReading } from "./answers.ts";
import { readPhrases } from "./phrases.ts";
import { describeGuess } from "./report.ts";
import { type BindPlainly, isFixable } from "./trial.ts";
import { withBlockKept } from "./whole-help.ts";
import { findComponent, isKeyword, splitWords } from "./words.ts";

export interface Guess {
  readonly error: Diagnostic;
  /** The statements that the user has meant, such as `expose`. Rules then do not report that they are missing. */
  readonly keywords: readonly string[];
}

/** Longer statements are pasted files. */
const longestGuess = 600;

/** Returns the error that replaces those of the attempt, or undefined if they are the better answer. */
export function readGuess(attempt: Attempt, bind: BindPlainly): Guess | undefined {
  const {
    written,
    scope: { surroundings },
  } = attempt;
  const span = withClosers(written.span);
  const question = { ...surroundings, word: written.name.text };
  if (span.end - span.start > longestGuess) return undefined;

  const byValues = readValues(attempt, span);
  if (byValues === undefined && (!hasTopics(question) || hasGoodError(attempt))) return undefined;
  if (isFixable([...surroundings.around.map(headText), textOfSpan(span)], bind)) return undefined;
  if (byValues !== undefined) return byValues;

  // In a standalone, Milvus is one component.
  const isAboutStandalone = written.name.text === "milvus" && surroundings.client === "standalone";
  const words = splitWords(span).map((word, index) =>
    index === 0 && isAboutStandalone ? { ...word, text: "standalone" } : word,
  );
  const reading = readPhrases(words, componentOf(question));
  // An unknown first word may turn the meaning of the others around.
  if (reading.unread[0] === words[0]) return undefined;
  // The parser's own error explains `minio()` and `minio(4, 5)`.
  const hasOnlyCounts = reading.phrases.every(
    ({ keyword, first }) => keyword === "replicas" && first.text !== keyword,
  );
  if (attempt.errors.length === 0 && hasOnlyCounts) return undefined;

  const answer = answerReading(reading, surroundings, bind);
  if (answer === undefined || onlyDropsValues(answer, span)) return undefined;

  return {
    error: describeGuess(attempt, span, reading, withBlockKept(answer, attempt)),
    keywords: listKeywords(answer),
  };
}

/** Returns the binder's first error with the help of a row in dictionary/values/. */
function readValues(attempt: Attempt, span: Span): Guess | undefined {
  const {
    written,
    scope,
    errors: [error],
  } = attempt;
  const question = { ...scope.surroundings, word: written.name.text };
  const values = splitWords({ ...span, start: written.name.span.end }).map(({ text }) => text);
  // `external-network app` is read as `external network app`.
  const [word = "", ...parts] = question.word.split("-");
  const isCompound = parts.length > 0 && !isKeyword(question.word);
  const answer =
    answerValues(question, values) ??
    (isCompound ? answerValues({ ...question, word }, [...parts, ...values]) : undefined);
  if (error === undefined || answer === undefined) return undefined;

  const { help, advises } = adviceFor(withBlockKept(answer, attempt), {
    ...question,
    written,
  });
  return {
    error: { ...error, help, advises, fixes: [], covers: { span, isAnswered: true } },
    keywords: listKeywords(answer),
  };
}

function listKeywords({ paths }: Answer): readonly string[] {
  return paths.flatMap((path) => path.slice(0, 1).map((head) => headFrom(head).name));
}

/** Returns a replacement for each error of a statement on one line that `--fix` would leave invalid. */
export function withoutFutileFixes(
  { written, scope, errors }: Attempt,
  bind: BindPlainly,
): ReadonlyMap<Diagnostic, Diagnostic> {
  const span = withClosers(written.span);
  const text = textOfSpan(span);
  const isSimple =
    innerEntries(written).length === 0 && text.length <= longestGuess && !text.includes("\n");
  if (!isSimple || isFixable([...scope.surroundings.around.map(headText), text], bind))
    return new Map();

  const covers = { span, isAnswered: false };
  return new Map(
    errors.map((error) => [
      error,
      { ...error, covers, fixes: error.fixes.map((fix) => ({ ...fix, safe: false })) },
    ]),
  );
}

/** The span of a statement ends before brackets that the parser has skipped. */
export function withClosers(span: Span): Span {
  const rest = span.source.text.slice(span.end, span.end + longestGuess);
  return { ...span, end: span.end + (/^(?: *\([^()\n]*\)|\s*\])+/.exec(rest)?.[0].length ?? 0) };
}

/** For `milvus 2.5.27, 2.6.27`, the first half is no answer. */
function onlyDropsValues({ paths }: Answer, guess: Span): boolean {
  const [statement, text] = [paths.join(), textOfSpan(guess)];
  return (
    paths.length === 1 && text.startsWith(statement) && /\d\d/.test(text.slice(statement.length))
  );
}

function hasGoodError({ written, scope, errors }: Attempt): boolean {
  const word = written.name.text;
  const values = written.items.flatMap((item) => item.values);
  if (lookUp(scope, word) === undefined) {
    if (findTopic(word)?.takesComponents || /^(?:logs?|all)$/.test(word)) return false;
    const isRow =
      termsFor(word).length > 0 &&
      !findTopic(word) &&
      !findComponent(word) &&
      !/^services?$|^all$/.test(word);
    // The dictionary knows the structure of Kubernetes' blocks.
    if (!isRow && innerEntries(written).length === 0) return false;
    const advice = translate({ ...scope.surroundings, word, written });
    return advice !== undefined && !advice.advises?.some((statement) => statement.includes("…"));
  }

  if (hasSkippedWords(written) || values.some(({ members }) => members && /\D/.test(members.text)))
    return false;
  if (written.items.length === 0) return true;
  // A wrong value of a right statement, such as `memory 4096`. A word or a sign in it shows a guess.
  const isTypo = ({ code, fixes, help, advises, primary }: Diagnostic) =>
    (code === "unknown-statement" && (help !== undefined || !/^(?:expose|milvus)$/.test(word))) ||
    advises !== undefined ||
    (code === "invalid-value" &&
      (fixes.length > 0 || !mayBeGuess(word, textOfSpan(primary), scope))) ||
    (code === "invalid-arguments" &&
      fixes.length > 0 &&
      values.length === 1 &&
      !fixes[0]?.edits.some(({ text }) => text.includes("{")));
  return errors.every(isTypo);
}

function mayBeGuess(word: string, value: string, scope: Scope): boolean {
  if (word === "backup") return /^[a-z]+$|^"(?:[.~]*\/|s3:|[a-z]+"$)/.test(value);
  if (word === "external") return isKeyword(value);
  if (word === "expose") return isKeyword(value) || shapes.off.test(value);
  if (word === "storage") return /[:@=]|^\d/.test(value);
  return lookUp(scope, word)?.keyword === "role" && !/^x[\d.]+$/.test(value);
}
