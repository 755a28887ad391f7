/** Which versions of the chart files can mean, if they name none or only a range. */
import { compareVersions, findLine } from "../version.ts";
import { listKnownCharts } from "./index.ts";

/** milvus-io/milvus-helm is archived, and its index ends with this chart. */
export const lastArchivedChart = "4.0.31";

/** The newest chart that a repository and a range of versions allow. Helm installs that one. */
export interface ChartLimit {
  readonly version: string;
  readonly isArchived: boolean;
}

/** Returns undefined if the newest known chart is allowed, or none of them. */
export function findChartLimit(repository: string, range: string): ChartLimit | undefined {
  const isArchived = /milvus-io(?:\.github\.io)?\/milvus-helm/.test(repository);
  const charts = listKnownCharts();
  const version = charts
    .filter((chart) => !isArchived || compareVersions(chart, lastArchivedChart) <= 0)
    .findLast((chart) => range.split("||").some((part) => isWithinUpperBound(chart, part.trim())));
  return version && version !== charts.at(-1) ? { version, isArchived } : undefined;
}

/** Knows `<5`, `<=4.2.9`, `4.1 - 4.2.9`, `^4.1`, `~4.2.1` and `4.2.x`. Any other text has no upper bound. */
function isWithinUpperBound(chart: string, range: string): boolean {
  const [, operator, bound] = /(<=?| - |^[~^=]?) *v?(\d+(?:\.\d+)*)(?!.* - )/.exec(range) ?? [];
  if (bound === undefined) return true;

  const numbers = bound.split(".").slice(0, operator === "^" ? 1 : operator === "~" ? 2 : 3);
  const isInSeries = `${chart}.`.startsWith(`${numbers.join(".")}.`);
  const isBelow = compareVersions(chart, [...numbers, 0, 0].slice(0, 3).join(".")) < 0;
  if (operator === "<") return isBelow;
  return isInSeries || (isBelow && (operator === "<=" || operator === " - "));
}

/** Returns the known charts that may run a Milvus, the oldest first. People run an old Milvus on a new chart. */
export function listFittingCharts(milvus: string): readonly string[] {
  const first = findLine(milvus)?.charts.first;
  return listKnownCharts().filter((chart) => !first || compareVersions(chart, first) >= 0);
}
