import { isFailure } from "../../logs.ts";
import type { LogEntry } from "../../observations.ts";

/** The first error and the first crash. Without either, the last warning about a failure. */
export function firstError(entries: readonly LogEntry[]): readonly string[] {
  const [error, fatal] = (["error", "fatal"] as const).map((level) =>
    entries.find((one) => one.level === level),
  );
  const shown = error || fatal ? [error, fatal] : [entries.findLast(isFailure)];
  return shown
    .flatMap((one) => one ?? [])
    .sort((one, other) => one.first - other.first)
    .flatMap(({ text, before = [] }) => [...before, text]);
}
