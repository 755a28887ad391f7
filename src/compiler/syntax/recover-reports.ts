/** Diagnostics and fixes for wrong punctuation, brackets and keywords. */
import type { IToken } from "chevrotain";
import { Semicolon, Sign } from "../../../grammar/tokens.ts";
import { safeFix, tentative, unsafeFix, using, writeFix } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Edit } from "../../base/diagnostics/diagnostic.ts";
import { isTypoOf } from "../../base/diagnostics/suggest.ts";
import { type Span, spanOf, textOfSpan } from "../../base/text/source.ts";
import { errorLimit, type Reporter } from "./diagnostics.ts";
import { tokenSpan } from "./lex.ts";
import { printText } from "./print.ts";
import { closes, describe, endOf, hasAngleAfter, isBelow, quoted } from "./tokens.ts";

export interface Opening {
  /** The opening `<` or `{`, or the `:` of a YAML-style block. An empty token if the bracket is missing. */
  readonly opener: IToken;
  readonly isBody: boolean;
  /** The indentation column of the line that opens the block. */
  readonly column: number;
  /** Span for reporting a wrong opening bracket. */
  readonly at: Span;
}

const depthLimit = 64;

/** Reports `file-too-large` and returns true if blocks are nested too deeply or there are too many errors. */
export function reportLimits(
  { report }: Reporter,
  open: readonly Opening[],
  diagnostics: readonly Diagnostic[],
): boolean {
  const [innermost, first] = [open.at(-1), diagnostics[0]];
  if (innermost !== undefined && open.length > depthLimit)
    report("file-too-large", "depth", { at: innermost.at });
  else if (first !== undefined && diagnostics.length > errorLimit)
    report("file-too-large", "errors", {
      at: first.primary,
      label: `the first error: ${first.message}`,
      help: "Check that this is the right file. To see an example of a cluster file, run `milvusc init`.",
    });
  else return false;
  return true;
}

export function reportStray({ source, report }: Reporter, token: IToken): void {
  const sharing = /^cluster\s/m.test(source.text)
    ? " To share them between clusters, put them in `cluster base < … >`, and start the others with " +
      "`cluster NAME standalone extends base <`."
    : "";
  report("unexpected-declaration", "stray", {
    at: tokenSpan(source, token),
    params: { found: describe(token) },
    help: /\.ya?ml$/.test(source.name)
      ? "This is a YAML file, not a cluster file. You can pass it to `milvusc check` or `milvusc diff`, or " +
        "convert it with `milvusc import`."
      : `Put statements inside a cluster: \`cluster NAME standalone < … >\`.${sharing}`,
  });
}

/** Reports a misspelt `cluster` or `import`. */
export function reportMisspelt({ source, report }: Reporter, token: IToken, name: string): void {
  const at = tokenSpan(source, token);
  const fixes = [writeFix(at, name, isTypoOf(token.image, name))];
  report("unexpected-declaration", "misspelt", { at, params: { found: token.image, name }, fixes });
}

export function reportReserved({ source, report }: Reporter, token: IToken): void {
  const at = tokenSpan(source, token);
  const fixes = [safeFix("add quotes", { span: at, text: quoted(token.image) })];
  const help = "Without quotes, this word starts a new declaration.";
  report("unquoted-text", "reserved", { at, params: { found: token.image }, fixes, help });
}

export function reportUnexpected({ source, report }: Reporter, token: IToken): void {
  const at = tokenSpan(source, token);
  const fixes = [unsafeFix("remove it", { span: at, text: "" })];
  report("unexpected-punctuation", "unexpected", { at, params: { found: describe(token) }, fixes });
}

export function reportSurplus({ source, report }: Reporter, token: IToken, safe: boolean): void {
  const at = tokenSpan(source, token);
  const edits = [{ span: at, text: "" }];
  const fixes = [tentative({ title: `remove the \`${token.image}\``, safe, edits })];
  report("unclosed-bracket", "surplus", { at, params: { found: describe(token) }, fixes });
}

/** Reports `:` or `=` between a name and its value. */
export function reportSign({ source, report }: Reporter, token: IToken, name: IToken): void {
  const at = tokenSpan(source, token);
  const isBlank = (place: number) => /\s/.test(source.text[place] ?? " ");
  const [before, after] = [isBlank(at.start - 1), isBlank(at.end)];
  const span = before && after ? { ...at, start: at.start - 1 } : at;
  const edits = [{ span, text: before || after ? "" : " " }];
  // Also unquote the name in `"cpu": 2`. A line that starts with a quote would continue the previous statement.
  const bare = /^"([\w.-]+)"$/.exec(name.image)?.[1];
  if (bare !== undefined) edits.push({ span: tokenSpan(source, name), text: printText(bare) });
  const params = { name: bare ?? name.image, sign: token.image };
  report("unexpected-sign", "sign", {
    at,
    params,
    fixes: [safeFix(`remove the \`${token.image}\``, ...edits)],
  });
}

/** Reports a stray `,`. The fix removes it, or replaces it with `;` if `isEnd` is set. */
export function reportComma({ source, report }: Reporter, token: IToken, isEnd: boolean): void {
  const at = tokenSpan(source, token);
  const help = isEnd ? adviseOnRoleList(at) : undefined;
  if (help !== undefined) {
    report("unexpected-sign", "comma", { at, help });
    return;
  }
  const fix = isEnd ? writeFix(at, ";") : safeFix("remove the `,`", { span: at, text: "" });
  report("unexpected-sign", "comma", { at, fixes: [tentative(fix)] });
}

