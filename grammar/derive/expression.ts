/** The grammar as expression trees, from which all derived grammars are generated. */
import type { IProduction, ISerializedGast } from "chevrotain";
import { tokenDeclarations } from "../tokens.ts";

export type Expression =
  | { readonly kind: "rule"; readonly name: string }
  | { readonly kind: "token"; readonly name: string }
  /** A token with a fixed text. */
  | { readonly kind: "literal"; readonly name: string; readonly text: string }
  | { readonly kind: "sequence" | "choice"; readonly parts: readonly Expression[] }
  | { readonly kind: "optional" | "any" | "some"; readonly part: Expression };

export interface Production {
  readonly name: string;
  readonly is: Expression;
}

/** A parser rule, as serialized by chevrotain. */
export type SerializedProduction = ISerializedGast & {
  readonly name?: string;
  readonly label?: string;
  readonly definition?: SerializedProduction[];
};

export function toProductions(rules: readonly ISerializedGast[]): Production[] {
  return (rules as readonly SerializedProduction[]).map((rule) => ({
    name: rule.name as string,
    is: sequence(rule.definition ?? []),
  }));
}

function toExpression(node: SerializedProduction): Expression {
  const name = node.name as string;
  switch (node.type as IProduction["constructor"]["name"]) {
    case "NonTerminal":
      return { kind: "rule", name };
    case "Terminal": {
      const text = literalOf(name);
      return text === undefined ? { kind: "token", name } : { kind: "literal", name, text };
    }
    case "Alternation":
      return { kind: "choice", parts: (node.definition ?? []).map(toExpression) };
    case "Alternative":
      return sequence(node.definition ?? []);
    case "Option":
      return { kind: "optional", part: sequence(node.definition ?? []) };
    case "Repetition":
      return { kind: "any", part: sequence(node.definition ?? []) };
    case "RepetitionMandatory":
      return { kind: "some", part: sequence(node.definition ?? []) };
    default:
      // productions.ts needs no other node types. It avoids `MANY_SEP`, for example, which rejects a trailing `;`.
      throw new Error(`productions.ts uses ${node.type}, which derived grammars do not support`);
  }
}

function sequence(nodes: readonly SerializedProduction[]): Expression {
  const parts = nodes.map(toExpression);
  return parts.length === 1 ? (parts[0] as Expression) : { kind: "sequence", parts };
}

/** Returns the fixed text of a token, such as `{` for LeftBrace. Undefined if the text varies, as for Word. */
function literalOf(name: string): string | undefined {
  const declared = tokenDeclarations.find(({ type }) => type.name === name);
  return declared?.type.LABEL?.replace(/^"(.*)"$/, "$1");
}

/** A token without a fixed text, such as a word. `pattern` leaves out the lookahead, which only the lexer needs. */
export interface TokenPattern {
  readonly name: string;
  readonly pattern: string;
  /** True for comments and white space, which are allowed between any two tokens. */
  readonly isExtra: boolean;
}

export const tokenPatterns: readonly TokenPattern[] = tokenDeclarations
  .filter(({ type, mistake }) => !mistake && type.LABEL === undefined)
  .map(({ type }) => ({
    name: type.name,
    pattern: (type.PATTERN as RegExp).source.replace(/\(\?!.*$/, ""),
    isExtra: type.GROUP !== undefined,
  }));
