/** Weighs (see input.ts) a template's variables by the keys that use them, and its conditions by the keys inside. */

import { once } from "../../../base/text/once.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../../../base/text/source.ts";
import type { Leaf } from "../../../view/leaves.ts";
import { templateMarks } from "../../../view/outline.ts";
import { keyWeight, maxWeight, minWeight, type Weight } from "../../changes/harmless.ts";

/** Maps the dotted name of each variable to the weight of its most important use. */
export type Uses = ReadonlyMap<string, Weight>;

/** Lists a text's variables: `a.b` for `{{ .Values.a.b }}`, `{{ a.b }}` and `${a.b}`. */
export function variablesIn(text: string): readonly string[] {
  return (text.match(templateMarks) ?? []).flatMap((mark) => {
    // `index .Values "a" "b"` and `.Values | get "a.b"` spell a name in quotes.
    const joined = mark.replace(/(?:\s*\|\s*get)?\s+"([\w.-]+)"/g, (all, key, offset) =>
      /\b(?:index|get|dig)\b/.test(mark.slice(0, offset + all.length)) ? `.${key}` : all,
    );
    const names = `${mark} ${joined}`.match(/[A-Za-z_][\w-]*(?:\.[\w-]+)*/g) ?? [];
    return names.map((name) => name.replace(/^(?:\w+\.)?(?:State)?Values\./, ""));
  });
}

export function usesIn(entries: readonly (Leaf & { readonly weight: Weight })[]): Uses {
  const uses = new Map<string, Weight>();
  for (const { value, weight } of entries)
    for (const name of variablesIn(value))
      uses.set(name, maxWeight(weight, uses.get(name) ?? weight));
  return uses;
}

/** Returns a function that weighs the keys of a file that defines the variables, such as values.yaml. */
export function weighByUse(uses: Uses): (path: readonly string[]) => Weight | undefined {
  const byFirstKey = Map.groupBy([...uses], ([used]) => used.split(".")[0]);
  // Inside `with` or `range`, a template names a key as `.key` or `$item.key`.
  const byInnerKey = Map.groupBy([...uses], ([used]) => used.replace(/^\w+\.(?=[^.]+$)/, ""));
  return (path) => {
    const name = `${path.join(".")}.`;
    const keys = name.split(".").slice(0, -1);
    const weights = (byFirstKey.get(keys[0]) ?? []).flatMap(([used, weight]) => {
      // The user has chosen the name of the variable, so only the keys below it can show that it is harmless.
      if (`${used}.`.startsWith(name)) return weight;
      if (!name.startsWith(`${used}.`)) return [];
      const below = keys.slice(used.split(".").length);
      const inner = below.flatMap((key) => byInnerKey.get(key) ?? []).map(([, one]) => one);
      return minWeight(weight, inner.reduce(maxWeight, keyWeight(below)));
    });
    return weights.length === 0 ? undefined : weights.reduce(maxWeight);
  };
}

/** Matches the control tags (marks) of Go templates and Jinja, such as `{{ if .x }}` and `{% endif %}`. */
const controlMarks =
  /\{[{%]-?\s*(if|with|range|for|define|block|else|elif|end(?:if|for|with|block)?)\b.{0,400}?[%}]\}/g;

interface Condition {
  readonly mark: Span;
  /** Where the block ends. An `if` also decides about its `else`. */
  readonly end: number;
}

/** Finds a template's conditions. If its marks do not pair up, it has none, and they are compared as plain text. */
const conditionsIn = once((source: SourceFile): readonly Condition[] => {
  const [open, closed]: [Span[][], Condition[]] = [[], []];
  for (const { 0: text, 1: word = "", index } of source.text.matchAll(controlMarks)) {
    const mark = spanOf(source, index, index + text.length);
    if (!/^(?:end|else|elif)/.test(word)) open.push([mark]);
    else if (open.length === 0) return [];
    else if (word.startsWith("end"))
      closed.push(...(open.pop() ?? []).map((one) => ({ mark: one, end: index })));
    else open.at(-1)?.push(mark);
  }
  return open.length === 0 ? closed : [];
});

/** The leaf, and a leaf of the same key for each condition around it. Nothing for a line that is only a condition. */
export function withConditions(leaf: Leaf): readonly Leaf[] {
  const { at, path, id } = leaf;
  const conditions = conditionsIn(at.source);
  if (conditions.length === 0) return [leaf];
  if (at.end > at.start && textOfSpan(at).replace(controlMarks, "").trim() === "") return [];
  const around = conditions.filter(({ mark, end }) => mark.end <= at.start && at.start < end);
  return [
    leaf,
    ...around.map(({ mark }) => ({ path, id: `${id} if`, value: textOfSpan(mark), at: mark })),
  ];
}
