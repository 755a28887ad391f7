/**
 * Traces a changed field of a pod back to the key that the user edited in Helm values or in the operator's resource.
 * One key there can reach many pods, and a value that equals the default is no part of a pod's definition.
 */

import { once } from "../../base/text/once.ts";
import type { Span } from "../../base/text/source.ts";
import { compareValues, type ValueChange } from "../../compiler/read/fields.ts";
import { get, type YamlNode } from "../../compiler/read/node.ts";
import type { View, Workload } from "../../compiler/read/view.ts";
import { isEmitted } from "../../compiler/rules/view-queries.ts";

export interface EditedKey extends ValueChange {
  /** The dotted path, such as `log.level`. */
  readonly key: string;
  /** The new value. For a removed key or an item of a list, this is the nearest key above it. */
  readonly at: Span | undefined;
  /** The key is outside of lists, so its path reads as it is written. */
  readonly isSingleValue: boolean;
}

const editsBetween = once((before: YamlNode) =>
  once((after: YamlNode) => compareValues(before.value, after.value)),
);

/** Returns the edit whose path ends most like that of the field. Among equals, the workload's own section wins. */
export function findEditedKey(
  field: readonly string[],
  workload: Workload,
  [before, after]: readonly [View, View],
): EditedKey | undefined {
  const scoreOf = ({ path }: ValueChange): number => {
    const shared = countSharedEnd(path, field);
    return shared === 0 ? 0 : 2 * shared + Number(path.includes(workload.name));
  };
  const edits = editsBetween(before.root)(after.root);
  const scores = edits.map(scoreOf);
  const best = scores.reduce((most, score) => Math.max(most, score), 0);
  const edit = best === 0 ? undefined : edits[scores.indexOf(best)];
  if (edit === undefined) return undefined;

  const { path } = edit;
  const written = get(after.root, ...path);
  const above = path.map((_, depth) => get(after.root, ...path.slice(0, depth + 1))?.keyAt);
  const at = written?.at ?? above.findLast(Boolean);
  // In generated files, the user has edited a statement and no key.
  if (isEmitted(at ?? after.root.at)) return undefined;

  return {
    ...edit,
    key: path.join("."),
    at,
    isSingleValue: (written ?? get(before.root, ...path)) !== undefined,
  };
}

/** A definition may have a whole dotted path in one key. */
function countSharedEnd(one: readonly string[], other: readonly string[]): number {
  const wordsOf = (path: readonly string[]): string[] => path.join(".").split(".").reverse();
  const [words, otherWords] = [wordsOf(one), wordsOf(other)];
  const firstDifference = words.findIndex((word, index) => word !== otherWords[index]);
  return firstDifference === -1 ? words.length : firstDifference;
}
