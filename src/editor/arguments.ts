/** Determines which arguments are valid at each position in a statement. */
import type { Argument, Form } from "../../grammar/entry.ts";
import type * as ast from "../compiler/syntax/ast.ts";
import type { Level } from "./place.ts";

/** Returns the arguments and keywords that are valid in place of `text`, given the words before it. */
export function argumentsAt(level: Level, text: ast.Text): (Argument | string)[] {
  const before = wordsBefore(level, text);
  const parts = (level.entry?.forms ?? []).flatMap((form) =>
    positionsAfter(form, before).flatMap((position) => form[position] ?? []),
  );
  return [...new Set(parts)];
}

/** The words of the statement before `text`. */
export function wordsBefore({ written, entry, item }: Level, text: ast.Text): string[] {
  // In a list such as `storage etcd, minio`, only the words of the current item count.
  const items = entry?.list === "items" && item !== undefined ? [item] : written.items;
  const texts = items.flatMap(({ values }) => values.map((value) => value.text));
  return texts.slice(0, texts.indexOf(text)).map((one) => one.text);
}

/**
 * Matches `words` against the start of `form`, and returns the positions in `form` that the next word could match.
 * Empty on a mismatch.
 */
export function positionsAfter(form: Form, words: readonly string[]): number[] {
  let positions = [0];
  for (const word of words)
    positions = positions.flatMap((position) => {
      const part = form[position];
      if (part === undefined) return [];
      if (typeof part === "string") return part === word ? [position + 1] : [];
      return part.many ? [position, position + 1] : [position + 1];
    });
  return [...new Set(positions)];
}
