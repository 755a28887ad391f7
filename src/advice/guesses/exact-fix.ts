/** Lets `--fix` write the statement that a help advises, if that says what the user wrote and nothing else. */

import { safeFix, tentative, using } from "../../base/diagnostics/define.ts";
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { roleNames } from "../../catalog/products.ts";
import type { Attempt } from "../../compiler/bind/scope.ts";
import { plainWord, type StatementContext } from "../../compiler/bind/surroundings.ts";
import { atTopLevel } from "../dictionary/advice.ts";
import { headText } from "../dictionary/question.ts";
import { partialAnswerNote } from "./answers.ts";
import { type BindPlainly, isFixable } from "./trial.ts";
import { splitWords } from "./words.ts";

/** These let further clients or connections through, so only the user may write them. */
const wordsOfAccess = ["service", "ingress", "gateway", "clients", "egress", "members", "allow"];

/** Returns the error with a safe fix for the statement at `span`, or else unchanged. */
export function withExactFix(
  error: Diagnostic,
  span: Span,
  { scope: { surroundings }, siblings }: Omit<Attempt, "errors">,
  bind: BindPlainly,
): Diagnostic {
  const [statement, another] = error.advises ?? [];
  if (statement === undefined || another !== undefined) return error;

  const [head] = statement.split(" ");
  const hasLineOfItsOwn = !/\n|\/[/*]/.test(textOfSpan(span).replace(/"[^"\n]*"/g, ""));
  // Only the user knows which of two versions or addresses is meant.
  const isRepeated = siblings.some(
    ({ name }) => name.text === head && name.span.start !== span.start && !statement.endsWith("}"),
  );
  // `port 19531` may mean the port that Milvus listens on, and not one to publish.
  const isAmbiguous = head === "expose" && /^port\b/.test(textOfSpan(span));
  const isExact =
    !isAmbiguous &&
    hasLineOfItsOwn &&
    !isRepeated &&
    isWholeHelp(error.help ?? "", statement) &&
    keepsTargets(statement, surroundings) &&
    hasSameValues(statement, span, surroundings) &&
    isFixable([...surroundings.around.map(headText), statement], bind);
  if (!isExact) return error;

  const fix = tentative(safeFix(using(statement), { span, text: statement }));
  return { ...error, fixes: [fix], covers: { span, isAnswered: true } };
}

/** The statement goes in place of the guess, and no note offers other code or says that something is missing. */
function isWholeHelp(help: string, statement: string): boolean {
  const words = help.replace(`\`${statement}\`.`, "");
  return !["`", atTopLevel, partialAnswerNote].some((text) => words.includes(text));
}

/** A new `target` block would change which files are built. */
function keepsTargets(statement: string, { targets }: StatementContext): boolean {
  return [...statement.matchAll(/\btarget (\w+)/g)].every(([, name = ""]) =>
    targets.includes(name),
  );
}

/** Whether the statement invents no value, placeholder or role, and drops none of the user's values. */
function hasSameValues(statement: string, guess: Span, { client }: StatementContext): boolean {
  const source = { name: "advice", text: statement };
  const advised = splitWords({ source, start: 0, end: statement.length }).map(({ text }) => text);
  const written = splitWords(guess).map(({ text }) => text);
  const isIn = (words: readonly string[], word: string): boolean =>
    words.some((other) => comparable(other) === comparable(word));

  // A standalone cluster has only one role to choose from.
  const isChoice = (word: string): boolean =>
    wordsOfAccess.includes(word) ||
    (word === "roles"
      ? client !== "standalone"
      : word !== "standalone" && roleNames.includes(word));
  const isValue = (word: string): boolean => !/^[a-z][a-zA-Z.-]*$/.test(word) || isChoice(word);
  const isSwitchedOn = (word: string): boolean => /^(?:true|on|enabled)$/.test(word);
  return (
    !statement.includes("…") &&
    advised.filter(isValue).every((word) => isIn(written, word)) &&
    written.slice(1).every((word) => isIn(advised, word) || isSwitchedOn(word))
  );
}

/** `8GB` is our `8Gi`, and `3` our `x3`. */
function comparable(word: string): string {
  return plainWord(word)
    .replace(/^x(?=\d)/, "")
    .replace(/(?<=\d[kmgt])(?:i|i?b)$/, "");
}
