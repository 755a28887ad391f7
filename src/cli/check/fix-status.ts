/** Tells for each fix whether `check --fix` applies it. Safe fixes are tried in memory, so that the answer is true. */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import { type FixStatus, optionsFor, skippedStatus } from "../../base/diagnostics/render/fixes.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { type CheckOptions, fix as fixSources } from "../../index.ts";
import type { Resolved } from "../../ir/origins.ts";
import type { Call } from "../command.ts";

/** A trial compiles the files several times. With more characters than this, `check` promises nothing. */
const trialLimit = 100_000;

/** Tells without `--fix` too that a client uses a port which a fix would close. That reads other files. */
export async function withObstacles(
  call: Call,
  diagnostics: readonly Diagnostic[],
  resolved: readonly Resolved[],
): Promise<readonly Diagnostic[]> {
  if (!diagnostics.some(({ code }) => code.startsWith("exposed-"))) return diagnostics;

  const { createProgramGuard } = await import("../../review/fix/program-guards.ts");
  return await createProgramGuard(call.host, call.value("root"))({ diagnostics, resolved });
}

/** `writable` are the files that `--fix` may change: neither imported files nor standard input. */
export async function fixStatusOf(
  call: Call,
  diagnostics: readonly Diagnostic[],
  writable: readonly SourceFile[],
  options: CheckOptions,
): Promise<FixStatus> {
  const files = new Set(writable);
  const remaining = await trySafeFixes(diagnostics, writable, options);
  const hasFixed = call.has("fix");

  return (fix, diagnostic) => {
    if (fix.obstacle) return skippedStatus(fix.obstacle);
    const flags = optionsFor(fix);
    if (flags === undefined)
      return hasFixed
        ? skippedStatus("it may not match what you intended, or what is running")
        : undefined;
    if (!fix.edits.every(({ span }) => files.has(span.source)))
      return "--fix only changes the files that you pass on the command line";

    const hasFailed = fix.safe
      ? remaining?.has(keyOf(diagnostic))
      : hasFixed && call.has("unsafe-fixes");
    if (hasFailed) return skippedStatus("it would lead to another error");
    return fix.safe && remaining ? `${flags} can do this` : `try ${flags}`;
  };
}

/**
 * Returns the keys of the findings that the safe fixes leave, or undefined without a trial. The unsafe ones are not
 * tried, because the patch for production compiles a program a dozen times.
 */
async function trySafeFixes(
  diagnostics: readonly Diagnostic[],
  writable: readonly SourceFile[],
  options: CheckOptions,
): Promise<ReadonlySet<string> | undefined> {
  const fixes = diagnostics.flatMap((finding) => finding.fixes).filter(({ safe }) => safe);
  const edited = new Set(fixes.flatMap(({ edits }) => edits.map(({ span }) => span.source)));
  const files = writable.filter((source) => edited.has(source));
  const size = files.reduce((sum, { text }) => sum + text.length, 0);
  if (files.length === 0 || size > trialLimit) return undefined;

  const trial = await fixSources(files, options);
  return new Set(trial.diagnostics.map(keyOf));
}

/** Has no position, because other fixes move the text. */
function keyOf({ primary, code, message }: Diagnostic): string {
  return `${primary.source.name}\n${code}\n${message}`;
}
