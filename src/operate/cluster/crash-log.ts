/** Picks the lines of a log that explain a crash. */

/** Go prints the stacks of its threads after a panic, so the reason may be this far from the end. */
export const searchedLines = 2000;

const shownLines = 8;

/** Returns the last lines of a log, or those up to its last panic. A restarted container has printed more since. */
export function pickCrashLines(lines: readonly string[]): readonly string[] {
  const panic = lines.findLastIndex((line) =>
    /^(?:panic|fatal error): |\[(?:FATAL|PANIC)\]|^flag provided but/.test(line),
  );
  if (panic === -1) return lines.slice(-shownLines);

  // The stacks of the crash before this one end with a file of Go.
  const upToPanic = lines.slice(0, panic + 1);
  const earlierStack = upToPanic.findLastIndex((line) => /^\t.*\.(?:go|s):\d+/.test(line));
  return upToPanic.slice(earlierStack + 1).slice(-shownLines);
}
