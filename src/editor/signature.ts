/** Shows the arguments of the statement that is being written. */
import { argumentTypes } from "../../grammar/arguments.ts";
import { describeForm } from "../../grammar/entry.ts";
import { positionsAfter, wordsBefore } from "./arguments.ts";
import { placeAfter, wordBefore } from "./place.ts";
import type { Analysis } from "./program.ts";

/** One form of a statement: `expose WHAT PORT`. */
export interface Signature {
  readonly text: string;
  readonly summary: string;
  /** The parts of `text` that are parameters, with their meaning. */
  readonly parameters: readonly { start: number; end: number; meaning: string }[];
  /** The index of the parameter at the cursor. */
  readonly active: number;
}

/** The forms of the statement that match what is written before the cursor. */
export function signatures(analysis: Analysis, offset: number): Signature[] {
  const place = placeAfter(wordBefore(analysis, offset).before);
  const level = place?.levels.at(-1);
  if (place?.kind !== "value" || level?.entry === undefined) return [];
  const { forms, summary } = level.entry;
  const before = wordsBefore(level, place.text);
  return forms.flatMap((form) => {
    const active = positionsAfter(form, before).find((position) => position < form.length);
    if (active === undefined) return [];
    let text = level.written.name.text;
    const parameters = form.map((part) => {
      const start = text.length + 1;
      text += ` ${describeForm([part])}`;
      const meaning = typeof part === "string" ? "" : argumentTypes[part.type];
      return { start, end: text.length, meaning };
    });
    return [{ text, summary, parameters, active }];
  });
}
