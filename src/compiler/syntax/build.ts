/** Builds the AST from the CST. After recovery, the CST has every child that the grammar requires. */
import type { CstElement, CstNode, IToken } from "chevrotain";
import { Text as TextToken } from "../../../grammar/tokens.ts";
import { modes } from "../../../grammar/vocabulary.ts";
import { createReport, nearestFix, type Report } from "../../base/diagnostics/define.ts";
import { type Diagnostic, invariant, type Result } from "../../base/diagnostics/diagnostic.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { joinSpans, type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import type * as ast from "./ast.ts";
import { syntaxCodes } from "./diagnostics.ts";
import { tokenSpan } from "./lex.ts";

interface Context {
  readonly source: SourceFile;
  readonly report: Report<typeof syntaxCodes>;
}

export function build(
  source: SourceFile,
  cst: CstNode,
  comments: readonly IToken[],
): Result<ast.Document> {
  const diagnostics: Diagnostic[] = [];
  const context = { source, report: createReport(syntaxCodes, (found) => diagnostics.push(found)) };
  const imports = nodes(cst, "import").map((node) => buildImport(context, node));
  const clusters = nodes(cst, "cluster").map((node) => buildCluster(context, node));
  const parts = [...imports, ...clusters].sort((a, b) => a.span.start - b.span.start);
  const value: ast.Document = {
    kind: "document",
    source,
    span: spanOf(source, 0, source.text.length),
    imports,
    clusters,
    parts,
    comments: comments.map((token) => ({
      kind: "comment",
      span: tokenSpan(source, token),
      text: token.image,
    })),
  };
  return { value, diagnostics };
}

/** Reports `cluster standalone < … >` as a missing name, unless another cluster extends `standalone`. */
export function reportModesAsNames(
  report: Report<typeof syntaxCodes>,
  clusters: readonly ast.Cluster[],
): void {
  const used = new Set(clusters.map(({ parent }) => parent?.text));
  for (const { name, mode, parent } of clusters) {
    if (name === undefined || name.quoted || mode !== undefined || parent !== undefined) continue;
    if (!(modes as readonly string[]).includes(name.text) || used.has(name.text)) continue;
    report("invalid-cluster-head", "mode", { at: name.span, params: { mode: name.text } });
  }
}

/** import ::= "import" text */
function buildImport(context: Context, node: CstNode): ast.Import {
  const file = buildText(context, only(node, "text"));
  const span = joinSpans(tokenSpan(context.source, token(node, "Import")), file.span);
  return { kind: "import", span, file };
}

/** cluster ::= "cluster" text+ "<" entries? ">" */
function buildCluster(context: Context, node: CstNode): ast.Cluster {
  const keyword = tokenSpan(context.source, token(node, "Cluster"));
  const body = between(context, node, "Less", "Greater");
  const words = nodes(node, "text").map((text) => buildText(context, text));
  return {
    kind: "cluster",
    span: joinSpans(keyword, body),
    ...buildHead(context, keyword, words),
    body,
    entries: buildEntries(context, node),
  };
}

type Head = Pick<ast.Cluster, "name" | "mode" | "parent">;

/** Reads the words between `cluster` and `<`: `NAME [standalone | distributed] [extends NAME]`. */
function buildHead({ report }: Context, keyword: Span, words: readonly ast.Text[]): Head {
  const head: { name?: ast.Text; mode?: ast.Text; parent?: ast.Text } = {};
  const [name, ...rest] = words;
  // recover-head.ts inserts an empty word for a missing name.
  if (name === undefined || name.span.start === name.span.end)
    report("invalid-cluster-head", "name", { at: keyword });
  else head.name = name;
  for (let index = 0; index < rest.length; index += 1) {
    const word = rest[index] as ast.Text;
    if ((modes as readonly string[]).includes(word.text) && head.mode === undefined) {
      if (head.parent !== undefined) report("invalid-cluster-head", "order", { at: word.span });
      head.mode = word;
    } else if (word.text === "extends" && head.parent === undefined) {
      const parent = rest[index + 1];
      index += 1;
      if (parent === undefined) report("invalid-cluster-head", "parent", { at: word.span });
      else head.parent = parent;
    } else reportHeadWord(report, word);
  }
  return head;
}

function reportHeadWord(report: Report<typeof syntaxCodes>, { text: found, span }: ast.Text): void {
  const near = suggest(found, [...modes, "extends"]);
  if (near === undefined || near.name === found)
    report("invalid-cluster-head", "word", { at: span, params: { found } });
  else {
    const place = { at: span, fixes: nearestFix(span, near) };
    report("invalid-cluster-head", "misspelt", { ...place, params: { found, name: near.name } });
  }
}

/** entries ::= entry ( ";" entry )* ";"? */
function buildEntries(context: Context, parent: CstNode): ast.Entry[] {
  return elements(parent, "entries", "entry").map((entry) => buildEntry(context, entry));
}

