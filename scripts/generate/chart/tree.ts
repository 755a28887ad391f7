/** Turns the table of charts into the trees that src/catalog/charts/index.ts describes and walks. */
import { type ChartValues, openMap, parsePath } from "./table.ts";

/** A key that any chart reads. */
interface Key {
  /** By version, for the charts that read it: its default, or `closedMap`. */
  readonly defaults: Map<string, string>;
  readonly children: Map<string, Key>;
}

/** A map that takes only the keys that the table lists. */
const closedMap = "closed";

/** Returns a tree for each key at the top of the values. */
export function buildTrees(charts: readonly ChartValues[]): Record<string, unknown> {
  const root: Key = { defaults: new Map(), children: new Map() };

  for (const path of new Set(charts.flatMap(({ values }) => [...values.keys()]))) {
    const keys = addPath(root, parsePath(path));
    for (const { version, values } of charts) {
      const value = values.get(path);
      if (value === undefined) continue;
      for (const { defaults } of keys) if (!defaults.has(version)) defaults.set(version, closedMap);
      keys.at(-1)?.defaults.set(version, value);
    }
  }

  return buildChildren(
    root,
    charts.map(({ version }) => version),
  );
}

/** Returns the keys along a path, and creates the missing ones. */
function addPath(parent: Key, [name, ...rest]: readonly string[]): readonly Key[] {
  if (name === undefined) return [];
  const key = parent.children.get(name) ?? { defaults: new Map(), children: new Map() };
  parent.children.set(name, key);
  return [key, ...addPath(key, rest)];
}

function buildChildren({ children }: Key, versions: readonly string[]): Record<string, unknown> {
  const sorted = [...children].sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(sorted.map(([name, key]) => [name, buildNode(key, versions)]));
}

/** Returns the node of a key for these charts, with a history if they differ. Undefined if none reads it. */
function buildNode(key: Key, versions: readonly string[]): unknown {
  const defaults = versions.map((version) => key.defaults.get(version));
  const starts = [...defaults.keys()].filter(
    (index) => index === 0 || defaults[index] !== defaults[index - 1],
  );

  if (starts.length > 1) {
    const history = starts.map((start, index) => {
      const node = buildNode(key, versions.slice(start, starts[index + 1]));
      return node === undefined ? [versions[start]] : [versions[start], node];
    });
    return { "@": defaults[0] === undefined ? history.slice(1) : history };
  }

  const [value] = defaults;
  if (value === closedMap) return buildChildren(key, versions);
  if (value === openMap) return { ...buildChildren(key, versions), "*": 0 };
  return value === undefined ? undefined : JSON.parse(value);
}
