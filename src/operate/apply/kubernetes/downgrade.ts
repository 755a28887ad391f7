/** Refuses an older Milvus than the one that runs in a namespace. */

import * as z from "zod/mini";
import { fieldsOf } from "../../../base/fields.ts";
import { isAtLeast } from "../../../catalog/version.ts";
import { versionOf as versionOfView } from "../../../review/changes/kinds/versions.ts";
import { versionOf } from "../../../view/cluster/cluster.ts";
import { known, resolvedOf } from "../../../view/value.ts";
import type { Built } from "../../cluster/built.ts";
import { milvusIn, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import { conditionOf, isObserved, type KubeObject } from "../../cluster/kubernetes/objects.ts";
import type { Refusal } from "../installer.ts";
import { NamespaceRecords } from "../record/kubernetes.ts";
import { downgradeRefusal } from "../refusals.ts";
import { lacksImage, listStatuses, parsePodSpec, selectPods } from "./checks/pods.ts";

/** A ReplicaSet has the template in `spec`, and a ControllerRevision in `data`. */
const revisions = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ ownerReferences: z.optional(z.array(z.object({ uid: z.string() }))) }),
      spec: z.optional(z.unknown()),
      data: z.optional(z.object({ spec: z.optional(z.unknown()) })),
    }),
  ),
});

function versionIn(object: KubeObject): string | undefined {
  const version = resolvedOf(versionOf(known(milvusIn(object)?.image ?? ""), {}));
  return /^\d+\.\d+\.\d+/.exec(version ?? "")?.[0];
}

function hasStarted(pod: KubeObject): boolean {
  const names = parsePodSpec(pod).containers.map(({ name }) => name);
  return listStatuses(pod).some(
    ({ name, state, restartCount }) =>
      names.includes(name) && (restartCount > 0 || !state?.waiting),
  );
}

export interface Downgrade {
  readonly refusals: readonly Refusal[];
  /** A newer Milvus was installed, but none of its pods has started, as with a tag that does not exist. */
  readonly isHarmless: boolean;
}

/** Returns a refusal if a newer Milvus may have run. It goes by what `kubectl set image` changes. */
export async function readDowngrade(
  { view }: Built,
  namespace: Namespace,
  workloads: readonly KubeObject[],
  objects: readonly KubeObject[],
): Promise<Downgrade> {
  const wanted = versionOfView(view);
  const images = view.workloads.map(({ image }) => image?.text);
  const isNewer = (object: KubeObject): boolean => {
    const version = images.includes(milvusIn(object)?.image) ? undefined : versionIn(object);
    return wanted !== undefined && version !== undefined && !isAtLeast(wanted, version);
  };

  // The operator's spare Deployment keeps the template of an update that was undone.
  const isSpare = ({ metadata, spec }: KubeObject): boolean =>
    spec?.replicas === 0 && metadata.ownerReferences !== undefined && /-[01]$/.test(metadata.name);
  const upgraded = workloads.filter((workload) => isNewer(workload) && !isSpare(workload));
  const pods = workloads.flatMap((workload) => selectPods(workload, objects)).filter(isNewer);
  const [newer] = [...upgraded, ...pods];
  if (newer === undefined) return { refusals: [], isHarmless: false };

  const isHeldUp = pods.length > 0 ? !pods.some(hasStarted) : upgraded.every(cannotCreatePods);
  const isHarmless =
    isHeldUp &&
    !upgraded.some((workload) => hasRolledOut(workload, selectPods(workload, pods))) &&
    (await isFailedEdit(namespace, { upgraded, pods, isNewer }, versionIn(newer)));
  const refusals = isHarmless
    ? []
    : [downgradeRefusal(`Milvus will be downgraded from ${versionIn(newer)} to ${wanted}`)];
  return { refusals, isHarmless };
}

/** So soon after a StatefulSet, its controller has created its first pods. */
const creationSeconds = 10;

/** An evicted pod waits as a new one does. The controller still knows that the template has been ready. */
function hasRolledOut(workload: KubeObject, pods: readonly KubeObject[]): boolean {
  const { kind, spec, status } = workload;
  if (spec?.replicas === 0) return false;
  if (kind === "Deployment")
    return conditionOf(workload, "Progressing")?.reason === "NewReplicaSetAvailable";

  // The first revision of a StatefulSet is its current one before any pod has started.
  const createdAt = ({ metadata }: KubeObject): number =>
    Date.parse(String(metadata.creationTimestamp)) / 1000;
  const hasFirstPods =
    workload.metadata.generation === 1 &&
    pods.every((pod) => createdAt(pod) - createdAt(workload) < creationSeconds);
  return status?.currentRevision === status?.updateRevision && !hasFirstPods;
}

interface NewerMilvus {
  readonly upgraded: readonly KubeObject[];
  readonly pods: readonly KubeObject[];
  isNewer(object: KubeObject): boolean;
}

/** A pending pod proves nothing. Its image must be missing, or `apply` must have begun it and never seen it ready. */
async function isFailedEdit(
  namespace: Namespace,
  newer: NewerMilvus,
  version: string | undefined,
): Promise<boolean> {
  const { record } = await new NamespaceRecords(namespace).survey();
  const isBegun = record?.cluster.milvus === version && record?.ready !== version;
  const isUnpulled = newer.pods.flatMap(listStatuses).some(lacksImage);

  if (isBegun && isUnpulled) return true;
  return (isBegun || isUnpulled) && (await isFirstAttempt(namespace, newer));
}

/** For a workload without a pod of its template. One that was scaled to 0 may have run. */
function cannotCreatePods(workload: KubeObject): boolean {
  const { spec, status } = workload;
  const isUnfinished =
    status?.currentRevision !== status?.updateRevision && !status?.updatedReplicas;
  return (
    spec?.replicas !== 0 &&
    isObserved(workload) &&
    (isUnfinished || conditionOf(workload, "ReplicaFailure")?.status === "True")
  );
}

/** Pods also wait if the newer Milvus ran, and a later edit has stopped it. Then an earlier revision has it too. */
async function isFirstAttempt(
  namespace: Namespace,
  { upgraded, isNewer }: NewerMilvus,
): Promise<boolean> {
  const command = namespace.kubectl("get", "replicasets,controllerrevisions", "--output=json");
  const { items } = await namespace.tools.readAs(revisions, command);

  return upgraded.every((workload) => {
    const own = items.filter(({ metadata }) =>
      metadata.ownerReferences?.some(({ uid }) => uid === workload.metadata.uid),
    );
    return (
      own.filter(({ spec, data }) => isNewer({ ...workload, spec: fieldsOf(spec ?? data?.spec) }))
        .length <= 1
    );
  });
}
