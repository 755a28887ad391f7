/** Replaces PVCs that were never bound, as after a first installation with a wrong class. They hold no data. */
import { listed } from "../../../../base/text/lists.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { type KubeObject, titleOf, wasNeverBound } from "../../../cluster/kubernetes/objects.ts";
import { instanceOf } from "../../../cluster/kubernetes/pods.ts";
import type { Refusal } from "../../installer.ts";
import type { Step } from "../../steps/step.ts";
import { deletionSteps, referTo } from "../removal.ts";
import { type DiskRequest, hasOtherTemplate, isSmaller, readDisk } from "./requests.ts";
import { creationSteps } from "./steps.ts";

export interface Replacement {
  readonly requests: readonly DiskRequest[];
  readonly claims: readonly KubeObject[];
  /** None of their pods has started, because each one waits for such a PVC. */
  readonly statefulSets: readonly KubeObject[];
  readonly steps: readonly Step[];
  readonly refusals: readonly Refusal[];
}

/** Returns the steps that delete the unbound PVCs which differ from the files. The installer creates the new ones. */
export async function planReplacement(
  namespace: Namespace,
  all: readonly DiskRequest[],
): Promise<Replacement> {
  const requests = await selectReplaced(namespace, all);
  const claims = requests.flatMap((request) => request.claims);
  const statefulSets = [...new Set(requests.flatMap(({ template }) => template?.owner ?? []))];
  if (claims.length > 0 && namespace.owner.target === "operator")
    return { requests, claims, statefulSets, steps: [], refusals: [refuse(namespace, claims)] };

  // Helm has no reason to upgrade for a StatefulSet that is already as the files say.
  const unchanged = statefulSets.filter(
    (owner) =>
      !all.some((request) => request.template?.owner === owner && hasOtherTemplate(request)),
  );
  const steps = [
    ...deletionSteps(namespace, [...statefulSets, ...claims]),
    ...unchanged.flatMap((statefulSet) => creationSteps(namespace, statefulSet)),
  ];
  return { requests, claims, statefulSets, steps, refusals: [] };
}

async function selectReplaced(
  namespace: Namespace,
  requests: readonly DiskRequest[],
): Promise<readonly DiskRequest[]> {
  // The requests of the operator have only PVCs that are proven to be ours.
  const isOurs = (claim: KubeObject): boolean =>
    namespace.owner.target === "operator" || instanceOf(claim) === namespace.instance;
  const empty = requests.filter(
    ({ claims }) => claims.length > 0 && claims.every(wasNeverBound) && claims.every(isOurs),
  );
  if (empty.length === 0) return [];

  const { objects, forbidden } = await namespace.tryList("storageclasses");
  const mayBeDefault = (name: string | undefined): boolean =>
    !name || forbidden.length > 0 || objects.some(({ metadata }) => metadata.name === name);
  const fits = (claim: KubeObject, { size, storageClass, template }: DiskRequest): boolean => {
    const disk = readDisk(claim);
    if (isSmaller(size, disk?.size) || isSmaller(disk?.size, size)) return false;
    return storageClass === undefined
      ? template?.storageClass === undefined && mayBeDefault(disk?.storageClass)
      : storageClass === disk?.storageClass;
  };
  return empty.filter((request) => request.claims.some((claim) => !fits(claim, request)));
}

/** The operator does not create a deleted StatefulSet again. */
function refuse(namespace: Namespace, claims: readonly KubeObject[]): Refusal {
  return {
    code: "rejected-object",
    reason: `the operator can't change ${listed(claims.map(titleOf))}`,
    remedy: [
      "A PVC that was never bound contains no data. Run `milvusc destroy`, then the command below, " +
        "and then apply again:",
      `  ${namespace.advice(namespace.kubectl("delete", ...claims.map(referTo)))}`,
    ],
  };
}
