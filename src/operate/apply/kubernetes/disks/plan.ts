/** Plans the changes of disks that move no data: a larger size, naming their class, and replacing unbound PVCs. */
import { defineNotices, message } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf } from "../../../../base/fields.ts";
import { listed } from "../../../../base/text/lists.ts";
import type { Change } from "../../../../review/changes/kind.ts";
import { grownClaim } from "../../../../review/changes/kinds/claims.ts";
import { isOnlyAbout } from "../../../../review/changes/subject.ts";
import type { View } from "../../../../view/view.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { findSame, type KubeObject, titleOf } from "../../../cluster/kubernetes/objects.ts";
import { type Installed, objectChange } from "../../installer.ts";
import { refuseOwnedClaims } from "../destruction.ts";
import { type DiskRequest, hasOtherTemplate, isSmaller, readDisk, withDisks } from "./requests.ts";
import { type Growth, growthStep, recreationSteps, trySteps } from "./steps.ts";
import { planReplacement } from "./unbound.ts";

const notice = defineNotices({
  "real-disks": {
    effect: "none",
    text: message`the current size and storage class of the disks`,
    why: message`you don't have permission to list ${"resource"}`,
  },
});

export interface DiskPlan
  extends Required<Pick<Installed, "changes" | "notes" | "refusals" | "unchecked" | "steps">> {
  /** The live StatefulSets and single PVCs that get other disks. */
  readonly changed: readonly KubeObject[];
  /** The PVCs that grow, with their new size. */
  readonly grown: readonly KubeObject[];
  /** Returns an object of the files with the disks that it has now, so that a dry run judges the rest of it. */
  withPresentDisks(object: KubeObject): KubeObject;
  /** Without the PVCs that the steps delete. */
  readonly requests: readonly DiskRequest[];
}

/** Returns the steps that run before the files are applied. Each run plans what is left of them. */
export async function planDisks(
  namespace: Namespace,
  listRequests: (live: readonly KubeObject[]) => readonly DiskRequest[],
): Promise<DiskPlan> {
  const { objects, forbidden } = await namespace.tryList("statefulsets,persistentvolumeclaims");
  const requests = forbidden.length === 0 ? listRequests(objects) : [];
  const unlisted = forbidden.map((resource) => notice("real-disks", { resource }));

  const replaced = await planReplacement(namespace, requests);
  const inPlace = requests.filter(
    (request) => !replaced.requests.includes(request) && !needsMove(request),
  );
  const growths = inPlace.flatMap(listGrowths);
  const retemplated = inPlace.filter(
    (request) => hasOtherTemplate(request) && !request.isLeftToOperator,
  );
  const statefulSets = [
    ...new Set(retemplated.flatMap(({ template }) => template?.owner ?? [])),
  ].filter((owner) => !replaced.statefulSets.includes(owner));
  const renewed = statefulSets.map((live) =>
    withDisks(live, (name) => findRequest(retemplated, name)),
  );

  const { refusals, unchecked } = await trySteps(namespace, growths, renewed);
  const claims = requests.flatMap((request) => request.claims);
  const changed = [
    ...statefulSets,
    ...replaced.statefulSets,
    ...replaced.claims,
    ...growths.filter(({ isByInstaller }) => isByInstaller).map(({ claim }) => claim),
  ];
  const findPresent = (name: string) => {
    const request = findRequest([...inPlace, ...replaced.requests], name);
    return request?.template ?? readDisk(request?.claims[0]);
  };

  return {
    changed,
    grown: growths.map(({ claim, to }) =>
      withDisks(claim, () => ({ size: to, storageClass: readDisk(claim)?.storageClass })),
    ),
    changes: [
      ...replaced.claims.map(describeReplacement),
      ...growths.map(describeGrowth),
      ...statefulSets.map(describeRecreation),
    ],
    notes: describeUnfinished(claims),
    refusals: [
      ...refusals,
      ...replaced.refusals,
      ...refuseOwnedClaims(
        claims.filter((claim) => !replaced.claims.includes(claim)),
        [...statefulSets, ...replaced.statefulSets],
      ),
    ],
    unchecked: [...unlisted, ...unchecked],
    steps: [
      ...replaced.steps,
      ...growths
        .filter(({ isByInstaller }) => !isByInstaller)
        .map((growth) => growthStep(namespace, growth)),
      ...renewed.flatMap((statefulSet) => recreationSteps(namespace, statefulSet)),
    ],
    withPresentDisks: (object) =>
      findSame(changed, object) ? withDisks(object, findPresent) : object,
    requests: requests.map((request) =>
      replaced.requests.includes(request)
        ? { ...request, claims: [], template: undefined }
        : request,
    ),
  };
}

