/**
 * Finds hand-written deployments that, after a change, keep their objects in the same bucket and prefix. That happens
 * when a file is copied for a second cluster. Each Milvus would then delete the objects of the other.
 */

import { isSameStore } from "../../../view/compare-stores.ts";
import { isSameResolved, resolvedOf } from "../../../view/value.ts";
import type { Store, View } from "../../../view/view.ts";
import { acceptanceOf } from "../allow.ts";
import { changeOf } from "../compare.ts";
import type { Difference } from "../difference.ts";
import { sharedData } from "../kinds/places.ts";
import { shownStore, withoutFileValues } from "../stores.ts";
import { topic } from "../subject.ts";
import { type Snapshot, sideOf, withoutFiles } from "./snapshot.ts";

interface BucketUser {
  readonly view: View;
  readonly store: Store;
}

interface BucketChange {
  readonly difference: Difference;
  readonly old: BucketUser | undefined;
  readonly now: BucketUser;
}

/** Adds a `shared-data` change to each deployment that newly shares a location. Earlier sharing is not reported. */
export async function withSharedPrefixes(
  differences: readonly Difference[],
): Promise<readonly Difference[]> {
  if (differences.length < 2) return differences;
  const candidates: BucketChange[] = [];
  for (const difference of differences) {
    const now = await bucketUserIn(difference.after);
    if (now) candidates.push({ difference, old: await bucketUserIn(difference.before), now });
  }
  // The finding goes to the deployment that has moved, and not to the one that has the data.
  const ordered = candidates.toSorted(
    (one, other) => Number(hasMoved(one)) - Number(hasMoved(other)),
  );
  return differences.map((difference) => {
    const index = ordered.findIndex((one) => one.difference === difference);
    const own = ordered[index];
    if (own === undefined || !hasMoved(own)) return difference;
    const first = ordered.slice(0, index).find((other) => isNewlyShared(own, other));
    return first ? withSharedData(own, first.difference.cluster) : difference;
  });
}

/**
 * The external object store of a hand-written deployment, if it has a public host name. A name such as `minio` may mean
 * another server on each host or Kubernetes cluster.
 */
async function bucketUserIn(snapshot: Snapshot | undefined): Promise<BucketUser | undefined> {
  if (snapshot === undefined || snapshot.resolved || snapshot.stamp) return undefined;
  const { value: view } = await sideOf(snapshot);
  const store = view?.stores.find(({ kind }) => kind === "objects");
  if (!view || store?.placement !== "external" || store.unread.length > 0) return undefined;
  const host = resolvedOf(store.addresses[0])?.replace(/:\d+$/, "") ?? "";
  const isPublic = /\..+\.[a-z]+$/.test(host) && !/\.(?:svc|local|internal)$/.test(host);
  const isKnown = Object.values(store.names).every((name) => resolvedOf(name) !== undefined);
  return isPublic && isKnown ? { view, store } : undefined;
}

function isSameLocation(one: BucketUser | undefined, other: BucketUser | undefined): boolean {
  if (one === undefined || other === undefined) return false;
  return isSameStore(one.store, other.store, one.view, other.view);
}

function hasMoved({ old, now }: BucketChange): boolean {
  return !isSameLocation(old, now);
}

function isNewlyShared(one: BucketChange, other: BucketChange): boolean {
  const [own, theirs] = [one.now.view, other.now.view];
  // Files of two formats, or of one Compose project, mostly describe the same cluster.
  const isOneProject =
    own.place.project !== undefined && isSameResolved(own.place.project, theirs.place.project);
  if (own.target !== theirs.target || isOneProject) return false;
  return isSameLocation(one.now, other.now) && !isSameLocation(one.old, other.old);
}

function withSharedData(
  { difference, now: { store, view } }: BucketChange,
  owner: string,
): Difference {
  const { before, after, changes } = difference;
  const shown = withoutFileValues(store, view);
  const change = changeOf(sharedData, {
    subjects: topic("objects"),
    message: `this cluster and ${owner} will both store their files in ${shownStore(shown, shown)}`,
    why:
      "Each Milvus instance deletes files that aren't listed in its own etcd, " +
      "so they will delete each other's files.",
    help: "Give this cluster a different bucket or root path.",
    at: store.names.bucket?.at ?? store.at,
    causes: [],
  });
  const acceptance =
    after && acceptanceOf(change, before ?? withoutFiles(after), after, [undefined, view]);
  const allowed = acceptance?.isUsedUp ? undefined : acceptance?.reason;
  return {
    ...difference,
    rank: "data",
    note: undefined,
    changes: [{ ...change, allowed }, ...changes],
  };
}
