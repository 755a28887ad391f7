/**
 * The structure of a text that is no YAML: a template, Terraform, or a file of settings. Nothing is evaluated. Keys,
 * indentation and brackets only tell under which key each piece of text stands.
 */
import { type SourceFile, type Span, spanOf } from "../base/text/source.ts";
import { blank, blankCodeComments } from "./code-comments.ts";
import { limits, listNode, mapNode, type YamlNode } from "./node.ts";

/** The marks of Go templates, Jinja, ERB, Terraform and shells. */
export const templateMarks =
  /\{\{.{0,400}?\}\}|\{%.{0,400}?%\}|<%.{0,400}?%>|[$%]\{[^{}\n]{0,400}\}/g;

interface Draft {
  /** Empty for an item of a list, and for plain text. */
  readonly key: string;
  readonly at: Span;
  readonly text?: string;
  readonly children: Draft[];
  isList?: boolean;
}

interface Level {
  readonly draft: Draft;
  readonly indent: number;
  readonly bracket?: string;
}

/** One node for each document. Text without a key has the key "", and a repeated key has a list. */
export function outlineOf(
  source: SourceFile,
  begin = 0,
  end = source.text.length,
): readonly YamlNode[] {
  const text = source.text.replace(/\r(?!\n)/g, "\n");
  const code = blankCodeComments(source.name, text);
  const masked = (code ?? text.replace(templateComments, blank)).replace(templateMarks, (mark) =>
    hidden.repeat(mark.length),
  );
  const comment = /\.ya?ml\b|\.tftpl$/i.test(source.name) ? yamlComment : anyComment;

  // In code, `---` can only be a part of a string.
  const separators = code ? [] : [...masked.slice(begin, end).matchAll(/^---[ \t]*\r?$/gm)];
  const starts = [begin, ...separators.map(({ index }) => begin + index)];
  return starts
    .map((start, index) => {
      const from = index === 0 ? start : start + "---".length;
      const scanner = new Scanner(source, masked, code ? undefined : comment);
      return scanner.scan(from, starts[index + 1] ?? end);
    })
    .filter(({ children }) => children.length > 0)
    .map(nodeOfDraft);
}

/** Stands for each character of a template's mark, so that its brackets and quotes do not count. */
const hidden = "\ue000";

const templateComments = /\{\{-? *\/\*[\s\S]{0,4000}?\*\/ *-?\}\}|(?<!\$)\{#[\s\S]{0,4000}?#\}/g;
const yamlComment = /(?<!\S)#/y;
const anyComment = /#|\/\//y;

/** A string with `\n` in it has several keys, so its first key does not stand for all of it. */
const keyAhead =
  /(?!"[^"]*\\n)(?:export +)?["']?([\w./-]{1,80})["']?[ \t]*(?::(?=[\s"{[]|$)|=(?![=>]|\s*$))[ \t]*/y;
const tokenAhead = /[{}[\],]|(?:"(?:\\.|[^"\\]){0,4000}"|'[^']{0,4000}'|[^\s{}[\],])+/y;
const onlyMarks = new RegExp(`^[\\s${hidden}]+$`);

class Scanner {
  readonly #source: SourceFile;
  readonly #masked: string;
  /** What starts a comment. Undefined if the mask has no comments left. */
  readonly #comment: RegExp | undefined;
  readonly #levels: Level[] = [];
  /** Lines such as `{{ if … }}`. Their indentation means nothing, so they belong to the line that follows. */
  #conditions: Span[] = [];
  /** The words since the last key or bracket. */
  #words: Span | undefined;

  constructor(source: SourceFile, masked: string, comment: RegExp | undefined) {
    this.#source = source;
    this.#masked = masked;
    this.#comment = comment;
  }

