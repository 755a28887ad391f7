/** The files that are derived from the grammar and the vocabulary. */
import { readFileSync } from "node:fs";
import { deriveEbnf } from "../../grammar/derive/ebnf.ts";
import { toProductions } from "../../grammar/derive/expression.ts";
import { deriveReference } from "../../grammar/derive/reference.ts";
import { deriveTextMate } from "../../grammar/derive/textmate.ts";
import { deriveHighlights, deriveTreeSitter } from "../../grammar/derive/tree-sitter.ts";
import { MvsParser } from "../../grammar/productions.ts";

export function generate(): Record<string, string> {
  const productions = toProductions(new MvsParser().getSerializedGastProductions());
  const [before, after] = readFileSync("docs/configure/language.md", "utf8").split(
    /(?<=```ebnf\n)[^`]*/,
  );
  if (after === undefined)
    throw new Error("docs/configure/language.md has no ebnf block for the grammar");
  return {
    "grammar/generated/mvs.tmLanguage.json": deriveTextMate(),
    "grammar/generated/tree-sitter/grammar.js": deriveTreeSitter(productions),
    "grammar/generated/tree-sitter/queries/highlights.scm": deriveHighlights(),
    "docs/reference/reference.md": deriveReference(),
    "docs/configure/language.md": `${before}${deriveEbnf(productions)}${after}`,
  };
}
