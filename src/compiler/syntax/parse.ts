/** Parses a file: lex, recover, parse, build. One run reports all syntax errors. */
import type { CstNode } from "chevrotain";
import { MvsParser } from "../../../grammar/productions.ts";
import { createReport } from "../../base/diagnostics/define.ts";
import { createCollector, invariant, type Result } from "../../base/diagnostics/diagnostic.ts";
import { once } from "../../base/text/once.ts";
import type { SourceFile } from "../../base/text/source.ts";
import type { Document } from "./ast.ts";
import { build, reportModesAsNames } from "./build.ts";
import { syntaxCodes } from "./diagnostics.ts";
import { lex, type Tokens } from "./lex.ts";
import { recover } from "./recover.ts";
import { asProgram } from "./secrets.ts";
import { findWrapped } from "./wrapped.ts";

/**
 * A parser with smaller tree nodes. Chevrotain's `children` objects have no prototype, so V8 stores them as hash
 * tables. In a long file, those tables take most of the parsing time and memory.
 */
class LeanParser extends MvsParser {
  declare readonly CST_STACK: CstNode[];

  /** Overrides a chevrotain internal. test/compiler/syntax/limits.test.ts fails if chevrotain renames the method. */
  cstInvocationStateUpdate(name: string): void {
    this.CST_STACK.push({ name, children: {} });
  }
}

// One parser for all files: each call sets `input` first.
const parser = new LeanParser();

export interface Syntax {
  readonly tokens: Tokens;
  readonly cst: CstNode;
  readonly document: Document;
}

const parsePart = once((source: SourceFile): Result<Document> => {
  const { value, diagnostics } = parseSyntax(source);
  return { value: value.document, diagnostics };
});

/** The cached tree of a file or of a part of it, whatever its syntax errors. */
export function documentOf(source: SourceFile): Document {
  return parsePart(source).value;
}

export function parse(source: SourceFile): Result<Document> {
  return parseParts([source]);
}

/** Parses the parts of one file into a single document. Editors split files so that unchanged parts stay cached. */
export function parseParts(parts: readonly SourceFile[]): Result<Document> {
  for (const { within } of parts) if (within) asProgram(within.file);

  const log = createCollector();
  const value = joined(parts.map((part) => log.take(parsePart(part))));
  reportModesAsNames(createReport(syntaxCodes, log.add), value.clusters);
  return { value, diagnostics: log.diagnostics };
}

function joined(documents: readonly Document[]): Document {
  const [first, ...others] = documents as [Document, ...Document[]];
  if (others.length === 0) return first;
  return {
    ...first,
    imports: documents.flatMap(({ imports }) => imports),
    clusters: documents.flatMap(({ clusters }) => clusters),
    parts: documents.flatMap((document) => document.parts),
    comments: documents.flatMap(({ comments }) => comments),
  };
}

/** Parses a file and also returns its tokens and CST, for `--emit tokens` and `--emit cst`. */
export function parseSyntax(source: SourceFile): Result<Syntax> {
  const log = createCollector();
  const tokens = log.take(lex(asProgram(source)));
  const report = createReport(syntaxCodes, log.add);
  const wrapped = findWrapped({ source, report }, tokens.significant);
  parser.input = log.take(recover(source, tokens, wrapped));
  const cst = parser.document();
  const [error] = parser.errors;
  // Release the tokens, which the shared parser would keep in memory until the next file.
  parser.input = [];
  invariant(error === undefined, `syntax error after recovery: ${error?.message}`);
  const document = log.take(build(source, cst, tokens.comments));
  const limit = log.diagnostics.find(({ code }) => code === "file-too-large");
  const diagnostics = limit === undefined ? log.diagnostics : [limit];
  return { value: { tokens, cst, document }, diagnostics };
}
