/** Decides whether `apply` may begin an upgrade, a rollback or a move, or go on with one. */

import { listed } from "../../../base/text/lists.ts";
import { compareVersions } from "../../../compiler/catalog/version.ts";
import { worstRank } from "../../../review/changes/compare.ts";
import type { Refusal } from "../installer.ts";
import { lockRefusal } from "../locks.ts";
import type { Plan } from "../plan.ts";
import { downgradeCodes, downgradeRefusal, joinRefusals, refuseChanges } from "../refusals.ts";
import { type Copy, describeCopy, findOldestVersion, type ProcedureState } from "./state.ts";

/** These objects are deleted and created again. */
const recreationCodes = ["immutable-field", "rejected-object"];

/** The changes and refusals for which each procedure is the needed step. */
export const settledCodes = {
  upgrade: ["other-milvus-line"],
  rollback: [...downgradeCodes, ...recreationCodes, "unreadable-store", "dropped-section"],
  move: [...recreationCodes, "refused-claim", "other-project", "data-left-behind"],
} as const;

/**
 * Returns the plan without what a procedure takes care of. `ofInstaller` are its refusals that rest on no change.
 * `data-left-behind` stands for each change of a store's place.
 */
export function settlePlan(
  plan: Plan,
  ofInstaller: readonly Refusal[],
  codes: readonly string[],
): Plan {
  const movesData = codes.includes("data-left-behind");
  const changes = plan.difference.changes.filter(
    ({ code, rank }) =>
      !codes.includes(code) && !(movesData && rank === "data" && !versionCodes.includes(code)),
  );
  const difference = { ...plan.difference, changes, rank: worstRank(changes) };

  const open = ofInstaller.filter((refusal) => !codes.some((code) => code === refusal.code));
  return {
    ...plan,
    difference,
    refusals: joinRefusals(open, refuseChanges(difference, undefined)),
  };
}

const versionCodes = [...downgradeCodes, "skipped-version", "unknown-version", "unreadable-store"];

/** Returns a refusal if a run holds the lock, or if a job is unfinished that is none of `ownJobs`. */
export function refuseLocked(
  cluster: string,
  { lock }: ProcedureState,
  ownJobs: readonly string[],
): Refusal | undefined {
  if (lock === undefined) return undefined;

  const { procedure, job, run = "none", isOver } = lock;
  if (procedure.isUnfinished && !ownJobs.includes(job)) return lockRefusal(cluster, procedure, run);
  return isOver ? undefined : lockRefusal(cluster, { ...procedure, isUnfinished: false }, run);
}

/** Returns the version from which the upgrade to `to` begins, or has begun. It is `to` if that runs already. */
export function chooseOldVersion({ lock, roles }: ProcedureState, to: string): string | Refusal {
  const from = lock?.from ?? findOldestVersion(roles);
  if (from === undefined) return refuseUnknownVersion(roles[0]?.image);
  if (compareVersions(from, to) > 0) return downgradeRefusal(`${from} becomes ${to}`);
  if (from !== to || lock?.from === undefined) return from;

  return {
    code: "unfinished-upgrade",
    reason: `the upgrade from Milvus ${from} is unfinished, and the program has that old version`,
    remedy: [
      "To go on, write the new version into the program, and run this command again.",
      "To go back, run `milvusc apply --rollback`.",
    ],
  };
}

function refuseUnknownVersion(image: string | undefined): Refusal {
  if (image === undefined)
    return {
      code: "not-installed",
      reason: "no Milvus is installed here, so its version is unknown",
      remedy: ["Check the context. To start the cluster, apply the program that ran last."],
    };

  return {
    code: "unknown-version",
    reason: `the installed image ${image} names no version of Milvus`,
    remedy: ["Undo the edit, and follow the plan of `milvusc upgrade --to X.Y.Z`."],
  };
}

/** Returns why the cluster cannot go back to `version`, which the program has. */
export function refuseRollback(
  { lock }: ProcedureState,
  copies: readonly Copy[],
  version: string,
): Refusal | undefined {
  const ofUpgrades = copies.filter((copy) => copy.version !== undefined);
  const possible = lock?.from === undefined ? ofUpgrades.map((copy) => copy.version) : [lock.from];
  if (possible.includes(version)) return undefined;

  if (possible.length === 0)
    return {
      code: "missing-copy",
      reason: "the cluster has no copy from before an upgrade",
      remedy: ["Restore a backup into a new cluster: see `milvusc explain backups`."],
    };

  const statements = possible.map((old) => `\`milvus ${old}\``).join(" or ");
  const offer =
    lock?.from === undefined
      ? listed(ofUpgrades.map(describeCopy))
      : `an unfinished upgrade from ${lock.from}`;
  return {
    code: "edit-not-undone",
    reason: `the program has Milvus ${version}, but the cluster has ${offer}`,
    remedy: [`Undo the edit of the upgrade, so that the program has ${statements}.`],
  };
}
