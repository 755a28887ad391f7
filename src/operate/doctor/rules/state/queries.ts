import { isCancellation, isFailure } from "../../logs.ts";
import type { LogEntry } from "../../observations.ts";

/** The first error, and the first crash with its cause. Without either, the last warning about a failure. */
export function firstError(
  log: readonly LogEntry[],
  lastLines: readonly string[] = [],
): readonly string[] {
  const entries = log.filter((entry) => !isCancellation(entry));
  const error = entries.find(({ level }) => level === "error");
  // C++ ends with "terminate called", then the reason, and then SIGABRT.
  const fatal = entries.filter(({ level }) => level === "fatal");
  const crash = fatal.filter(({ first }) => first - (fatal[0]?.first ?? 0) < 2).slice(0, 2);
  const shown = error || crash.length > 0 ? [error, ...crash] : [entries.findLast(isFailure)];
  // A signal names no cause. If the entry has no lines before it, the end of the log may have them.
  const leadingTo = (text: string): readonly string[] =>
    /^SIG[A-Z]+:/.test(text) ? lastLines.slice(0, Math.max(0, lastLines.indexOf(text))) : [];
  const lines = shown
    .flatMap((one) => one ?? [])
    .sort((one, other) => one.first - other.first)
    .flatMap(({ text, before = leadingTo(text) }) => [...before, text]);
  return [...new Set(lines)];
}
