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
