/** Decides whether `apply` may begin an upgrade, a rollback or a move, or go on with one. */

import { listed } from "../../../base/text/lists.ts";
import { compareVersions } from "../../../catalog/version.ts";
import { worstRank } from "../../../review/changes/compare.ts";
import type { Refusal } from "../../apply/installer.ts";
import type { Plan } from "../../apply/plan.ts";
import {
  type Copy,
  describeCopy,
  findOldestVersion,
  isEarlier,
  type ProcedureState,
} from "../../apply/procedures/state.ts";
import {
  downgradeCodes,
  downgradeRefusal,
  joinRefusals,
  refuseChanges,
} from "../../apply/refusals.ts";

/** These objects are deleted and created again. */
const recreationCodes = ["immutable-field", "rejected-object"];

/** These are harmless for a procedure that stops Milvus first. */
export const ofRunningMilvus = ["unsafe-store-restart"];

/** The changes and refusals for which each procedure is the needed step. */
export const settledCodes = {
  upgrade: ["other-milvus-line"],
  upgradeWithCopy: ["other-milvus-line", ...ofRunningMilvus],
  rollback: [
    ...ofRunningMilvus,
    ...downgradeCodes,
    ...recreationCodes,
    "refused-claim",
    "unexpandable-claim",
    "unreadable-store",
    "dropped-section",
  ],
  move: [
    ...recreationCodes,
    "refused-claim",
    "unexpandable-claim",
    "other-project",
    "data-left-behind",
  ],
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

const versionCodes = [
  ...downgradeCodes,
  "skipped-version",
  "unknown-version",
  "unknown-upgrade",
  "changed-prerelease",
  "unreadable-store",
];

/** Returns the version from which the upgrade to `to` begins, or has begun. It is `to` if that runs already. */
export function chooseOldVersion(state: ProcedureState, to: string): string | Refusal {
  const { lock, roles } = state;
  const from = lock?.from ?? findOldestVersion(roles);
  if (from === undefined)
    return roles[0] ? refuseUnknownVersion(roles[0].image) : refuseStopped(state);
  if (compareVersions(from, to) > 0)
    return downgradeRefusal(`Milvus will be downgraded from ${from} to ${to}`);
  if (from !== to || lock?.from === undefined) return from;

  return {
    code: "unfinished-upgrade",
    reason:
      `an upgrade from Milvus ${from} was started but not finished, ` +
      `and the cluster file now specifies ${from} again`,
    remedy: [
      "To finish it, change the `milvus` line in the cluster file to the version that you were " +
        "upgrading to, and run this command again.",
    ],
  };
}

/** Returns the refusal of a procedure for a cluster without workloads. */
export function refuseStopped({ recordedVersion: version }: ProcedureState): Refusal {
  const program = `the cluster file that was last applied${version ? ` (with \`milvus ${version}\`)` : ""}`;
  return {
    code: "not-installed",
    reason: "Milvus must be running for this operation, but it's stopped or isn't installed",
    remedy: [
      `Start the cluster first: go back to ${program} and run \`milvusc apply\`.`,
      "Then make your change again and repeat this command.",
    ],
  };
}

function refuseUnknownVersion(image: string): Refusal {
  return {
    code: "unknown-version",
    reason: `couldn't determine the Milvus version from the installed image ${image}`,
    remedy: [
      "Revert your change to the cluster file. Then run `milvusc upgrade --to X.Y.Z` with the version you " +
        "want, and follow the steps that it prints.",
    ],
  };
}

export type RollbackChoice =
  | { readonly kind: "restore"; readonly copy: Copy }
  /** The upgrade has not touched the data. */
  | { readonly kind: "cancel" }
  | { readonly kind: "skip"; readonly why: string }
  | { readonly kind: "refuse"; readonly refusal: Refusal };

/** Returns what a rollback to `version`, which the program has, does. README.md has this as a table. */
export function chooseRollback(
  { lock, roles }: ProcedureState,
  copies: readonly Copy[],
  version: string,
): RollbackChoice {
  const copy = copies.find((candidate) => candidate.version === version);
  const other = roles.find(
    (role) => role.version !== undefined && role.version !== version,
  )?.version;
  if (lock?.from !== undefined && lock.from !== version)
    return refuseOtherVersion(version, `an unfinished upgrade from ${lock.from}`, [lock.from]);
  if (lock?.from !== undefined && lock.job === "rolling upgrade") return { kind: "cancel" };
  if (copy?.state === "unknown") return { kind: "refuse", refusal: unreadCopy };

  if (lock?.from !== undefined) {
    const isUntouched = copy?.state === "copied" && other === undefined;
    return copy === undefined || copy.state === "making" || isUntouched
      ? { kind: "cancel" }
      : { kind: "restore", copy };
  }
  if (copy !== undefined && leadsBack(copy)) return { kind: "restore", copy };

  const whySpent = copy && explainSpentCopy(copy);
  if (whySpent && other === undefined) return { kind: "skip", why: whySpent };

  const ready = copies.filter(leadsBack);
  if (!whySpent && ready.length > 0)
    return refuseOtherVersion(
      version,
      listed(ready.map(describeCopy)),
      ready.flatMap((old) => old.version ?? []),
    );

  const reason =
    whySpent ??
    "there's no copy of the old data to roll back to (`milvusc apply --upgrade copy` makes one during an upgrade)";
  const remedy = other
    ? [`Set \`milvus ${other}\` again in the cluster file, to match the installed version.`]
    : [
        "To undo a change such as a bad setting, revert your edit of the cluster file and run `milvusc apply`. " +
          "That keeps all data, whereas --rollback is only for going back to an older Milvus version.",
        "Without a rollback copy, you can only return to an older version by restoring a backup. See " +
          "`milvusc explain restore`.",
      ];
  return { kind: "refuse", refusal: { code: "missing-copy", reason, remedy } };
}

