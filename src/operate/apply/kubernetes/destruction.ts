/** Plans `destroy` for the objects that `kubectl apply` has installed. It goes by the cluster, not by the files. */

import { fieldsOf, listOf } from "../../../compiler/read/fields.ts";
import type { View } from "../../../compiler/read/view.ts";
import {
  findSame,
  isWorkload,
  type KubeObject,
  titleOf,
} from "../../running/kubernetes/objects.ts";
import type { Destruction, Refusal } from "../installer.ts";
import type { Step } from "../steps/step.ts";
import { viewObjects } from "./installed-side.ts";
import type { Namespace } from "./namespace.ts";
import {
  deletesClaims,
  explainProtection,
  isStore,
  isWayIn,
  listCandidates,
  readRole,
  splitByOwnership,
} from "./pruning/leftovers.ts";
import { componentLabel, instanceLabel, isComponent } from "./pruning/ownership.ts";
import { managedRefusals, otherInstallerRefusals } from "./refusals.ts";
import { deletionSteps, referTo } from "./removal.ts";

export interface OwnObjects
  extends Pick<Destruction, "removed" | "kept" | "unchecked" | "refusals"> {
  readonly objects: readonly KubeObject[];
  /** `first` closes the ways in. The policies go in `last`, after the pods that they protect. */
  readonly steps: Readonly<Record<"first" | "last", readonly Step[]>>;
}

/** Returns the objects that are provably of this cluster, and the steps that delete those without data. */
export async function readOwnObjects(namespace: Namespace): Promise<OwnObjects> {
  const { objects, unchecked } = await listCandidates(namespace);
  const { own, doubts } = splitByOwnership(objects, namespace.owner);
  const staying = own.filter(explainProtection);
  const going = own.filter((object) => !staying.includes(object));

  // Milvus needs its stores to shut down.
  const [waysIn, roles] = [going.filter(isWayIn), going.filter(readRole)];
  const others = going.filter((object) => !waysIn.includes(object) && !roles.includes(object));
  return {
    objects: own,
    removed: going.map(titleOf),
    kept: [
      ...staying.map((object) => `${titleOf(object)}: ${explainProtection(object)}`),
      ...doubts,
    ],
    unchecked,
    refusals: managedRefusals(own),
    steps: {
      first: deletionSteps(namespace, waysIn),
      last: [...deletionSteps(namespace, roles), ...deletionSteps(namespace, others)],
    },
  };
}

/** Returns what `destroy` does to plain manifests. */
export async function readManifestDestruction(
  view: View,
  namespace: Namespace,
): Promise<Destruction> {
  const [own, all] = await Promise.all([
    readOwnObjects(namespace),
    namespace.list("deployments,statefulsets,persistentvolumeclaims"),
  ]);
  const workloads = own.objects.filter(isWorkload);
  const installed = viewObjects(own.objects);
  const mounted = selectClaims(all, [view, ...(installed ? [installed] : [])]);
  const claims = all.filter(
    (object) => mounted.includes(object) || isComponentClaim(object, namespace.instance),
  );
  const unlisted = claims.filter((claim) => !findSame(own.objects, claim));
  const records = own.objects.filter(
    (object) => object.kind === "ConfigMap" && explainProtection(object),
  );

  return {
    ...own,
    kept: [...unlisted.map((claim) => `${titleOf(claim)}: holds data`), ...own.kept],
    refusals: [
      ...own.refusals,
      ...(own.objects.length === 0 ? otherInstallerRefusals(namespace, all) : []),
      ...refuseDataInPods(installed, workloads),
      ...refuseOwnedClaims(all, workloads),
    ],
    warnings: [],
    steps: [...own.steps.first, ...own.steps.last],
    dataDeletions: adviseDeletion(namespace, [...claims, ...records]),
  };
}

/** Returns whether a StatefulSet of this cluster has made the PVC. It may have left the program long ago. */
export function isComponentClaim(
  { kind, metadata: { name, labels } }: KubeObject,
  instance: string,
): boolean {
  const component = /^[a-z]+-(.+)-\d+$/.exec(name)?.[1];
  if (kind !== "PersistentVolumeClaim" || component === undefined) return false;
  return (
    labels?.[instanceLabel] === instance &&
    labels[componentLabel] === component &&
    isComponent(component)
  );
}

/** Returns the command with which the user deletes these objects, if there are any. */
export function adviseDeletion(
  namespace: Namespace,
  objects: readonly KubeObject[],
): readonly string[] {
  return objects.length === 0
    ? []
    : [namespace.advice(namespace.kubectl("delete", ...objects.map(referTo)))];
}

/** Returns the PVCs that the workloads of these views have created. */
export function selectClaims(
  objects: readonly KubeObject[],
  views: readonly View[],
): readonly KubeObject[] {
  const names = views
    .flatMap(({ workloads, neighbours }) => [...workloads, ...neighbours])
    .flatMap(({ mounts }) => mounts)
    .filter(({ kind, isExternal }) => kind === "claim" && !isExternal)
    .map(({ source }) => source.text);

  return objects.filter(
    ({ kind, metadata: { name } }) =>
      kind === "PersistentVolumeClaim" &&
      (names.includes(name) || names.includes(name.replace(/-\d+$/, ""))),
  );
}

/** Returns a refusal if a store has no PVC. `workloads` has the stores that no Milvus uses any more. */
export function refuseDataInPods(
  installed: View | undefined,
  workloads: readonly KubeObject[] = [],
): readonly Refusal[] {
  const disks = installed?.stores.flatMap((store) => store.disks) ?? [];
  const names = new Set([
    ...disks.filter(({ kind }) => kind === "none").map(({ workload }) => workload),
    ...workloads.filter((workload) => isStore(workload) && hasTemporaryData(workload)).map(titleOf),
  ]);

  return [...names].map((name) => ({
    code: "data-in-pod",
    reason: `${name} has no PVC, so its data would go with its pods`,
    remedy: [
      "If you want to give the data up, delete the cluster by hand: see `milvusc explain removing`.",
    ],
  }));
}

function hasTemporaryData({ spec }: KubeObject): boolean {
  const { volumes } = fieldsOf(fieldsOf(spec?.template).spec);
  return listOf(volumes)
    .map(fieldsOf)
    .some(({ name, emptyDir }) => name === "data" && emptyDir !== undefined);
}

/** Returns a refusal for each of the `deleted` objects with which Kubernetes would delete a PVC. */
export function refuseOwnedClaims(
  objects: readonly KubeObject[],
  deleted: readonly KubeObject[],
): readonly Refusal[] {
  const owners = objects
    .filter(({ kind }) => kind === "PersistentVolumeClaim")
    .flatMap(({ metadata }) => metadata.ownerReferences ?? [])
    .map(({ uid }) => uid);

  return deleted
    .filter((object) => deletesClaims(object) || owners.includes(object.metadata.uid))
    .map((object) => ({
      code: "deleted-claim",
      reason: `Kubernetes would delete PVCs together with ${titleOf(object)}`,
      remedy: [
        deletesClaims(object)
          ? "Set its `persistentVolumeClaimRetentionPolicy` to `Retain` first."
          : "Remove the `ownerReferences` of these PVCs first.",
      ],
    }));
}
