/** Binds AST entries: looks up every name in the vocabulary and evaluates every value by its argument type. */

import { type Entries, type Entry, type Form, own } from "../../../grammar/entry.ts";
import type { Keyword } from "../../../grammar/vocabulary.ts";
import { roleStatement, statements } from "../../../grammar/vocabulary.ts";
import { createReport } from "../../base/diagnostics/define.ts";
import type { Diagnostic, Result } from "../../base/diagnostics/diagnostic.ts";
import { createCache } from "../../base/text/once.ts";
import { joinSpans, type Span } from "../../base/text/source.ts";
import { isUndeployable, roleNames } from "../../catalog/products.ts";
import type * as ast from "../syntax/ast.ts";
import { hasSkippedWords } from "../syntax/find.ts";
import { type Body, type Bound, type BoundValue, bodyOf } from "./bound.ts";
import { type BindReport, bindCodes } from "./diagnostics.ts";
import { types } from "./evaluate.ts";
import { matchForms, withoutNotInherited } from "./forms.ts";
import { keyOf } from "./inherit.ts";
import { addStatement } from "./repeats.ts";
import {
  type ExpectedArgument,
  type Group,
  reportWrongArguments,
  reportWrongValue,
} from "./reports.ts";
import { type Adviser, type Attempt, lookUp, type Scope } from "./scope.ts";
import { gatherItems, splitAtNames } from "./separators.ts";
import { surroundingsIn } from "./surroundings.ts";
import {
  intendedName,
  reportBlock,
  reportSection,
  reportUnknown,
  reportUnknownTarget,
} from "./unknown-names.ts";

/** The statements of a cluster, by name. */
export const bodyEntries: Entries = {
  ...statements,
  ...Object.fromEntries(roleNames.map((name) => [name, roleStatement])),
};
const bodyNames = Object.keys(bodyEntries);

/** One run over a cluster. */
interface Binder {
  readonly report: BindReport;
  readonly diagnostics: Diagnostic[];
  /** How many more invalid statements are read as guesses. That takes long, and nobody reads many of them. */
  guessesLeft: number;
}

const bodies = createCache<Result<Body>>();

/** Returns the statements that a cluster declares itself. An editor asks after each keystroke, so they are kept. */
export function bind(cluster: ast.Cluster, adviser?: Adviser): Result<Body> {
  return bodies([cluster, adviser ?? cluster], () => bindCluster(cluster, adviser, 50));
}

export function bindCluster(
  cluster: ast.Cluster,
  adviser?: Adviser,
  guessesLeft = 0,
): Result<Body> {
  const diagnostics: Diagnostic[] = [];
  const report = createReport(bindCodes, (diagnostic) => diagnostics.push(diagnostic));
  const surroundings = surroundingsIn(cluster);
  const scope = { entries: bodyEntries, known: bodyNames, surroundings, adviser };
  return {
    value: bindEntries({ report, diagnostics, guessesLeft }, cluster.entries, scope),
    diagnostics,
  };
}

function bindEntries(binder: Binder, entries: readonly ast.Entry[], scope: Scope): Body {
  const body = new Map<string, Bound>();
  const attempted = new Map<string, Span>();
  const open = [...entries].reverse();
  for (let written = open.pop(); written !== undefined; written = open.pop()) {
    const [errorCount, openCount] = [binder.diagnostics.length, open.length];
    const { bound, isWrong } = bindEntry(binder, written, scope, open);

    // A list that has taken the following statements has its answer already.
    const mayBeGuess =
      open.length >= openCount &&
      (binder.diagnostics.length > errorCount || hasSkippedWords(written));
    const meant = mayBeGuess
      ? reviewErrors(binder, errorCount, { written, siblings: entries, scope })
      : undefined;
    if (meant) open.length = openCount;

    const { text, span } = written.name;
    const invalidNames = meant ? [text, ...meant] : isWrong ? [intendedName(text, scope)] : [];
    for (const name of invalidNames) attempted.set(name, span);
    for (const one of meant ? [] : bound) addStatement(binder.report, body, one);
  }
  return bodyOf(body, attempted);
}

/** Replaces the errors of one statement, from `start` on, if it is a guess. Returns the statements that it means. */
function reviewErrors(
  binder: Binder,
  start: number,
  attempt: Omit<Attempt, "errors">,
): readonly string[] | undefined {
  const { adviser } = attempt.scope;
  if (adviser === undefined || binder.guessesLeft === 0) return undefined;
  const found = binder.diagnostics.slice(start);
  const errors = found.filter((error) => !isInBlock(error, attempt.written));
  if (errors.length === 0 && !hasSkippedWords(attempt.written)) return undefined;
  binder.guessesLeft -= 1;

  const bindPlainly = (cluster: ast.Cluster) => bindCluster(cluster, adviser).diagnostics;
  const { diagnostics, meant } = adviser.review({ ...attempt, errors }, found, bindPlainly);
  binder.diagnostics.length = start;
  for (const diagnostic of diagnostics) binder.diagnostics.push(diagnostic);
  return meant;
}

function isInBlock({ primary }: Diagnostic, { items }: ast.Entry): boolean {
  return items.some(
    ({ block }) => block && block.span.start < primary.start && primary.start < block.span.end,
  );
}

/**
 * Binds one statement or setting. `storage etcd, minio` yields two results, and an unknown name yields none.
 * `open` is the stack of entries still to bind, with the next entry on top.
 */
