/**
 * Predicts what Flux or Argo CD (the "tool") does when the Helm release of Milvus that it manages is edited. Unlike
 * `helm upgrade`, a tool may uninstall the old release, or "prune": delete the objects that the chart no longer
 * renders. Both can delete a PersistentVolumeClaim (PVC, or "claim") with data.
 */

import { listed } from "../../../base/text/lists.ts";
import type { Installation } from "../../../view/kubernetes/embedded.ts";
import {
  bodyOf,
  cascadeOf,
  isArgo,
  kindOf,
  neverDelete,
  neverPrune,
  pruningOf,
  serverOf,
  syncOptionOf,
  type ToolObject,
} from "../../../view/kubernetes/tool-object.ts";
import { get, textAt } from "../../../view/node.ts";
import { isSameResolved } from "../../../view/value.ts";
import { changeOf } from "../compare.ts";
import { type Change, ranks } from "../kind.ts";
import { recreatedStore } from "../kinds/data.ts";
import { unprotectedClaims } from "../kinds/deletions.ts";
import { prunedClaim, reinstalledRelease, replacedObjects } from "../kinds/releases.ts";
import type { Comparison } from "../pair.ts";
import { contentsOf } from "../stores.ts";
import { dataOf, partsNamed, topic } from "../subject.ts";
import {
  adviseAnnotation,
  type ChartClaim,
  chartClaimsOf,
  isKeptByHelm,
  syncOptionsOf,
} from "./claims.ts";
import { editsOfObject, type ObjectEdits } from "./edits.ts";
import { findChangedJobs, warnAboutSwitch, withoutStepOfTool, withStateOfEtcd } from "./syncing.ts";

/** A comparison, with the old and the new version of the tool's object: a HelmRelease or an Application. */
interface ComparedRelease extends Comparison {
  readonly old: ToolObject;
  readonly now: ToolObject;
}

/**
 * `helmChanges` are the changes that a plain `helm upgrade` would make. This adds the changes that the tool causes, and
 * corrects the explanations that do not hold for the tool. `unexplained` in the result lists the edited fields whose
 * effect is unknown.
 */
export function withGitOpsEffects(
  [earlier, later]: readonly (Installation | undefined)[],
  comparison: Comparison,
  helmChanges: readonly Change[],
): ObjectEdits {
  const [old, now] = [earlier?.object, later?.object];
  const synced = [
    ...findChangedJobs(later, comparison),
    ...helmChanges
      .map((change) => withoutStepOfTool(change, comparison))
      .map((change) => withStateOfEtcd(change, later, comparison)),
  ];
  if (old === undefined || now === undefined)
    return {
      changes: synced,
      warnings: warnAboutSwitch([earlier, later], comparison),
      unexplained: [],
    };
  const release = { ...comparison, old, now };
  const edits = editsOfObject(old, now, "chart");
  const isSameToolAndServer = serverOf(old) === serverOf(now) && kindOf(old) === kindOf(now);
  const removal = isSameToolAndServer ? removalOf(release) : undefined;
  const deleted = isSameToolAndServer ? deletedClaims(release, removal) : [];
  const changes = [
    ...deleted.map(({ change }) => change),
    ...edits.changes,
    ...(removal ? reinstallation(release, removal) : []),
    ...(isArgo(now) ? changedSyncOptions(release) : []),
    ...synced.map((change) => withToolExplanation(change, release, deleted)),
  ];
  const worstFirst = (one: Change, other: Change) =>
    ranks.indexOf(other.rank) - ranks.indexOf(one.rank);
  return { ...edits, changes: changes.toSorted(worstFirst) };
}

/** The edit that makes the tool remove all objects of the old release. */
interface Uninstall {
  readonly message: string;
  readonly field: readonly string[];
}

function changedMetadataKey({ old, now }: ComparedRelease): string | undefined {
  return ["name", "namespace"].find(
    (key) => textAt(bodyOf(old), "metadata", key) !== textAt(bodyOf(now), "metadata", key),
  );
}

/**
 * The edit that uninstalls the old release, if there is one. Argo CD uninstalls only if deleting the old Application
 * "cascades" to its objects, which a finalizer turns on.
 */
