/**
 * Replaces the variables and the dot in an expression of a template with the values of the chart that they stand
 * for.
 */
import type { Expression } from "./syntax.ts";

export type Term =
  | { readonly kind: "value"; readonly path: readonly string[] }
  | { readonly kind: "constant"; readonly text: string }
  | { readonly kind: "call"; readonly name: string; readonly terms: readonly Term[] };

/** By name, such as `$pvc`. It also has `.` and `$`. */
export type Scope = Map<string, Term>;

/** Anything that does not come from the values, such as `.Release.Name`. */
export const opaque: Term = { kind: "call", name: "", terms: [] };

export function resolve(expression: Expression, scope: Scope): Term {
  if (typeof expression === "string") return resolveWord(expression, scope);

  const [name, ...rest] = expression;
  const terms = rest.map((argument) => resolve(argument, scope));
  const [subject = opaque, ...keys] = terms;
  const fields = keys.flatMap((key) => (key.kind === "constant" ? key.text : []));
  const isLookup = /^(?:index|get|hasKey)$/.test(String(name)) && fields.length === keys.length;
  if (isLookup && !fields.some((field) => /^\d/.test(field)))
    return fields.reduce(fieldOf, subject);
  return { kind: "call", name: String(name), terms };
}

function resolveWord(word: string, scope: Scope): Term {
  if (/^["`]/.test(word)) return { kind: "constant", text: word.slice(1, -1) };
  if (/^(?:-?\d|true$|false$)/.test(word)) return { kind: "constant", text: word };

  const [start = "", ...fields] = word.split(".").filter((part, index) => part || index === 0);
  const values = fields.indexOf("Values");
  if (values >= 0) return { kind: "value", path: fields.slice(values + 1) };
  return fields.reduce(fieldOf, scope.get(start || ".") ?? opaque);
}

function fieldOf(term: Term, field: string): Term {
  if (term.kind === "value") return { kind: "value", path: [...term.path, field] };
  if (term.kind === "constant" || term.name !== "dict") return term;

  const index = term.terms.findIndex(
    (key, position) => position % 2 === 0 && key.kind === "constant" && key.text === field,
  );
  return index < 0 ? opaque : (term.terms[index + 1] ?? opaque);
}
