/** Reads the charts that the tables of values and effects lack. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isAtLeast } from "../../../src/catalog/version.ts";
import { chartsWithKeyEffects } from "../chart/by-hand.ts";
import {
  type EffectsTable,
  effectsFile,
  parseEffectsTable,
  printEffectsTable,
} from "../chart/effects/table.ts";
import { updateEffects } from "../chart/effects/update.ts";
import { readChartFolder } from "../chart/folder.ts";
import { type ChartValues, parseTable, printTable, tableFile, withChart } from "../chart/table.ts";
import type { Clone } from "./clone.ts";
import { mayLocateData, noUpdate, type Update } from "./review.ts";

export function updateCharts(clone: Clone): Update {
  const known = parseTable(readFileSync(tableFile, "utf8"));
  const knownEffects = parseEffectsTable(readFileSync(effectsFile, "utf8"));
  const last = known.at(-1) as ChartValues;

  const added = clone.listReleases().filter((version) => !isAtLeast(last.version, version));
  const unrecorded = chartsWithKeyEffects.filter((version) => !knownEffects.charts.has(version));
  if (added.length === 0 && unrecorded.length === 0) return noUpdate;

  const scratch = mkdtempSync(join(tmpdir(), "milvusc-charts-"));
  try {
    // The step to the first new chart starts at the last known one.
    const versions = new Set([last.version, ...added, ...unrecorded]);
    const folders = new Map(versions.values().map((version) => [version, join(scratch, version)]));
    for (const [version, folder] of folders) clone.unpack(version, "charts/milvus", folder);

    const charts = folders.values().map(readChartFolder).reduce(withChart, known);
    const effects = updateEffects(knownEffects, charts, folders);
    return {
      files: { [tableFile]: printTable(charts), [effectsFile]: printEffectsTable(effects) },
      review: reviewCharts(charts.slice(known.length - 1), effects),
    };
  } finally {
    rmSync(scratch, { recursive: true });
  }
}

/** `charts` starts with the last one that was known before. */
export function reviewCharts(
  charts: readonly ChartValues[],
  effects: EffectsTable,
): Update["review"] {
  const added = charts.slice(1);
  const changes = added.flatMap(({ version, values }, index) => {
    const previous = (charts[index] as ChartValues).values;
    return [...new Set([...previous.keys(), ...values.keys()])]
      .filter((path) => previous.get(path) !== values.get(path) && path !== "image.all.tag")
      .map((path) => ({ version, path, old: previous.get(path), now: values.get(path) }));
  });

  const describe = ({ version, path, old, now }: (typeof changes)[number]): string =>
    `chart ${version}: ${path}${old ? ` was ${old}, and` : ""} is ${now ?? "no longer read"}`;
  const isImage = ({ path }: { path: string }): boolean =>
    /images?\.(?:\w+\.)?(?:registry|repository|tag)$/i.test(path);
  const newKeys = changes.filter(({ old }) => old === undefined);

  const newest = added.at(-1)?.version;
  const lacksKeyEffects = newKeys.length > 0 && !effects.charts.has(newest ?? "");
  return {
    defaults: changes.filter((one) => one.old !== undefined && !isImage(one)).map(describe),
    places: newKeys.filter(({ path }) => mayLocateData(path)).map(describe),
    images: changes.filter(isImage).map(describe),
    restarts: added.flatMap(({ version }) => {
      const row = effects.steps.get(version);
      return row ? [`chart ${version}: ${row}`] : [];
    }),
    steps: [
      ...(newest
        ? [`Raise \`charts.last\` to ${newest}, and choose the chart of each new patch.`]
        : []),
      ...(lacksKeyEffects
        ? [
            `Add ${newest} to \`chartsWithKeyEffects\` for its new keys, and run this command again.`,
          ]
        : []),
    ],
  };
}
