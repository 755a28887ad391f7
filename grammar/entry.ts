/**
 * Types of the vocabulary. An entry describes one statement or setting: its arguments, whether it can be repeated, and
 * how child clusters inherit it.
 */
import type { ArgumentType } from "./arguments.ts";

export interface Argument {
  readonly name: string;
  readonly type: ArgumentType;
  /** Takes one or more values, up to the next fixed word, like MEMBERS in `MEMBERS… except`. */
  readonly many?: true;
}

/** One way to write the arguments of a statement, in order. A string is a fixed word, such as `off`. */
export type Form = readonly (Argument | string)[];

export interface Entry {
  /** One line for the reference, completion and help texts. */
  readonly summary: string;
  /** Allowed arguments; the first form that matches is used. */
  readonly forms: readonly Form[];
  /** The default, for the documentation. If it is in backticks, tests compare it with the compiler's real default. */
  readonly default?: string;
  /** An example, which tests compile. */
  readonly example?: string;
  /** Paragraphs about special cases, which only `milvusc explain` and the reference show. */
  readonly details?: readonly string[];
  /** Set if a value that is written here, or the default of its variable, is a secret. No report prints it. */
  readonly holds?: "password" | "login" | "webhook";
  /** Steps for changing a password, key or certificate in a running cluster. */
  readonly change?: readonly string[];
  /**
   * Allows a comma-separated list. With `items`, each item counts as its own statement (`storage etcd, minio`). With
   * `values`, the whole list is one argument (`members proxy, attu`).
   */
  readonly list?: "items" | "values";
  readonly settings?: Entries;
  /** Settings by first argument: `target compose { … }` and `target helm { … }` allow different settings. */
  readonly settingsBy?: Entries;
  /** For free-form blocks such as `config`: settings may have any name, and this entry describes them all. */
  readonly open?: Entry;
  /** For entries without a fixed name: what the name is (a role, an environment variable or a milvus.yaml key). */
  readonly keyword?: "role" | "variable" | "configuration";
  /** The arguments that identify a repeatable statement: `["name"]` allows one `network` per name. */
  readonly keyBy?: readonly string[];
  /** Another setting for the same value. A block has only one of the two, and a child's replaces either. */
  readonly inPlaceOf?: string;
  /**
   * How a child cluster overrides this statement. By default, it replaces the parent's matching statement. `merges`
   * merges their settings instead. `replaces-all` drops all of the parent's statements with this keyword. With
   * `not-inherited`, a child has only its own.
   */
  readonly child?: "merges" | "replaces-all" | "not-inherited";
  /** Set if the statement can accept a risk. Its arguments may then end with the word `notInherited`. */
  readonly acceptsRisk?: true;
}

/** The last word of a statement that only applies to its own cluster, as in `clients all not-inherited`. */
export const notInherited = "not-inherited";

export type Entries = Readonly<Record<string, Entry>>;

/** An entry whose type knows the names of its settings. */
export interface EntryWith<Settings extends Entries> extends Entry {
  readonly settings?: Settings;
}

/** The names in a table of entries, with those of their settings at any depth. */
export type NamesIn<Table> = {
  [Name in keyof Table]:
    | Name
    | (Table[Name] extends EntryWith<infer Settings> ? NamesIn<Settings> : never);
}[keyof Table];

/** For the parameter of a look-up: a literal must be one of `Known`. A computed name may be any text. */
export type Spelt<Name extends string, Known> =
  Record<never, never> extends Record<Name, true> ? Name : Name extends Known ? Name : Known;

/** Like `table[key]`, but ignores inherited properties such as `constructor`. */
export function own<T>(table: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(table, key) ? table[key] : undefined;
}

/** Makes a misspelled argument type in `entry()`, such as `"TIME:duraton"`, a compile error. */
type Checked<T extends string> = T extends `${infer Word} ${infer Rest}`
  ? `${Checked<Word>} ${Checked<Rest>}`
  : T extends `${string}:${infer Type}`
    ? Type extends ArgumentType | `${ArgumentType}…`
      ? T
      : ArgumentType
    : T;

/**
 * Defines a statement or setting. Example of `forms`: `"off | devices IDS:text… | COUNT:positive"`.
 * `|` separates alternatives, `NAME:type` is an argument, and `…` means one or more values.
 */
export function entry<const T extends string, Settings extends Entries = Record<never, Entry>>(
  summary: string,
  forms: T & Checked<T>,
  more: Omit<Entry, "summary" | "forms" | "settings"> & { readonly settings?: Settings } = {},
): EntryWith<NoInfer<Settings>> {
  return { summary, forms: forms.split("|").map(readForm), ...more };
}

function readForm(text: string): Form {
  return (text.match(/[^ ]+/g) ?? []).map(readPart);
}

/** Cached, because each start reads all forms, and most of their words repeat. */
const partsByWord = new Map<string, Form[number]>();

function readPart(word: string): Form[number] {
  const part = partsByWord.get(word) ?? readArgument(word) ?? word;
  partsByWord.set(word, part);
  return part;
}

function readArgument(word: string): Form[number] | undefined {
  const [, name, type, many] = /^(\w+):([\w-]+)(\u2026)?$/.exec(word) ?? [];
  if (name === undefined) return undefined;
  const argument = { name: name.toLowerCase(), type: type as ArgumentType };
  return many ? { ...argument, many: true } : argument;
}

/** Lets a setting accept `env NAME` or `env NAME "default"` in place of a literal value. */
export function orEnv(value: string, before = "", standard: ArgumentType = "text"): string {
  const variable = `${before} env VARIABLE:variable`;
  return `${variable} DEFAULT:${standard} | ${variable} | ${before} ${value}`;
}

/** Like `orEnv`, for a value that a container gets. With an empty default, Compose starts without the variable. */
export function orOptionalEnv(value: string): string {
  return orEnv(value, "", "optional-text");
}

/** A list of components, optionally with exceptions. */
export const memberForms = "MEMBERS:member… except EXCEPT:member… | MEMBERS:member…";

/** Formats a form for display, such as `secret SECRET` or `MEMBERS…`. */
export function describeForm(form: Form): string {
  const words = form.map((part) =>
    typeof part === "string" ? part : part.name.toUpperCase() + (part.many ? "…" : ""),
  );
  return words.join(" ");
}
