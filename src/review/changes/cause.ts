/** Finds the words of a program that have caused a change. */

import { rangeOf } from "../../base/text/lines.ts";
import { type Span, textOfSpan } from "../../base/text/source.ts";
import type { IrPath, Origins } from "../../ir/origins.ts";

type SpansByPath = ReadonlyMap<string, Span>;

/**
 * Returns the first of the possible causes that the program has written. With the old program, it returns no statement
 * that the edit has left alone.
 */
export function findCause(
  causes: readonly IrPath[],
  origins: Origins,
  oldOrigins: Origins | undefined,
): Span | undefined {
  const paths = causes.flatMap((cause) => withSources(cause, origins));
  const written = writtenIn(origins);
  if (oldOrigins === undefined) return findFirst(paths, written);

  const old = writtenIn(oldOrigins);
  const edited = new Map([...written].filter(([path, span]) => !isSameText(span, old.get(path))));
  const hasRemoval = [...old.keys()].some((path) => !written.has(path));
  // An edit of a `let`, or of some nested settings, shows in no origin.
  if (edited.size === 0 && !hasRemoval) return findFirst(paths, written);

  return findFirst(paths, edited) ?? (hasRemoval ? undefined : findOnlyLine(edited));
}

/** A derived value stands for those from which it is derived. */
function withSources(path: IrPath, origins: Origins): readonly IrPath[] {
  const origin = origins.get(path);
  if (origin?.kind !== "derived") return [path];

  return origin.from.flatMap((source): readonly IrPath[] =>
    source.join() === "workload" ? [source, ["workloads", ""]] : withSources(source, origins),
  );
}

/** An `allow` changes no file, and `out` only names their folder. */
function writtenIn(origins: Origins): SpansByPath {
  const spans = new Map<string, Span>();
  for (const [path, origin] of origins.entries())
    if (origin.kind === "written" && !/^allowances\/|^targets\/\w+\/out$/.test(path))
      spans.set(path, origin.span);
  return spans;
}

function isSameText(span: Span, other: Span | undefined): boolean {
  const wordsOf = (side: Span): string => textOfSpan(side).replace(/[\s"]/g, "");
  return other !== undefined && wordsOf(span) === wordsOf(other);
}

function findFirst(causes: readonly IrPath[], spans: SpansByPath): Span | undefined {
  for (const cause of causes.map((path) => path.join("/"))) {
    const isPrefix = /[/:.]$/.test(cause);
    for (const [path, span] of spans)
      if (isPrefix ? path.startsWith(cause) : path === cause) return span;
  }
  return undefined;
}

/** If the edit has only one line, that line has caused each change. */
function findOnlyLine(edited: SpansByPath): Span | undefined {
  const spans = [...edited.values()].sort((first, second) => first.start - second.start);
  const lines = new Set(spans.map((span) => `${span.source.name}:${rangeOf(span).start.line}`));
  return lines.size === 1 ? spans[0] : undefined;
}
