/** Error recovery for cluster heads (`cluster NAME [MODE] [extends NAME]`) and for stray tokens between clusters. */
import type { IToken } from "chevrotain";
import { Cluster, Less, Semicolon, Sign, Text, Word } from "../../../grammar/tokens.ts";
import { modes } from "../../../grammar/vocabulary.ts";
import { suggest } from "../../base/diagnostics/suggest.ts";
import { joinSpans, type Span } from "../../base/text/source.ts";
import type { Reporter } from "./diagnostics.ts";
import { tokenSpan } from "./lex.ts";
import { reportSign } from "./recover-reports.ts";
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

/** Reads a cluster's head, up to its opening bracket. `from` is the index of the token after `cluster`. */
export function readHead(
  reporter: Reporter,
  input: readonly IToken[],
  from: number,
  keyword: IToken,
): Head {
  const opensBody = (token: IToken, next: IToken | undefined) =>
    opens(token) || opensLines(token, next, keyword.startColumn as number);
  // In `cluster prod cluster <`, the second `cluster` has no name, so it does not start a new cluster.
  const ends = (index: number) =>
    endsHead(input[index]) && !(index > from && isNameless(input[index], input[index + 1]));
  let end = from;
  while (!ends(end) && !opensBody(input[end] as IToken, input[end + 1])) end += 1;
  const headEnd = from + headLength(input.slice(from, Math.min(end, from + 4)));
  // A `{` after words on a later line opens the block of the first statement, and not the body.
  const isOfStatement =
    headEnd < end && isBelow(input[headEnd], input[headEnd - 1]) && input[end]?.tokenType !== Less;
  const opener = ends(end) || isOfStatement ? undefined : input[end];
  // If the `<` is missing, assume that the body starts right after `NAME [MODE] [extends NAME]`.
  if (opener === undefined) end = headEnd;
  const words: IToken[] = [];
  for (const token of input.slice(from, end)) {
    if (token.tokenType === Sign) reportSign(reporter, token, words.at(-1) ?? keyword);
    else if (!isTextual(token)) words.push(retyped(token, Word));
    else words.push(...readTexts(reporter, token, { atName: false }).filter(isText));
  }
  // The grammar requires a name, so insert an empty one. build.ts reports it as missing.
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

/** Counts the leading words that match `NAME [standalone | distributed] [extends NAME]`. */
function headLength(words: readonly IToken[]): number {
  let count = Math.min(1, words.length);
  if ((modes as readonly (string | undefined)[]).includes(words[count]?.image)) count += 1;
  if (words[count]?.image === "extends") count += 2;
  return Math.min(count, words.length);
}

/** Whether a `:` starts a YAML-style block: the next line is indented and is not a `-` list item. */
export function opensLines(sign: IToken, next: IToken | undefined, column: number): boolean {
  const isInside = sign.tokenType === Sign && isTextual(next) && isBelow(next, sign);
  return isInside && next.image !== "-" && (next.startColumn as number) > column;
}

/** Returns the keyword meant by `clustre NAME` or `imprt NAME`. Ignores short words such as `port`. */
export function misspelt(input: readonly IToken[], index: number): string | undefined {
  const token = input[index];
  const isWord = token?.tokenType === Word && token.image.length > 4;
  if (!isWord || !isTextual(input[index + 1])) return undefined;
  return suggest(token.image, ["cluster", "import"])?.name;
}

/** Whether the token is an extra closing bracket, like the last `>` in `cluster a < … > >`. */
export function isSurplus(input: readonly IToken[], index: number): boolean {
  const token = input[index];
  return token !== undefined && closes(token) && isDeclaration(input[index + 1]);
}

/**
 * Skips stray statements outside a cluster. Returns the index at which to resume: the next `cluster` or `import` (even
 * if misspelt), or an extra closing bracket.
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
