/** Gives a help to the errors that have neither one nor a fix, so that no message is a dead end. */

import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { textOfSpan } from "../../base/text/source.ts";
import { type Attempt, lookUp } from "../../compiler/bind/scope.ts";
import { adviceFor } from "../dictionary/advice.ts";
import { answerTo, termsFor } from "../dictionary/index.ts";
import { userIdNote } from "../dictionary/topics/access.ts";
import { withBlockKept } from "./whole-help.ts";

export function withLastHelp(
  error: Diagnostic,
  { written, scope }: Omit<Attempt, "errors">,
): Diagnostic {
  const { surroundings } = scope;
  const entry = lookUp(scope, written.name.text);
  if (error.help !== undefined || error.fixes.length > 0 || entry === undefined) return error;

  const word = textOfSpan(error.primary);
  const [, from, to] = /^x(\d+)\.\.([1-9]\d*)$/.exec(word) ?? [];
  if (error.code === "invalid-value" && Number(from) > Number(to))
    return { ...error, help: `Put the smaller number first: \`x${to}..${from}\`.` };

  // This is Compose's `user`, such as `1000:1000`.
  if (written.name.text === "user" && /^"?(?:\d|\$|root:)/.test(word))
    return { ...error, help: userIdNote };

  const isForeignWord =
    word !== written.name.text && termsFor(word).some((term) => term.write && !term.in);
  const question = { ...surroundings, word };
  const answer = isForeignWord ? answerTo(question) : undefined;
  if (answer !== undefined) {
    const whole = withBlockKept(answer, { written, scope });
    const { help, advises } = adviceFor(whole, { ...question, written });
    return { ...error, help, advises };
  }

  const blocks = surroundings.around.flatMap(({ name, values: [first] }) =>
    name === "target" && first ? [name, first.text.text] : name,
  );
  const topic = scope.open ? blocks : [...blocks, written.name.text];
  const sentences = [
    word.startsWith("{") && "Remove the block.",
    entry.example && `Example: \`${entry.example}\`.`,
    `See \`milvusc explain ${topic.join(" ")}\`.`,
  ];
  return { ...error, help: sentences.filter(Boolean).join(" ") };
}