/** Returns the plan of an installer, with the steps for the disks before its own. */
export function withDiskPlan<T extends Installed>(installed: T, disks: DiskPlan, view: View): T {
  return {
    ...installed,
    changes: [...disks.changes, ...installed.changes],
    notes: [...installed.notes, ...disks.notes],
    refusals: [...installed.refusals, ...disks.refusals],
    unchecked: [...(installed.unchecked ?? []), ...disks.unchecked],
    steps: [...disks.steps, ...installed.steps],
    isSettled: (change: Change) =>
      change.claimFields
        ? isSettled(change, view, disks.requests)
        : installed.isSettled?.(change) === true,
  };
}

function findRequest(requests: readonly DiskRequest[], name: string): DiskRequest | undefined {
  return requests.find((request) => request.name === name);
}

/** Somebody may have enlarged a PVC beyond its template. That stops no edit which does not lower the size. */
function fitsSize({ size, claims, template }: DiskRequest): boolean {
  if (template !== undefined && !isSmaller(size, template.size)) return true;
  return claims.length > 0 && !claims.some((claim) => isSmaller(size, readDisk(claim)?.size));
}

function fitsClass({ storageClass, claims, template, isLeftToOperator }: DiskRequest): boolean {
  if (template !== undefined && template.storageClass === storageClass) return true;
  const isReal =
    claims.length > 0 && claims.every((claim) => readDisk(claim)?.storageClass === storageClass);
  return isReal && !isLeftToOperator;
}

/** Without a StatefulSet, the record tells whether the size or the class was edited. */
function needsMove(request: DiskRequest): boolean {
  if (request.template === undefined)
    return request.storageClass !== undefined && !fitsClass(request);
  return !fitsSize(request) || !fitsClass(request);
}

function listGrowths(request: DiskRequest): readonly Growth[] {
  const { name, size, claims, isLeftToOperator = false } = request;
  return claims.flatMap((claim) => {
    const from = readDisk(claim)?.size;
    const isByInstaller =
      claim.metadata.name === name || (isLeftToOperator && hasOtherTemplate(request));
    return from !== undefined && isSmaller(from, size)
      ? { claim, from, to: size, isByInstaller }
      : [];
  });
}

/** Returns whether the real PVCs answer an objection that comes from comparing files. */
function isSettled(
  { subjects, claimFields }: Change,
  view: View,
  requests: readonly DiskRequest[],
): boolean {
  const mounts = view.workloads.find(({ name }) => isOnlyAbout({ subjects }, name))?.mounts ?? [];
  const own = mounts.flatMap(({ source }) => findRequest(requests, source.text) ?? []);
  if (claimFields === undefined || own.length === 0) return false;

  const existing = own.filter(({ template, claims }) => template || claims.length > 0);
  return claimFields.every((field) => existing.every(field === "size" ? fitsSize : fitsClass));
}

function describeGrowth({ claim, from, to }: Growth): Change {
  const { code, why } = grownClaim;
  return { ...objectChange(titleOf(claim), `will grow from ${from} to ${to}`), code, why };
}

function describeReplacement(claim: KubeObject): Change {
  const why = "A PVC that was never bound contains no data.";
  return {
    ...objectChange(titleOf(claim), "was never bound to a volume, and will be recreated"),
    why,
  };
}

function describeRecreation(statefulSet: KubeObject): Change {
  const why = "Kubernetes can't change the volumeClaimTemplates of an existing StatefulSet.";
  return {
    ...objectChange(titleOf(statefulSet), "will be recreated without restarting its pods"),
    why,
  };
}

/** Some drivers take hours, or wait for the next start of the pod. So no step waits for them. */
function describeUnfinished(claims: readonly KubeObject[]): readonly string[] {
  const readCapacity = ({ status }: KubeObject): unknown => fieldsOf(status?.capacity).storage;
  const growing = claims.filter((claim) => isSmaller(readCapacity(claim), readDisk(claim)?.size));

  return [
    ...Map.groupBy(growing, (claim) => `${readCapacity(claim)} to ${readDisk(claim)?.size}`),
  ].map(
    ([sizes, same]) =>
      `The storage driver hasn't finished expanding ${listed(same.map(titleOf))} from ${sizes}. ` +
      "See `milvusc explain disks`.",
  );
}
