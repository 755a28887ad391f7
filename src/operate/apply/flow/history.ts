/** Warns if a run would undo a colleague's apply, and says how to get back after a run has failed. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import { formatTime } from "../../../base/host/machine.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { Plan } from "../plan.ts";
import type { Revision } from "../record/format.ts";
import {
  abbreviate,
  type ClusterFiles,
  describeRevision,
  isMissingCommit,
  readRevision,
} from "../record/revision.ts";
import type { Session } from "./session.ts";

const notice = defineNotices({
  "missing-commit": {
    effect: "none",
    text: message`this plan may undo someone else's work.
      The cluster was last applied on ${"revision"}, and your checkout doesn't contain that commit.
      Pull or merge it before you apply.`,
  },
  "uncommitted-apply": {
    effect: "none",
    text: message`this plan may undo changes that were never committed.
      The cluster was last applied on ${"revision"}, and your checkout doesn't have those changes.`,
  },
});

function listClusterFiles({ built, planned }: Session): ClusterFiles {
  const main = built.resolved.origins.placeOf([]).source;
  const all = planned.request.sources.listClusterFiles();
  return [main, ...all.filter(({ name }) => name !== main.name)];
}

/** Returns the present time, and the commit from which the files of this run come. */
export function readCheckout(session: Session): Revision {
  const now = session.environment.machine.now();
  if (session.restored === undefined)
    return readRevision(session.host, listClusterFiles(session), now);

  const { commit, commitTime, hasUncommittedChanges } = session.restored;
  return { time: formatTime(now), commit, commitTime, hasUncommittedChanges };
}

/** Returns a warning if the plan changes a cluster that was last applied from something this checkout doesn't have. */
export function warnOfUndoneApply(session: Session, { steps, history }: Plan): readonly Notice[] {
  const applied = history?.record?.applied;
  if (applied?.commit === undefined || steps.length === 0) return [];

  const revision = describeRevision(applied);
  const [main] = listClusterFiles(session);
  if (isMissingCommit(session.host, main, applied)) return [notice("missing-commit", { revision })];

  // Going back to the commit is the usual way to undo an apply that has failed.
  const hasSucceeded = applied.time === history?.record?.succeeded?.time;
  if (!applied.hasUncommittedChanges || !hasSucceeded) return [];

  const checkout = readCheckout(session);
  const isPlainCommit = checkout.commit === applied.commit && !checkout.hasUncommittedChanges;
  return isPlainCommit ? [notice("uncommitted-apply", { revision })] : [];
}

/** Returns the last lines of a failed run that has changed the cluster. `plan` was made before its first step. */
export function describeWayBack(
  session: Session,
  plan: Plan | undefined,
  fallback?: number,
): readonly string[] {
  const retry = "To continue, fix the cause and run `milvusc apply` again.";
  if (plan?.presence === "none")
    return [retry, "To stop what was started, run `milvusc stop`, which keeps the data."];
  if (fallback !== undefined)
    return [
      retry,
      `To go back to the last revision that worked, run \`milvusc apply --revision ${fallback}\`.`,
    ];
  if (plan?.steps.length === 0) return [retry];

  const files = listClusterFiles(session).map(({ name }) => pathWord(name));
  const undo = `To return to the previous state, revert your change to ${files[0]} and run \`milvusc apply\`.`;
  const succeeded = plan?.history?.record?.succeeded;
  if (succeeded?.commit === undefined) return [retry, undo];

  return [
    retry,
    undo,
    `The last successful apply was on ${describeRevision(succeeded)}. To compare with that commit, run:`,
    `  git diff ${abbreviate(succeeded.commit)} -- ${files.join(" ")}`,
  ];
}
