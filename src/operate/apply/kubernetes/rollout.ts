/** Tells whether the workloads run as their objects say. It goes by names and owners, never by labels. */
import { fieldsOf } from "../../../base/fields.ts";
import { identifyContainers, type Namespace } from "../../cluster/kubernetes/namespace.ts";
import {
  conditionOf,
  findSame,
  isObserved,
  isWorkload,
  type KubeObject,
} from "../../cluster/kubernetes/objects.ts";
import { hasEnded } from "../../cluster/kubernetes/pods.ts";
import { chooseRole } from "../breakdown.ts";
import type { Progress, Unready } from "../installer.ts";
import { identify, type Step } from "../steps/step.ts";
import { findCauses, scaleUpReasons } from "./checks/causes.ts";
import { isBroken, isReady, isTerminating, listContainers, selectPods } from "./checks/pods.ts";
import { hasOldLogin } from "./store-login.ts";
import { describeUnreadyNodes, findStrandedPods, readSuspectNodes } from "./unready-nodes.ts";

export const runningKinds = "deployments,statefulsets,jobs,pods";

/** A member that runs can be unready for a moment, as during an election. */
const patienceSeconds = 60;

/** Returns the `runningKinds` of the namespace, and the warnings, ReplicaSets and nodes that may explain a delay. */
export async function readRunning(namespace: Namespace): Promise<readonly KubeObject[]> {
  const running = await namespace.list(runningKinds);
  if (running.filter(isWorkload).every(isRolledOut)) return running;

  const now = namespace.tools.environment.machine.now();
  const lacksNode = running.some((pod) => conditionOf(pod, "PodScheduled")?.status === "False");
  const selectors = [
    "type=Warning",
    ...(lacksNode ? scaleUpReasons : []).map((reason) => `reason=${reason}`),
  ];
  const hasRollout = running.some((object) => object.kind === "Deployment" && !isRolledOut(object));
  const [lists, nodes] = await Promise.all([
    Promise.all([
      ...selectors.map((selector) => namespace.tryList("events", `--field-selector=${selector}`)),
      ...(hasRollout ? [namespace.tryList("replicasets")] : []),
    ]),
    readSuspectNodes(namespace, running, (pod) => isLongUnready(pod, now)),
  ]);
  return [...running, ...lists.flatMap(({ objects }) => objects), ...nodes];
}

/**
 * Returns the progress of `wanted`, the objects of the files or of the release. `live` has the `runningKinds` of the
 * namespace. `areStoresEmpty` allows more pods to be replaced.
 */
export function progressOf(
  namespace: Namespace,
  wanted: readonly KubeObject[],
  live: readonly KubeObject[],
  areStoresEmpty = false,
): Required<Progress> {
  const awaited = wanted.filter((object) => isWorkload(object) || object.kind === "Job");
  const isDone = (object: KubeObject): boolean => {
    const current = findSame(live, object);
    // Kubernetes may delete a Job that has ended.
    if (object.kind === "Job") return current === undefined || isComplete(current);
    return current !== undefined && !isTerminating(current) && isRolledOut(current);
  };
  const waiting = awaited.filter((object) => !isDone(object));

  const unfinished = waiting.flatMap((object) => findSame(live, object) ?? []);
  const images = waiting.flatMap(listContainers).map(({ image }) => image);
  const now = namespace.tools.environment.machine.now();

  const stranded = findStrandedPods(live);
  const nodesOf = (workload: KubeObject): readonly string[] =>
    selectPods(workload, live).flatMap((pod) => stranded.get(pod) ?? []);
  const held = unfinished.filter((workload) => isHeldByNode(workload, live, stranded, now));
  // Without a store, the roles cannot become ready either.
  const isStoreDown = held.some(
    ({ kind, status }) => kind === "StatefulSet" && !status?.readyReplicas,
  );
  const isHeldUp = isStoreDown || (held.length > 0 && held.length === waiting.length);

  const planRepair = (statefulSet: KubeObject): readonly Step[] => {
    const withOldLogin = findPodsWithOldLogin(statefulSet, live).filter(
      (pod) => !stranded.has(pod),
    );
    if (withOldLogin.length > 0) return [restartTogether(namespace, withOldLogin)];

    const stuck = findStuckPod(statefulSet, live, now, areStoresEmpty);
    return stuck && !stranded.has(stuck) ? [replacePod(namespace, stuck)] : [];
  };

  return {
    ready: awaited.filter(isDone).map(({ metadata }) => metadata.name),
    waiting: waiting.map(({ metadata }) => metadata.name),
    unready: unfinished.map(describeUnready),
    causes: unfinished.flatMap((workload) =>
      findCauses(namespace, workload, live, images, stranded),
    ),
    obstacle: isHeldUp ? describeUnreadyNodes(held.flatMap(nodesOf)) : undefined,
    steps: unfinished.filter(isRollingStatefulSet).flatMap(planRepair),
  };
}

