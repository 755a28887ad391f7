/** The table of charts as JSON texts. These are functions, so that the playground can load the table on demand. */
import { chartTable, valueTables } from "../generated/chart-table.ts";

export function getReleasesText(): string {
  return chartTable;
}

/** Returns the values of the chart, by their first key. */
export function getSectionTexts(): Readonly<Record<string, string>> {
  return valueTables;
}
