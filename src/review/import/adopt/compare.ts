/** Compares the user's values with the emitted ones, apart from those that may be left out. */
import { isSameValue } from "../../../../targets/shared/own-values/leaves.ts";
import { isValueMap, type KeyPath, type ValueMap, valueAt } from "../../../ir/value-keys.ts";

/** Lists and empty maps are leaves. */
export type LeafTest = (path: KeyPath, value: unknown) => boolean;

function isBranch(value: unknown): value is ValueMap {
  return isValueMap(value) && Object.keys(value).length > 0;
}

/** A map goes with its last leaf. */
export function withoutLeaves(tree: ValueMap, isDropped: LeafTest, path: KeyPath = []): ValueMap {
  const entries = Object.entries(tree).flatMap(([key, value]) => {
    if (!isBranch(value)) return isDropped([...path, key], value) ? [] : [[key, value]];
    const rest = withoutLeaves(value, isDropped, [...path, key]);
    return isBranch(rest) ? [[key, rest]] : [];
  });
  return Object.fromEntries(entries);
}

/** The keys at which two trees differ. A leaf that passes `mayLack` may be missing on one side. */
export function differingKeys(
  one: unknown,
  other: unknown,
  mayLack: LeafTest,
  path: KeyPath = [],
): KeyPath[] {
  const sides = [one, other].filter((side) => side !== undefined);
  if (sides.every(isValueMap) && sides.some(isBranch))
    return [...new Set(sides.flatMap(Object.keys))].flatMap((key) =>
      differingKeys(valueAt(one, [key]), valueAt(other, [key]), mayLack, [...path, key]),
    );
  const isSame = sides.length === 1 ? mayLack(path, sides[0]) : isSameValue(path, one, other);
  return isSame ? [] : [path];
}
