/**
 * The errors of loads, searches and index builds. The texts are those of Milvus 2.3 to 3.0 (pkg/util/merr/errors.go and
 * segcore.go, the loader and the checks of parameters), of Knowhere (include/knowhere/expected.h), and of gRPC.
 */

import errors from "../../catalog/request-errors.json" with { type: "json" };
import type { ReportedLine } from "./reported-lines.ts";

/**
 * Returns the innermost cause in a line in lower case, and the innermost effect, which has several causes.
 * Milvus writes a chain from the outside in, but often ends it with a general error, as in "metric type not match:
 * invalid parameter". So the kind counts before the position: a wrapper is the effect only if the line has no state.
 */
export function findRequestErrors(line: string): {
  readonly cause: ReportedLine | undefined;
  readonly state: ReportedLine | undefined;
  readonly effect: ReportedLine | undefined;
} {
  const state = findInnermost(line, errors.states);
  return {
    cause: findInnermost(line, errors.causes),
    state,
    effect: state ?? findInnermost(line, errors.wrappers),
  };
}

function findInnermost(line: string, rows: typeof errors.causes): ReportedLine | undefined {
  const matches = rows.flatMap(({ texts, ...explanation }) =>
    texts.flatMap((text) => {
      const start = line.lastIndexOf(text.toLowerCase());
      return start === -1 ? [] : { text, ...explanation, end: start + text.length };
    }),
  );
  return matches.sort((one, other) => other.end - one.end)[0];
}
