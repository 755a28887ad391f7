/** Helpers that error recovery uses to inspect, change and create tokens. */
import type { IToken, TokenType } from "chevrotain";
import {
  Cluster,
  Greater,
  Import,
  LeftBrace,
  Less,
  RightBrace,
  Text,
  Word,
} from "../../../grammar/tokens.ts";

/**
 * Creates a token on the same line as the token `line`. `payload` is the corrected text.
 * Avoids object spread, which would double the memory: a file full of mistakes needs a million tokens.
 */
export function tokenIn(
  line: IToken,
  tokenType: TokenType,
  image: string,
  startOffset: number,
  payload?: string,
): IToken {
  return {
    image,
    startOffset,
    startLine: line.startLine as number,
    startColumn: line.startColumn as number,
    tokenTypeIdx: tokenType.tokenTypeIdx as number,
    tokenType,
    payload,
  };
}

/** Changes a token's type. Corrected text goes into `payload`, because offsets rely on the original `image`. */
export function retyped(token: IToken, tokenType: TokenType, payload?: string): IToken {
  if (token.tokenType === tokenType && payload === undefined) return token;
  return tokenIn(token, tokenType, token.image, token.startOffset, payload ?? token.payload);
}

/** A token with the corrected text `meant`, quoted if necessary. */
export function asLiteral(token: IToken, meant: string): IToken {
  const isWord = /^[\w.-]+$/.test(meant) && !/^(?:cluster|import)$/.test(meant);
  return retyped(token, isWord ? Word : Text, isWord ? meant : quoted(meant));
}

export function part(token: IToken, start: number, end: number): IToken {
  const image = token.image.slice(start, end);
  return tokenIn(token, token.tokenType, image, token.startOffset + start, token.payload);
}

/** Creates a zero-length token directly after `before`, to stand in for a missing token. */
export function synthetic(tokenType: TokenType, before: IToken): IToken {
  return tokenIn(before, tokenType, "", endOf(before));
}

export function isText(token: IToken | undefined): token is IToken {
  return token?.tokenType === Word || token?.tokenType === Text;
}

/** Whether the token is `cluster`, `import` or the end of the file (undefined). */
export function isDeclaration(token: IToken | undefined): boolean {
  return token === undefined || token.tokenType === Cluster || token.tokenType === Import;
}

export function endOf(token: IToken): number {
  return token.startOffset + token.image.length;
}

/** Whether `token` is on a later line than `before`. */
export function isBelow(token: IToken | undefined, before: IToken | undefined): boolean {
  return (token?.startLine ?? 0) > (before?.startLine ?? 0);
}

export function hasAngleAfter(tokens: Iterable<IToken>, start: IToken): boolean {
  for (const { image, startOffset } of tokens)
    if (image === "<" && startOffset > start.startOffset) return true;
  return false;
}

/** Quotes and truncates a token for an error message. */
export function describe({ image }: IToken): string {
  return image.startsWith('"') && image.length <= 22 ? image : quoteTruncated(image, 20);
}

export function quoteTruncated(text: string, length: number): string {
  const points = [...text.slice(0, 2 * length + 2)];
  return points.length > length ? `"${points.slice(0, length).join("")}…"` : `"${text}"`;
}

/** The text in double quotes, with escapes. */
export function quoted(text: string): string {
  return `"${text.replace(/[\\"]/g, "\\$&")}"`;
}

export function opens({ tokenType }: IToken): boolean {
  return tokenType === Less || tokenType === LeftBrace;
}

export function closes({ tokenType }: IToken): boolean {
  return tokenType === Greater || tokenType === RightBrace;
}
