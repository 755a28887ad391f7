/**
 * The table of guards. A guard stops a change that must not be made by just installing the new files, and needs only
 * the old and the new deployment to tell. `build`, `diff` and `apply` all ask this table, and the hooks and the Action
 * run `diff`. Each row has the code of the kind of change in kinds/ that finds it.
 *
 * Every run loads this file for the codes of `allow`, so it imports only types.
 */

import type { Change, Rank } from "./kind.ts";

export interface Guard {
  /** The code of the one-time `allow` with which `build` and `diff` accept the change. */
  readonly allow: string;
  /** Set if `apply` takes that `allow` too: the sentence with which it asks for one. Otherwise, it has a procedure. */
  readonly confirmation?: string;
  /** Set if the change can lose rows, whatever else it does. All other guards have the rank `refused` in `diff`. */
  readonly losesData?: true;
  /** The code of the refusal of `apply`, if it is not the row's. */
  readonly codeInApply?: string;
  /** Where the guard does not stop the change, and why. */
  readonly exceptions?: {
    /** `build` only warns, even with `gitops`. Without `gitops`, it stops only if `losesData` is set. */
    readonly build?: string;
    readonly apply?: string;
    /** `apply` does not ask for a cluster whose containers or pods have been removed. */
    readonly stopped?: string;
  };
}

const manualStep = {
  allow: "manual-step",
  confirmation: "To confirm that you'll do this step yourself, add this to the cluster file:",
};

const reversible = "Reverting the commit undoes the change.";
const rejected = "Kubernetes rejects the update, so the sync fails where the user sees it.";
const ofObjects = "Only an object that exists is affected.";
const ofSync = "Only a sync of Argo CD or Flux is affected.";

export const guards: Readonly<Record<string, Guard>> = {
  // This row stands for every kind with the rank `data`.
  "data-left-behind": { allow: "data-left-behind", losesData: true },
  "unsafe-store-restart": {
    allow: "manual-step",
    losesData: true,
    exceptions: { stopped: "Nothing writes to Woodpecker's log." },
  },
  "dropped-protection": {
    allow: "dropped-protection",
    confirmation: "If the change is intended, add this to the cluster file:",
  },

  "other-milvus-line": { allow: "other-milvus-line" },
  "skipped-merge": { allow: "skipped-merge" },
  "fewer-channels": { allow: "fewer-channels" },
  // These two also put data at risk. `allow data-left-behind` may be meant for another change, so it isn't enough.
  "skipped-version": { allow: "skipped-version" },
  "older-milvus": { allow: "older-milvus" },
  // `apply` also finds downgrades in the pods and in the saved state, and refuses them all alike.
  "older-patch": {
    allow: "older-patch",
    codeInApply: "older-milvus",
    exceptions: { build: reversible },
  },
  "pinned-version": {
    ...manualStep,
    exceptions: { build: "Generated files always have a version." },
  },

  // For a stopped cluster, the saved state only shows whether root had the default password.
  "first-start-setting": { ...manualStep, exceptions: { build: reversible } },
  "added-members": { ...manualStep, exceptions: { build: "The existing members keep the data." } },
  "ambiguous-store": {
    ...manualStep,
    exceptions: { build: "It only happens on Compose, which has no `gitops`.", stopped: ofObjects },
  },

  "immutable-field": {
    allow: "immutable-field",
    exceptions: { build: rejected, stopped: ofObjects },
  },
  "refused-claim": { allow: "refused-claim", exceptions: { build: rejected } },
  "dropped-section": {
    allow: "dropped-section",
    exceptions: { build: reversible, stopped: ofObjects },
  },
  "missing-secret": {
    allow: "missing-secret",
    exceptions: {
      build: "The files don't show whether the Secret exists.",
      apply: "It looks for the Secret or the variable itself.",
    },
  },
  "changed-job": { allow: "changed-job", exceptions: { build: rejected, apply: ofSync } },
  "changed-gitops-tool": {
    allow: "changed-gitops-tool",
    exceptions: { build: reversible, apply: ofSync },
  },
};

/** The codes of the one-time `allow` statements. */
export const allowCodesOfGuards = [...new Set(Object.values(guards).map(({ allow }) => allow))];

export const downgradeCodes = ["older-milvus", "older-patch"];

/** The most specific comes first. */
export const seriesCodes = ["skipped-version", "skipped-merge", "other-milvus-line"];

/** These need a step too, but are no guards, because `apply` takes the step itself. */
export const stepsOfApply = [
  "removed-component",
  "removed-console",
  "left-in-place",
  "dropped-replicas",
  "changed-patch",
];

type RankedChange = Pick<Change, "code" | "rank">;

/** Returns the guard that stops a change, if any. A risk to data comes before the kind's own row. */
export function guardOf({ code, rank }: RankedChange): Guard | undefined {
  // This kind gives a lower rank to a secret that may well exist, or that nothing waits for.
  if (code === "missing-secret" && rank !== "refused") return undefined;

  const own = guards[code];
  return rank === "data" && !own?.losesData ? guards["data-left-behind"] : own;
}

/** Returns the rank that `diff` reports. `build` and `apply` describe the change with its own rank. */
export function rankInDiff(change: RankedChange): Rank {
  const guard = guardOf(change);
  if (guard === undefined) return change.rank;
  return guard.losesData ? "data" : "refused";
}

/** With `gitops`, nothing comes between a commit and the cluster, so `build` has to refuse in the place of `apply`. */
export function isRefusedByBuild(change: RankedChange, hasGitOps: boolean): boolean {
  const guard = guardOf(change);
  if (guard === undefined || guard.exceptions?.build) return false;
  return hasGitOps || guard.losesData === true;
}

/** Returns whether `apply` asks a guard about a cluster that has only its data and its saved state left. */
export function holdsWhileStopped(change: RankedChange): boolean {
  const guard = guardOf(change);
  return guard !== undefined && !guard.exceptions?.stopped && !guard.exceptions?.apply;
}
