/** The compact forms of the catalog's large tables. The compiler parses them only if a program needs them. */
import { readFileSync } from "node:fs";
import { keyTypes, units } from "../../src/catalog/configuration.ts";
import { lines } from "../../src/catalog/version.ts";
import { readKeyTable } from "../key-table.mjs";
import { effectsFile, listDifferences, parseEffectsTable } from "./chart/effects/table.ts";
import { parseTable, tableFile } from "./chart/table.ts";
import { buildTrees } from "./chart/tree.ts";

export function generate(): Record<string, string> {
  return {
    "src/catalog/generated/configuration-table.ts": configurationTable(),
    "src/catalog/generated/chart-table.ts": chartTable(),
    "src/catalog/generated/effect-table.ts": effectTable(),
    "src/catalog/generated/field-tables.ts": fieldTables(),
  };
}

function configurationTable(): string {
  const source = readKeyTable();
  const table = new Map<string, { same: string; entry: unknown[] }[]>();
  for (const [index, { name: line }] of lines.entries())
    for (const [name, key] of Object.entries(source[line]?.keys ?? {})) {
      const entries = table.get(name) ?? [];
      table.set(name, entries);
      const { type, default: value = null, replacedBy = null, unit, ...patches } = key;
      const same = JSON.stringify([type, value, replacedBy, unit]);
      let found = entries.find((each) => each.same === same);
      if (found === undefined) {
        const numbers = [keyTypes.indexOf(type), unit === undefined ? null : units.indexOf(unit)];
        found = { same, entry: [0, numbers[0], value, replacedBy, numbers[1], {}] };
        entries.push(found);
      }
      (found.entry[0] as number) |= 1 << index;
      if (Object.keys(patches).length > 0)
        (found.entry[5] as Record<string, unknown>)[line] = patches;
    }
  const names = [...table.keys()].sort();
  const rows = names.map(
    (name) =>
      `${name}\t${JSON.stringify((table.get(name) ?? []).map(({ entry }) => shorten(entry)))}`,
  );
  return `/** configuration-keys.json as one text, made by \`npm run generate\`. */
// biome-ignore format: one line, as it is generated
export const configurationTable = ${literal(rows.join("\n"))};
`;
}

function shorten(entry: unknown[]): unknown[] {
  const empty = (value: unknown) => value === null || JSON.stringify(value) === "{}";
  let length = entry.length;
  while (empty(entry[length - 1])) length -= 1;
  return entry.slice(0, length);
}

function chartTable(): string {
  const charts = parseTable(readFileSync(tableFile, "utf8"));
  const versions = charts.map(({ version, milvus }) => [version, milvus]);
  const trees = Object.entries(buildTrees(charts)).map(
    ([name, tree]) => `  "${name}": ${literal(JSON.stringify(tree))},`,
  );
  return `/** scripts/data/chart-values.txt as texts, made by \`npm run generate\`. */
// biome-ignore format: one line, as it is generated
export const chartTable = ${literal(JSON.stringify(versions))};

/** The values of the Milvus chart, by their first key. */
// biome-ignore format: one line each, as it is generated
export const valueTables: Readonly<Record<string, string>> = {
${trees.join("\n")}
};
`;
}

function effectTable(): string {
  const { steps, charts } = parseEffectsTable(readFileSync(effectsFile, "utf8"));
  const differences = listDifferences(charts);

  const sectionOf = (key: string): string => key.replace(/^default |\..*/g, "");
  const sections = new Set(differences.flatMap(([, rows]) => rows.map(([key]) => sectionOf(key))));
  const tables = [...sections].sort().map((name) => {
    const own = differences.map(([, rows]) => rows.filter(([key]) => sectionOf(key) === name));
    return `  "${name}": ${literal(JSON.stringify(own.map(Object.fromEntries)))},`;
  });
  return `/** scripts/data/chart-effects.txt as texts, made by \`npm run generate\`. The newest chart comes first. */
export const recordedCharts: readonly string[] = [${differences.map(([version]) => `"${version}"`).join(", ")}];

// biome-ignore format: one line, as it is generated
export const stepTable = ${literal(JSON.stringify(Object.fromEntries(steps)))};

/** The effects of the keys, by their first key. */
// biome-ignore format: one line each, as it is generated
export const effectTables: Readonly<Record<string, string>> = {
${tables.join("\n")}
};
`;
}

function fieldTables(): string {
  const tables = ["compose", "kubernetes", "operator"].map((name) => {
    const table = readJson(`src/catalog/generated/${name}-fields.json`);
    return `// biome-ignore format: one line, as it is generated
export const ${name}Table = ${literal(JSON.stringify(table))};
`;
  });
  return `/** The files NAME-fields.json as texts, made by \`npm run generate\`. */\n${tables.join("")}`;
}

function readJson(path: string): Readonly<Record<string, unknown>> {
  return JSON.parse(readFileSync(path, "utf8"));
}

/** A string in single quotes, which leave the many double quotes of JSON as they are. */
function literal(text: string): string {
  return `'${text.replace(/[\\']/g, "\\$&").replaceAll("\n", "\\n").replaceAll("\t", "\\t")}'`;
}