/** In `querynode, datanode x2`, the count may be for both. A `;` would give it only to the last one. */
function adviseOnRoleList({ source: { text }, start }: Span): string | undefined {
  const [first] =
    /(?:proxy|[a-z]+(?:node|coord))$/.exec(text.slice(Math.max(0, start - 20), start)) ?? [];
  const [, others, count] = /^((?:, ?[a-z]+)+) (x\d+)/.exec(text.slice(start, start + 200)) ?? [];
  if (first === undefined || others === undefined) return undefined;

  const statements = `${first}${others}`.split(/, ?/).map((role) => `${role} ${count}`);
  return `Put each role in its own statement, with its own replica count: \`${statements.join("; ")}\`.`;
}

/**
 * Reports `[` or `]` around a list. The fix for `[` also removes a line break after it, because the first item must be
 * on the same line as the name of the statement.
 */
export function reportBracket(
  { source, report }: Reporter,
  token: IToken,
  next: IToken | undefined,
): void {
  const at = tokenSpan(source, token);
  const gap = spanOf(source, at.end, next?.startOffset ?? at.end);
  const end = token.image === "[" && isBlank(gap) ? gap.end : at.end;
  const joinsWords =
    /\w/.test(source.text[at.start - 1] ?? "") && /\w/.test(source.text[end] ?? "");
  const fixes = [safeFix("remove `[ ]`", { span: { ...at, end }, text: joinsWords ? " " : "" })];
  report("unexpected-sign", "list", { at, fixes });
}

/** Reports a YAML-style list item such as `- etcd`. The fix replaces the `-` with `separator`, if given. */
export function reportItem(
  { source, report }: Reporter,
  [before, dash, next]: readonly [IToken, IToken, IToken],
  separator: string | undefined,
): void {
  const isItem =
    separator !== undefined && isBlank(spanOf(source, endOf(before), dash.startOffset));
  const span = spanOf(source, isItem ? endOf(before) : dash.startOffset, next.startOffset);
  const safe = isItem || separator === undefined;
  const edits = [{ span, text: isItem ? separator : "" }];
  report("unexpected-sign", "item", {
    at: tokenSpan(source, dash),
    fixes: [{ title: "separate the items with `,`", safe, edits }],
  });
}

/** Whether a missing closing bracket can only belong after `last`. `content` has the corrected tokens of the block. */
export function isEndClear(
  { opener, isBody, column }: Opening,
  content: readonly IToken[],
  last: IToken,
  unclosed: ReadonlySet<IToken>,
): boolean {
  // In `< proxy < cpu 2`, a `>` would close the block.
  if (isBody) return !hasAngleAfter(unclosed, opener);
  // In `proxy { cpu 2; attu`, the `}` could go in several places.
  if (!isBelow(content.at(-1), opener))
    return !content.some(({ tokenType }) => tokenType === Semicolon);
  // A `}` that is indented like the block's first line is its own. An inner block took it, and lacks one.
  return !(closes(last) && last.startColumn === column);
}

/** Reports wrong or missing brackets around a body or block. One diagnostic and one fix cover both brackets. */
export function reportBrackets(
  { source, report }: Reporter,
  { opener, isBody, at }: Opening,
  end: { readonly closer: IToken | undefined; readonly last: IToken; readonly isClear: boolean },
): void {
  const { closer, last, isClear } = end;
  const [left, right] = isBody ? ["<", ">"] : ["{", "}"];
  const edits: Edit[] = [];
  if (opener.image !== left) {
    const gap = /^[<{]/.test(opener.image) ? "" : " ";
    edits.push({ span: tokenSpan(source, opener), text: gap + left });
  }
  const close = closer ? tokenSpan(source, closer) : spanOf(source, endOf(last), endOf(last));
  if (closer?.image !== right) edits.push({ span: close, text: closer ? right : ` ${right}` });
  const [first, second] = edits;
  if (first === undefined) return;
  if (second?.span.start === first.span.end)
    edits.splice(0, 2, { ...first, text: first.text + second.text });
  const written = edits.map(({ text }) => text.trim()).join(" ");
  // Indented lines, and a pair of the other kind of brackets, show both ends of the block.
  const isTentative = opener.tokenType !== Sign && (edits.length < 2 || closer === undefined);
  const fix = { ...using(written), safe: isClear, isTentative, edits };
  const place = { at, fixes: [fix] };
  if (opener.tokenType === Sign)
    report("unexpected-sign", "lines", { ...place, params: { brackets: `${left} ${right}` } });
  else if (opener.image === "") report("invalid-body", "missing", place);
  else if (opener.image !== left && isBody) report("invalid-body", "braces", place);
  else if (opener.image !== left) report("unclosed-bracket", "nested", place);
  else if (closer === undefined) report("unclosed-bracket", isBody ? "body" : "block", place);
  else
    report("unclosed-bracket", isBody ? "wrong" : "wrongBlock", {
      ...place,
      at: close,
      params: { found: closer.image },
    });
}

function isBlank(span: Span): boolean {
  return !/\S/.test(textOfSpan(span));
}
