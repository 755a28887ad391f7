/**
 * Traces a changed field of a pod back to the key that the user edited in Helm values or in the operator's resource.
 * One key there can reach many pods, and a value that equals the default is no part of a pod's definition.
 */

import { isEmitted } from "../../advice/yaml-rules/view-queries.ts";
import { compareValues, type ValueChange } from "../../base/fields.ts";
import { once } from "../../base/text/once.ts";
import type { Span } from "../../base/text/source.ts";
import { get, type YamlNode } from "../../view/node.ts";
import type { View, Workload } from "../../view/view.ts";

export interface EditedKey extends ValueChange {
  /** The dotted path, such as `log.level`. */
  readonly key: string;
  /** The new value. For a removed key or an item of a list, this is the nearest key above it. */
  readonly at: Span | undefined;
  /** The key is outside of lists, so its path reads as it is written. */
  readonly isSingleValue: boolean;
}

/** The edits by each ending of their paths, such as `level` and `log.level`. A key may have dots in it. */
const editsBetween = once((before: YamlNode) =>
  once((after: YamlNode) =>
    Map.groupBy(
      compareValues(before.value, after.value).flatMap((edit) =>
        listEndings(edit.path).map((ending) => ({ ending, edit })),
      ),
      ({ ending }) => ending,
    ),
  ),
);

/** Returns the edit whose path ends most like that of the field. Among equals, the workload's own section wins. */
export function findEditedKey(
  field: readonly string[],
  workload: Workload,
  [before, after]: readonly [View, View],
): EditedKey | undefined {
  const edits = editsBetween(before.root)(after.root);
  const closest =
    listEndings(field)
      .map((ending) => edits.get(ending))
      .find(Boolean) ?? [];
  const { edit } =
    closest.find(({ edit }) => edit.path.includes(workload.name)) ?? closest[0] ?? {};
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

/** Returns the endings of a path, the longest first. */
function listEndings(path: readonly string[]): readonly string[] {
  const words = path.join(".").split(".");
  return words.map((_, start) => words.slice(start).join("."));
}
