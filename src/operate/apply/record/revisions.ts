/** Keeps the list of revisions in the saved state. A revision is one run that has changed the cluster. */

import type { SavedRevision } from "./format.ts";

/** The list is part of a label on Docker, and Windows limits a command line to 32,767 characters. */
const mostRevisions = 15;

/** Returns the list with a new last revision. However many have failed since, the last one that worked stays. */
export function addRevision(
  revisions: readonly SavedRevision[],
  added: Omit<SavedRevision, "number">,
): SavedRevision[] {
  const all = [...revisions, { ...added, number: (revisions.at(-1)?.number ?? 0) + 1 }];
  const working = findLastWorking(all);
  return all.filter(
    (revision, index) => index >= all.length - mostRevisions || revision === working,
  );
}

/** Returns the list with another outcome for one revision. */
export function withOutcome(
  revisions: readonly SavedRevision[],
  number: number,
  outcome: SavedRevision["outcome"],
): SavedRevision[] {
  return revisions.map((revision) =>
    revision.number === number ? { ...revision, outcome } : revision,
  );
}

/** Returns whether `apply --revision` made this revision. It edits no file, so no commit has that decision. */
export function isManualReturn({ action, restores }: SavedRevision): boolean {
  return restores !== undefined && action !== "revert";
}

/** Returns the last revision with which Milvus was seen to work. */
export function findLastWorking(revisions: readonly SavedRevision[]): SavedRevision | undefined {
  return revisions.findLast(({ action, outcome }) => outcome === "succeeded" && action !== "stop");
}
