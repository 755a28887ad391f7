/** The pods that the scheduler will get: as admission will have changed them, and with their volumes. */

import { type Fields, fieldsOf, listOf } from "../../../../base/fields.ts";
import { compareText } from "../../../../base/text/lists.ts";
import {
  kinds,
  type Scheduling,
  scheduling,
  type Volume,
} from "../../../cluster/kubernetes/kinds.ts";
import { findSame, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../../cluster/kubernetes/pods.ts";
import type { Rollout } from "./planned-rollout.ts";
import {
  type Amounts,
  findTemplate,
  isReady,
  isTerminating,
  parsePodSpec,
  selectPods,
  sumResources,
} from "./pods.ts";

export interface PlannedPod {
  readonly rollout: Rollout;
  readonly rules: Scheduling;
  readonly amounts: Amounts;
  readonly priorityClass: string | undefined;
  /** The volumes to which its PVCs are bound. Each may only be reachable from some nodes. */
  readonly volumes: readonly Volume[];
  /** Whether a PVC is bound to a volume that couldn't be read. */
  readonly hasUnreadVolume: boolean;
  /** The ready pod whose place it takes. */
  readonly predecessor: KubeObject | undefined;
}

/** Returns one pod for each replica. `admitted` is the API server's answer to a dry run of such a pod. */
export function planPods(
  rollout: Rollout,
  live: readonly KubeObject[],
  admitted: KubeObject | undefined,
): readonly PlannedPod[] {
  const present = rollout.live ? selectPods(rollout.live, live).filter(takesRoom) : [];
  const spec = withAdditions(
    admitted?.spec ?? fieldsOf(findTemplate(rollout.wanted).spec),
    rollout.live,
    present,
  );
  const pod = parsePodSpec({ ...rollout.wanted, kind: "Pod", spec });
  const shared = {
    rollout,
    rules: scheduling.safeParse(spec).data ?? {},
    amounts: sumResources(pod),
    priorityClass: pod.priorityClassName ?? undefined,
  };

  const ready = present.filter(isReady);
  return Array.from({ length: rollout.replicas }, (_, index) => {
    const bound = listBoundVolumes(rollout.wanted, index, live);
    const volumes = bound.flatMap(
      (volume) => kinds.volume.safeParse(findSame(live, volume)).data ?? [],
    );
    const predecessor =
      rollout.wanted.kind === "StatefulSet"
        ? ready.find(({ metadata }) => metadata.name === nameMember(rollout.wanted, index))
        : ready[index];
    return { ...shared, volumes, hasUnreadVolume: volumes.length < bound.length, predecessor };
  });
}

/** Returns whether the scheduler will still count the pod once the rollouts have begun. */
export function takesRoom(pod: KubeObject): boolean {
  return !hasEnded(pod) && !isTerminating(pod);
}

/** Returns the PersistentVolumes, with nothing but their names, that one replica of a workload will mount. */
export function listBoundVolumes(
  workload: KubeObject,
  index: number,
  live: readonly KubeObject[],
): readonly KubeObject[] {
  const own = listOf(workload.spec?.volumeClaimTemplates).map(
    (claim) => `${fieldsOf(fieldsOf(claim).metadata).name}-${nameMember(workload, index)}`,
  );
  const shared = listOf(fieldsOf(findTemplate(workload).spec).volumes).map(
    (volume) => fieldsOf(fieldsOf(volume).persistentVolumeClaim).claimName,
  );

  return live
    .filter(({ kind }) => kind === "PersistentVolumeClaim")
    .filter(({ metadata }) => own.includes(metadata.name) || shared.includes(metadata.name))
    .flatMap((claim) => kinds.claim.safeParse(claim).data?.spec?.volumeName ?? [])
    .map((name) => ({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name } }));
}

function nameMember({ metadata, spec }: KubeObject, index: number): string {
  return `${metadata.name}-${Number(fieldsOf(spec?.ordinals).start ?? 0) + index}`;
}

/**
 * Returns `spec` with what the newest running pod has beyond its own template. Admission has added that, and will add
 * it again. A dry run may not show it, because it may be forbidden, and a webhook may skip the test pod.
 */
function withAdditions(
  spec: Fields,
  workload: KubeObject | undefined,
  pods: readonly KubeObject[],
): Fields {
  const createdAt = ({ metadata }: KubeObject): string => String(metadata.creationTimestamp);
  const newest = pods.toSorted((a, b) => compareText(createdAt(a), createdAt(b))).at(-1);
  // What a pod of an earlier template has in addition may come from that template.
  if (newest === undefined || !workload?.status?.updatedReplicas) return spec;

  const wanted = parsePodSpec({ ...newest, spec });
  const [running, template] = [parsePodSpec(newest), parsePodSpec(workload)];
  const injected = (field: "containers" | "initContainers") =>
    running[field].filter(({ name }) =>
      [...template[field], ...wanted[field]].every((container) => container.name !== name),
    );

  // GKE and EKS tolerate the taint of a resource, such as a GPU, only while the pod requests that resource.
  const [requested, wasRequested] = [sumResources(wanted), sumResources(running)];
  const tolerations = running.tolerations
    .filter(({ key }) => template.tolerations.every((toleration) => toleration.key !== key))
    .filter(({ key }) => requested.has(`requests.${key}`) || !wasRequested.has(`requests.${key}`));

  // A RuntimeClass brings an overhead, and may bring node labels.
  const hasSameRuntime = wanted.runtimeClassName === template.runtimeClassName;
  const labels = Object.entries(running.nodeSelector ?? {}).filter(
    ([key]) => hasSameRuntime && template.nodeSelector?.[key] === undefined,
  );

  return {
    ...spec,
    containers: [...wanted.containers, ...injected("containers")],
    initContainers: [...injected("initContainers"), ...wanted.initContainers],
    tolerations: [...wanted.tolerations, ...tolerations],
    nodeSelector: { ...Object.fromEntries(labels), ...wanted.nodeSelector },
    overhead: wanted.overhead ?? (hasSameRuntime ? running.overhead : undefined),
  };
}
