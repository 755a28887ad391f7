/** The last step of `diff`: it ranks what `apply` would refuse, and says how a pull request can accept that. */

import { allowCodeOf, findAcceptance, usedUpHelp } from "./allow.ts";
import { worstRank } from "./compare.ts";
import type { Difference } from "./difference.ts";
import { sideOf } from "./files/snapshot.ts";
import { type Change, ranks } from "./kind.ts";
import { rankInDiff } from "./refusal.ts";

const gitOpsHelp = "Under Argo CD or Flux, follow `milvusc explain gitops`.";

/** Returns the difference as `diff` reports it. */
export async function withRefusals(difference: Difference): Promise<Difference> {
  const isRefused = (change: Change): boolean => rankInDiff(change) === "refused";
  if (!difference.changes.some(isRefused)) return difference;

  const changes = await Promise.all(
    difference.changes.map((change) =>
      isRefused(change) ? refuse({ ...change, rank: "refused" }, difference) : change,
    ),
  );
  changes.sort((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank));
  return { ...difference, changes, rank: worstRank(changes) };
}

async function refuse(change: Change, { before, after, target }: Difference): Promise<Change> {
  if (change.allowed !== undefined) return change;

  const views = before && after && [(await sideOf(before)).value, (await sideOf(after)).value];
  const acceptance = before && after && findAcceptance(change, before, after, views);
  if (acceptance?.isUsedUp === false) return { ...change, allowed: acceptance.reason };

  const isProgram = after?.resolved !== undefined;
  const hasProcedure = isProgram && target !== "compose" && change.code === "other-milvus-line";
  const statement = `allow ${allowCodeOf(change)} "REASON"`;
  const addition = isProgram
    ? `\`${statement}\` to the cluster`
    : `the comment \`# milvusc: ${statement}\``;
  const sentences = [
    change.help,
    hasProcedure && gitOpsHelp,
    acceptance ? usedUpHelp : `To let \`diff\` accept this change, add ${addition}.`,
  ];
  return { ...change, help: sentences.filter(Boolean).join(" ") };
}