export function explainSpentCopy(copy: Copy): string {
  if (copy.state === "used") return `an earlier rollback already used ${describeCopy(copy)}`;
  if (copy.state === "orphaned")
    return `${describeCopy(copy)} belongs to an earlier installation, whose data was deleted`;
  return `the upgrade from Milvus ${copy.version} was cancelled, so its rollback copy is out of date`;
}

/** An orphan may be all that is left of data that was deleted by mistake. */
function isWorthKeeping(copy: Copy): boolean {
  return leadsBack(copy) || copy.state === "orphaned";
}

function leadsBack({ version, state }: Copy): boolean {
  return version !== undefined && ["ready", "restoring", "unknown"].includes(state);
}

const unreadCopy: Refusal = {
  code: "missing-copy",
  reason: "couldn't read the state of the rollback copy",
  remedy: [
    "milvusc uses the Milvus image from the cluster file to read the copy. Pull that image, then " +
      "run this command again.",
  ],
};

function refuseOtherVersion(
  version: string,
  offer: string,
  possible: readonly string[],
): RollbackChoice {
  const statements = possible.map((old) => `\`milvus ${old}\``).join(" or ");
  const reason =
    `the cluster file specifies Milvus ${version}, but it must specify the version that you're ` +
    `rolling back to. You can restore ${offer}`;
  const remedy = [`Set ${statements} in the cluster file, then run this command again.`];
  return { kind: "refuse", refusal: { code: "edit-not-undone", reason, remedy } };
}

/** The state of the copy shows this even if a prune has removed the job's marker. */
export function refuseHalfRestored(copies: readonly Copy[]): Refusal | undefined {
  const { version } = copies.find(({ state }) => state === "restoring") ?? {};
  if (version === undefined) return undefined;
  return {
    code: "unfinished-procedure",
    reason: `the rollback to Milvus ${version} is unfinished`,
    remedy: [`To finish it, set \`milvus ${version}\` and run \`milvusc apply --rollback\`.`],
  };
}

/** Returns a refusal if a new copy of Milvus `from` would replace one that a rollback can still use. */
export function refuseSecondCopy(
  { lock }: ProcedureState,
  copies: readonly Copy[],
  from: string,
): Refusal | undefined {
  const copy = copies.find(({ version }) => version === from);
  if (copy?.state === "restoring") return refuseHalfRestored(copies);
  if (copy === undefined || !isWorthKeeping(copy) || lock?.from !== undefined) return undefined;

  return {
    code: "existing-copy",
    reason: `this upgrade's copy would replace ${describeCopy(copy)}`,
    remedy: [
      leadsBack(copy)
        ? "To keep the existing rollback copy, upgrade with `milvusc apply --upgrade in-place`."
        : "When you no longer need that copy, run `milvusc apply --delete-copy`, and then `milvusc " +
          "apply --upgrade copy`.",
    ],
  };
}

/** Returns a refusal if a move would take the way back of an upgrade away, or leave its copy under the old name. */
export function refuseMoveBesideCopy(
  copies: readonly Copy[],
  isRenamed: boolean,
): Refusal | undefined {
  // If milvusc 0.10 has moved the data since the copy, the rollback may need a move back.
  const lastMove = copies.find(({ version }) => version === undefined)?.time;
  const endangered = copies.filter((copy) =>
    isRenamed
      ? copy.version !== undefined
      : isWorthKeeping(copy) && !isEarlier(copy.time, lastMove),
  );
  if (endangered.length === 0) return undefined;

  const [undo, redo] = isRenamed
    ? ["revert your change and ", "make the change again and "]
    : ["", ""];
  return {
    code: "existing-copy",
    reason: `migrating now would make it impossible to restore ${listed(endangered.map(describeCopy))}`,
    remedy: [
      `When you no longer need to roll back the last upgrade, ${undo}run \`milvusc apply --delete-copy\` ` +
        "to delete the copy of the data that the upgrade made.",
      `Then ${redo}run \`milvusc apply --move\`.`,
    ],
  };
}
