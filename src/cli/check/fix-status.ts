/** Tells for each fix whether `check --fix` applies it. The fixes are tried in memory, so that the answer is true. */
import type { Diagnostic, Fix } from "../../base/diagnostics/diagnostic.ts";
import { type FixStatus, optionsFor, untriedStatus } from "../../base/diagnostics/render/fixes.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { type CheckOptions, fix as fixSources } from "../../index.ts";

/** A trial compiles the files several times. With more characters than this, `check` promises nothing. */
const trialLimit = 100_000;

/** `writable` are the files that `--fix` may change: neither imported files nor standard input. */
export async function fixStatusOf(
  diagnostics: readonly Diagnostic[],
  writable: readonly SourceFile[],
  options: CheckOptions,
  hasFixed: boolean,
): Promise<FixStatus> {
  const fixes = diagnostics.flatMap((one) => one.fixes).filter(optionsFor);
  const edited = new Set(fixes.flatMap(({ edits }) => edits.map(({ span }) => span.source)));
  const files = new Set(writable.filter((source) => edited.has(source)));
  const isWritable = ({ edits }: Fix) => edits.every(({ span }) => files.has(span.source));
  const size = [...files].reduce((sum, { text }) => sum + text.length, 0);
  const unsafeFixes = fixes.some(({ safe }) => !safe);
  const isTried = files.size > 0 && size <= trialLimit;
  const trial = isTried && (await fixSources([...files], { ...options, unsafeFixes }));
  const remaining = trial && new Set(trial.diagnostics.map(keyOf));
  return (fix, diagnostic) => {
    const flags = optionsFor(fix);
    if (flags === undefined)
      return hasFixed
        ? "--fix skips this, because it may not be what you mean or what runs"
        : undefined;
    if (!isWritable(fix)) return "--fix changes only the files that you name";
    if (!remaining) return untriedStatus(fix);
    return remaining.has(keyOf(diagnostic))
      ? "--fix skips this, because it runs into another error"
      : `applied by ${flags}`;
  };
}

/** Has no position, because other fixes move the text. */
function keyOf({ primary, code, message }: Diagnostic): string {
  return `${primary.source.name}\n${code}\n${message}`;
}
