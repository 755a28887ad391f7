/** Runs the commands of one `doctor`, a few at a time and within one deadline, and notes what could not be seen. */

import type { Ended, Limits, Machine } from "../../base/host/machine.ts";
import { filled, type Values } from "./commands.ts";
import { type SkippedCheck, type Subject, skipped } from "./observations/skipped-checks.ts";
import { parsed, type Schema, usualBytes, whyOf } from "./output.ts";
import { Interruption } from "./tools.ts";

/** After `allSeconds`, the report has what was seen so far. A longer `--timeout` stretches each time in proportion. */
export const limits = {
  commandSeconds: 10,
  allSeconds: 24,
  bytes: usualBytes,
  atOnce: 6,
} as const;

/** `seconds` replaces the usual limit of one command. */
export interface RunOptions extends Partial<Pick<Limits, "onLine" | "input" | "seconds">> {
  /** It follows an earlier answer, and must not wait behind all the logs. So is each with `input`. */
  readonly isUrgent?: boolean;
}

export interface Reach {
  /** Whether each loaded collection is asked, and not a sample. */
  readonly asksAll: boolean;
  /** Whether the time begins anew while Milvus answers about many collections. */
  readonly isPatient: boolean;
}

export interface ReadSession {
  readonly machine: Machine;
  readonly asksAll: boolean;
  readonly gaps: SkippedCheck[];
  /** Whether a command has failed because the program is not installed. */
  isMissing(): boolean;
  /** Whether the time was too short for a command of any session. */
  ranOutOfTime(): boolean;
  secondsLeft(): number;
  run(command: readonly string[], values?: Values, options?: RunOptions): Promise<Ended>;
  /** Moves the deadline to this many seconds from now. */
  extend(seconds: number): void;
  /** Gives a patient session all its time again. */
  noteProgress(): void;
  /** Runs a command that prints JSON. After a failure, it records `what` as a skipped check and returns undefined. */
  json<T>(what: Subject, command: readonly string[], values?: Values): Promise<T | undefined>;
  /** As `json`, and JSON that does not fit the schema is a failure. */
  read<T>(
    schema: Schema<T>,
    what: Subject,
    command: readonly string[],
    values?: Values,
  ): Promise<T | undefined>;
  /** Records `what` as a skipped check if the command has failed. */
  note(what: Subject, ended: Ended): void;
}

const unanswered: Ended = { status: "late", output: "", errors: "" };

/** Many questions are open at once, and nobody awaits them all. So after Ctrl-C, they end as at the deadline. */
async function runToEnd(machine: Machine, ...call: Parameters<Machine["run"]>): Promise<Ended> {
  try {
    return await machine.run(...call);
  } catch (error) {
    if (error instanceof Interruption) return unanswered;
    throw error;
  }
}

export type OpenSession = (program: string, options: readonly string[]) => ReadSession;

/** Returns a function that opens a session for a program with its options. All sessions share the deadline. */
export function createSessions(
  machine: Machine,
  onProgress: (done: number, all: number) => void,
  allSeconds: number = limits.allSeconds,
  { asksAll, isPatient }: Reach = { asksAll: false, isPatient: false },
): OpenSession {
  const stretch = Math.max(1, allSeconds / limits.allSeconds);
  let deadline = machine.now() + allSeconds;
  const waiting: (() => void)[] = [];
  let isLate = false;
  let [asked, done] = [0, 0];
  return (program, options) => {
    const gaps: SkippedCheck[] = [];
    let isMissing = false;
    const run: ReadSession["run"] = async (command, values = [], { isUrgent, ...own } = {}) => {
      asked += 1;
      if (asked - done > limits.atOnce)
        await new Promise<void>((resume) =>
          isUrgent || own.input !== undefined ? waiting.unshift(resume) : waiting.push(resume),
        );
      const ownSeconds = (own.seconds ?? limits.commandSeconds) * stretch;
      const seconds = Math.min(ownSeconds, deadline - machine.now());
      const words = [...options, ...filled(command, values)];
      const ended: Ended =
        seconds > 0
          ? await runToEnd(machine, program, words, { ...own, seconds, bytes: limits.bytes })
          : unanswered;
      isLate ||= ended.status === "late";
      done += 1;
      onProgress(done, asked);
      waiting.shift()?.();
      return ended;
    };
    const note: ReadSession["note"] = (what, ended) => {
      isMissing ||= ended.status === "missing";
      if (ended.status !== 0) gaps.push(skipped(what, whyOf(program, ended)));
    };
    const json = async <T>(
      what: Subject,
      command: readonly string[],
      values?: Values,
    ): Promise<T | undefined> => {
      const ended = await run(command, values);
      const value = parsed<T>(ended.output);
      // kubectl prints an empty list after a refusal.
      if (value !== undefined && (ended.status === 0 || Array.isArray(value))) return value;
      note(
        what,
        ended.status === 0
          ? { ...ended, status: 1, errors: `${program} didn't print valid JSON` }
          : ended,
      );
      return undefined;
    };
    const read: ReadSession["read"] = async (schema, what, command, values) => {
      const value = await json(what, command, values);
      const result = value === undefined ? undefined : schema.safeParse(value);
      if (result?.success === false)
        gaps.push(skipped(what, `${program} printed JSON in an unexpected format`));
      return result?.data;
    };
    const extend = (seconds: number): void => {
      deadline = machine.now() + seconds * stretch;
    };
    return {
      machine,
      asksAll,
      gaps,
      isMissing: () => isMissing,
      ranOutOfTime: () => isLate,
      secondsLeft: () => deadline - machine.now(),
      run,
      extend,
      noteProgress() {
        if (isPatient) extend(limits.allSeconds);
      },
      json,
      read,
      note,
    };
  };
}

/** Seconds since 1970. Engines give the year 1 for what has not happened. */
export function timeOf(text: string | null | undefined): number | undefined {
  const time = Date.parse(text ?? "") / 1000;
  return time > 0 ? time : undefined;
}
