/** Converts the pods that `kubectl get` prints. */

import { parseQuantity } from "../../../ir/quantity.ts";
import { textAt } from "../../../view/node.ts";
import type { View } from "../../../view/view.ts";
import type { Container } from "../observations/observations.ts";
import { timeOf } from "../session.ts";
import { identityOf } from "../system.ts";
import type { ContainerSpec, Metadata, Pod, Workload } from "./kinds.ts";
import { hasLostKubelet } from "./nodes.ts";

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
  const init = (pod.spec?.initContainers ?? [])
    .map((spec) => ({ spec, container: containerOf(pod, spec, true, now) }))
    .find(({ spec, container: { state, exitCode, error } }) =>
      // A sidecar is an init container that runs as long as its pod.
      spec.restartPolicy === "Always"
        ? !hasEnded(pod) && state !== "running" && (state !== "created" || error !== undefined)
        : state !== "exited" || exitCode !== 0,
    )?.container;
  return init && (init.state !== "created" || init.error !== main[0]?.error)
    ? [init, ...main]
    : main;
}

export function hasEnded({
  status,
}: {
  readonly status?: { phase?: unknown } | undefined;
}): boolean {
  return status?.phase === "Succeeded" || status?.phase === "Failed";
}

/**
 * Returns whether the pod only shows what once ran. A Deployment replaces a pod that has ended, as after a shutdown of
 * its node, and keeps the old one. If it couldn't replace the pod, then it lacks a replica.
 */
export function isHistory(pod: Pod): boolean {
  return hasEnded(pod) && ownerOf(pod.metadata).kind === "Deployment";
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

/** The kubelet restarts a container that hasn't passed its startup probe in this time. */
function allowedStartOf({ startupProbe }: ContainerSpec): number {
  if (!startupProbe) return 0;
  const { initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 } = startupProbe;
  return initialDelaySeconds + periodSeconds * failureThreshold;
}

function containerOf(pod: Pod, own: ContainerSpec, isInit: boolean, now: number): Container {
  const { metadata, spec, status = {} } = pod;
  const found = (isInit ? status.initContainerStatuses : status.containerStatuses)?.find(
    ({ name }) => name === own.name,
  );
  const { running, waiting, terminated } = found?.state ?? {};
  const end = terminated ?? found?.lastState?.terminated;
  const startedAt = timeOf(running?.startedAt ?? end?.startedAt);
  const unplaced = status.conditions?.find(
    (one) => one.type === "PodScheduled" && one.status === "False",
  );
  const isOver = hasEnded(pod) || status.reason === "Evicted";
  const isGivenUp = isOver && status.reason !== undefined;
  const createdAt = timeOf(metadata.creationTimestamp) ?? now;
  const readiness = status.conditions?.find(({ type }) => type === "Ready");
  const isUnready = readiness !== undefined && readiness.status !== "True";

  const isInStartup = running !== undefined && found?.started === false;
  const allowed = startSeconds + (isInStartup ? allowedStartOf(own) : 0);
  const isYoung = now - (startedAt ?? now) < allowed;
  const probed = found?.ready ? "healthy" : isYoung ? "starting" : "unhealthy";
  const owner = ownerOf(metadata);
  const user = own.securityContext?.runAsUser ?? spec?.securityContext?.runAsUser;
  const failure = /Err|Invalid|Pull|RegistryUnavailable/.test(waiting?.reason ?? "")
    ? (waiting?.message ?? waiting?.reason)
    : undefined;
  return {
    name: metadata.name,
    service: owner.name,
    pod: {
      container: own.name,
      owner: owner.kind,
      isInit: isInit || undefined,
      unreadySince: isUnready ? (timeOf(readiness.lastTransitionTime) ?? createdAt) : undefined,
      isInStartup: isInStartup || undefined,
      hasLostNode: (!isOver && hasLostKubelet(pod)) || undefined,
      hasEnded: isOver || undefined,
      deletedAt: timeOf(metadata.deletionTimestamp),
    },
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
    state: isOver || terminated ? "exited" : running ? "running" : end ? "restarting" : "created",
    health: running && (own.readinessProbe || !found?.ready) ? probed : undefined,
    reason: isGivenUp ? status.reason : (unplaced?.reason ?? waiting?.reason ?? terminated?.reason),
    error: isGivenUp
      ? status.message
      : (unplaced?.message ??
        failure ??
        (!running && end?.reason === "StartError" ? end.message : undefined)),
    restarts: found?.restartCount ?? 0,
    createdAt,
    startedAt,
    readyAt: found?.ready && !isUnready ? timeOf(readiness?.lastTransitionTime) : undefined,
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

/**
 * Returns the PVCs that pods would mount for this name. That is no proof that they are ours to delete. But the PVC
 * `milvus-2` of another release must not pass for our data.
 */
export function selectClaims<Claim extends Pick<Pod, "metadata">>(
  claims: readonly Claim[],
  source: string,
  instance: string,
): readonly Claim[] {
  const named = claims.filter(({ metadata }) => metadata.name === source);
  if (named.length > 0) return named;

  // The operator installs each store as a release of its own.
  const releases = ["", "-etcd", "-minio", "-kafka", "-pulsar"].map((end) => instance + end);
  return claims.filter(
    (claim) =>
      claim.metadata.name.replace(/-\d+$/, "") === source &&
      releases.includes(instanceOf(claim) ?? instance),
  );
}
