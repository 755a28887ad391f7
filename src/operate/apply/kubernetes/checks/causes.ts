/** Says why a workload is not ready, in the words of Kubernetes. */

import { uniqueBy } from "../../../../base/text/lists.ts";
import { healVariables } from "../../../../compiler/catalog/stores/healing.ts";
import { lacksMatchingPeers } from "../../../../compiler/catalog/stores/minio-peers.ts";
import { fieldsOf, listOf } from "../../../../compiler/read/fields.ts";
import { describeFault, isCrash, shorten } from "../../../cluster/condition.ts";
import { pickCrashLines, searchedLines } from "../../../cluster/crash-log.ts";
import { kinds } from "../../../cluster/kubernetes/kinds.ts";
import { minioIn, type Namespace } from "../../../cluster/kubernetes/namespace.ts";
import { conditionOf, type KubeObject } from "../../../cluster/kubernetes/objects.ts";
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
    if (isCrash(fault))
      return [
        {
          reason: `${name} ${describeFault(fault)}`,
          fault,
          isFirstCrash: fault.exits === 1 && pod.spec?.restartPolicy !== "Never",
          readLog: () => readCrashLog(namespace, pod, container),
        },
      ];

    switch (fault?.kind) {
      case "unpullable-image": {
        const isPermanent = fault.isAbsent && wantedImages.includes(fault.image);
        return [{ reason: describeFault(fault), fault, isPermanent }];
      }
      case "unschedulable":
      case "ended-pod":
        return [{ reason: describeFault(fault), fault }];
      case "refused-start":
        return [{ reason: `${name} ${describeFault(fault)}`, fault }];
    }
    if (container.state !== "running") return [];

    const heals = listContainers(pod).some(({ env }) =>
      env.some(({ name }) => name === healVariables.service),
    );
    if (heals) return [{ reason: `${pod.metadata.name} ${explainHealing(pod, peers)}` }];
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
    .map(({ message }) => ({ reason: shorten(String(message)) }));
}

async function readCrashLog(
  namespace: Namespace,
  pod: KubeObject,
  { pod: place, state }: Container,
): Promise<readonly string[]> {
  const read = (...options: readonly string[]): Promise<string> =>
    namespace.tools.read(
      namespace.kubectl("logs", pod.metadata.name, `--container=${place?.container}`, ...options),
    );
  const [log, installed] = await Promise.all([
    read(`--tail=${searchedLines}`, ...(state === "running" ? ["--previous"] : [])),
    readPodSecrets(namespace, [pod]),
  ]);

  const hide = createLogHider(containersOf(kinds.pod.parse(pod), 0), undefined, installed);
  return pickCrashLines(
    hide(log)
      .split("\n")
      .filter((line) => line.trim() !== ""),
  );
}
