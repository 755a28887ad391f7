/** Reads the pods of a cluster for `status` and `logs`. It needs no more than the `view` role of the namespace. */

import type { View } from "../../../view/view.ts";
import {
  type LogCommand,
  type LogOptions,
  type Replica,
  type Running,
  toReplica,
  type Workload,
} from "../components.ts";
import { patienceSeconds } from "../condition.ts";
import type { Container } from "../observations/observations.ts";
import { timeOf } from "../session.ts";
import { identityOf, isStore } from "../system.ts";
import { type Workload as Controller, kinds, type Pod } from "./kinds.ts";
import { isMember } from "./members.ts";
import type { Namespace } from "./namespace.ts";
import { isWorkload, type KubeObject } from "./objects.ts";
import { containersOf, hasEnded, isHistory, ownerOf } from "./pods.ts";
import { routesOf, writtenFirst } from "./services.ts";

/** Returns the cluster's workloads with their pods. */
export function findComponents(
  objects: readonly KubeObject[],
  namespace: Namespace,
  view: View,
): Running {
  const ofKind = (name: string) => objects.filter(({ kind }) => kind === name);
  const allPods = ofKind("Pod").map((object) => kinds.pod.parse(object));
  const services = ofKind("Service").map((object) => kinds.service.parse(object));

  const isOurs = (pod: Pod): boolean => isMember(pod, namespace.instance);
  const pods = allPods.filter((pod) => isOurs(pod) && !isHistory(pod));
  const controllers = objects
    .filter(isWorkload)
    .map((object) => kinds.workload.parse(object))
    .filter((controller) => isOurs(templateOf(controller)));

  const now = namespace.tools.environment.machine.now();
  const unowned = pods.filter((pod) => !controllers.some((controller) => owns(controller, pod)));
  const workloads = [
    ...controllers.flatMap((controller) => toWorkload(controller, pods, now)),
    ...unowned.flatMap((pod) => toOrphan(pod, now)),
  ];

  const isLiving = (pod: Pod): boolean => !pod.metadata.deletionTimestamp && !hasEnded(pod);
  const [ours, all] = [pods.filter(isLiving), allPods.filter(isLiving)];
  const routes = routesOf(writtenFirst(services, view), ours, all, namespace.name);
  return {
    workloads,
    at: now,
    ...(view.target === "operator" && { findResourceTime: () => findResourceTime(namespace) }),
    address: routes.find((route) => route.pods > 0)?.address,
    listLogCommands: (containers, options) =>
      containers.map((container) => createLogCommand(namespace, container, options)),
  };
}

function templateOf({ metadata, spec }: Controller): Pod {
  return { metadata, spec: spec?.template?.spec };
}

function owns({ kind, metadata }: Controller, pod: Pod): boolean {
  const owner = ownerOf(pod.metadata);
  return owner.kind === kind && owner.name === metadata.name;
}

function toWorkload(controller: Controller, all: readonly Pod[], now: number): readonly Workload[] {
  const main = findMainContainer(templateOf(controller), now);
  if (main === undefined) return [];

  const wanted = controller.spec?.replicas ?? 1;
  const pods = all.filter((pod) => owns(controller, pod));
  // A StatefulSet creates a pod again only after the old one is gone. A Deployment doesn't wait for that.
  const isAwaited = controller.kind === "StatefulSet" && pods.length <= wanted;
  const replicas = pods.flatMap((pod) => toPodReplica(pod, isAwaited, now));
  return [
    {
      ...identityOf(main),
      name: controller.metadata.name,
      wanted,
      replicas,
      shortfall: findShortfall(controller, wanted, replicas, now),
    },
  ];
}

/** `kubectl delete --cascade=orphan` leaves such pods. Jobs and the helpers of scripts aren't part of the cluster. */
function toOrphan(pod: Pod, now: number): readonly Workload[] {
  const main = findMainContainer(pod, now);
  const identity = main && identityOf(main);
  if (identity === undefined || hasEnded(pod)) return [];
  if (identity.role !== "milvus" && !isStore(identity)) return [];

  const replicas = toPodReplica(pod, false, now);
  return [{ ...identity, name: pod.metadata.name, replicas, isOrphan: true }];
}

function toPodReplica(pod: Pod, isAwaited: boolean, now: number): readonly Replica[] {
  const main = findMainContainer(pod, now);
  if (main === undefined) return [];

  const containers = containersOf(pod, now);
  const container = containers.find((candidate) => candidate.pod?.isInit) ?? main;
  // A sidecar that crashes explains why its pod isn't ready.
  const own = toReplica(container, now).condition;
  const ofOthers = containers.map((other) => toReplica(other, now).condition);
  const isExplained = own.state === "ready" || (own.fault && own.fault.kind !== "unready");
  const condition = isExplained ? own : (ofOthers.find(({ state }) => state === "down") ?? own);

  const isLeaving = Boolean(pod.metadata.deletionTimestamp) && !isAwaited;
  return [{ container, condition, image: main.image, isLeaving }];
}

/** Returns why a workload lacks pods, unless it may still be about to create them. */
function findShortfall(
  { metadata, status }: Controller,
  wanted: number,
  replicas: readonly Replica[],
  now: number,
): Workload["shortfall"] {
  const present = replicas.filter(({ isLeaving }) => !isLeaving);
  if (present.length >= wanted) return undefined;

  const refusal = status?.conditions?.find(
    (condition) => condition.type === "ReplicaFailure" && condition.status === "True",
  );
  if (refusal) return { detail: refusal.message };

  // A controller may wait for its other pods to become ready, or to be gone. A StatefulSet reports no refusal.
  const isBusy = replicas.some(({ condition }) => condition.state !== "ready" && !condition.fault);
  const lastChange = Math.max(
    timeOf(metadata.creationTimestamp) ?? now,
    ...replicas.map(({ container }) => container.readyAt ?? container.createdAt),
  );
  return isBusy || now - lastChange <= patienceSeconds ? undefined : { detail: undefined };
}

async function findResourceTime(namespace: Namespace): Promise<number | undefined> {
  const name = namespace.instance;
  const { objects } = await namespace.tryFind([
    { apiVersion: "milvus.io/v1beta1", kind: "Milvus", metadata: { name } },
  ]);
  const resource = objects.find(({ metadata }) => metadata.deletionTimestamp === undefined);
  return timeOf(resource?.metadata.creationTimestamp);
}

/** A service mesh may put its own container first. */
function findMainContainer(pod: Pod, now: number): Container | undefined {
  const containers = containersOf(pod, now).filter((container) => !container.pod?.isInit);
  return containers.find((container) => identityOf(container).product) ?? containers[0];
}

function createLogCommand(
  namespace: Namespace,
  { name, pod, state }: Container,
  { follows, isPrevious, tail, since }: LogOptions,
): LogCommand {
  const start = typeof since === "number" ? `--since=${since}s` : `--since-time=${since}`;
  const options = [
    ...(pod ? [`--container=${pod.container}`] : []),
    ...(follows ? ["--follow"] : []),
    // Until a container runs again, its plain log is that of the run that has just ended.
    ...(isPrevious && state === "running" ? ["--previous"] : []),
    ...(tail === undefined ? [] : [`--tail=${tail}`]),
    ...(since === undefined ? [] : [start]),
  ];
  return { command: namespace.kubectl("logs", name, "--prefix", ...options) };
}