function bindEntry(
  binder: Binder,
  written: ast.Entry,
  scope: Scope,
  open: ast.Entry[],
): { bound: Bound[]; isWrong: boolean } {
  const { report } = binder;
  const gathered = gatherItems(report, written, scope, open);
  const entry = lookUp(scope, gathered.name.text);
  if (entry === undefined) reportUnknown(report, written, scope);
  if (entry === undefined || (scope.open && reportSection(report, written)))
    return { bound: [], isWrong: true };
  const [whole = gathered, ...others] = splitAtNames(report, gathered, scope);
  open.push(...others.reverse());
  const groups = groupItems(report, whole, entry);
  const bound = groups.flatMap((group) => bindGroup(binder, whole, entry, group, scope) ?? []);
  return { bound, isWrong: bound.length < groups.length };
}

function groupItems(report: BindReport, written: ast.Entry, entry: Entry): readonly Group[] {
  const { items } = written;
  if (entry.list === "items" && items.length > 0)
    return items.map(({ values, block, span }) => ({ values, block, span }));
  if (entry.list !== "values" && items.length > 1)
    report("invalid-arguments", "list", {
      at: (items[1] as ast.Item).span,
      params: { name: written.name.text },
      help: entry.keyBy ? "Repeat the statement for each item." : "Use a single value.",
    });
  const used = entry.list === "values" ? items : items.slice(0, 1);
  const block = used.find((item) => item.block)?.block;
  return [{ values: used.flatMap(({ values }) => values), block, span: written.span }];
}

function bindGroup(
  binder: Binder,
  written: ast.Entry,
  entry: Entry,
  group: Group,
  scope: Scope,
): Bound | undefined {
  const { text: name, span: nameSpan } = written.name;
  const { report } = binder;
  const settings = bindBlock(binder, written, entry, group, scope);
  const ownValues = withoutNotInherited(entry, group.values);
  const match = matchingForm(
    report,
    written,
    entry,
    { ...group, values: ownValues ?? group.values },
    scope,
  );
  if (match === undefined) return undefined;
  const [first] = group.values;
  if (entry.settingsBy && first && own(entry.settingsBy, first.text.text) === undefined) {
    reportUnknownTarget(report, first.text, Object.keys(entry.settingsBy));
    return undefined;
  }
  const args = new Map<string, BoundValue[]>();
  for (const part of match.form) {
    if (typeof part === "string") continue;
    const values = (match.args.get(part.name) ?? []).map((value) =>
      evaluate(report, { argument: part, name, written, scope }, value),
    );
    if (values.includes(undefined)) return undefined;
    args.set(part.name, values as BoundValue[]);
  }
  const start = entry.list === "items" && first ? first.span : nameSpan;
  const words = joinSpans(start, group.values.at(-1)?.span ?? nameSpan);
  const keyword = entry.keyword ?? (name as Keyword);
  const bound = { keyword, name, nameSpan, words, entry, form: match.form, args, settings };
  return { key: keyOf(bound), ...bound, ...(ownValues && { isNotInherited: true }) };
}

/** Returns the form that matches the arguments. Reports an error if none matches. */
function matchingForm(
  report: BindReport,
  written: ast.Entry,
  entry: Entry,
  group: Group,
  scope: Scope,
): { readonly form: Form; readonly args: ReadonlyMap<string, readonly ast.Value[]> } | undefined {
  const match = matchForms(entry, group.values);
  if (match.kind === "fits") return match;
  reportWrongArguments(report, written, entry, group, match, scope);
  // Let `allow CODE` suppress its warning even if the reason is missing, so that the user sees only one diagnostic.
  const isAllow = match.kind === "missing" && entry === statements.allow;
  if (!isAllow || group.values.length !== 1) return undefined;
  return { form: [{ name: "code", type: "code" }], args: new Map([["code", group.values]]) };
}

function bindBlock(
  binder: Binder,
  written: ast.Entry,
  entry: Entry,
  { values, block }: Group,
  { surroundings: outer, adviser }: Scope,
): Body {
  const [first] = values;
  const { open, settingsBy, list } = entry;
  const name = written.name.text;
  const word = first?.text.text ?? "";
  // Skip the block of a product that `storage` does not support, because its settings cannot be checked.
  const isForeign = entry === statements.storage && isUndeployable(word);
  if (block === undefined || isForeign) return new Map();
  const entries = (settingsBy ? own(settingsBy, word) : entry)?.settings;
  const surroundings = { ...outer, around: [...outer.around, { name, values }] };
  if (entries === undefined && open === undefined) {
    if (settingsBy === undefined)
      reportBlock(binder.report, name, block, { surroundings, adviser });
    return new Map();
  }
  return bindEntries(binder, block.entries, {
    entries: entries ?? {},
    known: Object.keys(entries ?? {}),
    open,
    owner: settingsBy ? `${name} ${word}` : list === "items" && first ? word : name,
    ownerEntry: written,
    surroundings,
    adviser,
  });
}

function evaluate(
  report: BindReport,
  asked: ExpectedArgument,
  value: ast.Value,
): BoundValue | undefined {
  const { type } = asked.argument;
  const { text, quoted } = value.text;
  const isCounted = value.members !== undefined && type !== "product";
  const read = isCounted ? undefined : types[type].read(text, value);
  if (read === undefined) {
    reportWrongValue(report, asked, value);
    return undefined;
  }
  const { request = 0, limit = request } =
    typeof read === "object" && read.kind === "range" ? read : {};
  if (request > limit) {
    const help = `Put the request first and the limit second: \`${text.split("..").toReversed().join("..")}\`.`;
    report("invalid-value", "range", { at: value.span, params: { found: text }, help });
    return undefined;
  }
  return { value: read, text, quoted, span: value.span };
}
