/** A text in a deployment: known, dependent on something outside the files, or unknown. */
import type { Span } from "../base/text/source.ts";

export type Value = Known | Symbolic | Unknown;

interface Common {
  /** The value as messages show it. Two known or symbolic values with the same text are the same. */
  readonly text: string;
  /** Missing for a default of Milvus or of the installer. */
  readonly at?: Span | undefined;
}

export interface Known extends Common {
  readonly kind: "known";
}

/** The text looks like `${DIR:-.}/etcd`, `<secret s3/accesskey>` or `data-<release>-etcd`. */
export interface Symbolic extends Common {
  readonly kind: "symbolic";
  readonly parts: readonly Part[];
  /** What the value comes to with `.env` and the defaults, if they decide all parts. It may be a password. */
  readonly resolved?: string | undefined;
}

export interface Unknown extends Common {
  readonly kind: "unknown";
  /** What could not be read, as a clause: `the env_file milvus.env is missing`. */
  readonly why: string;
  readonly cause?: Cause | undefined;
}

/** What was not read. Decisions rest on this, never on the wording of `why`. A value that is merely open has none. */
export interface Cause {
  /** `missing`: a file or object is not there. `file`: a file is there, but unreadable. `field`: it is not followed. */
  readonly kind: "missing" | "file" | "script" | "field";
  /** The path of the file, the title of the object, the workload with the script, or the key of the field. */
  readonly subject: string;
  /** The value of the field. */
  readonly written?: unknown;
}

export type Part =
  | string
  /** `operator` is `:-`, `-`, `:+` or `+`, followed by `argument`. `${NAME:?}` is `${NAME}`. */
  | {
      readonly kind: "variable";
      readonly name: string;
      readonly operator?: string;
      readonly argument?: Value;
    }
  | { readonly kind: "secret"; readonly name: string; readonly key: string }
  /** The `project`, `release` or `namespace` if neither files nor flags name it, or a field of the pod. */
  | { readonly kind: "place"; readonly name: string };

export function known(text: string, at?: Span): Known {
  return { kind: "known", text, at };
}

export function unknown(why: string, at?: Span, cause?: Cause): Unknown {
  return { kind: "unknown", text: "unknown", why, at, cause };
}

export function symbolic(part: Exclude<Part, string>, at?: Span, resolved?: string): Symbolic {
  return { kind: "symbolic", text: textOfPart(part), parts: [part], resolved, at };
}

function textOfPart(part: Part): string {
  if (typeof part === "string") return part;
  if (part.kind === "variable")
    return `\${${part.name}${part.operator ?? ""}${part.argument?.text ?? ""}}`;
  return part.kind === "secret" ? `<secret ${part.name}/${part.key}>` : `<${part.name}>`;
}

/** The text that the value has today, as far as the files tell. */
export function resolvedOf(value: Value | undefined): string | undefined {
  if (value?.kind === "symbolic") return value.resolved;
  return value?.kind === "known" ? value.text : undefined;
}

export function variableNamesOf(value: Value | undefined): readonly string[] {
  const parts = value?.kind === "symbolic" ? value.parts : [];
  return parts.flatMap((part) =>
    typeof part === "object" && part.kind === "variable" ? part.name : [],
  );
}

/** An unknown value is the same as nothing, not even itself. */
export function isSameValue(one: Value | undefined, other: Value | undefined): boolean {
  return one?.kind !== "unknown" && one?.kind === other?.kind && one?.text === other?.text;
}

export function joined(pieces: readonly (Value | string)[], at?: Span): Value {
  const values = pieces.map((one) => (typeof one === "string" ? known(one) : one));
  const unread = values.find(({ kind }) => kind === "unknown");
  if (unread !== undefined) return unread;
  const text = values.map((one) => one.text).join("");
  const place = at ?? values.find((one) => one.at !== undefined)?.at;
  if (values.every(({ kind }) => kind === "known")) return known(text, place);
  const parts: Part[] = [];
  for (const part of values.flatMap((one) => (one.kind === "symbolic" ? one.parts : one.text))) {
    if (typeof part === "string" && typeof parts.at(-1) === "string")
      parts.push(parts.pop() + part);
    else if (part !== "") parts.push(part);
  }
  const texts = values.map(resolvedOf);
  const resolved = texts.includes(undefined) ? undefined : texts.join("");
  return { kind: "symbolic", text, parts, resolved, at: place };
}

/** Like `resolvedOf`, but with the symbolic text where that has no answer. */
export function currentText(value: Value | undefined): string {
  return resolvedOf(value) ?? value?.text ?? "";
}

/** Whether two values come to the same text, with `.env` and the defaults of their variables. */
export function isSameResolved(one: Value | undefined, other: Value | undefined): boolean {
  return isSameNormalized((text) => text, one, other);
}

/** Like `isSameResolved`, for texts that have several spellings. */
export function isSameNormalized(
  normalized: (text: string) => string,
  one: Value | undefined,
  other: Value | undefined,
): boolean {
  if (one === undefined || other === undefined) return one === other;
  const [old, now] = [resolvedOf(one), resolvedOf(other)];
  if (old !== undefined && now !== undefined) return normalized(old) === normalized(now);
  return one.kind === other.kind && normalized(one.text) === normalized(other.text);
}

/** Converts an amount such as `2g` to a plain number. `parse` returns NaN for a text that is none. */
export function amountOf(
  value: Value | undefined,
  parse: (text: string) => number,
): Value | undefined {
  if (value === undefined) return undefined;
  const amount = parse(currentText(value));
  if (!Number.isFinite(amount))
    return unknown(`${value.text} isn't a quantity that milvusc can read`, value.at);
  return amount > 0 ? known(String(amount), value.at) : undefined;
}
