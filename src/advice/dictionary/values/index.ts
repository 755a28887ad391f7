/** Looks up the values of an invalid statement: `storage etcd embedded`, `allow from namespace app`. */

import { blockKindOf, plainWord, type Question } from "../../../compiler/bind/surroundings.ts";
import type { Answer } from "../advice.ts";
import { headText, targetOf } from "../question.ts";
import { pathFor } from "../term.ts";
import { accessRows } from "./access.ts";
import { clusterRows } from "./cluster.ts";
import type { ValueRow } from "./row.ts";
import { storeRows } from "./stores.ts";

export const valueRows: readonly ValueRow[] = [...accessRows, ...storeRows, ...clusterRows];

/** Returns the answer of the first row that fits the word, its block and its values. */
export function answerValues(question: Question, values: readonly string[]): Answer | undefined {
  const text = values.join(" ");
  const row = valueRows.find(
    (candidate) => isAbout(candidate, question) && candidate.when.test(text),
  );
  if (row === undefined) return undefined;

  const ranges = [...new Set(text.match(/[\d.:a-f]+\/\d+/g))].map((range) => `"${range}"`);
  const fill = (template: string, pattern: RegExp): string =>
    template
      .replace("address $RANGES", ranges.map((range) => `address ${range}`).join("; "))
      .replace("$RANGES", ranges.join(", "))
      .replace(/\$(\d)/g, (_, group: string) => pattern.exec(text)?.[Number(group)] as string);
  const notes = row.note === undefined ? [] : [fill(row.note, row.when)];
  if (row.write === undefined) return { paths: [], notes };

  const path = pathFor(row.write, question).flatMap((head) =>
    head === "HERE" ? question.around.map(headText) : fill(head, row.when),
  );
  const settings = Object.entries(row.settings ?? {})
    .filter(([, pattern]) => pattern.test(text))
    .map(([setting, pattern]) => [...path, fill(setting, pattern)]);
  return { paths: [path, ...settings], notes };
}

function isAbout(row: ValueRow, question: Question): boolean {
  const kind = blockKindOf(question);
  const blocks =
    kind === "target"
      ? [kind, targetOf(question), "cluster"]
      : [kind, question.around.at(-1)?.name];
  const isInBlock = row.in?.split(" ").some((block) => blocks.includes(block));

  // These blocks take any name.
  const hasOwnNames = kind === "config" || kind === "variables";
  return (
    (isInBlock ?? !hasOwnNames) &&
    row.words.split(" ").map(plainWord).includes(plainWord(question.word))
  );
}
