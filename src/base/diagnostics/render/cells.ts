/** Measures text in terminal columns, and replaces characters that are unsafe to print. */
import { eastAsianWidth } from "get-east-asian-width";

/** The printed form of a code point, and its width in columns. */
export interface Cell {
  readonly text: string;
  readonly width: number;
}

const tabStop = 4;
const secondHalf: Cell = { text: "", width: 0 };

/** Returns one cell per UTF-16 code unit. Tabs become spaces. With `ascii`, non-ASCII characters become `\u{…}`. */
export function cellsOf(line: string, ascii: boolean): Cell[] {
  const cells: Cell[] = [];
  let column = 0;
  for (const character of line) {
    const cell =
      character === "\t"
        ? { text: " ".repeat(tabStop - (column % tabStop)), width: tabStop - (column % tabStop) }
        : cellOf(character, ascii);
    cells.push(cell);
    if (character.length > 1) cells.push(secondHalf);
    column += cell.width;
  }
  return cells;
}

export function widthOf(text: string): number {
  let width = 0;
  for (const character of text) width += cellOf(character, false).width;
  return width;
}

/** Replaces control characters, so that the text is safe to print. Tabs, as in a stack trace, become spaces. */
export function printable(text: string, ascii: boolean): string {
  if (/^[\x20-\x7e]*$/.test(text)) return text;
  return cellsOf(text, ascii)
    .map((cell) => cell.text)
    .join("");
}

function cellOf(character: string, ascii: boolean): Cell {
  const code = character.codePointAt(0) as number;
  if (code >= 0x20 && code < 0x7f) return { text: character, width: 1 };
  if (ascii) {
    const text = `\\u{${code.toString(16)}}`;
    return { text, width: text.length };
  }
  // These patterns are slow to create, and most texts never get here.
  const emoji = /^\p{Emoji_Presentation}$/u;
  const combining = /^[\p{Mn}\p{Me}\u200b-\u200d\u1160-\u11ff]$/u;
  // Characters that are invisible, move the cursor or reorder text. A source file must not control the terminal.
  const control = /^[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]$/u;
  if (combining.test(character)) return { text: character, width: 0 };
  if (control.test(character)) return { text: "\ufffd", width: 1 };
  return { text: character, width: emoji.test(character) ? 2 : eastAsianWidth(code) };
}
