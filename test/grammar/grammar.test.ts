/** The grammar is valid. */
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { Lexer } from "chevrotain";
import { describe, expect, test } from "vitest";
import { deriveEbnfOf } from "../../grammar/derive/ebnf.ts";
import {
  type Expression,
  type Production,
  toProductions,
} from "../../grammar/derive/expression.ts";
import { MvsParser } from "../../grammar/productions.ts";
import { tokenDeclarations, tokenTypes } from "../../grammar/tokens.ts";
import { generate } from "../../scripts/generate/grammar.ts";

const folder = join(dirname(fileURLToPath(import.meta.url)), "../../grammar");
const parser = new MvsParser();
const productions = toProductions(parser.getSerializedGastProductions());

describe("the grammar", () => {
  test("passes the validations that the compiler skips at startup", () => {
    expect(() => new MvsParser({ skipValidations: false })).not.toThrow();
    const lexer = new Lexer(tokenTypes, {
      ensureOptimizations: true,
      positionTracking: "onlyStart",
      skipValidations: false,
    });
    expect(lexer.lexerDefinitionErrors).toEqual([]);
  });

  test("what is derived from it contains no forms that are mistakes", () => {
    const mistakes = tokenDeclarations.filter(({ mistake }) => mistake);
    expect(mistakes.length).toBeGreaterThan(0);
    for (const text of Object.values(generate()))
      for (const { type } of mistakes) expect(text).not.toContain(type.name);
  });

  test("has no empty production except the first", () => {
    expect([...nullableRules(productions)]).toEqual(["document"]);
  });

  test("each production has its own text as comment", () => {
    const source = readFileSync(join(folder, "productions.ts"), "utf8");
    const comments = [
      ...source.matchAll(/\/\*\* (.*) \*\/\n {2}readonly (\w+) = this\.RULE\("(\w+)"/g),
    ];
    expect(comments.map(([, comment]) => comment)).toEqual(productions.map(deriveEbnfOf));
    for (const [, , property, name] of comments) expect(property).toBe(name);
  });

  test("uses all tokens except those for mistakes and white space", () => {
    const used = new Set(productions.flatMap(({ is }) => tokensOf(is)));
    const declared = tokenDeclarations
      .filter(({ type, mistake }) => !mistake && type.GROUP === undefined)
      .map(({ type }) => type.name);
    expect([...used].sort()).toEqual(declared.sort());
  });
});

function tokensOf(expression: Expression): string[] {
  switch (expression.kind) {
    case "rule":
      return [];
    case "token":
    case "literal":
      return [expression.name];
    case "sequence":
    case "choice":
      return expression.parts.flatMap(tokensOf);
    default:
      return tokensOf(expression.part);
  }
}

/** Whether the expression can be empty. `nullable` contains the rules that can be. */
function isNullable(expression: Expression, nullable: ReadonlySet<string>): boolean {
  switch (expression.kind) {
    case "rule":
      return nullable.has(expression.name);
    case "token":
    case "literal":
      return false;
    case "sequence":
      return expression.parts.every((part) => isNullable(part, nullable));
    case "choice":
      return expression.parts.some((part) => isNullable(part, nullable));
    case "some":
      return isNullable(expression.part, nullable);
    default:
      return true;
  }
}

/** Rules that can be empty. */
function nullableRules(productions: readonly Production[]): ReadonlySet<string> {
  const nullable = new Set<string>();
  for (let size = -1; size < nullable.size;) {
    size = nullable.size;
    for (const { name, is } of productions) if (isNullable(is, nullable)) nullable.add(name);
  }
  return nullable;
}