/** entry ::= text items? */
function buildEntry(context: Context, node: CstNode): ast.Entry {
  const name = buildText(context, only(node, "text"));
  const items = elements(node, "items", "item").map((item) => buildItem(context, item));
  const span = joinSpans(name.span, items.at(-1)?.span ?? name.span);
  return { kind: "entry", span, name, items };
}

/** item ::= value+ block? | block */
function buildItem(context: Context, node: CstNode): ast.Item {
  const values = nodes(node, "value").map((value) => buildValue(context, value));
  const [block] = nodes(node, "block").map((child) => buildBlock(context, child));
  const first = values[0]?.span ?? (block as ast.Block).span;
  const span = joinSpans(first, block?.span ?? (values.at(-1) as ast.Value).span);
  return { kind: "item", span, values, ...(block === undefined ? {} : { block }) };
}

/** value ::= text members? */
function buildValue(context: Context, node: CstNode): ast.Value {
  const text = buildText(context, only(node, "text"));
  const [group] = nodes(node, "members");
  if (group === undefined) return { kind: "value", span: text.span, text };
  const count = token(group, "Word");
  const members: ast.Text = {
    kind: "text",
    span: tokenSpan(context.source, count),
    text: count.image,
    quoted: false,
  };
  const end = tokenSpan(context.source, token(group, "RightParenthesis"));
  return { kind: "value", span: joinSpans(text.span, end), text, members };
}

/** block ::= "{" entries? "}" */
function buildBlock(context: Context, node: CstNode): ast.Block {
  const span = between(context, node, "LeftBrace", "RightBrace");
  return { kind: "block", span, entries: buildEntries(context, node) };
}

/** text ::= Word | Text */
function buildText(context: Context, node: CstNode): ast.Text {
  const { Word, Text } = node.children as {
    readonly [type in "Word" | "Text"]?: readonly IToken[];
  };
  const written = (Word ?? Text)?.[0] as IToken;
  const span = tokenSpan(context.source, written);
  const meant: string = written.payload ?? written.image;
  if (written.tokenType !== TextToken || !meant.startsWith('"'))
    return { kind: "text", span, text: meant, quoted: false };
  if (written.payload === undefined) reportEscapes(context, written);
  const text = meant.slice(1, -1).replace(/\\(["\\])/g, "$1");
  return { kind: "text", span, text, quoted: true };
}

/** Reports the first invalid escape. The fix covers the whole string, whose backslashes all follow one convention. */
function reportEscapes({ source, report }: Context, written: IToken): void {
  const escapes = [...written.image.matchAll(/\\(.)/gsu)];
  const invalid = escapes.filter(([, letter]) => letter !== '"' && letter !== "\\");
  const [first] = invalid;
  if (first === undefined) return;
  // Beside a single backslash, `\\` may be one character or two, as in `\\nas\share`.
  const isMixed = invalid.length < escapes.length;
  const isDrivePath = /^"[A-Za-z]:\\/.test(written.image);
  const mayBeControl = !isDrivePath && invalid.every(([, letter = ""]) => /[nrtux0]/.test(letter));
  const text = written.image.replace(/\\./gs, (pair) =>
    pair === '\\"' ? pair : pair.replaceAll("\\", "\\\\"),
  );
  const edits = [{ span: tokenSpan(source, written), text }];
  const start = written.startOffset + first.index;
  report("unquoted-text", "escape", {
    at: spanOf(source, start, start + first[0].length),
    params: { found: first[1] as string },
    fixes: [{ title: "escape each `\\`", safe: !isMixed && !mayBeControl, edits }],
    help: 'Use `\\\\` for a backslash and `\\"` for a quote.',
  });
}

function nodes(parent: CstNode, name: string): CstNode[] {
  return (parent.children[name] as CstNode[] | undefined) ?? [];
}

/** Returns the children of an optional list node, such as each `item` of `items`. */
function elements(parent: CstNode, list: string, name: string): CstNode[] {
  const [found] = nodes(parent, list);
  return found === undefined ? [] : nodes(found, name);
}

function only(parent: CstNode, name: string): CstNode {
  const [child] = nodes(parent, name);
  invariant(child !== undefined, `${parent.name} has no ${name}`);
  return child;
}

/** Returns the span from token `first` to token `last`, such as from `{` to `}`. */
function between({ source }: Context, node: CstNode, first: string, last: string): Span {
  return joinSpans(tokenSpan(source, token(node, first)), tokenSpan(source, token(node, last)));
}

function token(parent: CstNode, name: string): IToken {
  const [child] = (parent.children[name] as CstElement[] | undefined) ?? [];
  invariant(child !== undefined, `${parent.name} has no ${name}`);
  return child as IToken;
}
