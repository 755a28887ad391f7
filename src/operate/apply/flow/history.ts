/** Says which checkout a run comes from, and how to get back after a run has failed. */

import { formatTime } from "../../../base/host/machine.ts";
import { contentHash } from "../../../base/text/hash.ts";
import { pathWord } from "../../../base/text/shell.ts";
import type { Plan } from "../plan.ts";
import type { Revision } from "../record/format.ts";
import {
  abbreviate,
  type ClusterFiles,
  describeRevision,
  readRevision,
} from "../record/revision.ts";
import type { Session } from "./session.ts";

/** Returns the cluster file, and the files that it imports. */
export function listClusterFiles({ built, planned }: Session): ClusterFiles {
  const main = built.resolved.origins.placeOf([]).source;
  const all = planned.request.sources.listClusterFiles();
  return [main, ...all.filter(({ name }) => name !== main.name)];
}

/** Returns the present time, and the commit from which the files of this run come. */
export function readCheckout(session: Session): Revision {
  if (session.restored === undefined) return readOwnCheckout(session);

  const { commit, commitTime, hasUncommittedChanges, checkout } = session.restored;
  const time = formatTime(session.environment.machine.now());
  return { time, commit, commitTime, hasUncommittedChanges, checkout };
}

/** Returns the same for the checkout that has the cluster file, even if this run restores another revision. */
export function readOwnCheckout(session: Session): Revision {
  const { host, environment } = session;
  const files = listClusterFiles(session);
  const place = `${environment.machine.name}:${host.paths.resolve(host.cwd, files[0].name)}`;
  const checkout = contentHash(place).slice(0, 4);
  return { ...readRevision(host, files, environment.machine.now()), checkout };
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
