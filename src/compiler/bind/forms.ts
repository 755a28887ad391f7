/** Matches a statement's arguments against its allowed forms, and finds the missing or wrong argument. */
import {
  type Argument,
  describeForm,
  type Entry,
  type Form,
  notInherited,
} from "../../../grammar/entry.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { listedWithOr } from "../../base/text/lists.ts";
import type * as ast from "../syntax/ast.ts";

export type Match =
  | { readonly kind: "fits"; readonly form: Form; readonly args: Map<string, ast.Value[]> }
  | { readonly kind: "missing" }
  | { readonly kind: "surplus"; readonly index: number }
  /** The value at `index` should be one of these words. */
  | { readonly kind: "word"; readonly index: number; readonly words: readonly string[] };

export function matchForms(entry: Entry, values: readonly ast.Value[]): Match {
  const misspelt = misspeltWord(entry, values);
  if (misspelt !== undefined) return misspelt;

  let furthest = 0;
  let isMissing = false;
  const words: string[] = [];
  for (const form of entry.forms) {
    const attempt = matchForm(form, values);
    if (attempt.args !== undefined) return { kind: "fits", form, args: attempt.args };
    if (attempt.stopped < furthest) continue;
    if (attempt.stopped > furthest) {
      furthest = attempt.stopped;
      isMissing = false;
      words.length = 0;
    }
    if (attempt.word !== undefined) words.push(attempt.word);
    if (attempt.isMissing) isMissing = true;
  }
  if (furthest >= values.length && isMissing) return { kind: "missing" };
  if (words.length > 0) return { kind: "word", index: furthest, words: [...new Set(words)] };
  return { kind: "surplus", index: furthest };
}

/** Returns the values before a final `not-inherited`. Undefined if that word is missing, or is a needed argument. */
export function withoutNotInherited(
  entry: Entry,
  values: readonly ast.Value[],
): readonly ast.Value[] | undefined {
  const [last, others] = [values.at(-1), values.slice(0, -1)];
  const isMarked = entry.acceptsRisk && last !== undefined && isWord(last, notInherited);
  return isMarked && matchForms(entry, others).kind === "fits" ? others : undefined;
}

/** In `egress anywere 443`, the word is no wrong range. A range has digits, and no component is spelt like these. */
function misspeltWord({ forms }: Entry, values: readonly ast.Value[]): Match | undefined {
  const hasRange = forms.some((form) =>
    form.some((part) => typeof part === "object" && part.type === "cidr"),
  );
  if (!hasRange) return undefined;

  for (const form of forms) {
    const { stopped: index, word } = matchForm(form, values);
    const text = values[index]?.text.text ?? "";
    if (word !== undefined && suggest(text, [word])?.only)
      return { kind: "word", index, words: [word] };
  }
  return undefined;
}

interface Attempt {
  /** Present when the form fits. */
  readonly args?: Map<string, ast.Value[]>;
  /** Number of values that matched. */
  readonly stopped: number;
  readonly isMissing?: boolean;
  /** The fixed word that the form expects next. */
  readonly word?: string;
}

function matchForm(form: Form, values: readonly ast.Value[]): Attempt {
  const args = new Map<string, ast.Value[]>();
  let index = 0;
  for (const [position, part] of form.entries()) {
    const value = values[index];
    if (value === undefined) return { stopped: index, isMissing: true };
    if (typeof part === "string") {
      if (!isWord(value, part)) return { stopped: index, word: part };
      index += 1;
      continue;
    }
    // In `to s3`, the endpoint is missing. The word is not a wrong folder.
    if (part.type === "folder" && !value.text.quoted && /^\w+$/.test(value.text.text))
      return { stopped: index };
    const taken = part.many ? untilWord(values, index, form[position + 1]) : [value];
    if (taken.length === 0) return { stopped: index, isMissing: true };
    args.set(part.name, taken);
    index += taken.length;
  }
  return index === values.length ? { args, stopped: index } : { stopped: index };
}

function untilWord(
  values: readonly ast.Value[],
  from: number,
  stop: Argument | string | undefined,
): ast.Value[] {
  const end =
    typeof stop === "string"
      ? values.findIndex((value, index) => index >= from && isWord(value, stop))
      : -1;
  return values.slice(from, end === -1 ? values.length : end);
}

function isWord(value: ast.Value, word: string): boolean {
  return value.text.text === word && !value.text.quoted && value.members === undefined;
}

/** Describes the allowed arguments for an error message, such as "`on` or `off`". */
export function describeForms(entry: Entry): string {
  const texts = [...new Set(entry.forms.map(describeForm))];
  const withArguments = texts.filter((text) => text !== "");

  const hasBlockForm = texts.includes("") && entry.settings !== undefined;
  return listChoices([...withArguments, ...(hasBlockForm ? ["{ … }"] : [])]);
}

/** Returns code as a choice: "`server`, `mutual` or `off`". */
export function listChoices(texts: readonly string[]): string {
  return listedWithOr([...new Set(texts)].map((text) => `\`${text}\``));
}

/** Describes the allowed statements for an error message, such as "`network NAME internal` or `network NAME`". */
export function describeUsages(name: string, entry: Entry): string {
  const block = entry.settings || entry.open ? "{ … }" : "";
  const texts = entry.forms.map(describeForm).map((text) => `${name} ${text || block}`.trimEnd());
  // The last form is the plain one.
  if (texts.length > 6) return `\`${texts.at(-1)}\` (see \`milvusc explain\` for other forms)`;
  return listChoices(texts);
}
