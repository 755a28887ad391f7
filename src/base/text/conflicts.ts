/** Reads the markers that Git leaves in a file with a merge conflict. */

type Part = "common" | "ours" | "ancestor" | "theirs";

/** The part that follows each marker. Only `merge.conflictStyle=diff3` writes the ancestor's lines. */
const partsByMarker: ReadonlyMap<string, Part> = new Map([
  ["<<<<<<< ", "ours"],
  ["||||||| ", "ancestor"],
  ["=======", "theirs"],
  [">>>>>>> ", "common"],
]);

export function hasConflict(text: string): boolean {
  return /^<{7} /m.test(text) && /^>{7} /m.test(text);
}

/** Returns the text with one side of each conflict. */
export function sideOfConflict(text: string, side: "ours" | "theirs"): string {
  let part: Part = "common";
  const lines = text.split(/\r?\n/).filter((line) => {
    const next = partsByMarker.get(line.slice(0, 8));
    part = next ?? part;
    return next === undefined && (part === "common" || part === side);
  });
  return lines.join("\n");
}

/** Whether `text` is `merged`, except for lines of its conflicts that were deleted to keep a side, or both. */
export function isResolutionOf(merged: string, text: string): boolean {
  const lines = text.split(/\r?\n/);
  // Each number of lines of `text` that the merge so far can account for.
  let counts = new Set([0]);
  let isInConflict = false;

  for (const line of merged.split(/\r?\n/)) {
    isInConflict ||= line.startsWith("<<<<<<< ");
    const matched = [...counts].filter((count) => lines[count] === line).map((count) => count + 1);
    counts = new Set(isInConflict ? [...counts, ...matched] : matched);
    isInConflict &&= !line.startsWith(">>>>>>> ");
  }
  return counts.has(lines.length);
}
