/**
 * Adds charts to the catalog's table, and prints what each reads, drops and changes:
 *
 *     node scripts/read-chart.mjs FOLDER…
 *
 * A folder comes from `helm pull --untar`, or is charts/milvus of the chart's repository. Needs `tar` for the latter.
 *
 * With Helm's path in MILVUSC_HELM, it also renders the charts, and records what their keys and the steps
 * between them change.
 */
import { readFileSync, writeFileSync } from "node:fs";
import "./import-text.mjs";

const folders = process.argv.slice(2);
const { readChartFolder } = await import("./generate/chart/folder.ts");
const { parseTable, printEntry, printTable, tableFile, withChart } = await import(
  "./generate/chart/table.ts"
);
const { updateEffects } = await import("./generate/chart/effects/update.ts");

try {
  if (folders.length === 0) throw new Error("usage: node scripts/read-chart.mjs FOLDER…");

  const added = folders.map(readChartFolder);
  const charts = added.reduce(withChart, parseTable(readFileSync(tableFile, "utf8")));
  writeFileSync(tableFile, printTable(charts));

  for (const [index, chart] of charts.entries())
    if (added.includes(chart)) process.stdout.write(`${printEntry(chart, charts[index - 1])}\n\n`);

  if (process.env.MILVUSC_HELM) {
    const byVersion = new Map(added.map(({ version }, index) => [version, folders[index]]));
    for (const line of updateEffects(charts, byVersion)) process.stdout.write(`${line}\n`);
  } else process.stdout.write("MILVUSC_HELM is not set, so no effects were recorded.\n");
  process.stdout.write(`wrote ${tableFile}. Now run \`npm run generate\`.\n`);
} catch (error) {
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
