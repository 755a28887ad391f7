/**
 * Splits a text into tokens. Lexing never fails: invalid text becomes tokens that recover.ts
 * reports.
 */
import { type IToken, Lexer } from "chevrotain";
import { HashComment, tokenTypes } from "../../../grammar/tokens.ts";
import { createReport, tentative, unsafeFix, writeFix } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Fix, Result } from "../../base/diagnostics/diagnostic.ts";
import { type SourceFile, type Span, spanOf } from "../../base/text/source.ts";
import { syntaxCodes } from "./diagnostics.ts";
import { tokenizeAsAscii } from "./full-width.ts";

const byteLimit = 4 * 1024 * 1024;
const tokenLimit = 500_000;

export interface Tokens {
  readonly significant: readonly IToken[];
  readonly comments: readonly IToken[];
  /** True if a comment is not closed and hides the rest of the file. */
  readonly hasOpenComment: boolean;
}

const entities = { lt: "<", gt: ">", quot: '"', amp: "&" };

const nothing: Tokens = { significant: [], comments: [], hasOpenComment: false };

/**
 * Startup optimizations: token types are validated in test/grammar/ instead of on every run. Small files also
 * use `safeMode`, which skips a lookup table that would take longer to build than it saves.
 */
const options = { positionTracking: "onlyStart", skipValidations: true } as const;
const largeFile = 64 * 1024;
let smallFileLexer: Lexer | undefined;
let largeFileLexer: Lexer | undefined;

/**
 * Even in `safeMode`, chevrotain fills a table of 65,536 characters that only its other mode reads. That takes 4 % of a
 * whole `check`. Its constructor assigns `TRACE_INIT`, through which each step of the setup runs, hence the setter.
 */
class SmallFileLexer extends Lexer {}
Object.defineProperty(SmallFileLexer.prototype, "TRACE_INIT", {
  get: () => (name: string, step: () => unknown) =>
    name === "initCharCodeToOptimizedIndexMap" ? undefined : step(),
  set: () => undefined,
});

function lexerFor({ text }: SourceFile): Lexer {
  if (text.length < largeFile && largeFileLexer === undefined) {
    smallFileLexer ??= new SmallFileLexer(tokenTypes, { ...options, safeMode: true });
    return smallFileLexer;
  }
  largeFileLexer ??= new Lexer(tokenTypes, { ...options, ensureOptimizations: true });
  return largeFileLexer;
}

/** Tokenizes a file. If the file is too large or is escaped as HTML, returns one error and no tokens. */
export function lex(source: SourceFile): Result<Tokens> {
  const diagnostics: Diagnostic[] = [];
  const report = createReport(syntaxCodes, (diagnostic) => diagnostics.push(diagnostic));
  const start = spanOf(source, 0, 0);
  const byteCount = new TextEncoder().encode(source.text).length;
  if (byteCount > byteLimit) {
    report("file-too-large", "bytes", { at: start, params: { count: byteCount } });
    return { value: nothing, diagnostics };
  }
  const { tokens, groups } = tokenizeAsAscii({ source, report }, (text) =>
    lexerFor(source).tokenize(text),
  );
  const { comments = [], mistakenComments = [] } = groups;
  const tokenCount = tokens.length + comments.length + mistakenComments.length;
  if (tokenCount > tokenLimit) {
    report("file-too-large", "tokens", { at: start, params: { count: tokenCount } });
    return { value: nothing, diagnostics };
  }
  const escaped = tokens.find(({ startOffset }) => source.text.startsWith("&lt;", startOffset));
  if (escaped !== undefined) {
    const edits = [...source.text.matchAll(/&(lt|gt|quot|amp);/g)].map(
      ({ 0: found, 1: name, index }) => ({
        span: spanOf(source, index, index + found.length),
        text: entities[name as keyof typeof entities],
      }),
    );
    report("escaped-html", "entity", {
      at: spanOf(source, escaped.startOffset, escaped.startOffset + "&lt;".length),
      params: { found: "&lt;", meant: "<" },
      fixes: [{ title: "replace all entities", safe: false, edits }],
    });
    return { value: nothing, diagnostics };
  }
  let hasOpenComment = false;
  for (const { tokenType, startOffset, image } of mistakenComments) {
    const isHash = tokenType === HashComment;
    const at = spanOf(source, startOffset, startOffset + (isHash ? 1 : 2));
    if (isHash)
      report("invalid-comment", "hash", {
        at,
        fixes: [commentFix(at, image)],
      });
    else {
      hasOpenComment = true;
      const end = startOffset + (/^[^\r\n]*/.exec(image)?.[0].trimEnd().length ?? 0);
      const fix = unsafeFix("close it at the end of the line", {
        span: spanOf(source, end, end),
        text: " */",
      });
      report("unclosed-bracket", "comment", { at, fixes: [fix] });
    }
  }
  return { value: { significant: tokens, comments, hasOpenComment }, diagnostics };
}

/** After other words on its line, `#` may start a value, as in `#alerts`, or be a stray sign before more arguments. */
function commentFix(hash: Span, comment: string): Fix {
  const { text } = hash.source;
  let before = hash.start - 1;
  while (text[before] === " " || text[before] === "\t") before -= 1;
  if (/[\r\n]/.test(text[before] ?? "\n")) return writeFix(hash, "//");
  const isProse = /^#+(?:\s|$)/.test(comment) && !/^#\s+[";{]|[>{},]\s*$/.test(comment);
  return tentative(writeFix(hash, "//", isProse));
}

/** The end is exclusive, unlike chevrotain's `endOffset`. */
export function tokenSpan(source: SourceFile, token: IToken): Span {
  return spanOf(source, token.startOffset, token.startOffset + token.image.length);
}
