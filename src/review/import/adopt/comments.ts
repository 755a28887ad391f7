/** Takes each comment of the user's files to where its value goes: to a statement, or into the own values. */
import { secretsInValue } from "../../../base/diagnostics/secrets/find.ts";
import { hideSecrets } from "../../../base/diagnostics/secrets/hide.ts";
import { namesSecret } from "../../../base/diagnostics/secrets/names.ts";
import { placeAt } from "../../../base/text/lines.ts";
import { type SourceFile, type Span, textOfSpan } from "../../../base/text/source.ts";
import { isWithin, type KeyPath, keyText, type ValueMap, valueAt } from "../../../ir/value-keys.ts";
import { entriesAt, type YamlNode } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import { commentsIn } from "../../../view/yaml.ts";
import type { Statement } from "../statement.ts";

/** Lines of comments that follow each other, or one at the end of a line. */
interface Comment {
  readonly at: Span;
  readonly lines: string[];
  readonly isTrailing: boolean;
}

/** A key or an item of a list. An item, and all that is in it, has the path of the list. */
interface Anchor {
  readonly path: KeyPath;
  readonly node: YamlNode;
}

export interface CarriedComments {
  readonly cluster: Statement;
  /** By the key of the own values. */
  readonly own: ReadonlyMap<string, readonly string[]>;
  /** The comments that reach no new file. */
  readonly left: readonly Span[];
}

export interface Destinations {
  readonly cluster: Statement;
  readonly own: ValueMap;
  /** The values that are written anywhere, so without the defaults of the chart. */
  readonly chosen: ValueMap;
  readonly passwords: readonly KeyPath[];
}

export function carryComments(view: View, destinations: Destinations): CarriedComments {
  const { cluster, own, chosen, passwords } = destinations;
  const sources = view.files.map(({ source }) => source);
  const anchors = anchorsIn(view.root);
  const statements = statementsIn(cluster).filter((statement) => hasOwnPlace(statement, view));
  const ofStatements = new Map<Statement, readonly string[]>();
  const ofKeys = new Map<string, readonly string[]>();
  const add = <Key>(map: Map<Key, readonly string[]>, key: Key, lines: readonly string[]) =>
    map.set(key, [...(map.get(key) ?? []), ...lines]);

  const place = ({ lines }: Comment, { path, node }: Anchor): boolean => {
    if (passwords.some((password) => isWithin(path, password))) return false;

    const sameStatement = statements.find(({ at }) => startsAt(node, at));
    const isOwn = valueAt(own, path) !== undefined;
    const statement = sameStatement ?? (isOwn ? undefined : statementWithin(node, statements));
    if (statement !== undefined) add(ofStatements, statement, lines);
    else if (isOwn) add(ofKeys, keyText(path), lines);
    else if (valueAt(chosen, path) === undefined) return false;
    // The program decides this value, but no statement stands for it alone.
    else add(ofStatements, cluster, lines.with(0, `${keyText(path)}: ${lines[0]}`));
    return true;
  };

  const left: Span[] = [];
  for (const source of sources) {
    const byLine = anchorsByLine(anchors, source);
    for (const comment of commentsOf(source)) {
      const anchor = byLine.get(lineOfValue(comment));
      const isTitle = anchor === undefined && source.text.slice(0, comment.at.start).trim() === "";
      if (mayHoldPassword(comment, sources)) left.push(comment.at);
      else if (isTitle) add(ofStatements, cluster, comment.lines);
      else if (anchor === undefined || !place(comment, anchor)) left.push(comment.at);
    }
  }
  return { cluster: withComments(cluster, ofStatements), own: ofKeys, left };
}

/** The header of an emitted file, and `milvusc: allow`, mean something only where they are. */
function commentsOf(source: SourceFile): readonly Comment[] {
  const comments: Comment[] = [];
  for (const at of commentsIn(source)) {
    const { line, unit } = placeAt(source, at.start);
    const isTrailing = source.text.slice(at.start - unit, at.start).trim() !== "";
    const text = textOfSpan(at)
      .replace(/^#+ ?/, "")
      .replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, " ")
      .trimEnd();
    const last = comments.at(-1);
    if (last && !last.isTrailing && !isTrailing && lineOfValue(last) === line)
      last.lines.push(text);
    else comments.push({ at, lines: [text], isTrailing });
  }
  return comments.filter(
    ({ lines }) => lines.some(Boolean) && lines.every((line) => !line.startsWith("milvusc:")),
  );
}

function lineOfValue({ at, lines, isTrailing }: Comment): number {
  return placeAt(at.source, at.start).line + (isTrailing ? 0 : lines.length);
}

/** Prose has no syntax, so any word that could name a password keeps the comment out. */
function mayHoldPassword({ lines }: Comment, sources: readonly SourceFile[]): boolean {
  const text = lines.join("\n");
  const words = text.match(/[\w.-]*\w/g) ?? [];
  return (
    words.some(namesSecret) ||
    secretsInValue(text).length > 0 ||
    hideSecrets(text, sources) !== text
  );
}

/** The outer ones come first. */
function anchorsIn({ fields, items }: YamlNode, path: KeyPath = [], isInList = false): Anchor[] {
  const inner = [
    ...[...(fields ?? [])].map(([key, node]) => ({ path: isInList ? path : [...path, key], node })),
    ...(items ?? []).map((node) => ({ path, node })),
  ];
  return inner.flatMap((anchor) => [
    anchor,
    ...anchorsIn(anchor.node, anchor.path, isInList || items !== undefined),
  ]);
}

function anchorsByLine(
  anchors: readonly Anchor[],
  source: SourceFile,
): ReadonlyMap<number, Anchor> {
  const entries = anchors.flatMap((anchor) => {
    const { keyAt, at } = anchor.node;
    const span = keyAt ?? at;
    return span.source === source ? [[placeAt(source, span.start).line, anchor] as const] : [];
  });
  return new Map(entries.toReversed());
}

function statementsIn({ settings }: Statement): Statement[] {
  return settings.flatMap((setting) => [setting, ...statementsIn(setting)]);
}

/** A component that the files do not mention has the place of their first key, which is about something else. */
function hasOwnPlace({ words, at }: Statement, { root, workloads }: View): boolean {
  const [key, first] = entriesAt(root)[0] ?? [];
  if (first === undefined || first.keyAt?.source !== at?.source || first.keyAt?.start !== at?.start)
    return true;

  const component = workloads.find(({ name }) => name === key)?.component;
  return component !== undefined && words.includes(component);
}

/** A block map starts where its first key does, which is another value. */
function startsAt({ at, keyAt, fields }: YamlNode, span: Span | undefined): boolean {
  const own = keyAt && fields ? [keyAt] : [keyAt, at];
  return own.some((place) => span && place?.source === span.source && place.start === span.start);
}

function statementWithin(node: YamlNode, statements: readonly Statement[]): Statement | undefined {
  const inner = anchorsIn(node).flatMap(
    (anchor) => statements.find(({ at }) => startsAt(anchor.node, at)) ?? [],
  );
  return inner[0];
}

function withComments(
  statement: Statement,
  comments: ReadonlyMap<Statement, readonly string[]>,
): Statement {
  const settings = statement.settings.map((setting) => withComments(setting, comments));
  return { ...statement, settings, comment: comments.get(statement) };
}
