/** Plans `destroy` for the objects that `kubectl apply` has installed. It goes by the cluster, not by the files. */

import { fieldsOf, listOf } from "../../../base/fields.ts";
import type { View } from "../../../view/view.ts";
import type { Namespace } from "../../cluster/kubernetes/namespace.ts";
import { isWorkload, type KubeObject, titleOf } from "../../cluster/kubernetes/objects.ts";
import type { Destruction, OwnData, Refusal } from "../installer.ts";
import type { Step } from "../steps/step.ts";
import { viewObjects } from "./installed-side.ts";
import { isClaim, readClaims } from "./pruning/claims.ts";
import {
  deletesClaims,
  explainProtection,
  isStore,
  isWayIn,
  listCandidates,
  readRole,
  splitByOwnership,
} from "./pruning/leftovers.ts";
import { managedRefusals, otherInstallerRefusals } from "./refusals.ts";
import { deletionSteps } from "./removal.ts";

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
      ...staying
        .filter((object) => !isClaim(object))
        .map((object) => `${titleOf(object)}: ${explainProtection(object)}`),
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
  recorded: OwnData,
): Promise<Destruction> {
  const [own, all] = await Promise.all([
    readOwnObjects(namespace),
    namespace.list("deployments,statefulsets,persistentvolumeclaims"),
  ]);
  const workloads = own.objects.filter(isWorkload);
  const installed = viewObjects(own.objects);
  const views = installed ? [view, installed] : [view];
  const { claims, data, kept, unchecked } = await readClaims(namespace, all, {
    owner: namespace.owner,
    own: own.objects,
    views,
    recorded,
  });
  const records = own.objects.filter(
    (object) => object.kind === "ConfigMap" && explainProtection(object),
  );

  return {
    ...own,
    data,
    unchecked: [...own.unchecked, ...unchecked],
    kept: [...kept, ...own.kept],
    refusals: [
      ...own.refusals,
      ...(own.objects.length === 0 ? otherInstallerRefusals(namespace, all) : []),
      ...refuseDataInPods(installed, workloads),
      ...refuseOwnedClaims(all, workloads),
    ],
    warnings: [],
    steps: [...own.steps.first, ...own.steps.last],
    dataDeletions: deletionSteps(namespace, [...claims, ...records]),
  };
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
    reason:
      `\`milvusc destroy\` is meant to keep your data, but ${name} has no PVC, so its ` +
      "data would be deleted with its pods",
    remedy: [
      "Back up what you need, then delete the Milvus cluster's objects yourself. For the commands, " +
        "run `milvusc explain removing`.",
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
    .filter(isClaim)
    .flatMap(({ metadata }) => metadata.ownerReferences ?? [])
    .map(({ uid }) => uid);

  return deleted
    .filter((object) => deletesClaims(object) || owners.includes(object.metadata.uid))
    .map((object) => ({
      code: "deleted-claim",
      reason: `deleting ${titleOf(object)} would make Kubernetes delete its PVCs and their data too`,
      remedy: [
        "`milvusc destroy` is meant to keep your data.",
        deletesClaims(object)
          ? "Set `whenDeleted` and `whenScaled` to `Retain` in the StatefulSet's " +
            "`spec.persistentVolumeClaimRetentionPolicy`, then try again."
          : "Remove the `ownerReferences` from those PVCs, then try again.",
      ],
    }));
}