function describeUnready(workload: KubeObject): Unready {
  const roles = identifyContainers(workload).map(chooseRole);
  const main = roles.find((role) => role !== "task" && role !== "other") ?? "other";
  return {
    name: workload.metadata.name,
    role: workload.kind === "Job" ? "task" : main,
    stage: `${workload.status?.updatedReplicas} ${workload.status?.readyReplicas}`,
    isDown: !workload.status?.readyReplicas && workload.spec?.replicas !== 0,
  };
}

/** Returns whether the workload has got as far as it can without the nodes of the `stranded` pods. */
function isHeldByNode(
  workload: KubeObject,
  live: readonly KubeObject[],
  stranded: ReadonlyMap<KubeObject, string>,
  now: number,
): boolean {
  // Only a StatefulSet waits for a pod that is being deleted.
  const pods = selectPods(workload, live).filter(
    (pod) => !hasEnded(pod) && (workload.kind === "StatefulSet" || !isTerminating(pod)),
  );
  const others = pods.filter((pod) => !stranded.has(pod));
  if (others.length === pods.length || !isObserved(workload)) return false;

  // Members may be unready for lack of their peers.
  const isAtRest = (pod: KubeObject): boolean =>
    !isTerminating(pod) && (isReady(pod) || isLongUnready(pod, now));
  return others.every(isAtRest);
}

export function isComplete(job: KubeObject): boolean {
  return conditionOf(job, "Complete")?.status === "True";
}

function rollsByItself({ spec }: KubeObject): boolean {
  const { type, rollingUpdate } = fieldsOf(spec?.updateStrategy);
  return type !== "OnDelete" && !fieldsOf(rollingUpdate).partition;
}

/** Returns whether all pods of a live workload have its template, and are ready. */
export function isRolledOut(workload: KubeObject): boolean {
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = workload.status ?? {};
  const counts = [replicas, readyReplicas, ...(rollsByItself(workload) ? [updatedReplicas] : [])];
  return isObserved(workload) && counts.every((count) => count === (workload.spec?.replicas ?? 1));
}

/** Returns whether a pod has been unready for longer than a healthy one would be. */
export function isLongUnready(pod: KubeObject, now: number): boolean {
  const since = Date.parse(String(conditionOf(pod, "Ready")?.lastTransitionTime)) / 1000;
  return !isReady(pod) && now - since >= patienceSeconds;
}

function isRollingStatefulSet(workload: KubeObject): boolean {
  const hasRevision = workload.kind === "StatefulSet" && Boolean(workload.status?.updateRevision);
  return hasRevision && isObserved(workload) && rollsByItself(workload);
}

function revisionOf({ metadata }: KubeObject): string | undefined {
  return metadata.labels?.["controller-revision-hash"];
}

/** It asks the pods and not the plan, so that the next run finishes an interrupted one. */
function findPodsWithOldLogin(
  owner: KubeObject,
  live: readonly KubeObject[],
): readonly KubeObject[] {
  return selectPods(owner, live)
    .filter((pod) => revisionOf(pod) !== owner.status?.updateRevision && !isTerminating(pod))
    .filter((pod) => hasOldLogin(pod, owner));
}

/**
 * Returns the next outdated pod to delete, which is never a ready one. A StatefulSet replaces pods only while they are
 * ready, so one that cannot start keeps its old template for ever (kubernetes/kubernetes#67250).
 */
function findStuckPod(
  owner: KubeObject,
  live: readonly KubeObject[],
  now: number,
  areStoresEmpty: boolean,
): KubeObject | undefined {
  const { updateRevision, currentRevision } = owner.status ?? {};
  const pods = selectPods(owner, live);
  if (pods.some(isTerminating)) return undefined;

  const outdated = pods.filter((pod) => revisionOf(pod) !== updateRevision && !isReady(pod));
  const broken = outdated.find((pod) => isBroken(pod, now));
  if (areStoresEmpty || broken) return broken ?? outdated[0];

  // A member that runs may only lack its peers. It must not follow them into a template that fails.
  const isSettled = (pod: KubeObject): boolean =>
    isReady(pod) || (!isBroken(pod, now) && isLongUnready(pod, now));
  if (!pods.filter((pod) => revisionOf(pod) === updateRevision).every(isSettled)) return undefined;

  // A pod with neither revision comes from an edit that was never rolled out.
  return outdated.find((pod) => revisionOf(pod) !== currentRevision || isLongUnready(pod, now));
}

function replacePod({ name }: Namespace, pod: KubeObject): Step {
  return { action: "replace-pod", pod: identify(pod, name), version: pod.metadata.resourceVersion };
}

function restartTogether(namespace: Namespace, pods: readonly KubeObject[]): Step {
  const names = pods.map(({ metadata }) => metadata.name);
  return {
    action: "run",
    command: namespace.kubectl("delete", "pod", ...names, "--ignore-not-found", "--wait=false"),
    comment: "these pods still use the old credentials",
  };
}
