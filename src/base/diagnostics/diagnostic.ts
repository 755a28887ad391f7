/** Diagnostics as data, and functions that collect and sort them. render/ prints them. */
import { compareText } from "../text/lists.ts";
import { type Span, spanInFile } from "../text/source.ts";

export type Severity = "error" | "warning" | "note";

/** What makes a finding worse than others of its severity: data is lost, or the deployment does not come up. */
export type Harm = "data" | "start";

/** A secondary source location with a note, such as "imported here". */
export interface Label {
  readonly span: Span;
  readonly message: string;
}

export interface Edit {
  readonly span: Span;
  readonly text: string;
}

/** A change that fixes the problem. It is `safe` if the mistake has one possible meaning: `--fix` applies it. */
export interface Fix {
  readonly title: string;
  /** Set if the title only says to write this text. A report leaves out such a title where the text is shown anyway. */
  readonly writes?: string | undefined;
  readonly safe: boolean;
  /** The fix assumes where a statement or block starts or ends. It stays safe only if that gives a valid line. */
  readonly isTentative?: boolean;
  /** What the fix does to a cluster that runs. `--unsafe-fixes` applies such a fix, and prints this. */
  readonly warning?: string;
  /** Why `--unsafe-fixes` does not apply this fix here, as the rest of a sentence. */
  readonly obstacle?: string | undefined;
  /** Of a fix that is part of a patch. It waits for those of earlier steps, whose result it depends on. */
  readonly step?: number;
  readonly edits: readonly Edit[];
}

/** A port that is published on a host. */
export interface HostBinding {
  /** Missing for all addresses. */
  readonly address: string | undefined;
  readonly port: string;
}

export interface Diagnostic {
  /** The name of the defect, in kebab-case. */
  readonly code: string;
  readonly severity: Severity;
  /** Lower case, one line, no full stop. */
  readonly message: string;
  /** Which message of the code this is. */
  readonly variant?: string | undefined;
  /** The values that were filled into `message`. Code that needs one reads it here, and never searches the text. */
  readonly params?: Readonly<Record<string, string | number>> | undefined;
  readonly primary: Span;
  /** Text shown next to the underlined `primary` span. */
  readonly primaryLabel?: string | undefined;
  readonly labels: readonly Label[];
  /** Full sentences: `why` is what would happen at run time, `help` is what to do. */
  readonly why?: string | undefined;
  readonly help?: string | undefined;
  /** The end of `help`, if to follow it can put the data of a running cluster at risk. */
  readonly dataWarning?: string | undefined;
  /** Only while reporting: what the fixer knows against the edit that `help` advises. See cautions.ts. */
  readonly caution?: string | undefined;
  /** Of a note that only informs. People see it only with `check --verbose`. */
  readonly asksNothing?: boolean | undefined;
  /** Of advice that the files can do without. The short report of `check` only counts it. */
  readonly isMinor?: boolean | undefined;
  /** Of `doctor`: the evidence line by line, and the commands that `help` refers to. */
  readonly seen?: readonly string[] | undefined;
  readonly commands?: readonly string[] | undefined;
  readonly fixes: readonly Fix[];
  /** The affected component, for `allow … for COMPONENT`. */
  readonly component?: string | undefined;
  /** Set where a warning can be as bad as an error, mostly in YAML files. Such findings come first. */
  readonly harm?: Harm | undefined;
  /** The finding is about a missing user or group of a pod, which OpenShift would assign. */
  readonly isSolvedByOpenShift?: boolean | undefined;
  /** The container's port that the finding calls open. One entry of `ports` can publish a range of them. */
  readonly openPort?: number | undefined;
  /** The container's port that is published although nothing listens on it. */
  readonly deadPort?: number | undefined;
  /** Where an open port is published. With a further or wider binding, `--against` calls the finding new. */
  readonly bindings?: readonly HostBinding[] | undefined;
  /** Hashes of the values that the finding is about. With another one, `--against` calls the finding new. */
  readonly subjects?: readonly string[] | undefined;
  /** Only while checking: the name of the cluster that has the finding, which may be about a line of its parent. */
  readonly cluster?: Span | undefined;
  /** Only while checking: the statements that `help` tells the user to write. See advice.ts. */
  readonly advises?: readonly string[] | undefined;
  /** Of a target's limit: the message says which target that is. */
  readonly namesTarget?: boolean | undefined;
  /** Only while binding: the words that the user has to write anew, and whether `help` has all that replaces them. */
  readonly covers?: { readonly span: Span; readonly isAnswered: boolean } | undefined;
}

