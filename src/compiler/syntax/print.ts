/**
 * Formats an AST. A cluster or block written on one line stays that way if it fits. All others get one line per entry.
 * Comments and single blank lines between entries are kept.
 */
import type { Span } from "../../base/text/source.ts";
import type * as ast from "./ast.ts";
import { type Gap, indentation, Page } from "./print-gaps.ts";
import { quoted } from "./tokens.ts";
import { keepApart } from "./wrapped.ts";

const width = 100;

/** Formats a document, keeping its line endings (LF or CRLF). The result ends with a newline. */
export function print(document: ast.Document): string {
  const printed = keepApart(document, new Printer(document).document());
  return document.source.text.includes("\r\n") ? printed.replaceAll("\n", "\r\n") : printed;
}

/** A value in source form, quoted only if necessary. */
export function printText(text: string): string {
  const isWord = /^(?:[A-Za-z0-9._-]+|\d+\.\d+\.\d+\.\d+:\d+|\[[0-9A-Fa-f:.]+\]:\d+)$/.test(text);
  return isWord && text !== "cluster" && text !== "import" ? text : quoted(text);
}

/** Walks the tree in source order; `Page` inserts the comments. */
class Printer {
  readonly #document: ast.Document;
  readonly #page: Page;

  constructor(document: ast.Document) {
    this.#document = document;
    this.#page = new Page(document);
  }

  document(): string {
    let previous: ast.Import | ast.Cluster | undefined;
    for (const part of this.#document.parts) {
      const apart = previous?.kind === "cluster" || (previous && part.kind === "cluster");
      const gap: Gap = { kind: "line", indent: 0, ...(apart ? { blank: "always" } : {}) };
      if (part.kind === "import") this.#import(part, gap);
      else this.#cluster(part, gap);
      previous = part;
    }
    return this.#page.finish();
  }

  #import({ span, file }: ast.Import, gap: Gap): void {
    this.#page.put("import", span.start, span.start + "import".length, gap);
    this.#text(file, space(indentation));
  }

  #cluster(cluster: ast.Cluster, gap: Gap): void {
    const { span, name, mode, parent, body, entries } = cluster;
    this.#page.put("cluster", span.start, span.start + "cluster".length, gap);
    if (name) this.#text(name, space(indentation));
    if (mode) this.#text(mode, space(indentation));
    if (parent) {
      // The AST has no span for `extends`, so `extends /* note */ base` becomes `/* note */ extends base`.
      this.#page.put("extends", parent.span.start, parent.span.start, space(indentation));
      this.#text(parent, space(indentation));
    }
    this.#page.put("<", body.start, body.start + 1, space(indentation));
    const flat = () => this.#flatEntries(entries, body, ">");
    const fits = this.#isFlat(body, entries) && this.#tried(flat, width);
    if (!fits) this.#brokenEntries(entries, body, ">", 0);
  }

  /** Runs `write`. If the line then exceeds `limit`, rolls the output back and returns false. */
  #tried(write: () => void, limit: number): boolean {
    const mark = this.#page.mark();
    write();
    if (this.#page.column <= limit) return true;
    this.#page.backTo(mark);
    return false;
  }

  /** Whether the brackets are empty or on one line in the source. */
  #isFlat(brackets: Span, entries: readonly ast.Entry[]): boolean {
    const isEmpty = entries.length === 0 && !this.#page.hasCommentBefore(brackets.end);
    return isEmpty || this.#page.isOneLine(brackets);
  }

  #flatEntries(entries: readonly ast.Entry[], { end }: Span, closer: string): void {
    for (const [index, entry] of entries.entries())
      this.#flatEntry(entry, { ...space(0), ...(index === 0 ? {} : { separator: ";" }) });
    this.#page.put(closer, end - 1, end, space(0));
  }

  #flatEntry({ name, items }: ast.Entry, gap: Gap): void {
    this.#text(name, gap);
    for (const [index, item] of items.entries())
      this.#flatItem(item, { ...space(0), ...(index === 0 ? {} : { separator: "," }) });
  }

  #flatItem({ values, block }: ast.Item, gap: Gap): void {
    for (const [index, value] of values.entries()) this.#value(value, index === 0 ? gap : space(0));
    if (block === undefined) return;
    const { start } = block.span;
    this.#page.put("{", start, start + 1, values.length === 0 ? gap : space(0));
    this.#flatEntries(block.entries, block.span, "}");
  }

  /** Writes each entry and the closing bracket on separate lines. */
  #brokenEntries(entries: readonly ast.Entry[], { end }: Span, closer: string, indent: number) {
    for (const [index, entry] of entries.entries()) {
      const position = index === 0 ? { blank: "not-first" as const } : { separator: ";" as const };
      this.#entry(entry, { kind: "line", indent: indent + indentation, ...position });
    }
    this.#page.put(closer, end - 1, end, { kind: "close", indent });
  }

  #entry(entry: ast.Entry, gap: Gap): void {
    const { span, name, items } = entry;
    if (this.#page.isOneLine(span) && this.#tried(() => this.#flatEntry(entry, gap), width)) return;
    this.#text(name, gap);
    const [only, another] = items;
    if (only !== undefined && another === undefined) {
      this.#item(only, space(gap.indent + indentation), gap.indent);
      return;
    }
    // Align further items with the first one.
    const indent = this.#page.column + 1;
    for (const [index, item] of items.entries())
      this.#item(
        item,
        index === 0 ? space(indent) : { kind: "line", indent, separator: "," },
        indent,
      );
  }

  #item(item: ast.Item, gap: Gap, indent: number): void {
    const { span, values, block } = item;
    if (this.#page.isOneLine(span) && this.#tried(() => this.#flatItem(item, gap), width - 1))
      return;
    const inside = space(indent + indentation);
    for (const [index, value] of values.entries()) this.#value(value, index === 0 ? gap : inside);
    if (block === undefined) return;
    const { start } = block.span;
    this.#page.put("{", start, start + 1, values.length === 0 ? gap : inside);
    if (this.#isFlat(block.span, block.entries) && block.entries.length === 0)
      this.#flatEntries([], block.span, "}");
    else this.#brokenEntries(block.entries, block.span, "}", indent);
  }

  #value({ span, text, members }: ast.Value, gap: Gap): void {
    this.#text(text, gap);
    if (members === undefined) return;
    const none: Gap = { kind: "none", indent: gap.indent };
    this.#page.put("(", text.span.end, text.span.end, none);
    this.#page.put(members.text, members.span.start, members.span.end, none);
    this.#page.put(")", span.end - 1, span.end, none);
  }

  #text(text: ast.Text, gap: Gap): void {
    // Quote a lone `-`, which would be mistaken for a YAML list item at the start of a line.
    const written = text.quoted || text.text === "-" ? quoted(text.text) : text.text;
    this.#page.put(written, text.span.start, text.span.end, gap);
  }
}

function space(indent: number): Gap {
  return { kind: "space", indent };
}
