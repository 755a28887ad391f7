/** Splits a program into one part per cluster, so that the results for unedited parts can be reused. */

import { once } from "../base/text/once.ts";
import type { SourceFile } from "../base/text/source.ts";
import { lex } from "../compiler/syntax/lex.ts";

interface Part extends SourceFile {
  readonly within: { file: SourceFile; start: number };
}

/** Longer files are not split, because they might exceed the size limits, which apply to the whole file. */
const longestText = 500_000;

/** The beginning of a cluster at the start of a line: `cluster NAME … <`. */
const clusterHead = /(?<![^\r\n])[ \t]*cluster[ \t]+[\w.-]+[^\r\n<]*</g;

export class Parts {
  #known = new Map<string, Part[]>();

  /**
   * Splits a file at its clusters. Unchanged parts keep their object identity, so that cached results stay valid. Their
   * positions are updated in place, so spans from earlier calls now point into the new file.
   */
  of(file: SourceFile): readonly SourceFile[] {
    if (file.text.length > longestText) return [file];
    const known = this.#known;
    const partOf = (start: number, end?: number): Part => {
      const text = file.text.slice(start, end);
      const part = known.get(text)?.pop();
      if (part === undefined) return { name: file.name, text, within: { file, start } };
      Object.assign(part.within, { file, start });
      return part;
    };
    const parts = cut(file.text, partOf);
    this.#known = new Map();
    for (const part of parts) {
      const same = this.#known.get(part.text);
      if (same === undefined) this.#known.set(part.text, [part]);
      else same.push(part);
    }
    return parts;
  }
}

/** Splits the text into one part per cluster, except after an unclosed cluster. Fewer parts only cost time. */
function cut(text: string, partOf: (start: number, end?: number) => Part): Part[] {
  const [, ...heads] = [...text.matchAll(clusterHead)].map(({ index }) => index);
  const parts: Part[] = [];
  let start = 0;
  let failures = 0;
  for (const head of heads) {
    const part = partOf(start, head);
    if (endsWithCluster(part)) {
      parts.push(part);
      start = head;
      failures = 0;
    } else {
      failures += 1;
      // Give up after a few failures, because each attempt reads the text again.
      if (failures > 2) break;
    }
  }
  return [...parts, partOf(start)];
}

/** Whether the part ends outside of comments and clusters, so that a new part can begin there. */
const endsWithCluster = once((part: SourceFile): boolean => {
  const { significant, hasOpenComment } = lex(part).value;
  return !hasOpenComment && significant.at(-1)?.image === ">";
});
