/** Trees of Helm values or of a resource, and how `set`, `omit` and `passwords` spell a key in them. */

export type KeyPath = readonly string[];
export type ValueMap = Readonly<Record<string, unknown>>;

export function isValueMap(value: unknown): value is ValueMap {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** `service.type`, or `extraConfigFiles[user.yaml]` if a key has a dot. */
export function keyText(path: KeyPath): string {
  const parts = path.map((key) => (/^[^.[\]\s]+$/.test(key) ? `.${key}` : `[${key}]`));
  return parts.join("").replace(/^\./, "");
}

/** The reverse of `keyText`. Undefined if the text is no key. */
export function keyPath(text: string): KeyPath | undefined {
  const whole = text.startsWith("[") ? text : `.${text}`;
  const parts = [...whole.matchAll(/\.([^.[\]\s\p{Cc}]+)|\[([^\]\p{Cc}]+)\]/guy)];
  if (parts.map(([part]) => part).join("") !== whole || parts.length > 100) return undefined;
  return parts.map(([, dotted, bracketed]) => dotted ?? bracketed ?? "");
}

export function isWithin(path: KeyPath, parent: KeyPath): boolean {
  return parent.every((key, index) => path[index] === key);
}

export function isSamePath(one: KeyPath, other: KeyPath): boolean {
  return one.length === other.length && isWithin(one, other);
}

/** What identifies a mount, a variable, a volume or a toleration in its list. */
export function itemName(item: unknown): string {
  return isValueMap(item) ? String(item.mountPath ?? item.name ?? item.key ?? "") : "";
}

/** A path names an item of a list by `itemName`. */
export function valueAt(tree: unknown, path: KeyPath): unknown {
  return path.reduce((value, key) => {
    if (Array.isArray(value)) return value.findLast((item) => itemName(item) === key);
    return isValueMap(value) && Object.hasOwn(value, key) ? value[key] : undefined;
  }, tree);
}

/** A copy with `value` at `path`. `undefined` removes the key, and each map that this leaves empty. */
export function withValue(tree: ValueMap, [key = "", ...rest]: KeyPath, value: unknown): ValueMap {
  if (value === undefined && valueAt(tree, [key, ...rest]) === undefined) return tree;
  const old = valueAt(tree, [key]);
  const inner = rest.length === 0 ? undefined : withValue(isValueMap(old) ? old : {}, rest, value);
  const next = inner && Object.keys(inner).length > 0 ? inner : value;
  if (next !== undefined) return { ...tree, [key]: next };
  return Object.fromEntries(Object.entries(tree).filter(([name]) => name !== key));
}

/** The values that are no maps, and the empty maps, each with its path. */
export function valueEntries(
  tree: unknown,
  path: KeyPath = [],
): readonly (readonly [path: KeyPath, value: unknown])[] {
  const entries = isValueMap(tree) ? Object.entries(tree) : [];
  if (entries.length === 0) return tree === undefined || path.length === 0 ? [] : [[path, tree]];
  return entries.flatMap(([key, value]) => valueEntries(value, [...path, key]));
}

/** YAML on one line, without double quotes where that is safe, because a program would have to escape them. */
export function flowText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowText).join(", ")}]`;
  if (isValueMap(value)) {
    const pairs = Object.entries(value).map(([key, one]) => `${flowText(key)}: ${flowText(one)}`);
    return `{${pairs.join(", ")}}`;
  }
  if (typeof value !== "string") return String(value);
  const isReserved = /^(?:y|n|yes|no|on|off|true|false|null)$/i.test(value);
  if (/^(?:[A-Za-z/][\w./-]*|\d+(?:[KMGT]i|[ms]))$/.test(value) && !isReserved) return value;
  if (/^[ -~]*$/.test(value)) return `'${value.replaceAll("'", "''")}'`;
  const escaped = (unit: string) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`;
  return JSON.stringify(value).replace(/[\u007f-\u00a0\u2028\u2029\ufeff]/g, escaped);
}

/** The arguments of one `set`. */
export interface InlineValue {
  readonly key: string;
  readonly words: readonly string[];
  readonly isLines: boolean;
}

/** The `set` settings that give this tree. */
export function inlineValues(tree: ValueMap, parent: KeyPath = []): readonly InlineValue[] {
  return Object.entries(tree).flatMap(([name, value]) => {
    const path = [...parent, name];
    const keys = isValueMap(value) ? Object.keys(value) : [];
    if (keys.length > 0 && keys.every((key) => /^[^\]\p{Cc}]+$/u.test(key)))
      return inlineValues(value as ValueMap, path);
    const lines = typeof value === "string" ? value.split("\n") : [];
    const isLines = lines.length > 1 && lines.pop() === "" && !/\p{Cc}/u.test(lines.join(""));
    return { key: keyText(path), words: isLines ? lines : [flowText(value)], isLines };
  });
}
