/** Looks up what Helm has rendered for a key or a step of the chart. `scripts/update-catalog.mjs` records that. */
import { oncePerText } from "../../../base/text/once.ts";
import { type Effect, parseEffects, unknownEffect } from "../../../catalog/charts/effects.ts";
import { chartNamed, isKnownChart, listKnownCharts } from "../../../catalog/charts/index.ts";
import {
  effectTables,
  recordedCharts,
  stepTable,
} from "../../../catalog/generated/effect-table.ts";
import { compareVersions } from "../../../catalog/version.ts";

/** For each of `recordedCharts`, the rows in which it differs from the one before. `null` removes a row. */
type Differences = readonly Readonly<Record<string, string | null>>[];

const readSection = oncePerText(
  (name): Differences =>
    JSON.parse((Object.hasOwn(effectTables, name) && effectTables[name]) || "[]"),
);

function findRow(chart: string, section: string, key: string): string | undefined {
  const differences = readSection(section).slice(0, recordedCharts.indexOf(chart) + 1);
  return differences.findLast((rows) => Object.hasOwn(rows, key))?.[key] ?? undefined;
}

/** Returns the charts whose keys are recorded: those from `version` on, and then the older ones, the nearest first. */
export function listRecordedCharts(version: string): readonly string[] {
  const isOlder = (chart: string): boolean => compareVersions(chart, version) < 0;
  return [
    ...recordedCharts.filter((chart) => !isOlder(chart)).reverse(),
    ...recordedCharts.filter(isOlder),
  ];
}

/** Returns undefined if Helm could not render the key. A key without a row has the effects of its section. */
export function findKeyEffects(
  chart: string,
  path: readonly string[],
): readonly Effect[] | undefined {
  const rows = path.map((_, index) =>
    findRow(chart, path[0] ?? "", path.slice(0, index + 1).join(".")),
  );
  const row = rows.findLast((text) => text !== undefined) ?? "";
  return row === unknownEffect ? undefined : parseEffects(row);
}

/** Returns the `fingerprint` of a default that is a list or a text of several lines. */
export function findLongDefault(chart: string, path: readonly string[]): string | undefined {
  return findRow(chart, path[0] ?? "", `default ${path.join(".")}`);
}

/** Returns the effects of all steps between two charts, in either direction. Undefined if one is not recorded. */
export function findStepEffects(from: string, to: string): readonly Effect[] | undefined {
  if (![from, to].map(chartNamed).every(isKnownChart)) return undefined;

  const charts = listKnownCharts();
  const [first = 0, last = 0] = [from, to]
    .map((version) => charts.indexOf(version))
    .sort((a, b) => a - b);
  const steps: Readonly<Record<string, string>> = JSON.parse(stepTable);
  const rows = charts.slice(first + 1, last + 1).map((version) => steps[version]);
  return rows.every((row) => row !== undefined) ? rows.flatMap(parseEffects) : undefined;
}
