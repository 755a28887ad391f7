/** What the user typed with a word that the block lacks: where it stands, what it is about, and its values. */

import { componentNames } from "../../catalog/products.ts";
import {
  type BlockHead,
  blockKindOf,
  type HeadValue,
  innerEntries,
  ownValues,
  plainWord,
  type Question,
} from "../../compiler/bind/surroundings.ts";
import type * as ast from "../../compiler/syntax/ast.ts";
import { quoted } from "../../compiler/syntax/tokens.ts";

/** The target that an answer is for. Undefined if the cluster names none. */
export function targetOf({ around: [outermost], targets }: Question): string | undefined {
  if (outermost?.name === "target") return outermost.values[0]?.text.text;
  return ["k8s", "helm", "operator", "compose"].find((one) => targets.includes(one));
}

/** The targets that the user may be building. `target k8s` alone does not tell, because all three read it. */
export function readersOf(question: Question): readonly string[] {
  const target = targetOf(question) ?? "k8s";
  if (target !== "k8s") return [target];
  const installers = ["helm", "operator"];
  const named = installers.filter((one) => question.targets.includes(one));
  return [target, ...(named.length > 0 ? named : installers)];
}

/** Returns whether the word stands in the cluster or in a component's block, where the topics apply. */
export function hasTopics(question: Question): boolean {
  return /^(?:cluster|role|storage|attu|prometheus|grafana|alertmanager)$/.test(
    blockKindOf(question),
  );
}

export function headText({ name, values }: BlockHead): string {
  return [name, ...values.map(valueText)].join(" ");
}

/** The reverse of `headText`. */
export function headFrom(head: string): BlockHead {
  const [name = "", ...words] = head.split(" ");
  const values = words.map((word): HeadValue => {
    const [, text = word, count] = /^(\w+)\((\d+)\)$/.exec(word) ?? [];
    return { text: { text }, ...(count && { members: { text: count } }) };
  });
  return { name, values };
}

/** Not the text of the source, which may have wrong quotes. */
export function valueText({ text, members }: HeadValue): string {
  return (text.quoted ? quoted(text.text) : text.text) + (members ? `(${members.text})` : "");
}

/** The component whose block the word is in, or that is its first value, as in `nodeSelector querynode { … }`. */
export function componentOf(question: Question): string | undefined {
  const [outer, inner] = question.around;
  const first = outer?.values[0]?.text.text;
  if (outer?.name === "group") return `${inner?.name ?? "querynode"}-${first}`;
  if (outer?.name === "storage") return first;
  if (outer?.name === "monitor" && isComponent(inner?.name)) return inner?.name;
  if (inner?.name === "place") return inner.values[0]?.text.text;
  return isComponent(outer?.name) ? outer?.name : leadingComponent(question);
}

function isComponent(name = ""): boolean {
  return name === "all" || name === "roles" || componentNames.includes(name);
}

function leadingComponent({ written }: Question): string | undefined {
  const { values = [], block } = written?.items[0] ?? {};
  const name = values[0]?.text.text;
  return isComponent(name) && (values.length > 1 || block) ? name : undefined;
}

/** The values after the word, without a component. `"pool=search"` counts as two. */
export function valuesOf(question: Question): readonly string[] {
  const values = ownValues(question.written).slice(leadingComponent(question) ? 1 : 0);
  const [, key, value] = (values.length === 1 && /^([^=]+)=(.+)$/.exec(values[0] ?? "")) || [];
  return key && value ? [key, value] : values;
}

/** The first entry with one of these names, at any depth of the block. */
export function fieldOf(written: ast.Entry | undefined, names: string): ast.Entry | undefined {
  const wanted = names.split(" ").map(plainWord);
  for (const entry of innerEntries(written)) {
    const found = wanted.includes(plainWord(entry.name.text)) ? entry : fieldOf(entry, names);
    if (found !== undefined) return found;
  }
  return undefined;
}
