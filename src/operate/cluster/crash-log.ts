/** Picks the lines of a log that explain a crash. */

/** Go prints the stacks of all its threads after a panic, which is often about this many lines. */
const firstLines = 3000;

const shownLines = 8;

/** Milvus' C++ core may have left a line unfinished, and Go's message then continues it. Log entries begin with `[`. */
const goPanic = /^(?![[{\t]).*?(?=(?:panic|fatal error): )/;
const otherEnd = /\[(?:FATAL|PANIC)\]|^flag provided but/;
const stackLine = /^\t.*\.(?:go|s):\d+/;

/** Returns whether this is the line in which a program says why it ends. */
function explainsCrash(line: string): boolean {
  return goPanic.test(line) || otherEnd.test(line);
}

/** Returns the lines that explain a crash. It reads further back for as long as the log begins inside a stack trace. */
export async function readCrashLines(
  readTail: (count: number) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  for (let count = firstLines, known = 0; ; count *= 10) {
    const lines = (await readTail(count)).filter((line) => line.trim() !== "");
    const isInsideStack = lines.slice(0, shownLines).some((line) => stackLine.test(line));
    const isComplete = !isInsideStack || lines.some(explainsCrash);
    if (isComplete || lines.length === known) return pickCrashLines(lines);
    known = lines.length;
  }
}

/** Returns the line with the reason, if a log ends with a refusal by the data check. The remedies follow it. */
export function findDataCheckRefusal(lines: readonly string[]): string | undefined {
  const last = lines.findLast(
    (line) =>
      !line.startsWith("data check: ") || /^data check: (?:Milvus is|passed|not)/.test(line),
  );
  return last?.startsWith("data check: Milvus is") ? last : undefined;
}

/** Returns the last lines of a log, or those up to its last panic. A restarted container has printed more since. */
export function pickCrashLines(lines: readonly string[]): readonly string[] {
  const refusal = findDataCheckRefusal(lines);
  if (refusal !== undefined) return [refusal];

  const panic = lines.findLastIndex(explainsCrash);
  if (panic === -1) return lines.slice(-shownLines);

  // The stacks of the crash before this one end with a file of Go.
  const upToPanic = [...lines.slice(0, panic), (lines[panic] as string).replace(goPanic, "")];
  const earlierStack = upToPanic.findLastIndex((line) => stackLine.test(line));
  return upToPanic.slice(earlierStack + 1).slice(-shownLines);
}
