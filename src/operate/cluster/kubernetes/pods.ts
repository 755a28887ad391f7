/** Converts the pods that `kubectl get` prints. */

import { parseQuantity } from "../../../compiler/model/quantity.ts";
import { textAt } from "../../../compiler/read/node.ts";
import type { View } from "../../../compiler/read/view.ts";
import type { Container } from "../observations/observations.ts";
import { timeOf } from "../session.ts";
import { identityOf } from "../system.ts";
import type { ContainerSpec, Metadata, Pod, Workload } from "./kinds.ts";

/** The Helm release, the operator's resource or the cluster to which an object belongs. */
export function instanceOf({ metadata }: { readonly metadata: Metadata }): string | undefined {
  return metadata.labels?.["app.kubernetes.io/instance"] ?? metadata.labels?.release;
}

/** Returns the instance of the pods that these files deploy. */
export function instanceNameOf({ place, workloads }: View): string | undefined {
  const milvus = workloads.find(({ product }) => product === "milvus");
  return (
    place.release?.text ?? textAt(milvus?.node, "metadata", "labels", "app.kubernetes.io/instance")
  );
}

/** How long a container may be unready after its start, if it has no startup probe that says more. */
const startSeconds = 300;

/** All its containers, except for init containers that have done their work or wait for their turn. */
export function containersOf(pod: Pod, now: number): readonly Container[] {
  const main = (pod.spec?.containers ?? []).map((one) => containerOf(pod, one, false, now));
  const inits = (pod.spec?.initContainers ?? []).filter(
    ({ restartPolicy }) => restartPolicy !== "Always",
  );
  const init = inits
    .map((one) => containerOf(pod, one, true, now))
    .find(({ state, exitCode }) => state !== "exited" || exitCode !== 0);
  return init && (init.state !== "created" || init.error !== main[0]?.error)
    ? [init, ...main]
    : main;
}

/** Whether the pod is being deleted while its Milvus still runs, as a query node does until it has handed over. */
export function isStoppingMilvus(pod: Pod): boolean {
  const isRunningMilvus = (container: Container): boolean =>
    container.state === "running" && identityOf(container).role === "milvus";
  return Boolean(pod.metadata.deletionTimestamp) && containersOf(pod, 0).some(isRunningMilvus);
}

export function ownerOf({ name, ownerReferences: [owner] = [] }: Metadata): {
  kind: string;
  name: string;
} {
  if (owner?.kind !== "ReplicaSet") return owner ?? { kind: "Pod", name };
  return { kind: "Deployment", name: owner.name.replace(/-\w+$/, "") };
}

/** A volume of another kind has a disk of its own. */
function folderLimitOf(
  spec: Pod["spec"],
  { volumeMounts, resources }: ContainerSpec,
): number | undefined {
  const mount = volumeMounts?.find(({ mountPath }) =>
    /^\/var\/lib\/milvus(?:\/data)?\/?$/.test(mountPath),
  );
  const volume = spec?.volumes?.find(({ name }) => name === mount?.name);
  if (volume && !volume.emptyDir) return undefined;

  const limits = [volume?.emptyDir?.sizeLimit, resources?.limits?.["ephemeral-storage"]];
  const sizes = limits.flatMap((limit) => parseQuantity(limit) || []);
  return sizes.length > 0 ? Math.min(...sizes) : undefined;
}

function containerOf(
  { metadata, spec, status = {} }: Pod,
  own: ContainerSpec,
  isInit: boolean,
  now: number,
): Container {
  const found = (isInit ? status.initContainerStatuses : status.containerStatuses)?.find(
    ({ name }) => name === own.name,
  );
  const { running, waiting, terminated } = found?.state ?? {};
  const end = terminated ?? found?.lastState?.terminated;
  const startedAt = timeOf(running?.startedAt ?? end?.startedAt);
  const unplaced = status.conditions?.find(
    (one) => one.type === "PodScheduled" && one.status === "False",
  );
  const isEvicted = status.reason === "Evicted";
  const isYoung = found?.started === false || now - (startedAt ?? now) < startSeconds;
  const probed = found?.ready ? "healthy" : isYoung ? "starting" : "unhealthy";
  const owner = ownerOf(metadata);
  const user = own.securityContext?.runAsUser ?? spec?.securityContext?.runAsUser;
  const failure = /Err|Invalid|Pull/.test(waiting?.reason ?? "")
    ? (waiting?.message ?? waiting?.reason)
    : undefined;
  return {
    name: metadata.name,
    service: owner.name,
    pod: { container: own.name, owner: owner.kind, isInit: isInit || undefined },
    image: own.image ?? "",
    command: [...(own.command ?? []), ...(own.args ?? [])],
    entryWords: own.command?.length,
    user: user === undefined ? undefined : String(user),
    variables: Object.fromEntries((own.env ?? []).map(({ name, value = "" }) => [name, value])),
    mounts: (own.volumeMounts ?? []).flatMap(({ name, mountPath: path }): Container["mounts"] => {
      const { persistentVolumeClaim: claim, hostPath } =
        spec?.volumes?.find((one) => one.name === name) ?? {};
      if (claim) return [{ path, kind: "claim", source: claim.claimName }];
      return hostPath ? [{ path, kind: "folder", source: hostPath.path }] : [];
    }),
    ports: [],
    networks: [{ name: "pods", aliases: [], address: status.podIP }],
    memoryLimit: parseQuantity(own.resources?.limits?.memory) || undefined,
    folderLimit: folderLimitOf(spec, own),
    state:
      isEvicted || terminated ? "exited" : running ? "running" : end ? "restarting" : "created",
    health: running && (own.readinessProbe || !found?.ready) ? probed : undefined,
    reason: isEvicted ? status.reason : (unplaced?.reason ?? waiting?.reason ?? terminated?.reason),
    error: isEvicted
      ? status.message
      : (unplaced?.message ??
        failure ??
        (!running && end?.reason === "StartError" ? end.message : undefined)),
    restarts: found?.restartCount ?? 0,
    createdAt: timeOf(metadata.creationTimestamp) ?? now,
    startedAt,
    readyAt: found?.ready
      ? timeOf(status.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime)
      : undefined,
    endedAt: timeOf(end?.finishedAt),
    exitCode: end?.exitCode,
    wasOutOfMemory: end?.reason === "OOMKilled" || undefined,
  };
}

export function milvusRoleOf(pod: Pod): string | undefined {
  return containersOf(pod, 0)
    .map(identityOf)
    .find(({ role }) => role === "milvus")?.component;
}

/** Returns whether only the PVCs of a release are left. The operator's MinIO stays too, scaled to zero. */
export function hasOnlyData(
  workloads: readonly Workload[],
  claims: readonly Pick<Pod, "metadata">[],
  release: string | undefined,
): boolean {
  const isIdleStore = ({ metadata, spec }: Workload): boolean =>
    spec?.replicas === 0 && !milvusRoleOf({ metadata, spec: spec.template?.spec });
  const isOwnClaim = (claim: Pick<Pod, "metadata">): boolean =>
    [release, `${release}-etcd`, `${release}-minio`].includes(instanceOf(claim));
  return release !== undefined && workloads.every(isIdleStore) && claims.some(isOwnClaim);
}
