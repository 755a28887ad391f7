/** Reads and prints chart-values.txt, which lists for each chart how it differs from the one before it. */
import { compareVersions } from "../../../src/catalog/version.ts";

export const tableFile = "scripts/data/chart-values.txt";

export interface ChartValues {
  readonly version: string;
  /** The chart's `appVersion`. */
  readonly milvus: string;
  /** The default of each value that the chart reads, as JSON, by `pathText`. */
  readonly values: ReadonlyMap<string, string>;
}

/** The default of a map that takes any key. */
export const openMap = "{}";

const header = `# The values that each version of zilliztech/milvus-helm charts/milvus reads, with its subcharts.
# Written by \`node scripts/update-catalog.mjs\`. Facts kept by hand are in scripts/generate/chart/by-hand.ts.
# Each chart lists how it differs from the one before it. After "=" stands the default:
# {} is a map that takes any key, [] a list, and null no default, or a text of several lines.`;

/** A key with a dot is quoted: `extraConfigFiles."user.yaml"`. */
export function pathText(path: readonly string[]): string {
  return path.map((key) => (/^[\w-]+$/.test(key) ? key : `"${key}"`)).join(".");
}

export function parsePath(text: string): readonly string[] {
  return [...text.matchAll(/"([^"]*)"|[\w-]+/g)].map(([plain, quoted]) => quoted ?? plain);
}

/** Returns the charts, the oldest first. */
export function parseTable(text: string): readonly ChartValues[] {
  const charts: ChartValues[] = [];
  let values = new Map<string, string>();

  for (const [index, line] of text.split(/\r?\n/).entries()) {
    const [, version, milvus] = /^chart (\S+), Milvus (\S+)$/.exec(line) ?? [];
    const [, path, value] = /^ {2}(?:reads|changes) (.+?) = (.+)$/.exec(line) ?? [];
    const [, dropped] = /^ {2}drops (.+)$/.exec(line) ?? [];

    if (version && milvus) {
      values = new Map(values);
      charts.push({ version, milvus, values });
    } else if (path && value) values.set(path, value);
    else if (dropped) values.delete(dropped);
    else if (!/^(?:#|$)/.test(line))
      throw new Error(`${tableFile}:${index + 1}: cannot read "${line}"`);
  }
  return charts;
}

export function printTable(charts: readonly ChartValues[]): string {
  const entries = charts.map((chart, index) => printEntry(chart, charts[index - 1]));
  return `${[header, ...entries].join("\n\n")}\n`;
}

/** Returns what a chart reads, drops and changes, compared with `previous`. */
export function printEntry(chart: ChartValues, previous: ChartValues | undefined): string {
  const paths = new Set([...chart.values.keys(), ...(previous?.values.keys() ?? [])]);
  const rows = [...paths]
    .filter((path) => chart.values.get(path) !== previous?.values.get(path))
    .sort()
    .map((path) => {
      const value = chart.values.get(path);
      if (value === undefined) return `  drops ${path}`;
      return `  ${previous?.values.has(path) ? "changes" : "reads"} ${path} = ${value}`;
    });
  return [`chart ${chart.version}, Milvus ${chart.milvus}`, ...rows].join("\n");
}

/** Returns the charts with this one at its place, which replaces an earlier reading of it. */
export function withChart(
  charts: readonly ChartValues[],
  chart: ChartValues,
): readonly ChartValues[] {
  return [...charts.filter(({ version }) => version !== chart.version), chart].sort((a, b) =>
    compareVersions(a.version, b.version),
  );
}
