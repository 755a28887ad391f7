/**
 * Reads a log that a power cut has left with zero bytes. Docker stops at them, in some releases without an error, so
 * the lines before the cut would pass for the newest.
 */
import type { Ended } from "../../../base/host/machine.ts";

/** What `logs --timestamps --tail` has printed. */
export interface Tail {
  readonly ended: Ended;
  /** The time of its newest line in seconds since 1970, or 0 if it has none. */
  readonly newest: number;
}

/** Returns the time at the start of a line, or 0. */
export function timeOfLine(line: string): number {
  return Date.parse(/^\d{4}-\d\d-\d\dT\S+/.exec(line)?.[0] ?? "") / 1000 || 0;
}

/**
 * Returns the longest tail of at most `count` lines that reaches the end of the log. The damage is older than the
 * container's last start, so a tail with a later line is whole.
 */
export async function readToEnd<T extends Tail>(
  read: (count: number) => Promise<T>,
  count: number,
  startedAt = 0,
): Promise<T> {
  const whole = await read(count);
  const isWhole = whole.ended.status === 0 && whole.newest >= startedAt;
  if (isWhole || wasCutOff(whole)) return whole;

  const lastLine = await read(1);
  if (lastLine.ended.status !== 0) return lastLine;
  if (lastLine.newest <= whole.newest) return whole;

  let [longest, readable, damaged] = [lastLine, 1, count];
  while (damaged - readable > 1) {
    const middle = Math.floor((readable + damaged) / 2);
    const tail = await read(middle);
    if (wasCutOff(tail)) return tail;

    if (tail.ended.status === 0 && tail.newest >= lastLine.newest)
      [longest, readable] = [tail, middle];
    else damaged = middle;
  }
  return longest;
}

/** Whether the command met a limit of time or size. Another try would too. */
function wasCutOff({ ended }: Tail): boolean {
  return typeof ended.status !== "number";
}
