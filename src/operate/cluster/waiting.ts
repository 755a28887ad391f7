/** Keeps a command that only reads from hanging silently on a tool that doesn't answer. */

import type { Machine } from "../../base/host/machine.ts";
import { Interruption } from "./tools.ts";

/** A call that takes longer than this is worth a line. */
const silentSeconds = 5;
const unattendedSeconds = 20;

/** Returns a machine that tells `onWait` about the first slow call of each tool. */
export function reportWaits(machine: Machine, onWait: (text: string) => void): Machine {
  const reported = new Set<string>();
  return {
    ...machine,
    async run(program, words, limits) {
      const report = (): void => {
        if (reported.has(program)) return;
        reported.add(program);
        onWait(`Still waiting for \`${nameCall(program, words)}\`. To give up, press Ctrl-C.\n`);
      };
      const timer = setTimeout(report, silentSeconds * 1000);
      try {
        return await machine.run(program, words, limits);
      } finally {
        clearTimeout(timer);
      }
    },
  };
}

/** Tools that run at the same time can't share the terminal, and one that hangs must not hold back the others. */
export function withoutTerminal(machine: Machine): Machine {
  return {
    ...machine,
    run: (program, words, limits) =>
      machine.run(program, words, { ...limits, isInteractive: false, seconds: unattendedSeconds }),
  };
}

/** Returns the program with its verb, as in `kubectl get`. The other words may have secrets. */
function nameCall(program: string, words: readonly string[]): string {
  const isVerb = (word: string, index: number): boolean =>
    !word.startsWith("-") && words[index - 1] !== "--namespace";
  return [program, ...words.filter(isVerb).slice(0, 1)].join(" ");
}

/** The calls of a run, which reads first and may change the cluster later. */
export interface Calls {
  readonly machine: Machine;
  /** From now on, a call runs to its end, so that a step can finish and the lock is released. Throws after Ctrl-C. */
  beginChanges(): void;
}

/** Returns calls that report a long wait, and that throw an `Interruption` as soon as the signal is aborted. */
export function watchCalls(
  machine: Machine,
  interruption: AbortSignal,
  onWait: (text: string) => void,
): Calls {
  const reporting = reportWaits(machine, onWait);
  let isChanging = false;
  const stopIfInterrupted = (): void => {
    if (interruption.aborted) throw new Interruption();
  };

  const run: Machine["run"] = async (program, words, limits) => {
    // A log has no time limit, and a signal of its own.
    if (isChanging || limits.seconds === Infinity) return await machine.run(program, words, limits);

    stopIfInterrupted();
    // A signal for each call, because Node warns if more than ten programs listen to the same one.
    const kill = AbortSignal.any([interruption]);
    const ended = await reporting.run(program, words, { ...limits, kill });
    stopIfInterrupted();
    return ended;
  };
  return {
    machine: { ...machine, run },
    beginChanges() {
      if (!isChanging) stopIfInterrupted();
      isChanging = true;
    },
  };
}
