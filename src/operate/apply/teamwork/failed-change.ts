/** Finds a change that has failed and was reverted, and that the plan would make again. */

import { isSame, type ValueChange } from "../../../base/fields.ts";
import { collectSessionFiles, readArchive } from "../flow/revisions.ts";
import type { Session } from "../flow/session.ts";
import type { Refusal } from "../installer.ts";
import type { Plan } from "../plan.ts";
import type { RevisionFiles } from "../record/archive.ts";
import { changesCluster } from "../steps/step.ts";
import { listRevisionChanges, nameRevision } from "./undone-work.ts";

const code = "failed-change";

export async function refuseFailedChange(
  session: Session,
  { history, steps }: Plan,
): Promise<readonly Refusal[]> {
  const revisions = history?.survey.revisions.filter(({ action }) => action !== "stop") ?? [];
  const reverts = revisions.filter(({ action }) => action === "revert");
  const last = revisions.at(-1);
  // The same command must be able to finish an interrupted revert.
  const isReverting = last?.action === "revert" && last.outcome !== "succeeded";
  if (reverts.length === 0 || isReverting || !changesCluster(steps)) return [];
  if (session.request.allowed.includes(code)) return [];

  const archive = (await readArchive(session)) ?? {};
  const wanted = collectSessionFiles(session);
  for (const revert of reverts.toReversed()) {
    const failed = revisions[revisions.indexOf(revert) - 1];
    const [bad, good] = [failed && archive[failed.number], archive[revert.number]];
    if (failed === undefined || bad === undefined || good === undefined) continue;

    const changes = listRevisionChanges(good, bad);
    const hasChanges = (files: RevisionFiles | undefined): boolean =>
      files !== undefined && containsAll(listRevisionChanges(good, files), changes);
    // Somebody has allowed it since, so it's either running now or has been seen to work.
    const wasAccepted = revisions.some(
      (later) =>
        later.number > revert.number &&
        (later === last || later.outcome === "succeeded") &&
        hasChanges(archive[later.number]),
    );
    if (changes.length === 0 || wasAccepted || !hasChanges(wanted)) continue;

    const remedy = [
      "Remove that change, or revert its commit.",
      `If you've fixed the cause in another way, run \`milvusc apply --allow ${code}\`.`,
    ];
    const reason = `this plan repeats ${nameRevision(failed)}, which failed and was reverted`;
    return [{ code, reason, remedy }];
  }
  return [];
}

function containsAll(changes: readonly ValueChange[], wanted: readonly ValueChange[]): boolean {
  return wanted.every(({ path, after }) =>
    changes.some((change) => isSame([change.path, change.after], [path, after])),
  );
}
