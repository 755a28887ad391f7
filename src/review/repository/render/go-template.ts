/**
 * Evaluates the part of Go's template language with which helmfiles pass on the values of an environment. helmfile
 * itself isn't run, because its templates can start programs. With anything else in it, a template has no result.
 */

import { fieldsOf } from "../../../base/fields.ts";

class NotEvaluated extends Error {}

type Part = string | Action;

interface Action {
  readonly keyword: "if" | "with" | "print";
  readonly pipeline: string;
  readonly body: Part[];
  readonly otherwise: Part[];
}

interface Scope {
  readonly dot: unknown;
  readonly root: unknown;
}

/** Returns the filled text, or undefined if the template uses an unknown function, or a value that `root` lacks. */
export function fillTemplate(text: string, root: unknown): string | undefined {
  try {
    return print(parse(text), { dot: root, root });
  } catch (error) {
    if (error instanceof NotEvaluated) return undefined;
    throw error;
  }
}

/** Limits the nesting of blocks and parentheses, and the width of an indent, because a repository is untrusted. */
const limit = 100;

function parse(text: string): readonly Part[] {
  const top: Part[] = [];
  const open: { readonly action: Action; parts: Part[] }[] = [];
  const pieces = text.split(/\{\{(.{0,1000}?)\}\}/s);

  for (const [index, piece] of pieces.entries()) {
    const block = open.at(-1);
    const parts = block?.parts ?? top;
    if (index % 2 === 0) {
      if (piece.includes("{{")) throw new NotEvaluated();
      const trimmed = /\s-$/.test(pieces[index - 1] ?? "") ? piece.trimStart() : piece;
      parts.push(/^-\s/.test(pieces[index + 1] ?? "") ? trimmed.trimEnd() : trimmed);
      continue;
    }

    const code = piece.replace(/^-\s|\s-$/g, "").trim();
    const [, keyword = "print", pipeline = ""] = /^(?:(if|with)\s)?(.*)$/s.exec(code) ?? [];
    if (block && code === "end") open.pop();
    else if (block && code === "else") block.parts = block.action.otherwise;
    else if (/^(?:range|define|block|else|end)\b/.test(code)) throw new NotEvaluated();
    else if (!code.startsWith("/*")) {
      const action = { keyword, pipeline, body: [], otherwise: [] } as Action;
      parts.push(action);
      if (keyword !== "print" && open.push({ action, parts: action.body }) > limit)
        throw new NotEvaluated();
    }
  }
  if (open.length > 0) throw new NotEvaluated();
  return top;
}

function print(parts: readonly Part[], scope: Scope): string {
  const texts = parts.map((part) => {
    if (typeof part === "string") return part;

    const value = evaluate(part.pipeline.match(/"(?:[^"\\]|\\.)*"|[()|]|[^\s()|]+/g) ?? [], scope);
    if (part.keyword === "print") return textOf(value);
    if (isEmpty(value)) return print(part.otherwise, scope);
    return print(part.body, part.keyword === "with" ? { ...scope, dot: value } : scope);
  });
  return texts.join("");
}

/** Evaluates a pipeline. It takes the words up to the end or to the closing parenthesis off the list. */
function evaluate(words: string[], scope: Scope): unknown {
  let piped: unknown[] = [];
  do {
    const name = Object.hasOwn(functions, words[0] ?? "") ? words.shift() : undefined;
    const operands: unknown[] = [];
    while (words.length > 0 && words[0] !== "|" && words[0] !== ")")
      operands.push(operandOf(words, scope));

    const all = [...operands, ...piped];
    if (name === undefined && all.length !== 1) throw new NotEvaluated();
    piped = [name === undefined ? all[0] : functions[name]?.(...all)];
  } while (words.shift() === "|");
  return piped[0];
}

function operandOf(words: string[], scope: Scope): unknown {
  const word = words.shift() ?? "";
  if (word === "(") return evaluate(words, scope);
  if (word === "nil") return null;
  if (word === "dict" || word === "list") return word === "dict" ? {} : [];
  if (/^(?:"(?:[^"\\\n]|\\["\\nt])*"|-?(?:0|[1-9]\d*)|true|false)$/.test(word))
    return JSON.parse(word.replaceAll("\t", "\\t"));
  if (!/^\$?\.[\w.]*$/.test(word)) throw new NotEvaluated();

  return valueAt(word.startsWith("$") ? scope.root : scope.dot, word.replace(/^\$?\./, ""));
}

/** As in helmfile, a missing key is an error unless there is a fallback. */
function valueAt(top: unknown, path: string, ...fallback: readonly unknown[]): unknown {
  let value = top;
  for (const key of path.split(".").filter(Boolean)) {
    if (!Object.hasOwn(fieldsOf(value), key)) {
      if (fallback.length === 0) throw new NotEvaluated();
      return fallback[0];
    }
    value = fieldsOf(value)[key];
  }
  return value;
}

function isEmpty(value: unknown): boolean {
  return !value || (typeof value === "object" && Object.keys(value).length === 0);
}

function textOf(value: unknown): string {
  if (value === undefined || typeof value === "object") throw new NotEvaluated();
  return String(value);
}

function indented(width: unknown, text: unknown): string {
  if (typeof width !== "number" || width < 0 || width > limit) throw new NotEvaluated();
  return textOf(text).replace(/^/gm, " ".repeat(width));
}

/** Prints a block whose values are JSON, so that further keys or items can follow it. */
function toYaml(value: unknown): string {
  if (isEmpty(value) || typeof value !== "object") return JSON.stringify(value);
  const lines = Array.isArray(value)
    ? value.map((item) => `- ${JSON.stringify(item)}`)
    : Object.entries(fieldsOf(value)).map((pair) =>
        pair.map((part) => JSON.stringify(part)).join(": "),
      );
  return lines.join("\n");
}

const functions: Readonly<Record<string, (...operands: readonly unknown[]) => unknown>> = {
  get: (path, ...rest) => valueAt(rest.at(-1), textOf(path), ...rest.slice(0, -1)),
  default: (fallback, value) => (isEmpty(value) ? fallback : value),
  required: (_, value) => (isEmpty(value) ? valueAt({}, "missing") : value),
  eq: (first, ...others) => others.includes(first),
  ne: (first, second) => first !== second,
  not: isEmpty,
  quote: (value) => JSON.stringify(textOf(value)),
  toYaml,
  toJson: (value) => JSON.stringify(value),
  indent: indented,
  nindent: (width, text) => `\n${indented(width, text)}`,
};