function removalOf(release: ComparedRelease): Uninstall | undefined {
  const { old, now, isOtherInstallation } = release;
  const key = changedMetadataKey(release);
  if (key !== undefined) {
    const field = ["metadata", key];
    if (!isArgo(old))
      return {
        field,
        message:
          `the HelmRelease's ${key} will change, so Flux will uninstall the release when ` +
          "it prunes the old HelmRelease",
      };
    const message =
      `the Application's ${key} will change, so the old Application's finalizer will delete ` +
      "everything that it deployed";
    return cascadeOf(old) && { field, message };
  }
  if (isArgo(old)) return undefined;
  if (isOtherInstallation)
    return { field: ["spec"], message: "Flux will uninstall the old release" };
  const storageOf = ({ node }: ToolObject) =>
    textAt(node, "spec", "storageNamespace") ?? textAt(node, "metadata", "namespace");
  if (storageOf(old) === storageOf(now)) return undefined;
  const message = "`storageNamespace` will change, so Flux will uninstall the release first";
  return { field: ["spec", "storageNamespace"], message };
}

/**
 * Reports the stores whose data is lost in an uninstall, or else the outage. A release with another name gets no
 * outage, because `renamed-cluster` or `shared-data` reports it already.
 */
function reinstallation(
  release: ComparedRelease,
  { message, field }: Uninstall,
): readonly Change[] {
  const { before, now, isOtherInstallation } = release;
  const at = get(bodyOf(now), ...field)?.keyAt;
  const lost = before.stores.flatMap((store) => {
    const found = { subjects: topic(contentsOf(store)), at, store: store.product, causes: [] };
    if (store.disks.some(({ kind }) => kind === "none"))
      return changeOf(recreatedStore, {
        ...found,
        message: `${store.product} has no volume, and ${message}`,
      });
    const isDeleted = before.workloads.some(({ name, node }) => {
      const policy = get(node, "persistentVolumeClaimRetentionPolicy");
      const deletesClaims =
        textAt(policy, "enabled") === "true" && textAt(policy, "whenDeleted") === "Delete";
      return deletesClaims && store.workloads.includes(name);
    });
    if (!isDeleted) return [];
    return changeOf(prunedClaim, {
      ...found,
      message: `${store.product} has \`whenDeleted: Delete\`, and ${message}`,
      why: "Kubernetes will delete the PVCs along with the StatefulSet.",
      help: "First set `whenDeleted: Retain` and apply that. Then make this change.",
    });
  });
  if (isOtherInstallation || lost.length > 0) return lost;
  return [
    changeOf(reinstalledRelease, { subjects: partsNamed("milvus"), message, at, causes: [] }),
  ];
}

interface DeletedClaim {
  readonly claim: ChartClaim;
  readonly change: Change;
}

/** The PVCs that the tool deletes. The old annotations decide, because the tool reads them from the running cluster. */
function deletedClaims(
  release: ComparedRelease,
  removal: Uninstall | undefined,
): readonly DeletedClaim[] {
  return chartClaimsOf(release.before).flatMap((claim) => {
    const change = removal
      ? lossByUninstall(claim, release, removal)
      : lossByPruning(claim, release);
    return change ? { claim, change } : [];
  });
}

function findingAbout({ workload, stores }: ChartClaim) {
  return { subjects: dataOf(workload), store: stores[0]?.product ?? workload, causes: [] };
}

function lossByUninstall(
  claim: ChartClaim,
  { old }: ComparedRelease,
  removal: Uninstall,
): Change | undefined {
  const isProtected =
    isArgo(old) && syncOptionsOf(claim).some((option) => neverDelete.test(option));
  if (isProtected || isKeptByHelm(claim)) return undefined;
  return changeOf(prunedClaim, {
    ...findingAbout(claim),
    message: `PVC "${claim.name.text}" is missing \`helm.sh/resource-policy: keep\`, and ${removal.message}`,
    why: "The PVC will be deleted with the release. So will its data, unless the volume has the reclaim policy Retain.",
    help: adviseAnnotation(claim, "helm.sh/resource-policy: keep"),
  });
}

