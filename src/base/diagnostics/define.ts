/** Helpers for defining diagnostic codes with their messages and examples, and for reporting them with fixes. */

import { type Span, textOfSpan } from "../text/source.ts";
import { withDataWarning } from "./data-warnings.ts";
import type { Diagnostic, Edit, Fix, Harm, Label, Severity } from "./diagnostic.ts";
import type { Suggestion } from "./suggest.ts";

export interface Message<K extends string = string> {
  readonly keys: readonly K[];
  readonly parts: readonly string[];
}

type Values = Readonly<Record<string, string | number>>;

/** The values for the parameters of a message. */
export type Params<M> = Readonly<Record<M extends Message<infer K> ? K : never, string | number>>;

/** Requires `params` if the message has parameters. */
export type WithParams<M> = keyof Params<M> extends never
  ? unknown
  : { readonly params: Params<M> };

/**
 * Template tag for a message with named parameters. A misspelled or missing parameter is a type error. A long message
 * can continue on an indented line: the line break and the indentation become one space.
 */
export function message<const K extends readonly string[]>(
  parts: TemplateStringsArray,
  ...keys: K
): Message<K[number]> {
  return { keys, parts: parts.map((part) => part.replace(/\n +/g, " ")) };
}

export function fillMessage(template: Message, params: Values = {}): string {
  return template.parts.reduce(
    (text, part, index) => text + truncateParam(params[template.keys[index - 1] as string]) + part,
  );
}

/** Shortens a value for a message, between two words if it has any, because names in a program can have any length. */
function truncateParam(value: string | number = ""): string {
  const text = String(value);
  if (text.length <= 300) return text;
  // A list of clauses loses whole ones.
  const clause = text.lastIndexOf("; ", 298);
  if (clause > 100) return `${text.slice(0, clause)}; …`;

  const space = text.lastIndexOf(" ", 300);
  return `${text.slice(0, space > 200 ? space + 1 : 300)}…`;
}

export interface CodeDefinition {
  readonly severity: Severity;
  /** One line that describes the defect, for the list of all codes. */
  readonly summary: string;
  readonly why?: string;
  /** Follows `why` in `milvusc explain` and the reference, but isn't printed with each finding. */
  readonly background?: string;
  readonly help?: string;
  /** The statements that `help` tells the user to write. See advice.ts. */
  readonly advises?: readonly string[] | undefined;
  /** Is added to every help of this code. See data-warnings.ts. */
  readonly dataWarning?: string;
  /** A reference that backs up the check. */
  readonly source?: string;
  readonly messages: Readonly<Record<string, Message>>;
  /** Example programs for `milvusc explain`. Tests compile both. */
  readonly examples: { readonly wrong: string; readonly right: string };
}

export type CodeTable = Readonly<Record<string, CodeDefinition>>;

/** Keeps the literal types of a table, so that TypeScript can check calls of `report`. */
export function defineCodes<const T extends CodeTable>(table: T): T {
  return table;
}

/** Where a diagnostic is reported, with labels, fixes and overrides. `asksNothing` counts only for a note. */
export interface Place
  extends Pick<
    Diagnostic,
    "seen" | "commands" | "asksNothing" | "openPort" | "deadPort" | "advises"
  > {
  readonly at: Span;
  readonly params?: Values;
  readonly label?: string;
  readonly see?: readonly Label[];
  readonly fixes?: readonly Fix[];
  /** What the finding puts at risk, also where it is only a warning. `none` overrides the harm of a rule. */
  readonly harm?: Harm | "none" | undefined;
  /** `why`, `help`, `dataWarning` and `severity` override those in the definition of the code. */
  readonly why?: string | undefined;
  readonly help?: string | undefined;
  readonly dataWarning?: string | undefined;
  readonly severity?: Severity | undefined;
}

export type Report<T extends CodeTable> = <
  C extends keyof T & string,
  V extends keyof T[C]["messages"] & string,
>(
  code: C,
  variant: V,
  place: Place & WithParams<T[C]["messages"][V]>,
) => void;

