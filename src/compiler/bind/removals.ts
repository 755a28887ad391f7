/** Reports an `off` with a name that removes nothing, such as `workload image off` below `workload images`. */
import { textOfSpan } from "../../base/text/source.ts";
import { type Body, type Bound, entriesOf, hasWord, textArgument } from "./bound.ts";
import type { BindReport } from "./diagnostics.ts";

export function reportUnusedRemovals(report: BindReport, inherited: Body, own: Body): void {
  for (const keyword of ["workload", "group"] as const) {
    const present = entriesOf(inherited, keyword).filter((statement) => !hasWord(statement, "off"));
    const removals = entriesOf(own, keyword).filter((statement) => hasWord(statement, "off"));
    const kept = present.filter(({ key }) => !removals.some((removal) => removal.key === key));

    for (const removal of removals.filter(({ key }) => !inherited.has(key)))
      report("unused-setting", "removal", {
        at: removal.words,
        params: { name: textOfSpan(removal.words), keyword },
        see: kept.map(({ words }) => ({ span: words, message: "this is still inherited" })),
        // With nothing left to remove, the cluster is as intended.
        ...(kept.length === 0 && { severity: "note" }),
        help:
          kept.length === 0 ? "Remove it." : `Use ${listRemovals(kept)}, or remove this statement.`,
      });
  }
}

function listRemovals(statements: readonly Bound[]): string {
  const removals = statements.map((statement) =>
    [statement.keyword, textArgument(statement, "name"), "off"].filter(Boolean).join(" "),
  );
  return removals.length === 1
    ? `\`${removals[0]}\``
    : `whichever of \`${removals.join("; ")}\` you meant`;
}