  scan(from: number, to: number): Draft {
    const root: Draft = { key: "", at: spanOf(this.#source, from, to), children: [] };
    this.#levels.push({ draft: root, indent: -1 });
    for (let start = from; start < to;) {
      const end = Math.min(this.#endOfLine(start), to);
      const line = this.#masked.slice(start, end).trimEnd();
      this.#line(line, start);
      start = this.#heredoc(line, end + 1, to);
    }
    for (const at of this.#conditions) root.children.push(this.#text(at));
    return root;
  }

  #endOfLine(start: number): number {
    const end = this.#masked.indexOf("\n", start);
    return end === -1 ? this.#masked.length : end;
  }

  /** Reads the text of `<<EOF` as a document of its own, and returns where the next line starts. */
  #heredoc(line: string, start: number, to: number): number {
    const [, word] = /<<-?["']?([A-Za-z_][\w-]*)["']?$/.exec(line) ?? [];
    const last =
      word && new RegExp(`^[ \\t]*${word}[ \\t]*\\r?$`, "m").exec(this.#masked.slice(start, to));
    if (!last) return start;
    const inner = new Scanner(this.#source, this.#masked, yamlComment);
    this.#top.draft.children.push(inner.scan(start, start + last.index));
    return start + last.index + last[0].length;
  }

  get #top(): Level {
    return this.#levels.at(-1) as Level;
  }

  #startsComment(line: string, column: number): boolean {
    if (this.#comment === undefined) return false;
    this.#comment.lastIndex = column;
    return this.#comment.test(line);
  }

  #line(line: string, start: number): void {
    const indent = line.search(/\S/);
    if (indent === -1 || this.#startsComment(line, indent)) return;
    const isValue = indent > this.#top.indent && this.#top.draft.children.length === 0;
    if (onlyMarks.test(line) && !isValue) {
      this.#lineOfMarks(spanOf(this.#source, start + indent, start + line.length));
      return;
    }
    // The dash of a list may stand directly below its key.
    const depth = /^\s*-(?:\s|$)/.test(line) ? indent + 0.5 : indent;
    // A template may leave a bracket open. Code never does, and its indentation means nothing.
    const isClosed = ({ bracket, indent: own }: Level) =>
      bracket ? own > depth && this.#comment !== undefined : own >= depth;
    while (isClosed(this.#top)) this.#levels.pop();
    for (let column = indent; column < line.length;) {
      column = this.#token(line, start, column);
      while (/\s/.test(line[column] ?? "")) column += 1;
    }
    this.#flush();
  }

  /** `{{ toYaml . | nindent 8 }}` says itself below which key it stands. */
  #lineOfMarks(at: Span): void {
    const [, width] = /\| *n?indent (\d+)/.exec(this.#source.text.slice(at.start, at.end)) ?? [];
    if (width === undefined) {
      this.#conditions.push(at);
      return;
    }
    // A list may stand directly below its key.
    const depth = Number(width) + (this.#top.draft.children.length === 0 ? 0.5 : 0);
    while (this.#top.indent >= depth) this.#levels.pop();
    this.#top.draft.children.push(this.#text(at));
  }

  /** Returns the column after the token. */
  #token(line: string, start: number, column: number): number {
    const spanTo = (end: number) => spanOf(this.#source, start + column, start + end);
    keyAhead.lastIndex = column;
    const [keyed, key] = (this.#words ? undefined : keyAhead.exec(line)) ?? [];
    if (keyed !== undefined && key !== undefined) {
      this.#addConditions(key);
      this.#open(key, spanTo(column + key.length), column);
      return column + keyed.length;
    }
    tokenAhead.lastIndex = column;
    const [token = " "] = tokenAhead.exec(line) ?? [];
    if (this.#startsComment(line, column)) return line.length;
    const at = spanTo(column + token.length);
    if (token === "-" && !this.#words) {
      this.#top.draft.isList = true;
      this.#open("", at, column + 0.5);
      this.#addConditions("");
    } else if (token === "{" || token === "[") this.#openBracket(token, at, line.search(/\S/));
    else if (/^[}\],]$/.test(token) && this.#levels.some(({ bracket }) => bracket))
      this.#closeItem(token !== ",");
    else this.#words = { ...at, start: this.#words?.start ?? at.start };
    return column + token.length;
  }

  #open(key: string, at: Span, indent: number, bracket?: string): void {
    const draft: Draft = { key, at, children: [] };
    this.#top.draft.children.push(draft);
    if (this.#levels.length < limits.depth)
      this.#levels.push({ draft, indent, ...(bracket && { bracket }) });
  }

  #openBracket(bracket: string, at: Span, indent: number): void {
    const words = this.#words;
    const title = words ? this.#masked.slice(words.start, words.end) : "";
    // A block of Terraform: `resource "helm_release" "milvus" {`.
    if (bracket === "{" && words && /^\w+(?: +"?[\w-]+"?){0,2}$/.test(title)) {
      this.#words = undefined;
      this.#open(title.replaceAll('"', "").replace(/ +/g, "."), words, indent, bracket);
      return;
    }
    this.#flush();
    if (this.#top.bracket === "[") this.#open("", at, indent, bracket);
    else if (this.#levels.length < limits.depth)
      this.#levels.push({ draft: this.#top.draft, indent, bracket });
    if (bracket === "[") this.#top.draft.isList = true;
  }

  #closeItem(isLast: boolean): void {
    this.#flush();
    while (!this.#top.bracket) this.#levels.pop();
    if (isLast) this.#levels.pop();
  }

  #flush(): void {
    if (this.#words === undefined) return;
    this.#addConditions("");
    this.#top.draft.children.push(this.#text(this.#words));
    this.#words = undefined;
  }

  /** The key that follows is a part of the text, so that moving an `end` is an edit. */
  #addConditions(key: string): void {
    for (const at of this.#conditions) this.#top.draft.children.push(this.#text(at, ` ${key}`));
    this.#conditions = [];
  }

  #text(at: Span, suffix = ""): Draft {
    const written = this.#source.text.slice(at.start, at.end);
    return { key: "", at, text: written.replace(/^(["'])(.*)\1$/, "$2") + suffix, children: [] };
  }
}

function nodeOfDraft({ at, text, children, isList }: Draft): YamlNode {
  const [first] = children;
  if (first === undefined) return { value: text ?? "", at };
  const nodesOf = (drafts: readonly Draft[]): YamlNode => {
    const nodes = drafts.map(nodeOfDraft);
    return nodes.length === 1 && !isList ? (nodes[0] as YamlNode) : listNode(nodes, at);
  };
  if (children.every(({ key }) => key === "")) return nodesOf(children);
  const groups = [...Map.groupBy(children, ({ key }) => key)];
  return mapNode(
    groups.map(([key, drafts]) => [key, { ...nodesOf(drafts), keyAt: drafts[0]?.at }] as const),
    at,
  );
}
