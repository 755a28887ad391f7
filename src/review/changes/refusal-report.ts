/** Asks the table of guards about a comparison, for `diff` and for `build`, and finds the `allow` for each refusal. */

import { isKubernetes } from "../../ir/queries.ts";
import { describeAllow, findAcceptance, withUsedUpAllow } from "./allow.ts";
import { worstFirst, worstRank } from "./compare.ts";
import type { Difference } from "./difference.ts";
import { sideOf } from "./files/snapshot.ts";
import { guardOf, guards, isRefusedByBuild, rankInDiff, seriesCodes } from "./guards.ts";
import { isSynced } from "./installers.ts";
import type { Change } from "./kind.ts";
import { partsNamed } from "./subject.ts";
import { warnOfNeeds } from "./workload-needs.ts";

const gitOpsHelp = "If you use Argo CD or Flux, see `milvusc explain gitops-upgrades`.";

/** Returns the difference as `diff` reports it. */
export async function withRefusals(compared: Difference): Promise<Difference> {
  const { before, after } = compared;
  const needs =
    before && after && compared.changes.length > 0 ? await warnOfNeeds(before, after) : [];
  const difference = { ...compared, warnings: [...compared.warnings, ...needs] };

  const all = withSecondGuards(difference);
  if (!all.some(isGuarded)) return difference;

  const changes = await Promise.all(
    all.map((change) =>
      isGuarded(change) ? refuse({ ...change, rank: rankInDiff(change) }, difference) : change,
    ),
  );
  return { ...difference, changes: worstFirst(changes), rank: worstRank(changes) };
}

/** Returns the difference as `build` sees it: only the changes that can stop it are refused or accepted. */
export async function withRefusalsOfBuild(difference: Difference): Promise<Difference> {
  const changes = withSecondGuards(difference).map(async (change) =>
    isGuarded(change) && (await stopsBuild(change, difference))
      ? await refuse(change, difference)
      : difference.changes.filter((own) => own === change),
  );
  return { ...difference, changes: (await Promise.all(changes)).flat() };
}

/** The comparison has already looked for the `allow` of a change whose own rank is `data`. */
function isGuarded(change: Change): boolean {
  return change.rank !== "data" && guardOf(change) !== undefined;
}

/** Adds a refusal for each accepted risk to data that has a guard of its own too, such as a downgrade. */
function withSecondGuards({ changes, after }: Difference): readonly Change[] {
  if (after?.resolved === undefined) return changes;

  const refused = changes
    .filter(({ code, rank, allowed }) => rank === "data" && allowed !== undefined && guards[code])
    .map(
      (change): Change => ({
        ...change,
        rank: "refused",
        subjects: partsNamed("milvus"),
        allowed: undefined,
      }),
    );
  return [...changes, ...refused];
}

async function stopsBuild(change: Change, difference: Difference): Promise<boolean> {
  const hasGitOps = (await viewsOf(difference)).some((view) => view && isSynced(view));
  return difference.after?.resolved !== undefined && isRefusedByBuild(change, hasGitOps);
}

async function viewsOf({ before, after }: Difference) {
  return before && after ? [(await sideOf(before)).value, (await sideOf(after)).value] : [];
}

async function refuse(change: Change, difference: Difference): Promise<Change> {
  const { before, after, target } = difference;
  const refused: Change = (await stopsBuild(change, difference))
    ? { ...change, stopsBuild: true }
    : change;
  if (change.allowed !== undefined) return refused;

  const views = await viewsOf(difference);
  const acceptance = before && after && findAcceptance(change, before, after, views);
  if (acceptance?.isUsedUp === false) return { ...refused, allowed: acceptance.reason };

  const isProgram = after?.resolved !== undefined;
  const hasProcedure = isProgram && isKubernetes(target) && seriesCodes.includes(change.code);
  const acceptanceHelp = explainAllow(refused, describeAllow(change, after), target);
  const sentences = [change.help, hasProcedure && gitOpsHelp, !acceptance && acceptanceHelp];
  const explained = { ...refused, help: sentences.filter(Boolean).join(" ") };
  return acceptance ? withUsedUpAllow(explained) : explained;
}

function explainAllow({ code, stopsBuild }: Change, allow: string, target: string): string {
  if (code !== "missing-secret")
    return stopsBuild
      ? `If you keep this change, also add ${allow}, or \`milvusc build\` will keep refusing it.`
      : `If your CI runs \`milvusc diff --fail-on\`, let this change pass by adding ${allow}.`;

  return isKubernetes(target)
    ? `\`milvusc diff\` doesn't check the running cluster, so confirm that you've done this by adding ${allow}.`
    : `If you've set it somewhere that \`milvusc diff\` can't see, such as on your server, add ${allow}.`;
}
