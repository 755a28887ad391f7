/** Merges the diagnostics for a mistake that is repeated throughout a file. */
import type { Diagnostic } from "./diagnostic.ts";

/**
 * Diagnostics with these codes are merged if their fixes have the same title. `unexpected-sign` diagnostics are merged
 * even if their fixes differ, because they usually occur together.
 */
const joinedCodes = [
  "invalid-body",
  "unquoted-text",
  "missing-separator",
  "invalid-comment",
  "full-width-character",
  "wrapped-statement",
];

/**
 * Merges repeats of a mistake into the first diagnostic, with one fix for all occurrences. Without this, text pasted
 * from another language would cause an error on every line. The input must be sorted.
 */
export function mergeSimilar(diagnostics: readonly Diagnostic[]): Diagnostic[] {
  const groups = new Map<string, Diagnostic[]>();
  const firsts = diagnostics.filter((diagnostic) => {
    const kind = joinedKind(diagnostic);
    if (kind === undefined) return true;
    const group = groups.get(kind);
    if (group === undefined) groups.set(kind, [diagnostic]);
    else group.push(diagnostic);
    return group === undefined;
  });
  const groupByFirst = new Map([...groups.values()].map((group) => [group[0], group]));
  return firsts.map((first) => joined(groupByFirst.get(first) ?? [first]));
}

/** Returns the key by which diagnostics are grouped, or undefined if this diagnostic must stay separate. */
function joinedKind({ code, fixes: [fix], primary }: Diagnostic): string | undefined {
  // A tentative fix that another error has put in doubt is still the same mistake again.
  if (fix === undefined || !(fix.safe || fix.isTentative)) return undefined;
  const kind = `${code} ${fix.safe} ${primary.source.name}`;
  if (joinedCodes.includes(code)) return `${kind} ${fix.title}`;
  return code === "unexpected-sign" && fix.safe ? kind : undefined;
}

function joined(group: readonly Diagnostic[]): Diagnostic {
  const [first] = group as [Diagnostic];
  if (group.length === 1) return first;
  const kinds = new Map<string | undefined, Diagnostic>();
  for (const one of group) if (!kinds.has(one.fixes[0]?.title)) kinds.set(one.fixes[0]?.title, one);
  const labels = [...kinds.values()].slice(1);
  const title = kinds.size === 1 ? first.fixes[0]?.title : "convert to cluster file syntax";
  const edits = group.flatMap(({ fixes }) => fixes[0]?.edits ?? []);
  return {
    ...first,
    labels: [
      ...first.labels,
      ...labels.map(({ primary, message }) => ({ span: primary, message })),
    ],
    fixes: [
      { title: `${title} (${group.length} places)`, safe: first.fixes[0]?.safe === true, edits },
    ],
  };
}
