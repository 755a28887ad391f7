/** Picks single messages out of a report, so that a snapshot records their wording and nothing else. */
import { expect } from "vitest";

/** Returns the lines that contain a value, such as a name or a command. There must be at least one. */
export function linesWith(value: string | RegExp, report: string): string {
  const hasValue = (line: string): boolean =>
    typeof value === "string" ? line.includes(value) : value.test(line);
  const lines = report.split("\n").filter(hasValue);

  expect(lines, report).not.toEqual([]);
  return lines.map((line) => line.trim()).join("\n");
}

/** Like `linesWith`, but each line comes with the indented lines below it, such as a change's reason and help. */
export function entriesWith(value: string | RegExp, report: string): string {
  const lines = report.split("\n");
  const first = linesWith(value, report).split("\n");

  let depth = Number.POSITIVE_INFINITY;
  const entries = lines.filter((line) => {
    const indent = line.search(/\S/);
    if (indent > depth) return true;
    depth = first.includes(line.trim()) ? indent : Number.POSITIVE_INFINITY;
    return depth === indent;
  });
  return entries.map((line) => line.trim()).join("\n");
}

/** Returns the warnings that have no code, and so aren't diagnostics. The report may start with an exit code. */
export function warningsIn(report: string): string[] {
  return [...report.matchAll(/^(?:\d )? *(warning: .*)/gm)].map(([, line]) => String(line));
}

export function lastLineOf(report: string): string {
  return report.trimEnd().split("\n").at(-1) ?? "";
}
