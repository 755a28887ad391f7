/**
 * Decides which changes must not be made by installing the new files. `apply` refuses them, and `diff` ranks them as
 * `refused`, so that a pull request stops them before Argo CD or Flux installs the files.
 */

import type { Change, Rank } from "./kind.ts";

export const downgradeCodes = ["older-milvus", "older-patch"];

/** The most specific comes first. `apply` takes no `allow` for these. */
export const seriesCodes = ["skipped-version", "skipped-merge", "other-milvus-line"];

/** These ask for care at another time or on another host, and for no step of this run. */
const adviceCodes = [
  "unprotected-claims",
  "variable-place",
  "changed-profiles",
  "redeclared-volume",
];

/** Only the user can take the step of these changes, and says so with `allow manual-step`. */
export const confirmableCodes = [
  "first-start-setting",
  "ambiguous-store",
  "added-members",
  "pinned-version",
];

/** `apply` takes the step of these changes itself. */
export const stepsOfApply = [
  "removed-component",
  "removed-console",
  "left-in-place",
  "dropped-replicas",
  "changed-patch",
];

type RankedChange = Pick<Change, "code" | "rank" | "needsManualStep">;

/** Returns whether the change needs more than installing the new files. */
export function needsStep({ code, rank, needsManualStep }: RankedChange): boolean {
  if (rank === "refused" || [...downgradeCodes, ...seriesCodes].includes(code)) return true;
  return needsManualStep === true && !adviceCodes.includes(code);
}

/** Returns the rank that `diff` reports. `build` goes by the change's own rank, as it only writes files. */
export function rankInDiff(change: RankedChange): Rank {
  const isRefused = needsStep(change) && !stepsOfApply.includes(change.code);
  return isRefused && change.rank !== "data" ? "refused" : change.rank;
}

/** Returns whether `diff` looks for an `allow` that accepts the change. */
export function takesAllow(change: RankedChange): boolean {
  return ["refused", "data"].includes(rankInDiff(change));
}
