/** Removes and adds whole lines of a YAML file. A printer would change its quotes, comments and line ends. */

import type { Span } from "../../../../base/text/source.ts";
import { entriesAt, get, type YamlNode } from "../../../../view/node.ts";

const isBlank = (line: string): boolean => line.trim() === "";
const isComment = (line: string): boolean => line.trimStart().startsWith("#");
const indentOf = (line: string): string => /^ */.exec(line)?.[0] ?? "";

export class LineEditor {
  readonly #document: YamlNode;
  /** Each has its line end. */
  readonly #lines: string[];
  readonly #lineEnd: string;
  readonly #removed = new Set<number>();
  /** By the line before which the text goes. */
  readonly #added = new Map<number, string>();

  constructor(document: YamlNode) {
    const { text } = document.at.source;
    this.#document = document;
    this.#lines = text.split(/(?<=\n|\r(?!\n))/);
    this.#lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? "\n";
  }

  /** Whether each entry of a top-level section is written below it, on lines of its own. */
  isBlock(section: string): boolean {
    const node = get(this.#document, section);
    if (node?.keyAt === undefined || node.at.source.text[node.at.start] === "{") return false;

    const { start } = node.keyAt;
    return entriesAt(node).every(([, { keyAt }]) => keyAt !== undefined && keyAt.start > start);
  }

  /** Removes entries of a block. The section goes with its last entry, because Compose refuses an empty one. */
  remove(section: string, keys: readonly string[]): void {
    const entries = entriesAt(this.#document, section);
    const leaving = entries.filter(([key]) => keys.includes(key));
    const header = get(this.#document, section)?.keyAt;
    if (leaving.length === 0 || header === undefined) return;

    if (leaving.length === entries.length) this.#removed.add(this.#locate(header).line);
    for (const [, { keyAt }] of leaving) if (keyAt) this.#removeEntry(this.#locate(keyAt).line);
  }

  /** Adds a top-level line above `services` and its comment. A comment that begins the file stays first. */
  addField(text: string): void {
    const { line: services } = this.#locate(
      get(this.#document, "services")?.keyAt ?? this.#document.at,
    );
    const comment =
      this.#lines.findLastIndex((line, index) => index < services && !line.startsWith("#")) + 1;
    this.#addLine(comment === 0 ? services : comment, indentOf(this.#lines[services] ?? "") + text);
  }

  /** Adds a top-level comment above a field, or else where `addField` adds one. */
  addComment(text: string, field: YamlNode | undefined): void {
    const comment = `# ${text.replace(/[\p{Cc}\u2028\u2029]/gu, " ")}`;
    if (field?.keyAt === undefined) this.addField(comment);
    else this.#addLine(this.#locate(field.keyAt).line, comment);
  }

  /** Adds a first item to a list. */
  addItem(list: YamlNode, item: string): void {
    const { line, column } = this.#locate(list.at);
    const text = this.#lines[line] ?? "";
    if (text[column] === "[") {
      const separator = list.items?.length ? ", " : "";
      this.#removed.add(line);
      this.#added.set(
        line,
        (this.#added.get(line) ?? "") +
          text.slice(0, column + 1) +
          item +
          separator +
          text.slice(column + 1),
      );
    } else this.#addLine(line, `${indentOf(text)}- ${item}`);
  }

  /** Whether only comments are left. */
  get isEmpty(): boolean {
    const isLeft = ([, { keyAt }]: readonly [string, YamlNode]): boolean =>
      keyAt === undefined || !this.#removed.has(this.#locate(keyAt).line);
    return this.#added.size === 0 && !entriesAt(this.#document).some(isLeft);
  }

  get text(): string {
    const lines = this.#lines.map(
      (line, index) => (this.#added.get(index) ?? "") + (this.#removed.has(index) ? "" : line),
    );
    return lines.join("");
  }

  #addLine(before: number, text: string): void {
    this.#added.set(before, (this.#added.get(before) ?? "") + text + this.#lineEnd);
  }

  /** An entry ends with its last line that is indented further than its key. The comment of the next entry stays. */
  #removeEntry(first: number): void {
    const lines = this.#lines;
    const depth = indentOf(lines[first] ?? "").length;

    let last = first;
    for (const [index, line] of [...lines.entries()].slice(first + 1)) {
      if (isBlank(line)) continue;
      if (indentOf(line).length > depth || /^ *[}\]]/.test(line)) last = index;
      else if (!isComment(line)) break;
    }

    // The empty line that set the entry apart goes too, unless it now separates two others.
    const previous = lines.findLast((_, index) => index < first && !this.#removed.has(index)) ?? "";
    const isFirst =
      !isComment(previous) && indentOf(previous).length < depth && previous.trimEnd().endsWith(":");
    const next = lines[last + 1];
    if ((isBlank(previous) || isFirst) && next !== undefined && isBlank(next)) last += 1;

    for (let index = first; index <= last; index += 1) this.#removed.add(index);
  }

  #locate({ start }: Span): { readonly line: number; readonly column: number } {
    let column = start;
    for (const [line, { length }] of this.#lines.entries()) {
      if (column < length) return { line, column };
      column -= length;
    }
    return { line: this.#lines.length - 1, column: 0 };
  }
}
