/** Compose's variables: `${NAME:-default}` in values, and files of `NAME=value` lines. */

import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { joined, known, resolvedOf, symbolic, unknown, type Value } from "../value.ts";
import type { Variable } from "../view.ts";

export type Environment = ReadonlyMap<string, Variable>;

/** Limits for defaults inside defaults, and for variables that repeat other variables. */
const deepest = 10;
const longest = 10_000;

/** Variables stay symbolic, because the shell that runs Compose can set them. */
export function interpolate(
  text: string,
  at: Span | undefined,
  environment: Environment,
  depth = 0,
): Value {
  if (!text.includes("$")) return known(text, at);
  // The script of the data check has hundreds of escaped dollars, and no variable.
  const parts = text.split("$$");
  if (!parts.some((part) => part.includes("$"))) return known(parts.join("$"), at);

  const pieces: (Value | string)[] = [];
  const reference = /\$(?:\$|([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(:?[-+?])?)/g;
  let done = 0;
  for (let match = reference.exec(text); match !== null; match = reference.exec(text)) {
    const [, bare, name = bare, operator = ""] = match;
    pieces.push(text.slice(done, match.index));
    let argument: Value = known("");
    if (name !== bare) {
      const end = closingBrace(text, reference.lastIndex);
      if (end === -1 || depth > deepest || (operator === "" && end > reference.lastIndex))
        return unknown(`the reference to ${name} is not valid`, at);
      if (/[-+]/.test(operator))
        argument = interpolate(text.slice(reference.lastIndex, end), at, environment, depth + 1);
      reference.lastIndex = end + 1;
    }
    done = reference.lastIndex;
    pieces.push(name === undefined ? "$" : variableValue(name, operator, argument, environment));
  }
  return joined([...pieces, text.slice(done)], at);
}

function closingBrace(text: string, start: number): number {
  for (let index = start, open = 1; index < text.length; index += 1) {
    if (text[index] === "{") open += 1;
    if (text[index] === "}" && --open === 0) return index;
  }
  return -1;
}

function variableValue(
  name: string,
  operator: string,
  argument: Value,
  environment: Environment,
): Value {
  const written = environment.get(name)?.value;
  const value = [resolvedOf(written)].find((text = "") => text.length <= longest);
  if (argument.kind === "unknown") return argument;
  if (!/[-+]/.test(operator)) return symbolic({ kind: "variable", name }, undefined, value);
  const isSet = written !== undefined && !(operator.startsWith(":") && value === "");
  const [ifSet, ifUnset] = operator.endsWith("-")
    ? [value, resolvedOf(argument)]
    : [resolvedOf(argument), ""];
  return symbolic(
    { kind: "variable", name, operator, argument },
    undefined,
    isSet ? ifSet : ifUnset,
  );
}

/** Also matches a comment. As in Compose, a carriage return ends neither that nor a value without quotes. */
const assignment =
  /#[^\n]*|^([ \t]*(?:export[ \t]+)?)([\w.-]+)[ \t]*(?:$|[=:][ \t]*(?:"((?:\\.|[^"\\])*)"|'([^']*)'|([^\n]*)))/gm;

/** Reads `.env` or an `env_file` (compose-spec/compose-go dotenv/parser.go). Values can use earlier lines. */
export function readVariables(source: SourceFile, outer: Environment = new Map()): Environment {
  const variables = new Map<string, Variable>();
  const visible = new Map(outer);
  for (const match of source.text.matchAll(assignment)) {
    const [, before = "", name, double, single, bare] = match;
    if (name === undefined) continue;

    const start = match.index + before.length;
    const at = spanOf(source, start, start + name.length);
    const text =
      double?.replace(/\\(["\\$n])/g, unescaped) ?? bare?.split(" #")[0]?.trim() ?? `\${${name}}`;
    const variable = {
      value: single === undefined ? interpolate(text, at, visible) : known(single, at),
      at,
    };
    variables.set(name, variable);
    if (!outer.has(name)) visible.set(name, variable);
  }
  return variables;
}

function unescaped(_: string, character: string): string {
  return { n: "\n", $: "$$" }[character] ?? character;
}

/** Splits the short form of a port or mount at the colons outside `${…}` and `[…]`. */
export function splitAtColons(text: string): string[] {
  const parts = [""];
  let depth = 0;
  for (const character of text) {
    if (character === "{" || character === "[") depth += 1;
    if (character === "}" || character === "]") depth -= 1;
    if (character === ":" && depth <= 0) parts.push("");
    else parts[parts.length - 1] += character;
  }
  return parts;
}
