/** Applies safe fixes, unless they cause new errors. */
import { countBelow } from "../text/lines.ts";
import type { SourceFile } from "../text/source.ts";
import { type Diagnostic, type Edit, type Fix, isError } from "./diagnostic.ts";

export interface FixPlan {
  /** Compiles the sources and returns their diagnostics. The sources are always passed in their original order. */
  readonly check: (sources: readonly SourceFile[]) => readonly Diagnostic[];
  /**
   * Returns the compiler phase of a diagnostic (default: 0). Fixing an error can uncover errors of later phases, and
   * those are not blamed on the fix.
   */
  readonly phase?: (diagnostic: Diagnostic) => number;
  /** Also applies the fixes that have a `warning`. */
  readonly unsafe?: boolean | undefined;
}

export interface Fixed {
  /** The fixed sources, in input order. An unchanged source is returned as the same object. */
  readonly sources: readonly SourceFile[];
  readonly diagnostics: readonly Diagnostic[];
  /** The number of applied fixes. */
  readonly count: number;
  /** What the applied fixes do to clusters that run. */
  readonly warnings: readonly string[];
}

/** The maximum number of rounds of fixing. Several may be needed, because a fix can reveal further problems. */
const roundLimit = 10;
/** Limits how often the whole program is compiled. */
const checkLimit = 30;
/** Each step of the unsafe fixes takes at least one round. */
const unsafeFactor = 4;

export function applyFixes(sources: readonly SourceFile[], plan: FixPlan): Fixed {
  const attempts = fixAttempts(sources, plan);
  let attempt = attempts.next();
  while (!attempt.done) attempt = attempts.next(plan.check(attempt.value));
  return attempt.value;
}

/** Yields each version of the sources, and expects its diagnostics back. So a caller can compile asynchronously. */
export function* fixAttempts(
  sources: readonly SourceFile[],
  plan: Omit<FixPlan, "check">,
): Generator<readonly SourceFile[], Fixed, readonly Diagnostic[]> {
  const phase = plan.phase ?? (() => 0);
  let current = sources;
  let diagnostics = yield current;
  let count = 0;
  let round = 0;
  const warnings: string[] = [];
  // The fixes that are still to be tried on `current`, by step.
  const listSteps = () =>
    inSteps(diagnostics)
      .map((step) => compatible(step, current, phase, plan.unsafe))
      .filter((step) => step.length > 0);
  let [fixes = [], ...later] = listSteps();
  const factor = plan.unsafe ? unsafeFactor : 1;
  const [mostRounds, mostChecks] = [roundLimit * factor, checkLimit * factor];
  for (let checks = 1; fixes.length > 0 && round < mostRounds && checks < mostChecks; checks += 1) {
    const changed = changeSources(
      current,
      fixes.flatMap(({ edits }) => edits),
    );
    const found = yield changed;
    const errors = newErrors(diagnostics, found, phase);
    if (errors.length > 0) {
      const causes = causesOf(errors, fixes);
      fixes = fixes.filter((fix) => !causes.has(fix));
      if (fixes.length === 0) [fixes = [], ...later] = later;
      continue;
    }
    [current, diagnostics] = [changed, found];
    count += fixes.length;
    warnings.push(...fixes.flatMap(({ warning }) => warning ?? []));
    round += 1;
    [fixes = [], ...later] = listSteps();
  }
  return { sources: current, diagnostics, count, warnings: [...new Set(warnings)] };
}

/** Returns the diagnostics for each step. Those of other steps have no fixes there. */
function inSteps(diagnostics: readonly Diagnostic[]): readonly (readonly Diagnostic[])[] {
  const stepOf = ({ fixes }: Diagnostic): number => fixes[0]?.step ?? 0;
  const steps = [...new Set(diagnostics.map(stepOf))].sort((a, b) => a - b);
  return steps.map((step) =>
    diagnostics.map((finding) => (stepOf(finding) === step ? finding : { ...finding, fixes: [] })),
  );
}

