/** Recovery outside of bodies: the head `cluster NAME [MODE] [extends NAME]`, and tokens between clusters. */
import type { IToken } from "chevrotain";
import { Cluster, Less, Semicolon, Sign, Text, Word } from "../../grammar/tokens.ts";
import { modes } from "../../grammar/vocabulary.ts";
import { suggest } from "../diagnostics/suggest.ts";
import { joinSpans, type Span } from "../text/source.ts";
import { tokenSpan } from "./lex.ts";
import { type Reporter, reportSign } from "./recover-reports.ts";
import { isTextual, readTexts } from "./recover-texts.ts";
import { closes, isBelow, isDeclaration, isText, opens, retyped, synthetic } from "./tokens.ts";

interface Head {
  readonly words: readonly IToken[];
  /** An empty token if the opening bracket is missing. */
  readonly opener: IToken;
  /** Span for reporting a wrong opening bracket. */
  readonly at: Span;
  /** Index of the next token. */
  readonly index: number;
}

/** `from` is the index of the token after `cluster`. */
export function readHead(
  reporter: Reporter,
  input: readonly IToken[],
  from: number,
  keyword: IToken,
): Head {
  const opensBody = (token: IToken, next: IToken | undefined) =>
    opens(token) || opensLines(token, next, keyword.startColumn as number);
  // In `cluster prod cluster <` the second `cluster` has no name, so it belongs to the head.
  const ends = (index: number) =>
    endsHead(input[index]) && !(index > from && isNameless(input[index], input[index + 1]));
  let end = from;
  while (!ends(end) && !opensBody(input[end] as IToken, input[end + 1])) end += 1;
  const opener = ends(end) ? undefined : input[end];
  // Without an opening bracket, the body starts after a complete head.
  if (opener === undefined) end = from + headLength(input.slice(from, Math.min(end, from + 4)));
  const words: IToken[] = [];
  for (const token of input.slice(from, end)) {
    if (token.tokenType === Sign) reportSign(reporter, token, words.at(-1) ?? keyword);
    else if (!isTextual(token)) words.push(retyped(token, Word));
    else words.push(...readTexts(reporter, token, { atName: false }).filter(isText));
  }
  // The grammar requires a word; build.ts reports the empty name.
  if (words.length === 0) words.push(synthetic(Text, keyword));
  const last = words.at(-1) as IToken;
  const { source } = reporter;
  const head = joinSpans(tokenSpan(source, keyword), tokenSpan(source, last));
  return {
    words,
    opener: opener ?? synthetic(Less, last),
    at: opener === undefined ? head : tokenSpan(source, opener),
    index: opener === undefined ? end : end + 1,
  };
}

function endsHead(token: IToken | undefined): boolean {
  return isDeclaration(token) || token?.tokenType === Semicolon || closes(token as IToken);
}

function isNameless(token: IToken | undefined, next: IToken | undefined): boolean {
  return token?.tokenType === Cluster && next !== undefined && opens(next);
}

/** How many of the words belong to the head: NAME [standalone, distributed] [extends NAME]. */
function headLength(words: readonly IToken[]): number {
  let count = Math.min(1, words.length);
  if ((modes as readonly (string | undefined)[]).includes(words[count]?.image)) count += 1;
  if (words[count]?.image === "extends") count += 2;
  return Math.min(count, words.length);
}

/** Whether a `:` is followed by indented lines without `-`, which are a block, as in YAML. */
export function opensLines(sign: IToken, next: IToken | undefined, column: number): boolean {
  const isInside = sign.tokenType === Sign && isTextual(next) && isBelow(next, sign);
  return isInside && next.image !== "-" && (next.startColumn as number) > column;
}

/** Corrects `clustre NAME` and `imprt NAME`. Short words such as `port` are not corrected to `import`. */
export function misspelt(input: readonly IToken[], index: number): string | undefined {
  const token = input[index];
  const isWord = token?.tokenType === Word && token.image.length > 4;
  if (!isWord || !isTextual(input[index + 1])) return undefined;
  return suggest(token.image, ["cluster", "import"])?.name;
}

/** Whether the token is a second closing bracket after a cluster. */
export function isSurplus(input: readonly IToken[], index: number): boolean {
  const token = input[index];
  return token !== undefined && closes(token) && isDeclaration(input[index + 1]);
}

/**
 * Skips unexpected statements and their blocks. Returns the index of the next `cluster` or `import`, even if misspelt,
 * or of the next surplus bracket.
 */
export function strayEnd(input: readonly IToken[], from: number): number {
  let depth = 0;
  for (let index = from; ; index += 1) {
    const token = input[index];
    if (token === undefined || isDeclaration(token)) return index;
    if (index > from && depth === 0) {
      const isNewLine = isBelow(token, input[index - 1]);
      if (isSurplus(input, index) || (isNewLine && misspelt(input, index) !== undefined))
        return index;
    }
    if (opens(token)) depth += 1;
    else if (closes(token)) depth = Math.max(0, depth - 1);
  }
}
