/** Says why a workload is not ready, in the words of Kubernetes. */

import { fieldsOf, listOf } from "../../../../base/fields.ts";
import { uniqueBy } from "../../../../base/text/lists.ts";
import { healVariables } from "../../../../catalog/stores/healing.ts";
import { lacksMatchingPeers } from "../../../../catalog/stores/minio-peers.ts";
import {
  describeFault,
  isCrash,
  isPassingPullFailure,
  shorten,
} from "../../../cluster/condition.ts";
import { readCrashLines } from "../../../cluster/crash-log.ts";
import { kinds } from "../../../cluster/kubernetes/kinds.ts";
import { minioIn, type Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, isObserved, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { containersOf } from "../../../cluster/kubernetes/pods.ts";
import { readPodSecrets } from "../../../cluster/kubernetes/secrets.ts";
import type { Container } from "../../../cluster/observations/observations.ts";
import { createLogHider } from "../../../doctor/redact.ts";
import type { Cause } from "../../installer.ts";
import { describeUnreadyNodes } from "../unready-nodes.ts";
import { isReady, isTerminating, listContainers, listUnready, selectPods } from "./pods.ts";

type Reason = Omit<Cause, "component">;

/** Only events tell of these. */
const eventReasons = [
  "FailedCreate",
  "FailedMount",
  "FailedAttachVolume",
  "FailedCreatePodSandBox",
  "ProvisioningFailed",
];
const recentSeconds = 30;

/**
 * Returns the distinct causes of a live workload. `live` may have the namespace's events. Only a fault of one of the
 * `wantedImages` is permanent, because the others are on their way out.
 */
export function findCauses(
  namespace: Namespace,
  workload: KubeObject,
  live: readonly KubeObject[],
  wantedImages: readonly string[],
  stranded: ReadonlyMap<KubeObject, string>,
): readonly Cause[] {
  const allPods = selectPods(workload, live);
  const nodes = allPods.flatMap((pod) => stranded.get(pod) ?? []);
  const pods = allPods.filter((pod) => !stranded.has(pod));
  const unready = pods.filter(
    (pod) => !isReady(pod) && !isTerminating(pod) && pod.status?.phase !== "Succeeded",
  );
  const lacksPods = allPods.length < Number(workload.spec?.replicas ?? 1);
  const pending = unready.filter(({ status }) => status?.phase === "Pending");
  const now = namespace.tools.environment.machine.now();
  const warnings = explainEvents([...(lacksPods ? [workload] : []), ...pending], live, now);

  const reasons = [
    ...explainWorkload(namespace, workload),
    ...(nodes.length > 0 ? [{ reason: describeUnreadyNodes(nodes) }] : []),
    // Of two pods with the same reason, the one that counts must be kept.
    ...unready
      .flatMap((pod) =>
        explainPod(namespace, pod, allPods, wantedImages).map((reason) => {
          if (!hasCurrentTemplate(pod, workload, live)) return { ...reason, replica: undefined };
          const isUnderWay =
            isGettingNode(pod, reason, live) || isPullingAgain(pod, reason, live, now);
          return isUnderWay ? { ...reason, isUnderWay } : reason;
        }),
      )
      .sort((first, second) => Number(!first.replica) - Number(!second.replica)),
    ...warnings,
    ...(warnings.length === 0 && pending.some(isBeingCreated)
      ? [{ reason: "its pod is being created", isUnderWay: true }]
      : []),
    ...(pods.some(isTerminating) ? [{ reason: "an old pod is stopping", isUnderWay: true }] : []),
  ];
  return uniqueBy(reasons, ({ reason }) => reason).map((reason) => ({
    component: workload.metadata.name,
    ...reason,
  }));
}

/** The events with which Cluster Autoscaler and Karpenter say that they are adding a node for a pod. */
export const scaleUpReasons = ["TriggeredScaleUp", "Nominated"];

/** Only then does the kubelet pull an image for the first time. */
function isBeingCreated({ status }: KubeObject): boolean {
  const states = [status?.initContainerStatuses, status?.containerStatuses].flatMap(listOf);
  return (
    states.length > 0 &&
    states.every((container) => {
      const { waiting, terminated } = fieldsOf(fieldsOf(container).state);
      const { reason } = fieldsOf(waiting);
      return (
        terminated !== undefined || reason === "ContainerCreating" || reason === "PodInitializing"
      );
    })
  );
}

/** The status keeps a failure during the whole next download (kubernetes/kubernetes#19077). Only the warnings stop. */
function isPullingAgain(
  pod: KubeObject,
  { fault }: Reason,
  live: readonly KubeObject[],
  now: number,
): boolean {
  const mayPass = fault?.kind === "unpullable-image" && isPassingPullFailure(fault.detail);
  return mayPass && explainEvents([pod], live, now, ["Failed"]).length === 0;
}

/** Returns whether a place for the pod is on its way. */
function isGettingNode(pod: KubeObject, { fault }: Reason, live: readonly KubeObject[]): boolean {
  if (fault?.kind !== "unschedulable") return false;

  const makesRoom = (object: KubeObject): boolean => {
    if (object.kind === "Pod") return isTerminating(object);
    const { reason, involvedObject } = fieldsOf(object);
    return (
      scaleUpReasons.includes(String(reason)) && fieldsOf(involvedObject).uid === pod.metadata.uid
    );
  };
  const isGated = conditionOf(pod, "PodScheduled")?.reason === "SchedulingGated";
  return isGated || pod.status?.nominatedNodeName !== undefined || live.some(makesRoom);
}

const revisionKey = "deployment.kubernetes.io/revision";

function hasCurrentTemplate(
  { metadata }: KubeObject,
  workload: KubeObject,
  live: readonly KubeObject[],
): boolean {
  if (workload.kind === "Job") return true;
  if (!isObserved(workload)) return false;
  if (workload.kind === "StatefulSet")
    return metadata.labels?.["controller-revision-hash"] === workload.status?.updateRevision;

  const owner = live.find(
    (object) =>
      object.kind === "ReplicaSet" && object.metadata.uid === metadata.ownerReferences?.[0]?.uid,
  );
  if (owner !== undefined)
    return (
      owner.metadata.annotations?.[revisionKey] === workload.metadata.annotations?.[revisionKey]
    );

  // Without permission to list ReplicaSets, only this message names the newest. It's stale if an old one is used again.
  const newest = /"([^"]+)"/.exec(String(conditionOf(workload, "Progressing")?.message))?.[1];
  const isOfNewest = newest === undefined || metadata.ownerReferences?.[0]?.name === newest;
  return isOfNewest && Boolean(workload.status?.updatedReplicas);
}