/** A value, and the diagnostics found while creating it. The value is `undefined` if processing cannot continue. */
export interface Result<T> {
  readonly value: T;
  readonly diagnostics: readonly Diagnostic[];
}

export interface Collector {
  readonly diagnostics: readonly Diagnostic[];
  add(diagnostic: Diagnostic): void;
  /** Returns the value of a result, and adds its diagnostics. */
  take<T>(result: Result<T>): T;
}

export function createCollector(): Collector {
  const diagnostics: Diagnostic[] = [];
  return {
    diagnostics,
    add: (diagnostic) => {
      diagnostics.push(diagnostic);
    },
    take: (result) => {
      for (const diagnostic of result.diagnostics) diagnostics.push(diagnostic);
      return result.value;
    },
  };
}

export function hasErrors(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.some(isError);
}

export function isError({ severity }: Diagnostic): boolean {
  return severity === "error";
}

export function asksSomething({ asksNothing }: Diagnostic): boolean {
  return !asksNothing;
}

export const severityRank: Record<Severity, number> = { error: 0, warning: 1, note: 2 };

/** Converts spans to offsets in the whole file. Needed because editors compile a file in separate parts. */
export function inFiles(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  if (diagnostics.every(({ primary }) => primary.source.within === undefined)) return diagnostics;
  const moved = <T extends { readonly span: Span }>(one: T): T => ({
    ...one,
    span: spanInFile(one.span),
  });
  return diagnostics.map((one) => ({
    ...one,
    primary: spanInFile(one.primary),
    labels: one.labels.map(moved),
    fixes: one.fixes.map((fix) => ({ ...fix, edits: fix.edits.map(moved) })),
  }));
}

export const harmRank = ({ harm }: Diagnostic): number => (harm === "data" ? 0 : harm ? 1 : 2);

/**
 * Sorts by harm, file, position, severity, code and variant, so that the output depends neither on the order of the
 * rules nor on their wording.
 */
export function sortDiagnostics(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const fileOrder = new Map<unknown, number>();
  for (const { primary } of diagnostics)
    if (!fileOrder.has(primary.source)) fileOrder.set(primary.source, fileOrder.size);
  const compareFiles = (a: Span["source"], b: Span["source"]) =>
    a === b ? 0 : (fileOrder.get(a) as number) - (fileOrder.get(b) as number);
  return [...diagnostics].sort(
    (a, b) =>
      harmRank(a) - harmRank(b) ||
      compareFiles(a.primary.source, b.primary.source) ||
      a.primary.start - b.primary.start ||
      a.primary.end - b.primary.end ||
      severityRank[a.severity] - severityRank[b.severity] ||
      compareText(a.code, b.code) ||
      compareText(a.variant ?? "", b.variant ?? "") ||
      compareText(a.message, b.message),
  );
}

/**
 * Removes duplicates from a sorted list, keeping the most severe. Duplicates occur when several clusters inherit the
 * same mistake from a parent.
 */
export function withoutRepeats(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const seen = new Set<string>();
  return diagnostics.filter((one, index) => {
    const isFirst = !isSamePlace(one, diagnostics[index - 1]);
    if (isFirst && !isSamePlace(one, diagnostics[index + 1])) return true;
    if (isFirst) seen.clear();
    return seen.size < seen.add(`${one.code} ${one.message}`).size;
  });
}

function isSamePlace({ primary }: Diagnostic, other: Diagnostic | undefined): boolean {
  return (
    primary.source === other?.primary.source &&
    primary.start === other.primary.start &&
    primary.end === other.primary.end
  );
}

export class InvariantError extends Error {
  override readonly name = "InvariantError";
}

/** Throws for a bug in milvusc, never for a mistake in a program. The command line then exits with code 70. */
export function invariant(condition: unknown, text: string): asserts condition {
  if (!condition) throw new InvariantError(`this is a bug in milvusc: ${text}`);
}
