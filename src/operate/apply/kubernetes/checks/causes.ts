/** Says why a workload is not ready, in the words of Kubernetes. */

import { uniqueBy } from "../../../../base/text/lists.ts";
import { healVariables } from "../../../../compiler/catalog/stores/healing.ts";
import { lacksMatchingPeers } from "../../../../compiler/catalog/stores/minio-peers.ts";
import { fieldsOf, listOf } from "../../../../compiler/read/fields.ts";
import { pickCrashLines, searchedLines } from "../../../cluster/crash-log.ts";
import { kinds } from "../../../cluster/kubernetes/kinds.ts";
import { minioIn, type Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
import { containersOf } from "../../../cluster/kubernetes/pods.ts";
import { readPodSecrets } from "../../../cluster/kubernetes/secrets.ts";
import { createLogHider } from "../../../doctor/redact.ts";
import type { Cause } from "../../installer.ts";
import { describeUnreadyNodes } from "../unready-nodes.ts";
import {
  type ContainerStatus,
  isCrashing,
  isReady,
  isTerminating,
  lacksImage,
  listContainers,
  listStatuses,
  parsePodSpec,
  selectPods,
} from "./pods.ts";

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
const absentImage = /InvalidImageName|ErrImageNeverPull|code = NotFound|manifest unknown/;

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

  const reasons = [
    ...explainWorkload(namespace, workload),
    ...(nodes.length > 0 ? [{ reason: describeUnreadyNodes(nodes) }] : []),
    ...unready.flatMap((pod) => explainPod(namespace, pod, allPods, wantedImages)),
    ...explainEvents(
      [...(lacksPods ? [workload] : []), ...pending],
      live,
      namespace.tools.environment.machine.now(),
    ),
    ...(pods.some(isTerminating) ? [{ reason: "an old pod is stopping" }] : []),
  ];
  return uniqueBy(reasons, ({ reason }) => reason).map((reason) => ({
    component: workload.metadata.name,
    ...reason,
  }));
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
  return refusal?.status === "True" ? [{ reason: shorten(refusal.message) }] : [];
}

function explainPod(
  namespace: Namespace,
  pod: KubeObject,
  peers: readonly KubeObject[],
  wantedImages: readonly string[],
): readonly Reason[] {
  const scheduling = conditionOf(pod, "PodScheduled");
  if (/unbound immediate PersistentVolumeClaims/.test(String(scheduling?.message)))
    return [{ reason: "waiting for its PVC to be bound to a volume" }];
  if (scheduling?.status === "False")
    return [{ reason: `can't be scheduled: ${shorten(scheduling.message)}` }];
  if (pod.status?.reason)
    return [{ reason: `${pod.status.reason}: ${shorten(pod.status.message)}` }];

  const unready = listStatuses(pod).filter(({ ready }) => !ready);
  return unready.flatMap((status): readonly Reason[] => {
    const { waiting, running } = status.state ?? {};
    const image = String(listContainers(pod).find(({ name }) => name === status.name)?.image);
    if (lacksImage(status)) {
      const isPermanent =
        wantedImages.includes(image) && absentImage.test(`${waiting?.reason} ${waiting?.message}`);
      return [
        {
          reason: `can't pull image ${image}: ${shorten(waiting?.message ?? waiting?.reason)}`,
          isPermanent,
        },
      ];
    }

    if (isCrashing(status)) return [explainCrash(namespace, pod, status)];
    if (waiting?.message) return [{ reason: `${waiting.reason}: ${shorten(waiting.message)}` }];
    if (running === undefined) return [];

    const heals = listContainers(pod).some(({ env }) =>
      env.some(({ name }) => name === healVariables.service),
    );
    if (heals) return [{ reason: `${pod.metadata.name} ${explainHealing(pod, peers)}` }];

    const isInit = parsePodSpec(pod).initContainers.some(({ name }) => name === status.name);
    return [
      { reason: isInit ? `running init container "${status.name}"` : "running, but not ready yet" },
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

function explainCrash(namespace: Namespace, pod: KubeObject, status: ContainerStatus): Reason {
  const { exitCode, reason, message } =
    status.state?.terminated ?? status.lastState?.terminated ?? {};
  if (reason === "StartError")
    return { reason: `container "${status.name}" can't start: ${shorten(message)}` };

  const event =
    reason === "OOMKilled" ? "ran out of memory (OOMKilled)" : `exited with code ${exitCode}`;
  const exits = status.restartCount + (status.state?.running ? 0 : 1);
  return {
    reason: `container "${status.name}" ${event}`,
    isFirstCrash: exits === 1 && pod.spec?.restartPolicy !== "Never",
    readLog: () => readCrashLog(namespace, pod, status),
  };
}

function explainEvents(
  objects: readonly KubeObject[],
  live: readonly KubeObject[],
  now: number,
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
      return isRelated && isRecent && eventReasons.includes(String(reason));
    })
    .map(({ message }) => ({ reason: shorten(message) }));
}

/** Without what differs from one attempt to the next. */
function shorten(message: unknown): string {
  return String(message)
    .replace(/\s+/g, " ")
    .replace(/^.*pods "[^"]+" is forbidden/, "Kubernetes rejected its pod")
    .replace(/^Back-off pulling image "[^"]+": ErrImagePull: | "[\da-f]{64}"/, "")
    .replace(/\.? (?:no new claims to deallocate|preemption:).*/, "");
}

async function readCrashLog(
  namespace: Namespace,
  pod: KubeObject,
  { name, state }: ContainerStatus,
): Promise<readonly string[]> {
  const read = (...options: readonly string[]): Promise<string> =>
    namespace.tools.read(
      namespace.kubectl("logs", pod.metadata.name, `--container=${name}`, ...options),
    );
  const [log, installed] = await Promise.all([
    read(`--tail=${searchedLines}`, ...(state?.running ? ["--previous"] : [])),
    readPodSecrets(namespace, [pod]),
  ]);

  const hide = createLogHider(containersOf(kinds.pod.parse(pod), 0), undefined, installed);
  return pickCrashLines(
    hide(log)
      .split("\n")
      .filter((line) => line.trim() !== ""),
  );
}
