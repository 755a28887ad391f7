/** Edits a program as `unmet-survival` says: with its patch, or else from the text of its help. */
import { applyEdits } from "../../../src/base/diagnostics/fix.ts";
import { documentOf } from "../../../src/compiler/syntax/parse.ts";
import { compileText, described } from "../../support/compile.ts";

/** Returns the program once the goal is met. */
export function followHelps(program) {
  let text = program;
  for (let step = 0; step < 8; step += 1) {
    const errors = compileText(text).diagnostics.filter(({ severity }) => severity === "error");
    if (errors.length === 0) return text;
    if (errors.some(({ code }) => code !== "unmet-survival"))
      throw new Error(`${described({ diagnostics: errors })}\n${text}`);
    text = followed(text, errors[0]);
  }
  throw new Error(`the helps do not end:\n${text}`);
}

export function followed(text, { help, primary, fixes: [fix] }) {
  if (fix) return applyEdits(text, fix.edits);
  const advice = help
    .match(/(?<=(?:[Uu]se|as in|add) `)(?!external`|external \w+`).*?(?=`)/g)
    .join("; ");

  const [keyword] = advice.split(" ");
  const { entries } = documentOf(primary.source).clusters.at(-1);
  const removals = entries
    .filter(({ name }) => name.text === keyword)
    .map(({ span }) => ({ span, text: "" }));
  return applyEdits(text, removals).replace(/>\s*$/, `\n${advice} >`);
}
