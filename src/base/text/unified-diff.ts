/** Creates unified diffs, the format of `diff -u` and `patch`. */
import {
  diffLines,
  FILE_HEADERS_ONLY,
  formatPatch,
  type StructuredPatch,
  structuredPatch,
} from "diff";

/** Beyond this many edits, a minimal diff takes too long, so the whole text is shown as replaced. */
const editLimit = 400;

/** Returns "" for equal texts. `mask` hides parts of each text without moving its lines, and after the comparison. */
export function unifiedDifference(
  before: string,
  after: string,
  beforeName: string,
  afterName: string,
  mask = (text: string): string => text,
): string {
  const difference = exactDifference(before, after, beforeName, afterName, mask);
  // Print carriage returns as `\r`, so that a change of line endings is visible.
  return difference.replace(/^([-+].*)\r$/gm, "$1\\r");
}

export function patchForGit(before: string, after: string, path: string): string {
  return exactDifference(before, after, `a/${path}`, `b/${path}`);
}

function exactDifference(
  before: string,
  after: string,
  beforeName: string,
  afterName: string,
  mask?: (text: string) => string,
): string {
  if (before === after) return "";
  const isChange = before !== "" && after !== "";
  const options = { context: 3, maxEditLength: isChange ? editLimit : Number.POSITIVE_INFINITY };
  const patch =
    structuredPatch(beforeName, afterName, before, after, undefined, undefined, options) ??
    replacement(
      structuredPatch(beforeName, afterName, before, ""),
      structuredPatch(beforeName, afterName, "", after),
    );
  return formatPatch(
    mask ? withLinesOf(patch, mask(before), mask(after)) : patch,
    FILE_HEADERS_ONLY,
  );
}

function withLinesOf(patch: StructuredPatch, before: string, after: string): StructuredPatch {
  const [oldLines, newLines] = [before.split("\n"), after.split("\n")];
  const hunks = patch.hunks.map((hunk) => {
    let [oldIndex, newIndex] = [hunk.oldStart - 1, hunk.newStart - 1];
    const lines = hunk.lines.map((line) => {
      const [mark] = line;
      // The other mark starts the remark about a missing line break.
      if (mark !== "-" && mark !== "+" && mark !== " ") return line;
      const text = mark === "-" ? oldLines[oldIndex] : newLines[newIndex];
      if (mark !== "+") oldIndex += 1;
      if (mark !== "-") newIndex += 1;
      return `${mark}${text}`;
    });
    return { ...hunk, lines };
  });
  return { ...patch, hunks };
}

/** Returns the lines of two short texts once, with `-` or `+` before those that only one has. */
export function markedDifference(before: string, after: string): string[] {
  return diffLines(`${before.trim()}\n`, `${after.trim()}\n`).flatMap(
    ({ added, removed, value }) => {
      const mark = added ? "+" : removed ? "-" : " ";
      return value
        .slice(0, -1)
        .split("\n")
        .map((line) => `${mark} ${line}`.trimEnd());
    },
  );
}

function replacement(removal: StructuredPatch, addition: StructuredPatch): StructuredPatch {
  const hunks = removal.hunks.flatMap((removed) =>
    addition.hunks.map(({ newStart, newLines, lines }) => {
      return { ...removed, newStart, newLines, lines: [...removed.lines, ...lines] };
    }),
  );
  return { ...removal, hunks };
}
