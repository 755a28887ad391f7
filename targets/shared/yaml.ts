/**
 * Prints YAML that all common 1.1 and 1.2 parsers read the same way. Docker Compose, Python and Go disagree about which
 * strings need quotes, so a string is quoted if any of them needs it.
 */
import { Noted, type Notes, type Yaml } from "../../src/compiler/artifact.ts";

type List = readonly Yaml[];
type Entries = ReadonlyMap<string, Yaml> | { readonly [key: string]: Yaml };
type Primitive = string | number | boolean | null | undefined;
type Bare = Exclude<Yaml, Noted>;

const step = "  ";
const noNotes: Notes = {};

export function printYaml(documents: readonly Yaml[]): string {
  return documents.map((value) => `${printValue(value, "").trimStart()}\n`).join("---\n");
}

/** Prints the part after `name:`, including the space or line break before it. */
function printValue(value: Yaml, indent: string): string {
  return value instanceof Noted ? printNoted(value, indent) : printBare(value, noNotes, indent, "");
}

function printNoted(noted: Noted, indent: string): string {
  const [inner, notes] = unwrap(noted);
  const after = notes.after === undefined ? "" : ` ${comment(notes.after.replace(/\s+/g, " "))}`;
  if (notes.alias !== undefined) return ` *${notes.alias}${after}`;
  const printed = printBare(inner, notes, indent, after);
  return notes.anchor === undefined ? printed : ` &${notes.anchor}${printed}`;
}

function printBare(value: Bare, notes: Notes, indent: string, after: string): string {
  if (isPrimitive(value)) return printPrimitive(value, notes, indent, after);
  const block = notes.flow ? "" : printMerge(notes, indent) + printBlock(value, indent);
  // Put the trailing comment on the key's line. Below a block, it would seem to belong to the next key.
  return block === "" ? ` ${printFlow(value)}${after}` : after + block;
}

function printMerge({ merge, mergeSource }: Notes, indent: string): string {
  if (merge === undefined) return "";
  if (mergeSource === undefined) return `\n${indent}<<: *${merge}`;
  return `\n${indent}<<: &${merge}${printValue(mergeSource, indent + step)}`;
}

function printBlock(collection: List | Entries, indent: string): string {
  return isList(collection) ? printItems(collection, indent) : printEntries(collection, indent);
}

function printItems(items: List, indent: string): string {
  let text = "";
  for (const value of items) {
    const printed = printValue(value, indent + step);
    // Start a nested block on the same line as the dash: `- name: x`.
    const behind = printed.startsWith("\n") ? ` ${printed.trimStart()}` : printed;
    text += `${printAbove(value, indent, text === "")}\n${indent}-${behind}`;
  }
  return text;
}

function printEntries(entries: Entries, indent: string): string {
  let text = "";
  for (const name of namesOf(entries)) {
    const value = valueAt(entries, name);
    if (value === undefined || (value instanceof Noted && value.notes.merged)) continue;
    const key = printKey(name);
    // YAML limits ordinary keys to 1,024 characters, so long keys use the explicit `? key` form.
    const start = key.length > 1000 ? `? ${key}\n${indent}` : key;
    text += `${printAbove(value, indent, text === "")}\n${indent}${start}:`;
    text += printValue(value, indent + step);
  }
  return text;
}

/** Prints the blank line (`gap`) and comment (`before`) above an entry. The first entry never gets a blank line. */
function printAbove(value: Yaml, indent: string, isFirst: boolean): string {
  if (!(value instanceof Noted)) return "";
  const { gap, before } = value.notes;
  const comments = before?.split("\n").map((line) => `\n${indent}${comment(line)}`) ?? [];
  return (gap && !isFirst ? "\n" : "") + comments.join("");
}

/** Prints `[a, b]` or `{a: b}`. Comments on the items are dropped. */
function printFlow(collection: List | Entries): string {
  if (isList(collection)) return `[${collection.map(printInFlow).join(", ")}]`;
  const entries = namesOf(collection).flatMap((name) => {
    const value = valueAt(collection, name);
    return value === undefined ? [] : [`${printKey(name)}: ${printInFlow(value)}`];
  });
  return `{${entries.join(", ")}}`;
}

function printInFlow(value: Yaml): string {
  const [inner, notes] = unwrap(value);
  if (notes.alias !== undefined) return `*${notes.alias}`;
  if (!isPrimitive(inner)) return printFlow(inner);
  return printOnLine(inner, notes);
}

function printKey(name: string): string {
  return printOnLine(name, noNotes);
}

/** Prints a scalar so that it is safe as a key or inside `[…]` and `{…}`. */
function printOnLine(value: Primitive, { quote }: Notes): string {
  if (typeof value !== "string") return printAtom(value);
  return !quote && isPlain(value) && !/[:,[\]{}]/.test(value) ? value : printQuoted(value);
}

