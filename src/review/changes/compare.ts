/**
 * Compares the old and new view of a cluster, to predict the effect on the running cluster. A view describes what a set
 * of files deploys, whatever their format. Each "kind" of change in kinds/ is one check, and this file runs them all.
 */

import type { View } from "../../view/view.ts";
import type { ValueReader } from "./components.ts";
import { guardOf } from "./guards.ts";
import { type Change, type ChangeKind, type FoundChange, type Rank, ranks } from "./kind.ts";
import { accessChanges } from "./kinds/access.ts";
import { fewerChannels, permanentChannels } from "./kinds/channels.ts";
import { unknownEffect, withUnrecordedChart } from "./kinds/chart-effects.ts";
import { grownClaim, refusedClaim } from "./kinds/claims.ts";
import { costs } from "./kinds/costs.ts";
import { dataChanges } from "./kinds/data.ts";
import { deletionChanges } from "./kinds/deletions.ts";
import { ambiguousStore, foreignStore } from "./kinds/foreign-stores.ts";
import { changedCopies } from "./kinds/groups.ts";
import { shortHandover, tooLittleRoom } from "./kinds/loaded-data.ts";
import { manualSteps } from "./kinds/manual-steps.ts";
import { addedMembers } from "./kinds/members.ts";
import { movedNeighbour } from "./kinds/neighbours.ts";
import { outages } from "./kinds/outage.ts";
import { placeChanges } from "./kinds/places.ts";
import { droppedProtection, unlockedManagement } from "./kinds/protections.ts";
import { refusals } from "./kinds/refused.ts";
import { releaseChanges } from "./kinds/releases.ts";
import { restarts } from "./kinds/restart.ts";
import { changedStoreSetting, replacedStore } from "./kinds/store-settings.ts";
import { unknownReleaseChanges } from "./kinds/unknown-releases.ts";
import { changedUser } from "./kinds/users.ts";
import { versionChanges } from "./kinds/versions.ts";
import { type ClusterView, type Comparison, comparisonOf } from "./pair.ts";
import type { Platform } from "./platform.ts";

/** All kinds of changes, the worst first. */
export const changeKinds: readonly ChangeKind[] = [
  ...dataChanges,
  ...placeChanges,
  changedStoreSetting,
  replacedStore,
  movedNeighbour,
  foreignStore,
  droppedProtection,
  ...refusals,
  refusedClaim,
  ...outages,
  shortHandover,
  tooLittleRoom,
  ...versionChanges,
  fewerChannels,
  permanentChannels,
  ...unknownReleaseChanges,
  addedMembers,
  ...manualSteps,
  ambiguousStore,
  ...accessChanges,
  unlockedManagement,
  changedUser,
  ...restarts,
  ...costs,
  unknownEffect,
  changedCopies,
  grownClaim,
  ...deletionChanges,
  ...releaseChanges,
].sort((one, other) => ranks.indexOf(other.rank) - ranks.indexOf(one.rank));

export interface ComparedViews {
  /** The worst change first. */
  readonly changes: readonly Change[];
  readonly comparison: Comparison;
}

/**
 * Runs the checks of all kinds. `platform` is the one that the new files are for. Views without a folder count as lying
 * in the same folder. `harmlessUnread` lists the parts that could not be read, but are known to move no data.
 */
export function compareViews(
  before: View | ClusterView,
  after: View | ClusterView,
  platform: Platform,
  harmlessUnread: readonly string[] = [],
  readValues?: ValueReader,
): ComparedViews {
  const side = (view: View): ClusterView => ({ cluster: "", folder: "", ...view });
  const comparison = comparisonOf(side(before), side(after), harmlessUnread, readValues);
  const changes = changeKinds.flatMap((kind) =>
    kind.find(comparison, platform).map((found) => changeOf(kind, found)),
  );
  return { changes: worstFirst(withUnrecordedChart(changes, comparison)), comparison };
}

/** Returns the changes from one deployment to another that a guard stops, unless an `allow` accepts them. */
export function findGuardedChanges(
  before: View | ClusterView,
  after: View | ClusterView,
  platform: Platform,
): readonly Change[] {
  const { changes } = compareViews(before, after, platform);
  return changes.filter((change) => guardOf(change) !== undefined);
}

export function changeOf(
  { find, example, summary, ...kind }: ChangeKind,
  found: FoundChange,
): Change {
  // A change with advice of its own is a special case, to which the kind's reason for an `allow` may not apply.
  return { ...kind, ...(found.help !== undefined && { acceptance: undefined }), ...found };
}

export function worstFirst(changes: readonly Change[]): readonly Change[] {
  return changes.toSorted(
    (first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank),
  );
}

export function worstRank(changes: readonly Change[]): Rank {
  return ranks.findLast((rank) => changes.some((change) => change.rank === rank)) ?? "nothing";
}
