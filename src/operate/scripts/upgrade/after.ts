/** Makes `after` follow the roles that an upgrade retires. */
import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import { removed } from "../../../compiler/passes/fixes.ts";
import type * as ast from "../../../compiler/syntax/ast.ts";

type Successors = Readonly<Partial<Record<string, string>>>;

/**
 * Returns edits that name each successor once: `after rootcoord, datacoord` becomes `after mixcoord`. A wait between
 * two roles that become one is removed. The statements of the roles must have their new names already.
 */
export function followSuccessors(
  entries: readonly ast.Entry[],
  successors: Successors,
  owner?: string,
): readonly Edit[] {
  return entries.flatMap((entry) => {
    const { name, items } = entry;
    // The names in these blocks are the user's own.
    if (name.text === "variables" || name.text === "config") return [];
    if (name.text !== "after")
      return items.flatMap(({ block }) =>
        followSuccessors(block?.entries ?? [], successors, name.text),
      );

    const written = items.flatMap(({ values }) => values.map(({ text }) => text.text));
    const isRetired = written.some((role) => successors[role] !== undefined);
    const hasTakenOver = Object.values(successors).includes(owner);
    if (!isRetired && !(hasTakenOver && written.some((role) => role === owner))) return [];

    const awaited = new Set(written.map((role) => successors[role] ?? role));
    const others = [...awaited].filter((role) => role !== owner);
    if (others.length === 0) return removed(entry.span);
    return [{ span: entry.span, text: `after ${others.join(", ")}` }];
  });
}