/** Selects safe fixes within the given files. If two fixes conflict, the earlier one is selected. */
function compatible(
  diagnostics: readonly Diagnostic[],
  sources: readonly SourceFile[],
  phase: (diagnostic: Diagnostic) => number,
  unsafe = false,
): Fix[] {
  const own = new Set(sources);
  // The parser skips or guesses the text of such a syntax error. A fix of a later phase would make that final.
  const skipped = new Map(sources.map((source) => [source, new Set<number>()]));
  for (const one of diagnostics)
    if (isError(one) && phase(one) === 0 && !one.fixes.some(({ safe }) => safe))
      skipped.get(one.primary.source)?.add(one.primary.start);
  // The offsets that edits touch. Adjacent edits conflict too: the order of two insertions would be undefined, and
  // deleting adjacent lines could delete too much.
  const taken = new Map(sources.map((source) => [source, new Set<number>()]));
  const fixes: Fix[] = [];
  for (const diagnostic of diagnostics) {
    const fix = diagnostic.fixes.find(
      ({ safe, warning, edits }) => (safe || (unsafe && warning !== undefined)) && edits.length > 0,
    );
    if (fix === undefined || !fix.edits.every(({ span }) => own.has(span.source))) continue;
    const isLater = phase(diagnostic) > 0;
    const clash = fix.edits.some(({ span: { source, start, end } }) => {
      for (let offset = start; offset <= end; offset += 1)
        if (taken.get(source)?.has(offset) || (isLater && skipped.get(source)?.has(offset)))
          return true;
      return false;
    });
    if (clash) continue;
    fixes.push(fix);
    for (const { span } of fix.edits)
      for (let offset = span.start; offset <= span.end; offset += 1)
        taken.get(span.source)?.add(offset);
  }
  return fixes;
}

/** Guesses which fixes caused the errors: each error is blamed on the nearest fix before it in the text. */
function causesOf(errors: readonly Diagnostic[], fixes: readonly Fix[]): ReadonlySet<Fix> {
  const edits = fixes
    .flatMap((fix) => fix.edits.map(({ span, text }) => ({ span, text, fix })))
    .sort((a, b) => a.span.start - b.span.start);
  const placesByFile = new Map<string, { starts: number[]; fixes: Fix[] }>();
  const shifts = new Map<string, number>();
  for (const { span, text, fix } of edits) {
    const { name } = span.source;
    const shift = shifts.get(name) ?? 0;
    const places = placesByFile.get(name) ?? { starts: [], fixes: [] };
    placesByFile.set(name, places);
    places.starts.push(span.start + shift);
    places.fixes.push(fix);
    shifts.set(name, shift + text.length - (span.end - span.start));
  }
  return new Set(
    errors.map(({ primary }) => {
      const places = placesByFile.get(primary.source.name) ?? { starts: [], fixes };
      const count = countBelow(places.starts, primary.end + 1);
      return places.fixes[Math.max(0, count - 1)] as Fix;
    }),
  );
}

/** Applies each edit to its source file. A source without edits is returned as the same object. */
export function changeSources(
  sources: readonly SourceFile[],
  edits: readonly Edit[],
): readonly SourceFile[] {
  return sources.map((source) => {
    const own = edits.filter(({ span }) => span.source === source);
    return own.length === 0 ? source : { name: source.name, text: applyEdits(source.text, own) };
  });
}

/**
 * The errors that the fixes caused. Phases after the one that failed before are ignored: a fix may merely have revealed
 * their errors.
 */
function newErrors(
  before: readonly Diagnostic[],
  after: readonly Diagnostic[],
  phase: (diagnostic: Diagnostic) => number,
): readonly Diagnostic[] {
  const errorsBefore = before.filter(isError);
  const reached = errorsBefore.reduce((least, error) => Math.min(least, phase(error)), Infinity);
  const known = new Map<string, number>();
  for (const error of errorsBefore) known.set(keyOf(error), (known.get(keyOf(error)) ?? 0) + 1);
  return after.filter((diagnostic) => {
    if (diagnostic.severity !== "error" || phase(diagnostic) > reached) return false;
    const left = known.get(keyOf(diagnostic)) ?? 0;
    known.set(keyOf(diagnostic), left - 1);
    return left <= 0;
  });
}

function keyOf({ primary, code, message }: Diagnostic): string {
  return `${primary.source.name}\n${code}\n${message}`;
}

/** Applies non-overlapping edits. If `text` is a slice of the source file, `offset` is where the slice starts. */
export function applyEdits(text: string, edits: readonly Edit[], offset = 0): string {
  let result = "";
  let end = 0;
  for (const edit of [...edits].sort(byPlace)) {
    result += text.slice(end, edit.span.start - offset) + edit.text;
    end = edit.span.end - offset;
  }
  return result + text.slice(end);
}

function byPlace(a: Edit, b: Edit): number {
  return a.span.start - b.span.start || a.span.end - b.span.end;
}
