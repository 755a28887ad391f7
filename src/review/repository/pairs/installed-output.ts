/** What `diff` does for a hand-written release of Argo CD or Flux that installs the output of a program. */

import { readStamp } from "../../../../targets/shared/stamp.ts";
import { worstRank } from "../../changes/compare.ts";
import type { Difference } from "../../changes/difference.ts";
import { isAtLeastRank } from "../../changes/kind.ts";
import { isSameChange } from "./variants.ts";

/** An edit of the program changes such a release too. It is reported and accepted once, for the program. */
export function withoutChangesOfPrograms(
  differences: readonly Difference[],
): readonly Difference[] {
  return differences.map((difference) => {
    const program = findProgramOf(difference, differences);
    if (program === undefined) return difference;

    const own = difference.changes.filter(
      (change) => !program.changes.some((other) => isSameChange(change, other)),
    );
    if (difference.after?.resolved) return describeReplacement({ ...difference, changes: own });
    if (own.length === difference.changes.length) return difference;

    const note =
      "this has the same changes as cluster " +
      `"${program.cluster}"${own.length > 0 ? ", plus the following" : ""}`;
    return { ...difference, changes: own, rank: worstRank(own), note };
  });
}

/** The release has left the files, and was compared with the program. The objects beside it only seem to be new. */
function describeReplacement(difference: Difference): Difference {
  const changes = difference.changes.filter(({ rank }) => isAtLeastRank(rank, "outage"));
  const note = changes.length === 0 ? `this replaces ${difference.before?.cluster}` : undefined;
  return { ...difference, changes, rank: worstRank(changes), note };
}

function findProgramOf(
  release: Difference,
  differences: readonly Difference[],
): Difference | undefined {
  const values = (release.after?.found ?? release.before?.found)?.whole?.emitted?.source;
  const stamp = values && readStamp(values.text);
  if (values === undefined || stamp === undefined) return undefined;

  const [program, namesake] = differences
    .filter(({ before }) => before?.found === undefined)
    .filter(
      ({ after, cluster, target }) =>
        after?.resolved && cluster === stamp.cluster && target === stamp.target,
    )
    .filter(
      ({ after }) =>
        !after?.baseFolder || values.name.replaceAll("\\", "/").startsWith(after.baseFolder.prefix),
    );
  return namesake === undefined ? program : undefined;
}
