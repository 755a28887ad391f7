/** Adds what the renders of some charts show to the table of effects. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chartsWithKeyEffects } from "../by-hand.ts";
import { readContents } from "../folder.ts";
import type { ChartValues } from "../table.ts";
import { copyUnits } from "./copy.ts";
import { recordEffects } from "./record.ts";
import { type CopiedChart, recordStep } from "./steps.ts";
import type { EffectsTable } from "./table.ts";

/**
 * `charts` are all that the catalog knows, the oldest first, and `folders` has some of them by version. A step is
 * recorded if both of its charts have a folder.
 */
export function updateEffects(
  table: EffectsTable,
  charts: readonly ChartValues[],
  folders: ReadonlyMap<string, string>,
): EffectsTable {
  const [steps, byChart] = [new Map(table.steps), new Map(table.charts)];
  const scratch = mkdtempSync(join(tmpdir(), "milvusc-chart-"));

  try {
    let previous: CopiedChart | undefined;
    for (const chart of charts) {
      const { version } = chart;
      const folder = folders.get(version);
      const copy = folder === undefined ? undefined : copyChart(folder, scratch);
      if (copy && previous) steps.set(version, recordStep(previous, copy));
      if (copy && chartsWithKeyEffects.includes(version) && !byChart.has(version))
        byChart.set(version, recordEffects(chart, copy.defaults, copy.units));
      previous = copy;
    }
  } finally {
    rmSync(scratch, { recursive: true });
  }

  for (const version of byChart.keys())
    if (!chartsWithKeyEffects.includes(version)) byChart.delete(version);
  return { steps, charts: byChart };
}

function copyChart(folder: string, scratch: string): CopiedChart {
  return { defaults: readContents(folder).defaults, units: copyUnits(folder, scratch) };
}
