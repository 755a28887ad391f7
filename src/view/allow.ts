/** Reads `# milvusc: allow CODE [for NAME] "reason"` from the comments of a deployment's files. */
import { uniqueBy } from "../base/text/lists.ts";
import { once } from "../base/text/once.ts";
import { type SourceFile, type Span, spanOf, textOfSpan } from "../base/text/source.ts";
import type { View, Workload } from "./view.ts";
import { commentsIn } from "./yaml.ts";

export interface Allow {
  /** Missing if the comment has another form. Then it accepts nothing. */
  readonly code: string | undefined;
  /** What follows `for`: a name in the files, or a component. */
  readonly name: string | undefined;
  readonly reason: string;
  readonly at: Span;
}

/** Without a view, as for files that cannot be read, only the given sources count. */
export function allowsOf(
  view: View | undefined,
  given: readonly SourceFile[] = [],
): readonly Allow[] {
  const { files = [], included = [], workloads = [], neighbours = [] } = view ?? {};
  const sources = [
    ...given,
    ...files.map(({ source }) => source),
    ...included,
    ...[...workloads, ...neighbours].map(({ at }) => at.source),
  ];
  return uniqueBy(sources, ({ name }) => name).flatMap(allowsIn);
}

/** Whether the `for` of a comment, if it has one, names this component or one of its workloads. */
export function isFor(
  { name }: Allow,
  component: string | undefined,
  view: View | undefined,
): boolean {
  const named = view && [...view.workloads, ...view.neighbours].find((one) => one.name === name);
  return (
    name === undefined ||
    (component !== undefined && [name, named?.component, named?.product].includes(component))
  );
}

/** An `allow` with this code also declares that the data in a container may be lost with it. */
export const disposalCode = "unmounted-data";

/** Returns the `allow` that makes a workload's data disposable: a comment, or one of the project file. */
export function findDisposal(
  view: View,
  workload: Workload,
  ofProject: readonly Allow[],
): Allow | undefined {
  // The application may have a MinIO of its own, and an `allow` for one says nothing about the other.
  const isNeighbour = (name: string | undefined): boolean =>
    view.neighbours.some((neighbour) => neighbour.name === name);
  const covers = (allow: Allow): boolean =>
    isNeighbour(allow.name) || isNeighbour(workload.name)
      ? [undefined, workload.name].includes(allow.name)
      : isFor(allow, workload.component, view);

  return [...allowsOf(view), ...ofProject].find(
    (allow) => allow.code === disposalCode && covers(allow),
  );
}

const allowsIn = once((source: SourceFile): readonly Allow[] =>
  (/milvusc: ?allow/.test(source.text) ? commentsIn(source) : []).flatMap(allowOfComment),
);

/** For a file that need not be YAML, such as Terraform or a template. */
export function allowsInText(source: SourceFile | undefined): readonly Allow[] {
  if (source === undefined) return [];
  return [...source.text.matchAll(/(?<!\S)(?:#|\/\/) ?milvusc: ?allow.*/g)].flatMap(
    ({ 0: text, index }) => allowOfComment(spanOf(source, index, index + text.length)),
  );
}

function allowOfComment(comment: Span): readonly Allow[] {
  const match = /(?:#|\/\/) ?milvusc: ?allow\b(.*)/.exec(textOfSpan(comment));
  if (match === null) return [];
  const [, code, name, reason = ""] =
    /^([\w-]+)(?: +for +(\S+))? +"(.*\S.*)"$/.exec(match[1]?.trim().slice(0, 1000) ?? "") ?? [];
  return [
    { code, name, reason, at: spanOf(comment.source, comment.start + match.index, comment.end) },
  ];
}
