/** Terminal output: colours, line drawing characters and line wrapping. */
import type { Severity } from "../diagnostic.ts";
import { widthOf } from "./cells.ts";

export interface PrettyStyle {
  readonly colour: boolean;
  /** Escapes all non-ASCII characters, for terminals without UTF-8 support. */
  readonly ascii: boolean;
  /** The terminal width. Undefined if the output is not a terminal, which turns off wrapping. */
  readonly columns?: number | undefined;
}

export type Tone = Severity | "strong" | "quiet" | "label" | "fix";

const codes: Record<Tone, string> = {
  error: "1;31",
  warning: "1;33",
  note: "1;36",
  strong: "1",
  quiet: "34",
  label: "36",
  fix: "32",
};

export function paint(style: PrettyStyle, tone: Tone, text: string): string {
  return style.colour && text !== "" ? `\x1b[${codes[tone]}m${text}\x1b[0m` : text;
}

export function withoutColour(text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: this is the escape that `paint` writes.
  return text.replace(/\x1b\[[\d;]*m/g, "");
}

export interface Symbols {
  readonly corner: string;
  readonly wall: string;
  readonly primary: string;
  readonly label: string;
  readonly gap: string;
  readonly cut: string;
}

export function symbolsOf({ ascii }: PrettyStyle): Symbols {
  return ascii
    ? { corner: "-->", wall: "|", primary: "^", label: "-", gap: ":", cut: "~" }
    : { corner: "┌─", wall: "│", primary: "━", label: "─", gap: "⋮", cut: "…" };
}

/** Wraps text at spaces to `width` columns. A longer word gets a separate line. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of wordsOf(text)) {
    const longer = line === "" ? word : `${line} ${word}`;
    if (line !== "" && widthOf(withoutColour(longer)) > width) {
      lines.push(line);
      line = word;
    } else line = longer;
  }
  lines.push(line);
  return lines;
}

/** A kubectl command in backticks counts as one word: copied with line breaks, it would not run. */
function wordsOf(text: string): readonly string[] {
  return [...`${text} `.matchAll(/((?:`kubectl [^`]*`|[^ ])*) /g)].map(([, word = ""]) => word);
}
