/** The last step of `diff`: it ranks what `apply` would refuse, and says how a pull request can accept that. */

import { isKubernetes } from "../../compiler/model/queries.ts";
import { describeAllow, findAcceptance, usedUpHelp } from "./allow.ts";
import { worstRank } from "./compare.ts";
import type { Difference } from "./difference.ts";
import { sideOf } from "./files/snapshot.ts";
import { type Change, ranks } from "./kind.ts";
import { needsStep, rankInDiff, seriesCodes } from "./refusal.ts";
import { warnOfNeeds } from "./workload-needs.ts";

const gitOpsHelp = "If you use Argo CD or Flux, see `milvusc explain gitops`.";

/** Returns the difference as `diff` reports it. */
export async function withRefusals(compared: Difference): Promise<Difference> {
  const { before, after } = compared;
  const needs =
    before && after && compared.changes.length > 0 ? await warnOfNeeds(before, after) : [];
  const warnings = [...compared.warnings, ...needs];
  const difference = { ...compared, warnings };

  const isRefused = (change: Change): boolean => rankInDiff(change) === "refused";
  const all = [...difference.changes, ...listRefusedDespiteAllow(difference)];
  if (!all.some(isRefused)) return difference;

  const changes = await Promise.all(
    all.map((change) =>
      isRefused(change) ? refuse({ ...change, rank: "refused" }, difference) : change,
    ),
  );
  changes.sort((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank));
  return { ...difference, changes, rank: worstRank(changes) };
}

/** `allow data-left-behind` may be meant for another change, so `apply` still refuses a downgrade or a leap. */
function listRefusedDespiteAllow({ changes, after }: Difference): readonly Change[] {
  if (after?.resolved === undefined) return [];
  return changes
    .filter((change) => change.rank === "data" && change.allowed !== undefined && needsStep(change))
    .map((change) => ({ ...change, rank: "refused", object: "milvus", allowed: undefined }));
}

async function refuse(change: Change, { before, after, target }: Difference): Promise<Change> {
  if (change.allowed !== undefined) return change;

  const views = before && after && [(await sideOf(before)).value, (await sideOf(after)).value];
  const acceptance = before && after && findAcceptance(change, before, after, views);
  if (acceptance?.isUsedUp === false) return { ...change, allowed: acceptance.reason };

  const isProgram = after?.resolved !== undefined;
  const hasProcedure = isProgram && isKubernetes(target) && seriesCodes.includes(change.code);
  const acceptanceHelp = explainAllow(change, describeAllow(change, after), target);
  const sentences = [
    change.help,
    hasProcedure && gitOpsHelp,
    acceptance ? usedUpHelp : acceptanceHelp,
  ];
  return { ...change, help: sentences.filter(Boolean).join(" ") };
}

function explainAllow({ code }: Change, allow: string, target: string): string {
  if (code !== "missing-secret")
    return `If you keep this change, also add ${allow}, or \`milvusc diff\` will keep refusing it.`;

  return isKubernetes(target)
    ? `\`milvusc diff\` doesn't check the running cluster, so confirm that you've done this by adding ${allow}.`
    : `If you've set it somewhere that \`milvusc diff\` can't see, such as on your server, add ${allow}.`;
}
