/**
 * Reads and writes scripts/data/configuration-keys.json. For each key, that file lists the release series in which its
 * definition changes: `"a.b": { "2.3": { "type": "int" }, "2.6": null }` is a key of 2.3, 2.4 and 2.5.
 * `sources` has all series, the oldest first.
 */
import { readFileSync } from "node:fs";
import { isDeepStrictEqual } from "node:util";

export const keyTableFile = "scripts/data/configuration-keys.json";

/** Returns `{ source, keys }` for each series, with all keys of that series. */
export function readKeyTable(text = readFileSync(keyTableFile, "utf8")) {
  const { sources, keys } = JSON.parse(text);
  const current = new Map(Object.keys(keys).map((name) => [name, null]));
  const table = {};
  for (const [series, source] of Object.entries(sources)) {
    for (const [name, changes] of Object.entries(keys))
      if (series in changes) current.set(name, changes[series]);
    table[series] = { source, keys: Object.fromEntries([...current].filter(([, key]) => key)) };
  }
  return table;
}

/** The reverse of `readKeyTable`, with one line for each key. */
export function printKeyTable(table) {
  const all = Object.entries(table);
  const names = [...new Set(all.flatMap(([, { keys }]) => Object.keys(keys)))].sort();
  const changesOf = (name) =>
    all
      .filter(
        ([, { keys }], index) => !isDeepStrictEqual(keys[name], all[index - 1]?.[1].keys[name]),
      )
      .map(([series, { keys }]) => [series, keys[name] ?? null]);
  const section = (title, entries) =>
    `  "${title}": {\n${entries.map((entry) => `    ${printEntry(entry)}`).join(",\n")}\n  }`;
  const sources = all.map(([series, { source }]) => [series, source]);
  const keys = names.map((name) => [name, Object.fromEntries(changesOf(name))]);
  return `{\n${section("sources", sources)},\n${section("keys", keys)}\n}\n`;
}

function printEntry([name, value]) {
  const isMap = typeof value === "object" && value !== null;
  const text = isMap
    ? `{ ${Object.entries(value).map(printEntry).join(", ")} }`
    : JSON.stringify(value);
  return `${JSON.stringify(name)}: ${text}`;
}
