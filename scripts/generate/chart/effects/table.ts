/** Reads and prints chart-effects.txt, and turns it into the texts that src/review/changes/chart/table.ts reads. */
import { compareVersions } from "../../../../src/catalog/version.ts";

export const effectsFile = "scripts/data/chart-effects.txt";

type Rows = ReadonlyMap<string, string>;

export interface EffectsTable {
  /** By version: what the step from the chart before it changes. */
  readonly steps: Rows;
  /** By version, and then by key. */
  readonly charts: ReadonlyMap<string, Rows>;
}

const header = `# What Helm renders differently if a key or the version of zilliztech/milvus-helm charts/milvus changes.
# Written by \`node scripts/update-catalog.mjs\`. effects.ts explains the words.
# A step leads from the chart before it. Each chart lists the keys whose effects differ from the chart above it.
# A key without a row has the effects of its section. "default" is the hash of a default list or long text.`;

export function parseEffectsTable(text: string): EffectsTable {
  const [steps, charts] = [new Map<string, string>(), new Map<string, Rows>()];
  let rows = new Map<string, string>();

  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const [, step, effects = ""] = /^step to (\S+): ?(.*)$/.exec(line) ?? [];
    const [, version] = /^chart (\S+)$/.exec(line) ?? [];
    const [, key, row = ""] = /^ {2}(.+?):(?: (.*))?$/.exec(line) ?? [];
    const [, dropped] = /^ {2}drops (.+)$/.exec(line) ?? [];

    if (step) steps.set(step, effects);
    else if (version) {
      rows = new Map(rows);
      charts.set(version, rows);
    } else if (dropped) rows.delete(dropped);
    else if (key) rows.set(key, row);
    else if (!/^(?:#|$)/.test(line))
      throw new Error(`${effectsFile}:${index + 1}: cannot read "${line}"`);
  }
  return { steps, charts };
}

export function printEffectsTable({ steps, charts }: EffectsTable): string {
  const stepLines = sortByVersion(steps).map(([version, row]) => `step to ${version}: ${row}`);
  const entries = listDifferences(charts).map(([version, rows]) => [
    `chart ${version}`,
    ...rows.map(([key, row]) => (row === null ? `  drops ${key}` : `  ${key}: ${row}`)),
  ]);
  const paragraphs = [stepLines, ...entries].map((all) => all.map((line) => line.trimEnd()));
  return `${[header, ...paragraphs.map((all) => all.join("\n"))].join("\n\n")}\n`;
}

type Difference = readonly [key: string, row: string | null];

/** Returns the rows in which each chart differs from the next newer one. The newest comes first, with all its rows. */
export function listDifferences(
  charts: EffectsTable["charts"],
): readonly (readonly [version: string, rows: readonly Difference[]])[] {
  const newestFirst = sortByVersion(charts).reverse();
  return newestFirst.map(([version, rows], index) => {
    const [, newer] = newestFirst[index - 1] ?? [];
    const keys = [...new Set([...rows.keys(), ...(newer?.keys() ?? [])])].sort();
    const changed = keys.filter((key) => rows.get(key) !== newer?.get(key));
    return [version, changed.map((key): Difference => [key, rows.get(key) ?? null])];
  });
}

function sortByVersion<Item>(items: ReadonlyMap<string, Item>): (readonly [string, Item])[] {
  return [...items].sort(([first], [second]) => compareVersions(first, second));
}
