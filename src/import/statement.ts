/** Statements of a program that is being written, each with the place in the YAML that it comes from. */
import type { SourceFile, Span } from "../text/source.ts";

export interface Statement {
  /** The first of `words`. */
  readonly keyword: string;
  readonly words: string;
  readonly at?: Span | undefined;
  readonly settings: readonly Statement[];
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

/** A statement that says nothing without settings. */
export function block(words: string, settings: readonly Maybe[], at?: Span): Maybe {
  return settings.some(Boolean) && statement(words, at, settings);
}

/** Strings have no escape for a line break. It becomes DEL, which the binder reports as an invalid value. */
export function quoted(text: string): string {
  return `"${text.replace(/["\\]/g, "\\$&").replace(/[\r\n]/g, "\u007f")}"`;
}

/** A text without quotes, unless it needs them or could be taken for a word of the language. */
export function word(text: string): string {
  const isPlain = /^[\w.-]+$/.test(text) && !/^(?:cluster|import|env|secret)$/.test(text);
  return isPlain ? text : quoted(text);
}

export interface Printed {
  readonly source: SourceFile;
  /** The statements around a span of the text, the innermost first. */
  around(span: Span): readonly Statement[];
}

/** Prints a cluster. Short blocks stay on one line, and longer statements get an empty line around them. */
export function printCluster(cluster: Statement, name: string): Printed {
  const ranges: { readonly of: Statement; readonly start: number; readonly end: number }[] = [];
  let text = `${cluster.words} <\n`;
  const write = (one: Statement, indent: string): void => {
    const start = text.length;
    const isInline = isShort(one);
    text += one.words;
    for (const [index, setting] of one.settings.entries()) {
      if (index === 0) text += " {";
      else if (isInline) text += ";";
      text += isInline ? " " : `\n${indent}  `;
      write(setting, `${indent}  `);
    }
    if (one.settings.length > 0) text += isInline ? " }" : `\n${indent}}`;
    ranges.push({ of: one, start, end: text.length });
  };
  for (const [index, one] of cluster.settings.entries()) {
    const previous = cluster.settings[index - 1];
    text += previous === undefined || (isShort(previous) && isShort(one)) ? "  " : "\n  ";
    write(one, "  ");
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

function isShort({ words, settings }: Statement): boolean {
  if (settings.length === 0) return true;
  const width = settings.reduce((sum, one) => sum + one.words.length + 2, words.length);
  return width <= 90 && settings.length <= 3 && settings.every((one) => one.settings.length === 0);
}

/** The statement without some of the settings below it. A block of only a keyword goes with its last setting. */
export function withoutStatements(one: Statement, removed: ReadonlySet<Statement>): Statement {
  const settings = one.settings
    .filter((setting) => !removed.has(setting))
    .map((setting) => withoutStatements(setting, removed))
    .filter(({ keyword, words, settings, at }) => settings.length > 0 || at || words !== keyword);
  return { ...one, settings };
}
