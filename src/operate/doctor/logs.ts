/** Reduces a log of any length to its warnings and errors, line by line. */

import { harmlessTexts, signatures } from "../../catalog/signatures.ts";
import { leadsToDataCheck } from "../../ir/start-script.ts";
import type { Container, LogEntry } from "../cluster/observations/observations.ts";
import { stopText } from "../cluster/system.ts";
import { dataCheckPrefix, verdictKindOf } from "./evidence/data-check.ts";

export interface Digest {
  /** Takes a line that starts with the time, as `logs --timestamps` prints it. */
  add(line: string): void;
  result(container: Container): Pick<Container, "log" | "logStart" | "lastLines">;
}

function isWell({ state, health }: Container): boolean {
  return state === "running" && health === "healthy";
}

export function runsDataCheck({ command, variables }: Container): boolean {
  return command.some((word) => /data.check/.test(word)) || leadsToDataCheck(variables.PATH);
}

/** How many lines to ask for. The cause of a crash comes before a dump of all threads. */
export function linesFor(container: Container): number {
  // The data check speaks at the start, and then rarely.
  return isWell(container) && container.restarts === 0 && !runsDataCheck(container) ? 3000 : 30_000;
}

function anyOf(texts: readonly string[]): RegExp {
  return new RegExp(texts.map((one) => RegExp.escape(one)).join("|"), "i");
}

const ofServers = anyOf(signatures.map(({ text }) => text));
const harmless = anyOf(harmlessTexts);

/** The level of Milvus, etcd, MinIO and Java, or how Go and C++ start their last words. */
const levelWord = new RegExp(
  String.raw`\b(DEBUG|INFO|WARN|WARNING|ERROR|FATAL|PANIC)\b|level"?[=:] ?"?(\w+)|` +
    "^(panic|fatal error|Error|terminate called|SIG[A-Z]+|Exception in thread)[: ]",
);
/** When Milvus crashes, Go prints thousands of lines about its threads and registers. `what():` is the reason. */
const stackLine =
  /^(?:\s(?! *what\(\):)|$|goroutine \d|created by |[\w./*%-]+[.(].*\)$|(?:r\w{1,5}|[cfg]s) +0x|PC=0x|-----$)/;

/** Milvus' C++ logger prints this without a line break, so the next line of standard error starts with it. */
const unendedLine = /^(?:COULD NOT CREATE A LOGGINGFILE [\d.-]+!)+/;

/** Milvus' C++ code marks its level with one letter before the date. */
const glogInfo = /^I\d{4,8} \d\d:/;

const longestText = 400;
const mostGroups = 2000;
/** How many entries are kept of each level and of each signature: the latest. */
const kept = {
  signature: 3,
  verdict: 6,
  check: 40,
  fatal: 4,
  error: 10,
  "repeated error": 6,
  "repeated warning": 6,
  warning: 4,
  cancellation: 1,
};

/** Whether a line is an error, or a warning about one. */
export function isFailure({ level, text }: LogEntry): boolean {
  return level !== "warning" || /\berr(?:or)?"?[=:]|\bfail/i.test(text);
}

/** Whether a line is about a call that was cancelled. Milvus 2.6 logs many while it exits, whatever the cause. */
export function isCancellation({ level, text }: LogEntry): boolean {
  return level !== "fatal" && /context canceled|code = Canceled/.test(text);
}

export function createDigest(): Digest {
  const groups = new Map<string, LogEntry>();
  const lastLines: string[] = [];
  let logStart: number | undefined;
  let plainLines: readonly { readonly time: string; readonly text: string }[] = [];
  return {
    add(line) {
      const gap = line.indexOf(" ");
      const time = line.slice(0, gap);
      logStart ??= Date.parse(time) / 1000 || undefined;
      const body = line.slice(gap + 1).replace(unendedLine, "");
      if (stackLine.test(body)) return;
      if (lastLines.push(body) > 4) lastLines.shift();
      const level = levelOf(body);
      const at = level && Date.parse(time) / 1000;
      // What C code or the Go runtime prints before a crash has no level.
      if (level === undefined && !levelWord.test(body.slice(0, 80)) && !glogInfo.test(body))
        plainLines = [...plainLines.slice(-2), { time, text: body }];
      if (level === undefined || !at) return;
      // Other threads go on logging between those lines and the crash.
      const before =
        level === "fatal" ? plainLines.filter((one) => at - Date.parse(one.time) / 1000 < 2) : [];
      if (level === "fatal") plainLines = [];
      const text = trimLogLine(body);
      const key = text.replace(/\w*\d\w*/g, "0");
      // Several threads may abort, and only the first of them follows the cause.
      const { count = 0, first = at, before: earlier } = groups.get(key) ?? {};
      groups.delete(key);
      groups.set(key, {
        level,
        text,
        count: count + 1,
        first,
        last: at,
        before: before.length > 0 ? before.map((one) => trimLogLine(one.text)) : earlier,
      });
      if (groups.size > mostGroups) keepLatest(groups);
    },
    result(container) {
      keepLatest(groups);
      return {
        log: [...groups.values()].sort((one, other) => one.first - other.first),
        logStart: container.restarts > 0 ? logStart : undefined,
        lastLines: isWell(container) ? undefined : lastLines.map(trimLogLine),
      };
    },
  };
}

function levelOf(body: string): LogEntry["level"] | undefined {
  const [, ...words] = levelWord.exec(body.slice(0, 80)) ?? [];
  const word = words.find(Boolean)?.toLowerCase();
  if (word === "info" || word === "debug" || harmless.test(body)) return undefined;
  // The remedy of the data check follows its refusal, on lines of their own.
  if (word === undefined)
    return ofServers.test(body)
      ? "error"
      : body.startsWith(dataCheckPrefix)
        ? "warning"
        : undefined;
  if (word.startsWith("warn")) return "warning";
  return word === "error" ? "error" : "fatal";
}

/** Drops the line's own time, its stack and its colours. If the line is still too long, its signature stays. */
function trimLogLine(body: string): string {
  const text = body
    .replace(/^\[\d{4}\/[^\]]*\] | ?\[(?:stack|errorVerbose)=.*|,"stacktrace":.*/gs, "")
    .replace(/"(?:ts|caller|logger)":"[^"]*",|\p{Cc}\[[\d;]*m/gu, "")
    .trim();
  if (text.length <= longestText) return text;
  const from = Math.max(0, text.search(ofServers) - longestText / 2);
  // Whole words only, because the part of a password would not be recognized and removed.
  const rest = text.slice(from);
  const part =
    rest.length > longestText ? `${rest.slice(0, longestText).replace(/\s\S*$/, "")} …` : rest;
  return from === 0 ? part : part.replace(/^\S*\s/, "… ");
}

function keepLatest(groups: Map<string, LogEntry>): void {
  const kindOf = ([, entry]: readonly [string, LogEntry]): string => {
    const { text, level, count } = entry;
    const known = text.includes(stopText) ? stopText : ofServers.exec(text)?.[0];
    if (known !== undefined) return known;
    if (isCancellation(entry)) return "cancellation";
    if (text.startsWith(dataCheckPrefix)) return verdictKindOf(text) ? "verdict" : "check";
    return count >= 10 && level !== "fatal" && isFailure(entry) ? `repeated ${level}` : level;
  };
  for (const [kind, entries] of Map.groupBy(groups, kindOf)) {
    const count = Object.hasOwn(kept, kind) ? kept[kind as keyof typeof kept] : kept.signature;
    for (const [key] of entries.slice(0, -count)) groups.delete(key);
  }
}
