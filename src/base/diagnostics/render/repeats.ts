/** Near-identical files have the same findings. People read each once. JSON and SARIF keep all of them. */
import type { SourceFile } from "../../text/source.ts";
import type { Diagnostic } from "../diagnostic.ts";

/** Maps the first of each finding to its repeats in other files. */
export function repeatsByFirst(
  sorted: readonly Diagnostic[],
): ReadonlyMap<Diagnostic, readonly Diagnostic[]> {
  // One file has no repeats, and comparing its findings is slow if there are thousands.
  if (sorted.every(({ primary }) => primary.source === sorted[0]?.primary.source))
    return new Map(sorted.map((one) => [one, []]));
  const counts = new Map<SourceFile, Map<string, number>>();
  const groups = Map.groupBy(sorted, (diagnostic) => {
    const { code, severity, harm, message, why, help, fixes, seen, primary } = diagnostic;
    // A fix is shown as an edit of its own file, and what `doctor` has seen differs.
    if (fixes.length > 0 || seen) return diagnostic;
    const text = JSON.stringify([code, severity, harm, message, why, help]);
    // The second such finding of a file repeats the second one of another file, and not the first of its own.
    const inFile = counts.get(primary.source) ?? new Map<string, number>();
    const count = (inFile.get(text) ?? 0) + 1;
    counts.set(primary.source, inFile.set(text, count));
    return `${count} ${text}`;
  });
  return new Map([...groups.values()].map(([first, ...repeats]) => [first as Diagnostic, repeats]));
}
