/** Creates unified diffs, the format of `diff -u` and `patch`. */
import { FILE_HEADERS_ONLY, formatPatch, type StructuredPatch, structuredPatch } from "diff";

/** Beyond this many edits, a minimal diff takes too long, so the whole text is shown as replaced. */
const editLimit = 400;

/** Returns "" for equal texts. */
export function unifiedDifference(
  before: string,
  after: string,
  beforeName: string,
  afterName: string,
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
  // Print carriage returns as `\r`, so that a change of line endings is visible.
  return formatPatch(patch, FILE_HEADERS_ONLY).replace(/^([-+].*)\r$/gm, "$1\\r");
}

function replacement(removal: StructuredPatch, addition: StructuredPatch): StructuredPatch {
  const hunks = removal.hunks.flatMap((removed) =>
    addition.hunks.map(({ newStart, newLines, lines }) => {
      return { ...removed, newStart, newLines, lines: [...removed.lines, ...lines] };
    }),
  );
  return { ...removal, hunks };
}
