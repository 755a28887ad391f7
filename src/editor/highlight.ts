/** Classifies each word for semantic highlighting. */
import type { ArgumentType } from "../../grammar/arguments.ts";
import type { Argument } from "../../grammar/entry.ts";
import { type Span, spanInFile, spanOf, textOfSpan } from "../base/text/source.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import { argumentsAt } from "./arguments.ts";
import { type Place, placesIn } from "./place.ts";
import type { Analysis } from "./program.ts";

export type Meaning =
  | "keyword"
  | "cluster"
  | "statement"
  | "setting"
  /** A role, a product, or a reference to one. */
  | "component"
  | "option"
  | "number"
  | "text"
  | "comment";

export interface Highlight {
  /** Never longer than one line. */
  readonly span: Span;
  readonly meaning: Meaning;
}

const nameTypes: ReadonlySet<ArgumentType> = new Set([
  "product",
  "external-kind",
  "member",
  "endpoint-name",
]);

/** Leaves unknown words uncoloured, so that they stand out. */
export function highlights({ document }: Analysis): Highlight[] {
  const found: Highlight[] = [];
  const add = (span: Span, meaning: Meaning | undefined) => {
    // Skip empty spans, which belong to words inserted by error recovery.
    if (meaning !== undefined && span.start < span.end)
      found.push({ span: spanInFile(span), meaning });
  };
  for (const { span } of document.comments)
    for (const { index, 0: line } of textOfSpan(span).matchAll(/[^\r\n]+/g))
      add(spanOf(span.source, span.start + index, span.start + index + line.length), "comment");
  // `cluster`, `import` and `extends` have no AST nodes of their own, so search for them in the text.
  const addWord = ({ source, start, end }: Span, word: RegExp) => {
    const found = word.exec(source.text.slice(start, end));
    if (found !== null)
      add(spanOf(source, start + found.index, start + found.index + found[0].length), "keyword");
  };
  for (const { span } of document.parts) addWord(span, /^(?:cluster|import)\b/);
  for (const { span, parent } of document.clusters)
    if (parent !== undefined)
      addWord({ ...span, end: parent.span.start }, /(?<![\w.-])extends(?=\s*$)/);
  for (const place of placesIn(document, () => true)) {
    const { text, levels } = place;
    add(text.span, meaningOf(place));
    const members = levels.at(-1)?.item?.values.find((value) => value.text === text)?.members;
    if (members !== undefined) add(members.span, "number");
  }
  return found.sort((a, b) => a.span.start - b.span.start);
}

function meaningOf(place: Place): Meaning | undefined {
  const { kind, text, levels } = place;
  const level = levels.at(-1);
  switch (kind) {
    case "import":
      return "text";
    case "cluster":
    case "parent":
      return "cluster";
    case "mode":
      return "keyword";
    case "setting":
      if (level?.entry?.keyword === "role") return "component";
      return level?.entry && (levels.length === 1 ? "statement" : "setting");
    case "value":
      return level && meaningOfValue(text, argumentsAt(level, text));
  }
}

function meaningOfValue(
  { text, quoted }: ast.Text,
  parts: readonly (Argument | string)[],
): Meaning | undefined {
  if (parts.includes(text)) return "option";
  if (quoted) return "text";
  if (/^x?\d/.test(text)) return "number";
  const argument = parts.find((part) => typeof part !== "string");
  return argument && (nameTypes.has(argument.type) ? "component" : "text");
}
