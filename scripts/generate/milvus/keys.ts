/**
 * Updates one minor version in configuration-keys.json. It adds new keys, and records for each key the patches that
 * read it, its defaults and its unit. The type of a known key, and `replacedBy`, are left unchanged.
 */
import type { ConfigurationKey, KeyType } from "../../../src/catalog/configuration.ts";
import type { Clone } from "../upstream/clone.ts";
import type { Value } from "../upstream/review.ts";
import { findGetters, isReadIn, type Release, readRelease, reduced } from "./release.ts";

type Key = Omit<ConfigurationKey, "name">;

export interface KeysOfLine {
  readonly source: string;
  readonly keys: Readonly<Record<string, Key>>;
}

/** The duration unit that each Milvus getter assumes. `written` means that the value includes its unit: `10s`. */
const unitByGetter: Readonly<Record<string, NonNullable<Key["unit"]>>> = {
  "GetAsDurationByParse()": "written",
  "GetAsDuration(time.Second)": "s",
  "GetAsDuration(time.Millisecond)": "ms",
  "GetAsDuration(time.Minute)": "m",
  "GetAsDuration(time.Hour)": "h",
};

/** The format that each Milvus getter expects. */
const typeByGetter: Readonly<Record<string, KeyType>> = {
  "GetAsBool()": "bool",
  "GetAsFloat()": "float",
  "GetAsSize()": "size",
  "GetAsDurationByParse()": "duration",
  "GetAsJSONMap()": "json",
  "GetAsRoleDetails()": "json",
  "GetAsStrings()": "string-list",
};

type Getters = ReadonlyMap<string, readonly string[]>;

/** `versions` are all patches of the minor version, the oldest first. */
export function updateKeys(
  known: KeysOfLine["keys"],
  clone: Clone,
  versions: readonly string[],
): KeysOfLine {
  const releases = versions.map((version) => readRelease(clone, version));
  const getters = findGetters(clone, releases.at(-1) as Release);

  const keys = Object.entries(withNewKeys(known, releases, getters)).map(([name, key]) => [
    name,
    describeKey(name, key, releases, getters.get(reduced(key.replacedBy ?? name)) ?? []),
  ]);
  const [first, last] = [versions[0], versions.at(-1)].map(
    (version = "") => `v${version} (${clone.commitOf(version)})`,
  );
  return {
    source: `milvus-io/milvus configs/milvus.yaml and pkg/util/paramtable, each tag from ${first} to ${last}`,
    keys: Object.fromEntries(keys),
  };
}

/** The newest release with a key decides how it is spelt. */
function withNewKeys(
  known: KeysOfLine["keys"],
  releases: readonly Release[],
  getters: Getters,
): KeysOfLine["keys"] {
  const keys = { ...known };
  const names = new Set(Object.keys(known).map(reduced));
  const maps = Object.keys(known).filter((name) => known[name]?.type === "map");
  // Milvus reads the keys of its cipher plugin from another file, hook.yaml.
  const isCovered = (name: string): boolean =>
    names.has(reduced(name)) ||
    [...maps, "cipherPlugin"].some((section) => name.startsWith(`${section}.`));

  for (const { parameters, listed } of releases.toReversed()) {
    const defined = parameters.map(({ name, value }) => [name, value] as const);
    for (const [name, value] of [...listed, ...defined]) {
      if (isCovered(name) || !name.includes(".")) continue;
      const [type] = (getters.get(reduced(name)) ?? []).flatMap((one) => typeByGetter[one] ?? []);
      const guess = guessType(String(value));
      // A switch may have a third value, such as `auto`.
      const isSwitchWithWords = type === "bool" && value !== undefined && guess !== "bool";
      keys[name] = { type: isSwitchWithWords ? "string" : (type ?? guess) };
      names.add(reduced(name));
    }
  }
  return keys;
}

function guessType(text: string): KeyType {
  if (/^(?:true|false)$/.test(text)) return "bool";
  if (/^-?\d+$/.test(text)) return "int";
  if (/^-?\d+\.\d+$/.test(text)) return "float";
  return /^(?:\d+(?:h|m|s|ms))+$/.test(text) ? "duration" : "string";
}

function describeKey(
  name: string,
  { since: _since, until: _until, earlier: _earlier, unread: _unread, ...key }: Key,
  releases: readonly Release[],
  getters: readonly string[],
): Key {
  const reading = releases.filter((release) => isReadIn(release, name));
  const [first, last] = [reading[0], reading.at(-1)];
  if (first === undefined || last === undefined) return { ...key, unread: true };

  const history = listDefaults(name, key.type, reading);
  const [, newest] = history.at(-1) ?? [];
  const [unit] = getters.flatMap((getter) => unitByGetter[getter] ?? []);
  return {
    ...key,
    ...(key.type === "duration" && unit && { unit }),
    ...(newest !== undefined && { default: newest }),
    ...(history.length > 1 && { earlier: Object.fromEntries(history.slice(0, -1)) }),
    ...(first !== releases[0] && { since: first.version }),
    ...(last !== releases.at(-1) && { until: last.version }),
  };
}

/** Returns each default that a key has had, with the last version that had it. */
function listDefaults(
  name: string,
  type: KeyType,
  releases: readonly Release[],
): readonly (readonly [version: string, value: Value])[] {
  const values = releases.flatMap(({ version, shipped, defaults }) => {
    const value = shipped.get(reduced(name)) ?? parseDefault(defaults.get(reduced(name)), type);
    return value === undefined ? [] : [[version, value] as const];
  });
  return values.filter(([, value], index) => value !== values[index + 1]?.[1]);
}

function parseDefault(text: string | undefined, type: KeyType): Value | undefined {
  if (text === undefined || text === "") return undefined;
  if (type === "bool") return text === "true";
  return type !== "string" && /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : text;
}
