/**
 * Finds statements that go on in the next line with a word, such as `except attu` below `members all`. A line break
 * usually ends a statement, so only the vocabulary can tell.
 */
import type { IToken } from "chevrotain";
import { type Entries, type Entry, type Form, own } from "../../../grammar/entry.ts";
import {
  Comma,
  LeftParenthesis,
  Less,
  RightParenthesis,
  Semicolon,
  Word,
} from "../../../grammar/tokens.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { safeFix } from "../../base/diagnostics/define.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { spanOf, textOfSpan } from "../../base/text/source.ts";
import type { Block, Document } from "./ast.ts";
import type { Reporter } from "./diagnostics.ts";
import { lex, tokenSpan } from "./lex.ts";
import { closes, endOf, isBelow, isText, opens } from "./tokens.ts";

interface Scope {
  readonly entries: Entries;
  /** Describes all other names. */
  readonly others?: Entry | undefined;
  readonly owner?: Statement | undefined;
}

interface Statement {
  /** Undefined if the name is unknown, or the statement has a syntax error. */
  entry: Entry | undefined;
  values: string[];
  /** The indexes of its words that start a line. */
  readonly wraps: number[];
}

const body: Scope = { entries: statements, others: roleStatement };

/** Returns the words that start a line and continue a statement. They do only if that makes the statement complete. */
export function findWrapped(reporter: Reporter, tokens: readonly IToken[]): ReadonlySet<IToken> {
  const found: number[] = [];
  const scopes: Scope[] = [];
  let current: Statement | undefined;
  const end = () => {
    if (current?.wraps.length && isComplete(current))
      for (const at of current.wraps.splice(0)) found.push(at);
    current = undefined;
  };
  for (const [index, token] of tokens.entries()) {
    const [scope, before] = [scopes.at(-1), tokens[index - 1]];
    const type = token.tokenType;
    if (opens(token)) {
      scopes.push(type === Less || scope === undefined ? body : scopeOf(current));
      end();
    } else if (closes(token)) {
      end();
      scopes.pop();
      if (tokens[index + 1]?.tokenType === Comma) current = scope?.owner;
    } else if (type === Semicolon || scope === undefined) end();
    else {
      const isFirst = type === Word && isBelow(token, before) && !leadsOn(before);
      if (isFirst && current && continues(current, scope, token, tokens[index + 1]))
        current.wraps.push(index);
      else if (isFirst) end();
      if (current !== undefined) add(current, token, before);
      else
        current = { entry: own(scope.entries, token.image) ?? scope.others, values: [], wraps: [] };
    }
  }
  for (const at of found) reportWrap(reporter, tokens[at - 1] as IToken, tokens[at] as IToken);
  return new Set(found.map((at) => tokens[at] as IToken));
}

/** The formatter writes line breaks for `;`. Puts back those that keep two statements apart, as in `host; attu`. */
export function keepApart(document: Document, text: string): string {
  const source = { name: "", text };
  const tokens = lex(source).value.significant;
  const wrapped = findWrapped({ source, report: () => {} }, tokens);
  if (wrapped.size === 0) return text;
  const names = new Set(document.clusters.flatMap(nameOffsets));
  // Formatting keeps all words in their order.
  const written = lex(document.source).value.significant.filter(isText);
  const edits = tokens
    .flatMap((token, at) => (isText(token) ? { token, end: endOf(tokens[at - 1] ?? token) } : []))
    .filter(({ token }, at) => wrapped.has(token) && names.has(written[at]?.startOffset ?? -1))
    .map(({ end }) => ({ span: spanOf(source, end, end), text: ";" }));
  return edits.length === 0 ? text : keepApart(document, applyEdits(text, edits));
}

function nameOffsets({ entries }: Pick<Block, "entries">): readonly number[] {
  return entries.flatMap(({ name, items }) => [
    name.span.start,
    ...items.flatMap(({ block }) => (block ? nameOffsets(block) : [])),
  ]);
}

function leadsOn(token: IToken | undefined): boolean {
  return token?.tokenType === Comma || token?.tokenType === LeftParenthesis;
}

function scopeOf(owner: Statement | undefined): Scope {
  const { entry, values = [] } = owner ?? {};
  const chosen = entry?.settingsBy ? own(entry.settingsBy, values[0] ?? "") : entry;
  return { entries: chosen?.settings ?? {}, others: entry?.open, owner };
}

function add(statement: Statement, token: IToken, before: IToken | undefined): void {
  const { tokenType: type, image } = token;
  if (
    type === LeftParenthesis ||
    type === RightParenthesis ||
    before?.tokenType === LeftParenthesis
  )
    return;
  if (type === Comma && statement.entry?.list === "items") statement.values = [];
  else if (type !== Comma && !isText(token)) statement.entry = undefined;
  // Of a list, the last value is enough to tell whether a form fits.
  else if (type === Comma && statement.entry?.list === "values") statement.values.pop();
  else statement.values.push(image);
}

/** After a complete statement, a word that can be a name starts the next one. */
function continues(
  statement: Statement,
  scope: Scope,
  word: IToken,
  next: IToken | undefined,
): boolean {
  const { entry, values } = statement;
  const { image } = word;
  if (entry === undefined || image === "-") return false;
  if (!entry.forms.some((form) => startsWith(form, [...values, image]))) return false;
  // In `allow CODE for`, the last word would pass as the reason.
  if (!isComplete(statement) || (entry === statements.allow && values.at(-1) === "for"))
    return true;
  if (own(scope.entries, image) !== undefined) return false;
  if (scope !== body && scope.others !== undefined)
    return !isText(next) || (next.tokenType === Word && isBelow(next, word));
  // In a cluster, a word that is no count, address or fixed word is a role or a misspelt statement.
  return (
    scope !== body || /^x?\d|^\[/.test(image) || entry.forms.some((form) => form.includes(image))
  );
}

function isComplete({ entry, values }: Statement): boolean {
  return (
    entry?.forms.some((form) => form.length === values.length && startsWith(form, values)) ?? false
  );
}

function startsWith(form: Form, values: readonly string[]): boolean {
  return values.every((value, at) => typeof form[at] === "object" || form[at] === value);
}

function reportWrap({ source, report }: Reporter, before: IToken, word: IToken): void {
  const span = spanOf(source, endOf(before), word.startOffset);
  report("wrapped-statement", "word", {
    at: tokenSpan(source, word),
    params: { found: word.image },
    fixes: /\S/.test(textOfSpan(span))
      ? []
      : [safeFix("put the statement on one line", { span, text: " " })],
  });
}
