import { formatAmount } from "../../../../ir/quantity.ts";
import { killedCode } from "../../../cluster/condition.ts";
import type { LogEntry } from "../../../cluster/observations/observations.ts";
import { type Member, type System, stopText } from "../../../cluster/system.ts";
import { hasSignature } from "../../evidence/evidence.ts";
import { endedWithNode } from "../../evidence/node-restarts.ts";
import { isCancellation, isFailure } from "../../logs.ts";
import { plainStep, type RemedyStep } from "../../remedies.ts";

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

/** Returns whether the container's last run ended without a word. `lastEntries` are what it logged before that end. */
export function endedSilently(
  member: Member,
  lastEntries: readonly LogEntry[],
  system: System,
): boolean {
  // Docker soon forgets the exit code of a container that it has restarted.
  const {
    name,
    restarts,
    log,
    logStart = 0,
    startedAt = 0,
    endedAt = startedAt,
    exitCode = killedCode,
  } = member;
  const wasEndRead = log !== undefined && logStart <= endedAt;
  if (restarts === 0 || exitCode !== killedCode || !wasEndRead) return false;

  const hasLastWords = lastEntries.some(
    ({ level, text }) =>
      level === "fatal" || text.includes(stopText) || hasSignature(text, "refused-start", "server"),
  );
  const hasFailedProbe = system.objects?.events.some(
    ({ object, message }) =>
      object === `Pod/${name}` && message.startsWith("Liveness probe failed"),
  );
  return !hasLastWords && !hasFailedProbe && !endedWithNode(member, system);
}

/** Returns the advice for a container that has ended silently. */
export function suspectMemory({ pod, memoryLimit }: Member): {
  why: string;
  help: string;
  commands: readonly RemedyStep[];
} {
  const host = pod?.place?.host ?? "the container's host";
  const remedy = memoryLimit
    ? `raise the memory limit (currently ${formatAmount(memoryLimit)})`
    : "add memory";
  return {
    why:
      "The container's log ends without a panic or a signal, which is what happens when the kernel kills a " +
      "process for lack of memory.",
    help:
      `Check the kernel log on ${host} with the command below. If it shows an out-of-memory kill, ${remedy} or ` +
      "release collections.",
    commands: [plainStep("sudo dmesg -T | grep -iE 'out of memory|oom-kill'")],
  };
}
