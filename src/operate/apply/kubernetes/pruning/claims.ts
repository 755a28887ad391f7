/** Decides which PVCs are of this cluster. A name alone proves nothing: `milvus-2` may be a neighbour's. */
import { defineNotices, message, type Notice } from "../../../../base/diagnostics/notice.ts";
import { fieldsOf, listOf } from "../../../../base/fields.ts";
import type { View } from "../../../../view/view.ts";
import type { Namespace } from "../../../cluster/kubernetes/namespace.ts";
import {
  isWorkload,
  type KubeObject,
  listReferences,
  titleOf,
} from "../../../cluster/kubernetes/objects.ts";
import {
  componentLabel,
  instanceLabel,
  isComponent,
  type Owner,
} from "../../../cluster/kubernetes/ownership.ts";
import { listCreatedClaims, ordinal } from "../../../scripts/kubernetes/claims.ts";
import type { OwnData } from "../../installer.ts";
import { isTerminating, selectPods } from "../checks/pods.ts";

const notice = defineNotices({
  "claim-users": {
    effect: "none",
    text: message`whether other workloads mount the PVCs`,
    why: message`you don't have permission to list ${"resources"}`,
  },
});

export interface ClaimEvidence {
  readonly owner: Owner;
  /** The live objects that are proven to be of this cluster. */
  readonly own: readonly KubeObject[];
  /** The files, and what is installed. */
  readonly views: readonly View[];
  readonly recorded: OwnData;
}

export interface SortedClaims {
  /** Those that this cluster has created, and that nothing else mounts. Only they are offered for deletion. */
  readonly claims: readonly KubeObject[];
  /** For the record: the same, and those that no foreign Deployment or StatefulSet mounts. */
  readonly data: OwnData;
  /** A line for each of them, and for each that is shared or doubtful. */
  readonly kept: readonly string[];
}

const numbered = new RegExp(`^(.+)-(${ordinal})$`);

export function isClaim({ kind }: KubeObject): boolean {
  return kind === "PersistentVolumeClaim";
}

/** Returns what `sortClaims` does, after a look at the other kinds that can mount a PVC. */
export async function readClaims(
  namespace: Namespace,
  objects: readonly KubeObject[],
  evidence: ClaimEvidence,
): Promise<SortedClaims & { readonly unchecked: readonly Notice[] }> {
  const { objects: more, forbidden } = await namespace.tryList("daemonsets,cronjobs,jobs,pods");
  const gap = notice("claim-users", { resources: forbidden.join(", ") });
  return {
    ...sortClaims([...objects, ...more], evidence),
    unchecked: forbidden.length > 0 ? [gap] : [],
  };
}

/** Returns the PVCs of this cluster. `objects` has all PVCs and workloads of the namespace. */
export function sortClaims(objects: readonly KubeObject[], evidence: ClaimEvidence): SortedClaims {
  const strangers = selectStrangers(objects, evidence.own);
  const claims: KubeObject[] = [];
  const owned: KubeObject[] = [];
  const kept: string[] = [];

  for (const claim of objects.filter(isClaim)) {
    const stranger = strangers.find((workload) => usesClaim(workload, claim));
    if (isProven(claim, evidence)) {
      if (stranger === undefined) claims.push(claim);
      if (stranger === undefined || !isWorkload(stranger)) owned.push(claim);
      kept.push(
        `${titleOf(claim)}: contains data${stranger ? `, and is also mounted by ${titleOf(stranger)}` : ""}`,
      );
    } else if (!stranger && !readInstance(claim) && listCreators(claim, evidence.views).length > 0)
      kept.push(
        `${titleOf(claim)}: its name matches this Milvus cluster, but it may belong to someone else`,
      );
  }

  const data = { claims: owned.map(({ metadata: { name, uid } }) => ({ name, uid })) };
  return { claims, data, kept };
}

function selectStrangers(
  objects: readonly KubeObject[],
  own: readonly KubeObject[],
): readonly KubeObject[] {
  const schedules = own
    .filter(({ kind }) => kind === "CronJob")
    .map(({ metadata }) => metadata.uid);
  const jobs = objects.filter(({ metadata }) =>
    metadata.ownerReferences?.some(({ uid }) => schedules.includes(uid)),
  );
  const ours = [...own, ...jobs].flatMap((owner) => [owner, ...selectPods(owner, objects)]);

  // A pod that is ending may be of a workload that we have just deleted.
  return objects
    .filter((object) => !isClaim(object) && !isAmong(object, ours))
    .filter((object) => object.kind !== "Pod" || !isTerminating(object));
}

function isProven(claim: KubeObject, { owner, own, views, recorded }: ClaimEvidence): boolean {
  if (isAmong(claim, own) || recorded.claims?.some(({ uid }) => uid === claim.metadata.uid))
    return true;
  if (own.some((workload) => isMadeBy(workload, claim))) return true;
  if (owner.target === "k8s" && isComponentClaim(claim, owner.instance)) return true;

  // The files tell a PVC that they create from one that the user has brought.
  const isMounted = own.some((workload) => usesClaim(workload, claim));
  return listCreators(claim, views).some(
    (instance) => isMounted || instance === readInstance(claim),
  );
}

/** Returns whether a workload mounts the PVC, or has made it for a member that it no longer has. */
export function usesClaim(workload: KubeObject, claim: KubeObject): boolean {
  return isMadeBy(workload, claim) || listReferences(workload.spec).includes(titleOf(claim));
}

/** A StatefulSet calls its PVCs `TEMPLATE-NAME-N`, and gives them the labels of its selector. */
function isMadeBy({ metadata, spec }: KubeObject, claim: KubeObject): boolean {
  const [, base, member] = numbered.exec(claim.metadata.name) ?? [];
  const hasTemplate = listOf(spec?.volumeClaimTemplates).some(
    (template) => base === `${fieldsOf(fieldsOf(template).metadata).name}-${metadata.name}`,
  );
  const selector = Object.entries(fieldsOf(fieldsOf(spec?.selector).matchLabels));
  const hasLabels =
    selector.length > 0 && selector.every(([key, value]) => claim.metadata.labels?.[key] === value);
  return hasTemplate && (Number(member) < Number(spec?.replicas ?? 1) || hasLabels);
}

/** Whether a StatefulSet of our manifests has made the PVC. It may be long gone, but its template was `data`. */
function isComponentClaim({ metadata: { name, labels } }: KubeObject, instance: string): boolean {
  const component = labels?.[componentLabel];
  return (
    component !== undefined &&
    isComponent(component) &&
    labels?.[instanceLabel] === instance &&
    numbered.exec(name)?.[1] === `data-${component}`
  );
}

/** Returns the instances of these views that create a PVC of this name. */
function listCreators({ metadata }: KubeObject, views: readonly View[]): readonly string[] {
  return views
    .flatMap(listCreatedClaims)
    .filter(({ pattern }) => new RegExp(`^${pattern}$`).test(metadata.name))
    .map(({ instance }) => instance);
}

/** The charts of MinIO and Pulsar have the older label `release`. */
function readInstance({ metadata: { labels } }: KubeObject): string | undefined {
  return labels?.[instanceLabel] ?? labels?.release;
}

function isAmong(object: KubeObject, objects: readonly KubeObject[]): boolean {
  return objects.some((other) => titleOf(other) === titleOf(object));
}