function lossByPruning(claim: ChartClaim, release: ComparedRelease): Change | undefined {
  const { before, after, now } = release;
  if (!isArgo(now) || changedMetadataKey(release) !== undefined) return undefined;
  const isRendered =
    isSameResolved(before.place.namespace, after.place.namespace) &&
    after.workloads.some(({ mounts }) =>
      mounts.some(({ source, isExternal }) => !isExternal && isSameResolved(source, claim.name)),
    );
  const isProtected =
    syncOptionsOf(claim).some((option) => neverPrune.test(option)) || syncOptionOf(now, neverPrune);
  if (isRendered || isProtected) return undefined;
  const gone = `the chart will no longer render PVC "${claim.name.text}"`;
  const at = after.workloads.find(({ name }) => name === claim.workload)?.mounts[0]?.source.at;
  const help = adviseAnnotation(claim, "argocd.argoproj.io/sync-options: Prune=false");
  const pruning = pruningOf(now);
  if (pruning)
    return changeOf(prunedClaim, {
      ...findingAbout(claim),
      message: `${gone}, so Argo CD will delete it`,
      help,
      at: at ?? pruning.at,
    });
  return changeOf(unprotectedClaims, {
    ...findingAbout(claim),
    message: `${gone}, so a sync with pruning will delete it`,
    why:
      "Automatic pruning is off, but Argo CD will offer to prune the PVC. If you accept, " +
      "it ignores `helm.sh/resource-policy: keep`.",
    help,
    at,
  });
}

/** Finds PVCs whose annotations lose a protection against Argo CD, or now force their replacement. */
function changedSyncOptions({ before, after }: ComparedRelease): readonly Change[] {
  const earlier = chartClaimsOf(before);
  return chartClaimsOf(after).flatMap((claim) => {
    const old = earlier.find(({ name }) => isSameResolved(name, claim.name));
    if (old === undefined) return [];
    const [from, to] = [syncOptionsOf(old), syncOptionsOf(claim)];
    const found = { ...findingAbout(claim), at: claim.annotations?.keyAt };
    const isForced = (all: readonly string[]) =>
      all.includes("Force=true") && all.includes("Replace=true");
    if (isForced(to) && !isForced(from))
      return changeOf(replacedObjects, {
        ...found,
        message: `PVC "${claim.name.text}" will have the sync options Force=true and Replace=true`,
      });
    const lost = ["Prune=false", "Delete=false"].filter(
      (one) => from.includes(one) && !to.includes(one),
    );
    if (lost.length === 0) return [];
    return changeOf(unprotectedClaims, {
      ...found,
      message: `PVC "${claim.name.text}" will no longer be protected by ${listed(lost)}`,
    });
  });
}

/** Corrects the `why` of a change. The usual text assumes Helm alone, which keeps the old release and its PVCs. */
function withToolExplanation(
  change: Change,
  release: ComparedRelease,
  deleted: readonly DeletedClaim[],
): Change {
  if (change.code === "renamed-cluster")
    return {
      ...change,
      why: `The new files will start a second, empty cluster. ${fateOfOldRelease(release)}`,
    };
  if (change.code === "shared-data") {
    const why =
      `${fateOfOldRelease(release)} If both releases run at the same time, ` +
      "they will damage the data that they share.";
    return { ...change, why };
  }
  const names = deleted.flatMap((one) => (one.change.rank === "data" ? one.claim.name.text : []));
  if (names.length === 0 || !change.code.startsWith("moved-")) return change;
  const why =
    "The new location will be empty, and reverting the change won't restore " +
    `the deleted PVC ${listed(names)}.`;
  return { ...change, why };
}

function fateOfOldRelease(release: ComparedRelease): string {
  const { old, now } = release;
  const isOtherObject = changedMetadataKey(release) !== undefined || kindOf(old) !== kindOf(now);
  if (!isArgo(old))
    return isOtherObject
      ? "Flux will uninstall the old release when it prunes the old HelmRelease."
      : "Flux will uninstall the old release first.";
  if (isOtherObject)
    return cascadeOf(old)
      ? "Argo CD will delete the old release's pods when the old Application is deleted."
      : "The old release will keep running, because the old Application has no finalizer.";
  return pruningOf(now)
    ? "Argo CD will prune the old release."
    : "The old release will keep running until a sync prunes it.";
}
