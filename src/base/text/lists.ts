/** Helpers to sort and deduplicate lists, and to format them for messages. */

/** Compares by UTF-16 code unit, so that the order does not depend on the locale. */
export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The first item with the most frequent key. Of equally frequent keys, the last in the alphabet counts. */
export function mostCommon<T>(items: readonly T[], keyOf: (item: T) => string): T | undefined {
  const groups = [...Map.groupBy(items, keyOf)].sort(
    ([one, a], [other, b]) => b.length - a.length || compareText(other, one),
  );
  return groups[0]?.[1][0];
}

/** `1 proxy`, `3 proxies`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}

/** `a`, `a and b`, `a, b and c`. */
export function listed(names: readonly string[]): string {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}

/** `a`, `a or b`, `a, b or c`. */
export function listedWithOr(names: readonly string[]): string {
  if (names.length < 2) return names.join("");
  return `${names.slice(0, -1).join(", ")} or ${names.at(-1)}`;
}

/** The first item for each key. */
export function uniqueBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  const seen = new Set<unknown>();
  return items.filter((item) => seen.size < seen.add(keyOf(item)).size);
}

/** Returns at most `count` items, at equal distances. */
export function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from(
    { length: count },
    (_, n) => items[Math.floor((n * items.length) / count)] as T,
  );
}
