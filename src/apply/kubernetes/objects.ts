/** Objects as the API server has them, and their comparison with those of the files. */

import { parseBytes, parseCpu } from "../../model/quantity.ts";
import { fieldsOf, isSame, listOf } from "../../read/fields.ts";
import type { KubeObject } from "../../running/kubernetes/objects.ts";

export * from "../../running/kubernetes/objects.ts";

/** Whether `live` has all of `fields`. */
export function contains(live: KubeObject, fields: unknown): boolean {
  return isSame(within(live, fields), fields);
}

/** The part of `live` for which `wanted` or `earlier` has a field, spelt as `wanted` where it means the same. */
export function within(live: unknown, wanted: unknown, earlier?: unknown): unknown {
  // The server leaves empty values out.
  if (live === undefined || live === null) return isEmpty(wanted) ? wanted : undefined;
  if (wanted === null) return null;
  if (typeof live !== "object") return meansSame(live, wanted) ? wanted : live;
  if (Array.isArray(live)) return withinList(live, listOf(wanted), listOf(earlier));

  const [now, old] = [fieldsOf(wanted), fieldsOf(earlier)];
  const entries = Object.keys({ ...now, ...old }).flatMap((key) => {
    const value = within(fieldsOf(live)[key], now[key], old[key]);
    // kubectl records empty annotations and a namespace that the file did not have.
    const isNoise = now[key] === undefined && (isEmpty(value) || key === "namespace");
    return value === undefined || isNoise ? [] : [[key, value]];
  });
  return Object.fromEntries(entries);
}

function withinList(
  live: readonly unknown[],
  wanted: readonly unknown[],
  earlier: readonly unknown[],
): readonly unknown[] {
  const keyOf = (item: unknown): unknown => fieldsOf(item).mountPath ?? fieldsOf(item).name;
  const keysOf = (items: readonly unknown[]): readonly unknown[] => items.map(keyOf);
  const hasKeys = [live, wanted].every(
    (items) => !keysOf(items).includes(undefined) && new Set(keysOf(items)).size === items.length,
  );
  if (!hasKeys)
    return live.map((item, index) =>
      index < Math.max(wanted.length, earlier.length)
        ? within(item, wanted[index], earlier[index])
        : item,
    );

  // Kubernetes merges such lists by key, so an item that somebody else has added stays.
  return [...new Set(keysOf([...wanted, ...earlier]))].flatMap((key) => {
    const [item, now, old] = [live, wanted, earlier].map((items) =>
      items.find((candidate) => keyOf(candidate) === key),
    );
    return item === undefined ? [] : [within(item, now, old)];
  });
}

function isEmpty(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return value !== undefined && !value;
  return Array.isArray(value) ? value.length === 0 : Object.values(value).every(isEmpty);
}

/** The server rewrites quantities: `4096Mi` becomes `4Gi`, and `0.5` becomes `500m`. */
function meansSame(live: unknown, wanted: unknown): boolean {
  if (wanted === undefined || typeof wanted === "object") return false;
  const [one, other] = [String(live), String(wanted)];
  const hasUnit = [one, other].some((text) => /[a-z]$/i.test(text));
  const isSameAmount = [parseBytes, parseCpu].some(
    (parse) => parse(one) !== undefined && parse(one) === parse(other),
  );
  return one === other || (hasUnit && isSameAmount);
}