function printPrimitive(
  value: Primitive,
  { quote, block }: Notes,
  indent: string,
  after: string,
): string {
  if (typeof value !== "string") return ` ${printAtom(value)}${after}`;
  if (!quote && isLines(block ? value.replace(/ +$/gm, "").replace(/\n+$/, "\n") : value))
    return printLines(value, indent, after);
  return ` ${!quote && isPlain(value) ? value : printQuoted(value)}${after}`;
}

function printAtom(value: Exclude<Primitive, string>): string {
  if (typeof value !== "number") return String(value ?? null);
  if (!Number.isFinite(value)) return Number.isNaN(value) ? ".nan" : value < 0 ? "-.inf" : ".inf";
  // YAML 1.1 requires a decimal point before an exponent.
  return String(value).replace(/^(-?\d+)e/, "$1.0e");
}

/** Names, paths, flags and sentences that are safe without quotes. */
const plainText = /^(?:[A-Za-z/$_]|--?[A-Za-z]|\.\/)(?:[ -~]*[!-9;-~])?$/;
/** Strings that start with a digit but are safe without quotes, such as `8Gi`, `1m30s` and `10.0.0.1`. */
const plainQuantity = /^\d+(?:[KMG]i|[gms]|m\d+s|\.\d+\.\d+[\w./-]*)$/;
/** Words that YAML 1.1 reads as booleans or null. Also `e1`, which some parsers read as a number. */
const reservedWord = /^(?:y|n|yes|no|on|off|true|false|null|e[-+]?\d+)$/i;

/** Whether the string is safe without quotes in block style. */
function isPlain(text: string): boolean {
  if (plainQuantity.test(text)) return true;
  return plainText.test(text) && !/: | #/.test(text) && !reservedWord.test(text);
}

/** Characters that some parsers reject, or read as a line break or byte order mark. */
const needsEscape = /[\u007f-\u00a0\u2028\u2029\ufeff\ufffe\uffff]/g;
const loneSurrogate = /\p{Surrogate}/gu;

/** Quotes a string. JSON strings are valid YAML once the `needsEscape` characters are escaped too. */
function printQuoted(text: string): string {
  const whole = text.replace(loneSurrogate, "\ufffd");
  // Prefer single quotes for strings with `"` or `\`, which then need no escapes.
  if (/^[ -&(-~]*$/.test(whole) && /["\\]/.test(whole)) return `'${whole}'`;
  return JSON.stringify(whole).replace(needsEscape, escapeCharacter);
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Whether the text can be a block scalar: no empty first or last line, and no line that ends with white space. */
function isLines(text: string): boolean {
  if (!text.includes("\n")) return false;
  // ASCII is tested first, because compiling the Unicode classes takes half a millisecond.
  if (/[^\n -~]/.test(text) && /[^\n -~\p{L}\p{N}\p{P}\p{S}]/u.test(text)) return false;
  return !/^[ \n]| \n|\n\n$| $/.test(text);
}

function printLines(text: string, indent: string, after: string): string {
  const whole = text.endsWith("\n\n") ? "|+" : "|";
  const [style, lines] = text.endsWith("\n") ? [whole, text.slice(0, -1)] : ["|-", text];
  return ` ${style}${after}\n${lines.replace(/^(?=.)/gm, indent)}`;
}

export function unwrap(value: Yaml): readonly [Bare, Notes] {
  return value instanceof Noted ? innermost(value) : [value, noNotes];
}

/** Unwraps a value; notes of outer wrappers override inner ones. */
function innermost({ value, notes }: Noted): readonly [Bare, Notes] {
  const [inner, own] = unwrap(value);
  return [inner, own === noNotes ? notes : { ...own, ...notes }];
}

function isPrimitive(value: Bare): value is Primitive {
  return typeof value !== "object" || value === null;
}

function isList(value: List | Entries): value is List {
  return Array.isArray(value);
}

function namesOf(entries: Entries): readonly string[] {
  return entries instanceof Map ? [...entries.keys()] : Object.keys(entries);
}

function valueAt(entries: Entries, name: string): Yaml {
  return entries instanceof Map ? entries.get(name) : (entries as { [key: string]: Yaml })[name];
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: these characters must not be written
const unprintable = /[\u0000-\u001f\u007f-\u00a0\u2028\u2029\ufeff\ufffe\uffff]/g;

function comment(text: string): string {
  return `#${commentLine(text)}`;
}

/** Returns the text to print after `#`. Replaces characters that a parser could read as a line break. */
export function commentLine(text: string): string {
  return ` ${text.replace(unprintable, " ").replace(loneSurrogate, "\ufffd")}`.trimEnd();
}
