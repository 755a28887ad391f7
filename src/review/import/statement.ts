/** Statements of a program that is being written, each with the place in the YAML that it comes from. */

import type { SourceFile, Span } from "../../base/text/source.ts";
import { documentOf } from "../../compiler/syntax/parse.ts";
import { print, printText } from "../../compiler/syntax/print.ts";
import { quoted as inQuotes } from "../../compiler/syntax/tokens.ts";

export interface Statement {
  /** The first of `words`. */
  readonly keyword: string;
  readonly words: string;
  readonly at?: Span | undefined;
  readonly settings: readonly Statement[];
  /** An adoption keeps it only if it emits exactly the values that the user has. */
  readonly isOptional?: boolean;
  /** The lines of the comment above it. */
  readonly comment?: readonly string[] | undefined;
}

/** A statement, or nothing if a condition is not met. */
export type Maybe = Statement | false | undefined;

export function present(statements: readonly Maybe[]): Statement[] {
  return statements.flatMap((one) => one || []);
}

export function statement(words: string, at?: Span, settings: readonly Maybe[] = []): Statement {
  const [keyword = ""] = words.split(" ", 1);
  return { keyword, words, at, settings: present(settings) };
}

export function optional(one: Maybe, isOptional = true): Maybe {
  return one && { ...one, isOptional };
}

/** A statement that says nothing without settings. */
export function block(words: string, settings: readonly Maybe[], at?: Span): Maybe {
  return settings.some(Boolean) && statement(words, at, settings);
}

/** Strings have no escape for a line break. It becomes DEL, which the binder reports as an invalid value. */
export function quoted(text: string): string {
  return inQuotes(text.replace(/[\r\n]/g, "\u007f"));
}

/** A text without quotes, unless it needs them or could be taken for a word of the language. */
export function word(text: string): string {
  const isPlain = printText(text) === text && !/^(?:env|secret)$|:/.test(text);
  return isPlain ? text : quoted(text);
}

export interface Joined {
  readonly source: SourceFile;
  /** The statements around a span of the text, the innermost first. */
  around(span: Span): readonly Statement[];
}

/** Joins the statements to a text that compiles. Short blocks get one line, and others an empty line around them. */
export function joinCluster(cluster: Statement, name: string): Joined {
  const ranges: { readonly of: Statement; readonly start: number; readonly end: number }[] = [];
  let text = `${commentOf(cluster)}${cluster.words} <\n`;
  const write = (one: Statement): void => {
    text += commentOf(one);
    const start = text.length;
    const [open, between, close] = isShort(one) ? ["{", ";", "}"] : ["{\n", "\n", "\n}"];
    text += one.words;
    for (const [index, setting] of one.settings.entries()) {
      text += index === 0 ? open : between;
      write(setting);
    }
    if (one.settings.length > 0) text += close;
    ranges.push({ of: one, start, end: text.length });
  };
  for (const [index, one] of cluster.settings.entries()) {
    const previous = cluster.settings[index - 1];
    if (previous !== undefined && !(isShort(previous) && isShort(one))) text += "\n";
    write(one);
    text += "\n";
  }
  return {
    source: { name, text: `${text}>\n` },
    around: ({ start }) => [
      ...ranges.filter((one) => one.start <= start && start < one.end).map(({ of }) => of),
      cluster,
    ],
  };
}

/** The text as `milvusc fmt` writes it. It must have no syntax errors. */
export function formatted(source: SourceFile): SourceFile {
  return { name: source.name, text: print(documentOf(source)) };
}

function commentOf({ comment = [] }: Statement): string {
  return comment.map((line) => `${`// ${line}`.trimEnd()}\n`).join("");
}

function isShort({ words, settings }: Statement): boolean {
  if (settings.length === 0) return true;
  if (settings.some(({ comment }) => comment)) return false;
  const width = settings.reduce((sum, one) => sum + one.words.length + 2, words.length);
  return width <= 90 && settings.length <= 3 && settings.every((one) => one.settings.length === 0);
}

/** The statement without some of the settings below it. A block without a place goes with its last setting. */
export function withoutStatements(one: Statement, removed: ReadonlySet<Statement>): Statement {
  const settings = one.settings.flatMap((setting) => {
    const rest = withoutStatements(setting, removed);
    const isEmptied = setting.settings.length > 0 && rest.settings.length === 0 && !rest.at;
    return removed.has(setting) || isEmptied ? [] : rest;
  });
  return { ...one, settings };
}
