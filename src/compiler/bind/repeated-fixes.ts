/**
 * Extends a fix to the repetitions of the statements that it edits. A rule knows one place for each value, but a
 * program may state that value twice, and the two must not come to differ.
 */
import type { Diagnostic, Edit, Fix } from "../../base/diagnostics/diagnostic.ts";
import { applyEdits } from "../../base/diagnostics/fix.ts";
import { once } from "../../base/text/once.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import { componentNames } from "../../catalog/products.ts";
import { clusterAt, withBlock } from "../syntax/find.ts";
import { removal } from "../syntax/remove.ts";
import { bind } from "./bind.ts";
import type { Body, Bound } from "./bound.ts";
import { omitsArguments } from "./repeats.ts";

export function withRepeatsFixed(diagnostic: Diagnostic): Diagnostic {
  const { fixes, primary } = diagnostic;
  if (fixes.length === 0) return diagnostic;
  return { ...diagnostic, fixes: fixes.map((fix) => extendFix(fix, primary)) };
}

function extendFix(fix: Fix, reported: Span): Fix {
  const { edits } = fix;
  const programSpans = edits
    .map(({ span }) => span)
    .filter(({ source }) => !/\.(?:ya?ml|json)$/.test(source.name));
  const clusters = new Set(programSpans.flatMap((span) => clusterAt(span) ?? []));

  const added = [...clusters]
    .flatMap((cluster) => listRepeated(bind(cluster).value))
    .flatMap((statement) => editRepeats(statement, edits, reported));
  return added.length === 0 ? fix : { ...fix, edits: joinOverlapping([...edits, ...added]) };
}

/** One fix can have thousands of edits, and one statement as many repeats, so most pairs must not be compared. */
function editRepeats(statement: Bound, edits: readonly Edit[], reported: Span): readonly Edit[] {
  const whole = withBlock(statement.words);
  const ownEdits = edits.filter(
    ({ span }) => contains(span, whole) || contains(statement.words, span),
  );
  if (ownEdits.length === 0) return [];

  return (statement.repeats ?? []).flatMap((repeat) => {
    const added = editLikewise(statement, repeat, ownEdits, reported);
    const isEdited = added.length > 0 && edits.some(({ span }) => overlaps(span, repeat.words));
    return isEdited ? [] : added;
  });
}

const listRepeated: (body: Body) => readonly Bound[] = once((body: Body) =>
  [...body.values()].flatMap((bound) => [
    ...(bound.repeats ? [bound] : []),
    ...listRepeated(bound.settings),
  ]),
);

/** Returns the edits that do to `repeat` what `edits` do to `statement`. */
function editLikewise(
  statement: Bound,
  repeat: Bound,
  edits: readonly Edit[],
  reported: Span,
): readonly Edit[] {
  const { words } = statement;
  const whole = withBlock(words);

  if (edits.some(({ span, text }) => text === "" && contains(span, whole))) {
    // `config { … }` goes with its last key, but the keys of another `config` stay.
    const isOnlyBlock = statement.form.length === 0 && !componentNames.includes(statement.name);
    const isEmptied = isOnlyBlock && whole.end > words.end && !contains(words, reported);
    return isEmptied ? [] : removal(repeat.words, componentNames);
  }

  const ofWhole = edits.find(({ span }) => contains(span, whole) && contains(whole, span));
  if (ofWhole && whole.end > words.end) return [{ ...ofWhole, span: withBlock(repeat.words) }];

  // A new block or statement behind the words is needed only once.
  const ofWords = edits.filter(
    ({ span, text }) => contains(words, span) && !/^ *[{;\r\n]/.test(text),
  );
  const before = textOfSpan(words);
  const after = applyEdits(before, ofWords, words.start).replace(/ \{ .*\}$/s, "");

  // `storage etcd { … }` fits any number of members, but no other product.
  const nameIn = (text: string) => /^(?:external )?[\w-]+/.exec(text)?.[0];
  const stillFits = omitsArguments(repeat) && nameIn(before) === nameIn(after);
  return after === before || stillFits ? [] : [{ span: repeat.words, text: after }];
}

/** Two removals may share the `;` between their statements, and a removed block needs no edits inside. */
function joinOverlapping(edits: readonly Edit[]): readonly Edit[] {
  const joined: Edit[] = [];
  for (const edit of edits.toSorted((a, b) => a.span.start - b.span.start)) {
    const last = joined.at(-1);
    if (last && overlaps(last.span, edit.span)) {
      const end = Math.max(last.span.end, edit.span.end);
      joined.splice(-1, 1, { ...last, span: { ...last.span, end } });
    } else joined.push(edit);
  }
  return joined;
}

function contains(outer: Span, inner: Span): boolean {
  return outer.source === inner.source && outer.start <= inner.start && inner.end <= outer.end;
}

function overlaps(a: Span, b: Span): boolean {
  return a.source === b.source && a.start < b.end && b.start < a.end;
}
