/** Compares and takes apart plain data. */

export type Fields = Readonly<Record<string, unknown>>;

export function fieldsOf(value: unknown): Fields {
  return typeof value === "object" && value !== null ? (value as Fields) : {};
}

export function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function without(fields: Fields, ...names: readonly string[]): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => !names.includes(name)));
}

/** Deep equality, ignoring the order of keys. */
export function isSame(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null)
    return false;
  if (Array.isArray(one) !== Array.isArray(other)) return false;
  const [names, otherNames] = [Object.keys(one), Object.keys(other)];
  return (
    names.length === otherNames.length &&
    names.every(
      (name) => Object.hasOwn(other, name) && isSame(fieldsOf(one)[name], fieldsOf(other)[name]),
    )
  );
}

/** A value that differs between two trees. A side that lacks it has undefined. */
export interface ValueChange {
  /** An item of a list goes by its key, such as its name or its port. Only an item without one goes by its index. */
  readonly path: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
  /** The items of this list are in another order. `before` and `after` are then their keys. */
  readonly isReordered?: true;
}

/**
 * Returns each value that differs, so the result is empty only for equal trees. Order, `null`, `[]` and `{}` all count,
 * because Helm and Kubernetes act on them. A list of scalars, such as a command, is one value.
 */
export function compareValues(
  before: unknown,
  after: unknown,
  path: readonly string[] = [],
): ValueChange[] {
  if (isSame(before, after)) return [];

  // A missing section counts as empty, so that each key of an added or removed section gets its own path.
  const sides = [before, after].filter((side) => side !== undefined && side !== null);
  if (sides.every(isEmptyValue)) return [{ path, before, after }];
  if (sides.every(isMap)) return compareMaps(toMap(before), toMap(after), path);
  if (sides.every(Array.isArray) && sides.flat().some(isMap))
    return compareLists(listOf(before), listOf(after), path);
  return [{ path, before, after }];
}

/** Returns the paths of `compareValues`, such as `environment.LOG_LEVEL`, but none that is empty on both sides. */
export function changedPaths(one: unknown, other: unknown): string[][] {
  return compareValues(one, other)
    .filter(({ before, after }) => ![before, after].every(isEmptyValue))
    .map(({ path }) => [...path]);
}

/** Returns true for undefined, `null`, `[]` and `{}`, but not for `false`, 0 or an empty string. */
export function isEmptyValue(value: unknown): boolean {
  if (value === undefined || value === null) return true;
  return typeof value === "object" && Object.keys(value).length === 0;
}

function isMap(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

type ValuesByKey = ReadonlyMap<string, unknown>;

function toMap(value: unknown): ValuesByKey {
  return new Map(Object.entries(fieldsOf(value)));
}

function compareMaps(old: ValuesByKey, now: ValuesByKey, path: readonly string[]): ValueChange[] {
  return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) =>
    compareValues(old.get(key), now.get(key), [...path, key]),
  );
}

function compareLists(
  before: readonly unknown[],
  after: readonly unknown[],
  path: readonly string[],
): ValueChange[] {
  const [old, now] = pairByKey(before, after) ?? pairByContent(before, after);
  const changes = compareMaps(old, now, path);

  const oldOrder = [...old.keys()].filter((key) => now.has(key));
  const newOrder = [...now.keys()].filter((key) => old.has(key));
  if (isSame(oldOrder, newOrder)) return changes;
  return [...changes, { path, before: oldOrder, after: newOrder, isReordered: true }];
}

/** The fields that tell the items of a list apart in Kubernetes and Compose. */
const itemKeys = [
  ...["name", "mountPath", "target", "published", "containerPort", "port"],
  ...["key", "topologyKey", "host", "path", "alert"],
];

/** Uses the first field that each item has, and that no two items of a list share. */
function pairByKey(
  before: readonly unknown[],
  after: readonly unknown[],
): readonly [ValuesByKey, ValuesByKey] | undefined {
  for (const field of itemKeys) {
    const [old, now] = [indexBy(field, before), indexBy(field, after)];
    if (old.size === before.length && now.size === after.length) return [old, now];
  }
  return undefined;
}

function indexBy(field: string, items: readonly unknown[]): ValuesByKey {
  const entries = items.map((item) => [fieldsOf(item)[field], item] as const);
  const keyed = entries.filter(([key]) => typeof key === "string" || typeof key === "number");
  return new Map(keyed.map(([key, item]) => [String(key), item]));
}

/** Pairs equal items first, so that an inserted item does not change all that follow. The others pair in order. */
function pairByContent(
  before: readonly unknown[],
  after: readonly unknown[],
): readonly [ValuesByKey, ValuesByKey] {
  const now = new Map<string, unknown>();
  for (const [index, item] of after.entries()) now.set(chooseKey(item, index, [now]), item);

  const unpaired = new Map(now);
  const takeKey = (matches: (candidate: unknown) => boolean): string | undefined => {
    const [key] = [...unpaired].find(([, candidate]) => matches(candidate)) ?? [];
    if (key !== undefined) unpaired.delete(key);
    return key;
  };
  const keysOfEqualItems = before.map((item) => takeKey((candidate) => isSame(candidate, item)));

  const old = new Map<string, unknown>();
  for (const [index, item] of before.entries()) {
    const key =
      keysOfEqualItems[index] ??
      takeKey((candidate) => fieldsOf(candidate).name === fieldsOf(item).name) ??
      chooseKey(item, index, [old, now]);
    old.set(key, item);
  }
  return [old, now];
}

/** A repeated name stays in the path, because the name of a variable tells whether its value is a secret. */
function chooseKey(item: unknown, index: number, taken: readonly ValuesByKey[]): string {
  const { name } = fieldsOf(item);
  let key = typeof name === "string" ? name : String(index);
  while (taken.some((items) => items.has(key))) key = `(other) ${key}`;
  return key;
}

/** A copy without the fields at these paths, such as `service.type`, and without the maps that only led to them. */
export function withoutPaths(fields: Fields, paths: readonly string[]): Fields {
  return paths.reduce((rest, path) => withoutPath(rest, ...path.split(".")), fields);
}

function withoutPath(fields: Fields, ...[key = "", ...rest]: readonly string[]): Fields {
  if (rest.length > 0 && !Object.hasOwn(fieldsOf(fields[key]), rest[0] ?? "")) return fields;
  const inner = rest.length === 0 ? {} : withoutPath(fieldsOf(fields[key]), ...rest);
  return Object.keys(inner).length === 0 ? without(fields, key) : { ...fields, [key]: inner };
}
