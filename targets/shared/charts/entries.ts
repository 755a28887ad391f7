/** Values as a flat list, so that several modules can write to one section, and each key is held against the chart. */

import { invariant } from "../../../src/base/diagnostics/diagnostic.ts";
import type { Chart } from "../../../src/catalog/charts/index.ts";
import { Noted, plain, type Yaml } from "../../../src/compiler/artifact.ts";

export type Path = readonly string[];

/** One key of the values. `null` removes the chart's default. */
export interface Entry {
  readonly path: Path;
  readonly value: Yaml;
}

/** Flattens nested objects into path/value entries. Arrays, Maps and `Noted` values count as leaves. */
export function entriesOf(value: Yaml, path: Path = []): readonly Entry[] {
  const entries: Entry[] = [];
  addEntries(entries, value, path);
  return entries;
}

function addEntries(entries: Entry[], value: Yaml, path: Path): void {
  if (value === undefined) return;
  const isWhole = value instanceof Noted || value instanceof Map || Array.isArray(value);
  if (isWhole || typeof value !== "object" || value === null) entries.push({ path, value });
  else
    for (const key of Object.keys(value))
      addEntries(entries, (value as Readonly<Record<string, Yaml>>)[key], path.concat(key));
}

type Tree = Map<string, Yaml>;

/** Nests the entries again, without those that the chart does not read. */
export function valuesOf(entries: readonly Entry[], chart: Chart): ReadonlyMap<string, Yaml> {
  const root: Tree = new Map();
  for (const { path, value } of entries) {
    if (!chart.reads(...path)) continue;
    let at = root;
    for (const key of path.slice(0, -1)) {
      const next = at.get(key);
      const inner: Tree = next instanceof Map ? next : new Map();
      at.set(key, inner);
      at = inner;
    }
    const last = path.at(-1) as string;
    invariant(!at.has(last), `${path.join(".")} is written twice`);
    at.set(last, value);
  }
  return root;
}

/**
 * Keeps a text from being evaluated by Bitnami's charts, which print their values as YAML and run that as a template.
 * The replacement has no quotes or spaces, which YAML would escape or fold.
 */
export function asText(text: string): string {
  return text.replaceAll("{{", "{{`{{`}}");
}

/** `asText` for all texts in a value. */
export function allAsText(value: Yaml): Yaml {
  if (value === undefined) return undefined;
  return JSON.parse(JSON.stringify(plain(value)), (_, one) =>
    typeof one === "string" ? asText(one) : one,
  );
}