function explainWorkload(namespace: Namespace, workload: KubeObject): readonly Reason[] {
  const { name } = workload.metadata;
  const advise = (...words: readonly string[]): string =>
    `Run \`${namespace.advice(namespace.kubectl(...words))}\``;
  if (workload.spec?.paused === true)
    return [
      {
        reason: `its rollout is paused. ${advise("rollout", "resume", `deployment/${name}`)}`,
        isPermanent: true,
      },
    ];

  const failed = conditionOf(workload, "Failed");
  if (failed?.status === "True")
    return [{ reason: `the Job failed (${failed.reason})`, isPermanent: true }];

  const refusal = conditionOf(workload, "ReplicaFailure");
  return refusal?.status === "True" ? [{ reason: shorten(String(refusal.message)) }] : [];
}

function explainPod(
  namespace: Namespace,
  pod: KubeObject,
  peers: readonly KubeObject[],
  wantedImages: readonly string[],
): readonly Reason[] {
  const unready = listUnready(pod, namespace.tools.environment.machine.now());
  return unready.flatMap(({ container, condition: { fault } }): readonly Reason[] => {
    const name = `container "${container.pod?.container}"`;
    const replica = `${pod.metadata.uid} ${container.pod?.container}`;
    if (isCrash(fault))
      return [
        {
          reason: `${name} ${describeFault(fault)}`,
          fault,
          replica,
          createdAt: container.createdAt,
          isFirstCrash: fault.exits === 1 && pod.spec?.restartPolicy !== "Never",
          readLog: () => readCrashLog(namespace, pod, container),
        },
      ];

    switch (fault?.kind) {
      case "unpullable-image": {
        const isPermanent = fault.isAbsent && wantedImages.includes(fault.image);
        return [{ reason: describeFault(fault), fault, replica, isPermanent }];
      }
      case "unschedulable":
      case "ended-pod":
        return [{ reason: describeFault(fault), fault, replica }];
      case "refused-start":
        return [{ reason: `${name} ${describeFault(fault)}`, fault, replica }];
    }
    if (container.state !== "running") return [];

    const heals = listContainers(pod).some(({ env }) =>
      env.some(({ name }) => name === healVariables.service),
    );
    if (heals)
      return [{ reason: `${pod.metadata.name} ${explainHealing(pod, peers)}`, isUnderWay: true }];
    return [
      { reason: container.pod?.isInit ? `running init ${name}` : "running, but not ready yet" },
    ];
  });
}

function explainHealing(pod: KubeObject, peers: readonly KubeObject[]): string {
  const [member, members] = [minioIn(pod), peers.flatMap((peer) => minioIn(peer) ?? [])];
  return member && lacksMatchingPeers(member, members)
    ? "can't join until more MinIO servers have the same image and variables. The rollout will " +
        "continue automatically"
    : "is waiting until all MinIO servers can reach each other, and will then heal its disk";
}

function explainEvents(
  objects: readonly KubeObject[],
  live: readonly KubeObject[],
  now: number,
  reasons = eventReasons,
): readonly Reason[] {
  const uids = objects.map(({ metadata }) => metadata.uid);
  const claims = objects
    .flatMap(({ spec }) => listOf(spec?.volumes))
    .map((volume) => fieldsOf(fieldsOf(volume).persistentVolumeClaim).claimName);

  return live
    .filter(({ kind }) => kind === "Event")
    .map(fieldsOf)
    .filter(({ reason, involvedObject, lastTimestamp }) => {
      const { kind, name, uid } = fieldsOf(involvedObject);
      const isRelated =
        kind === "PersistentVolumeClaim" ? claims.includes(name) : uids.includes(String(uid));
      const isRecent = now - Date.parse(String(lastTimestamp)) / 1000 < recentSeconds;
      return isRelated && isRecent && reasons.includes(String(reason));
    })
    .map(({ message }) => ({ reason: shorten(String(message)) }));
}

async function readCrashLog(
  namespace: Namespace,
  pod: KubeObject,
  { pod: place, state }: Container,
): Promise<readonly string[]> {
  const readTail = async (count: number): Promise<readonly string[]> => {
    const options = [`--tail=${count}`, ...(state === "running" ? ["--previous"] : [])];
    const command = ["logs", pod.metadata.name, `--container=${place?.container}`, ...options];
    return (await namespace.tools.read(namespace.kubectl(...command))).split("\n");
  };
  const [lines, installed] = await Promise.all([
    readCrashLines(readTail),
    readPodSecrets(namespace, [pod]),
  ]);
  if (lines.length === 0) return [];

  const hide = createLogHider(containersOf(kinds.pod.parse(pod), 0), undefined, installed);
  return hide(lines.join("\n")).split("\n");
}
