/**
 * Pairs each old deployment with the new one that takes its place, so that the two can be compared. Names are not
 * enough for that, because a cluster may have been renamed, moved to another folder or built for another target.
 */

import { isSameResolved } from "../../../view/value.ts";
import { type ClusterView, comparisonOf, placeNames } from "../pair.ts";
import { baseName, type Snapshot, sideOf, sourcesOf } from "./snapshot.ts";

export type SnapshotPair =
  | { readonly before: Snapshot | undefined; readonly after: Snapshot }
  | { readonly before: Snapshot; readonly after: undefined };

/**
 * Returns the pairs. A deployment that is new or gone has only one side. If one deployment disappears while another
 * appears, the two are paired, because that may be a rename. So a new deployment can be in several pairs.
 */
export async function pairUp(
  earlier: readonly Snapshot[],
  later: readonly Snapshot[],
): Promise<readonly SnapshotPair[]> {
  const sides = new Map<Snapshot, ClusterView | undefined>();
  for (const one of [...earlier, ...later]) sides.set(one, (await sideOf(one)).value);
  const running: Snapshot[] = [];
  for (const one of earlier) if (await mayRun(one, later)) running.push(one);
  const successors = new Map<Snapshot, Snapshot>();
  const unpairedOld = () => running.filter((one) => !successors.has(one));
  const unpairedNew = () => {
    const taken = new Set(successors.values());
    return later.filter((one) => !taken.has(one));
  };
  const match = (
    among: () => readonly Snapshot[],
    fits: (old: Snapshot, now: Snapshot) => boolean,
  ) => {
    for (const old of unpairedOld()) {
      const now = among().find((one) => fits(old, one));
      if (now !== undefined) successors.set(old, now);
    }
  };
  const hasSameName = (old: Snapshot, now: Snapshot) =>
    old.target === now.target && old.cluster === now.cluster;
  // With `out` settings, all clusters have the same empty subfolder, so their output folders must be compared.
  const haveOwnFolders = (old: Snapshot, now: Snapshot) =>
    old.resolved && now.resolved && old.baseFolder?.prefix !== now.baseFolder?.prefix;
  const overwrites = (old: Snapshot, now: Snapshot) =>
    old.target === now.target && old.folder === now.folder && !haveOwnFolders(old, now);
  // `member` names a cluster within a hand-written file, so reordering the file does not change the pairs.
  const isSameMember = (old: Snapshot, now: Snapshot) =>
    old.member !== undefined && old.member === now.member;
  const staysInPlace = (old: Snapshot, now: Snapshot) =>
    old.target === now.target && isSamePlace(sides.get(old), sides.get(now));
  // The strongest evidence comes first. Each round pairs only what the earlier ones have left.
  match(unpairedNew, (old, now) => isSameMember(old, now) && staysInPlace(old, now));
  match(unpairedNew, isSameMember);
  match(
    unpairedNew,
    (old, now) => old.found !== undefined && hasSameStores(sides.get(old), sides.get(now)),
  );
  match(unpairedNew, (old, now) => hasSameName(old, now) && overwrites(old, now));
  match(unpairedNew, hasSameName);
  match(unpairedNew, staysInPlace);
  const appeared = unpairedNew();
  // Overwritten files are paired with what overwrites them. Two hand-written sides are exempt: a cluster that is
  // deleted from a file is not replaced by the clusters that stay in it.
  match(
    () => later,
    (old, now) => overwrites(old, now) && !(old.found && now.found),
  );
  // Files of a cluster that is still built can only have changed their target.
  const maySucceed = (old: Snapshot, now: Snapshot) =>
    old.cluster === now.cluster
      ? old.target !== now.target
      : !later.some(({ cluster }) => cluster === old.cluster);
  match(unpairedNew, (old, now) => maySucceed(old, now) && old.target === now.target);
  match(unpairedNew, maySucceed);
  match(
    () => appeared,
    (old, now) => maySucceed(old, now) && !old.isLeftInPlace,
  );
  return [
    ...later.flatMap((after): SnapshotPair[] => {
      const own = running.filter((one) => successors.get(one) === after);
      return own.length === 0
        ? [{ before: undefined, after }]
        : own.map((before) => ({ before, after }));
    }),
    ...unpairedOld().flatMap((before) =>
      before.isLeftInPlace ? [] : { before, after: undefined },
    ),
  ];
}

/**
 * Whether a cluster may be running from these old files. Files without Milvus, such as an application's, run none. But
 * a main file that milvusc wrote once had Milvus in it, whatever it has now.
 */
async function mayRun(snapshot: Snapshot, later: readonly Snapshot[]): Promise<boolean> {
  const { value, diagnostics, whyUnreadable } = await sideOf(snapshot);
  if (value !== undefined || snapshot.resolved !== undefined) return true;
  if (diagnostics.length > 0 || whyUnreadable !== undefined)
    return snapshot.stamp !== undefined || !snapshot.isLeftInPlace;
  const mains = later.map((one) => baseName(sourcesOf(one)[0]?.name ?? ""));
  return (
    snapshot.stamp !== undefined &&
    sourcesOf(snapshot).some(({ name }) => mains.includes(baseName(name)))
  );
}

function hasSameStores(one: ClusterView | undefined, other: ClusterView | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  const { isOtherInstallation, changedStores } = comparisonOf(one, other);
  return !isOtherInstallation && changedStores.length === 0;
}

export function isSamePlace(one: ClusterView | undefined, other: ClusterView | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return placeNames.every((name) => isSameResolved(one.place[name], other.place[name]));
}