/** Creates a `report` function for a table of codes. */
export function createReport<const T extends CodeTable>(
  table: T,
  add: (diagnostic: Diagnostic) => void,
): Report<T> {
  return (code, variant, place) =>
    add(diagnosticOf(code, table[code] as CodeDefinition, variant, place));
}

export function diagnosticOf(
  code: string,
  definition: Omit<CodeDefinition, "examples">,
  variant: string,
  place: Place,
): Diagnostic {
  const dataWarning = place.dataWarning ?? definition.dataWarning;
  const severity = place.severity ?? definition.severity;
  const { advises } = place.help === undefined ? definition : place;
  return {
    code,
    severity,
    message: fillMessage(definition.messages[variant] as Message, place.params),
    variant,
    params: place.params,
    primary: place.at,
    primaryLabel: place.label,
    labels: place.see ?? [],
    why: place.why ?? definition.why,
    help: withDataWarning(place.help ?? definition.help, dataWarning),
    ...(dataWarning && { dataWarning }),
    ...(place.asksNothing && severity === "note" && { asksNothing: true }),
    ...(place.harm && place.harm !== "none" && severity !== "note" && { harm: place.harm }),
    ...(advises && { advises }),
    ...(place.openPort && { openPort: place.openPort }),
    ...(place.deadPort && { deadPort: place.deadPort }),
    ...(place.seen && { seen: place.seen, commands: place.commands ?? [] }),
    fixes: (place.fixes ?? []).map(withDistinctEdits).map(unsafeIfCommentLost),
  };
}

/** The title of a fix: any words, or the result of `using` or `adding`. */
export type FixTitle = string | Pick<Fix, "title" | "writes">;

export function using(text: string): Pick<Fix, "title" | "writes"> {
  return { title: `use \`${text}\``, writes: text };
}

export function adding(text: string): Pick<Fix, "title" | "writes"> {
  return { title: `add \`${text}\``, writes: text };
}

export function createFix(title: FixTitle, safe: boolean, edits: readonly Edit[]): Fix {
  return { ...(typeof title === "string" ? { title } : title), safe, edits };
}

/** A fix that replaces the span with the text. */
export function writeFix(span: Span, text: string, safe = true): Fix {
  return createFix(span.start === span.end ? adding(text) : using(text), safe, [{ span, text }]);
}

export function safeFix(title: FixTitle, ...edits: { span: Span; text: string }[]): Fix {
  return createFix(title, true, edits);
}

export function unsafeFix(title: FixTitle, ...edits: { span: Span; text: string }[]): Fix {
  return createFix(title, false, edits);
}

/** Marks a fix that decides where a statement or block starts or ends. See guesses.ts. */
export function tentative(fix: Fix): Fix {
  return { ...fix, isTentative: true };
}

/** Replaces a misspelled word by the most similar name, if there is one. */
export function nearestFix(span: Span, near: Suggestion | undefined): Fix[] {
  return near === undefined ? [] : [writeFix(span, near.name, near.only)];
}

/** Several components can have a value from the same words, as with `roles { image … }`. These are edited once. */
function withDistinctEdits(fix: Fix): Fix {
  if (fix.edits.length < 2) return fix;
  const keyOf = ({ span, text }: Edit) => `${span.start} ${span.end} ${span.source.name}\n${text}`;
  return { ...fix, edits: [...new Map(fix.edits.map((edit) => [keyOf(edit), edit])).values()] };
}

/** Marks a fix as unsafe if it would delete a comment, so that `--fix` does not apply it. */
function unsafeIfCommentLost(fix: Fix): Fix {
  const isLost = fix.edits.some(
    ({ span, text }) => commentCount(textOfSpan(span)) > commentCount(text),
  );
  return fix.safe && isLost ? { ...fix, safe: false } : fix;
}

/** Counts the comments in a text, ignoring strings and the `//` in URLs. */
function commentCount(text: string): number {
  if (!/\/[/*]/.test(text)) return 0;
  const bare = text.replace(/"(?:\\.|[^"\\\n])*"/g, '""');
  return bare.match(/(?<!:)\/\/|\/\*/g)?.length ?? 0;
}
