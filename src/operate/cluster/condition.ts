/** Decides the condition of one replica. `status`, `doctor` and `apply` all ask here, so that they agree. */

import { formatBytes } from "../../ir/quantity.ts";
import type { Container } from "./observations/observations.ts";

export interface Condition {
  /** `waiting` has never been started. `failing` runs, but should have been ready by now. */
  readonly state: "ready" | "starting" | "waiting" | "failing" | "down";
  /** Why it isn't ready. Missing during a normal start. A replica that is `starting` again may have crashed before. */
  readonly fault?: Fault | undefined;
}

export type Fault =
  | Crash
  /** `isAbsent`: the registry has said that there is no such image, so trying again won't help. */
  | {
      readonly kind: "unpullable-image";
      readonly image: string;
      readonly detail: string;
      readonly isAbsent: boolean;
    }
  /** `waitsForVolume`: the scheduler only waits for a PVC to be bound, as it briefly does at each first start. */
  | { readonly kind: "unschedulable"; readonly detail: string; readonly waitsForVolume: boolean }
  /** Docker or the kubelet can't create or start the container, for example because a Secret is missing. */
  | { readonly kind: "refused-start"; readonly detail: string }
  /** Kubernetes has given up the whole pod, as after an eviction or a shutdown of its node. */
  | { readonly kind: "ended-pod"; readonly detail: string | undefined }
  /** `unready`: it fails its health check. `unstarted` and `undeleted`: it has waited for too long. */
  | { readonly kind: "lost-node" | "unready" | "unstarted" | "undeleted" | "stopped" | "paused" };

/** The process has ended by itself, or the kernel has killed it. */
export interface Crash {
  readonly kind: "crash" | "out-of-memory";
  /** Docker forgets it when it starts the container again. */
  readonly exitCode: number | undefined;
  readonly memoryLimit: number | undefined;
  /** Docker may not report a kill for lack of memory. On Kubernetes, its exit code may follow a failed probe. */
  readonly mayBeOutOfMemory: boolean;
  /** How often it has ended in its whole life, this time included. */
  readonly exits: number;
  /** Whether it has ended at least twice, the last time just now. */
  readonly isLoop: boolean;
}

/** How long a container without a health check may take to start. */
export const startSeconds = 180;
/** For so long after its start, a program may be too busy to answer. */
const busySeconds = 30;
/** How long a replica may wait for its image, its volumes and other services, or try one start after another. */
export const longestWaitSeconds = 900;
/** How long a controller, a provisioner or a kubelet may take to do what is due. */
export const patienceSeconds = 60;

/** For how long a restart is worth mentioning. */
export const rememberedSeconds = 24 * 3600;

/** A process that a signal ends has the exit code 128 plus the signal's number. */
export const killedCode = 137;
export const terminatedCode = 143;

/** Returns the condition of a container at the time `now`. A task is ready once it has finished. */
export function conditionOf(container: Container, isTask: boolean, now: number): Condition {
  const { state, error, exitCode, createdAt, pod } = container;
  if (pod?.hasLostNode) return { state: "failing", fault: { kind: "lost-node" } };
  if (pod?.deletedAt !== undefined)
    return now - pod.deletedAt > patienceSeconds
      ? { state: "down", fault: { kind: "undeleted" } }
      : { state: "waiting" };

  if (isTask && state === "exited" && exitCode === 0) return { state: "ready" };
  if (state === "running") return judgeRunning(container, isTask, now);
  if (state !== "created" || error !== undefined)
    return { state: "down", fault: explainDown(container, now) };

  const isOverdue = now - createdAt > longestWaitSeconds;
  return { state: "waiting", fault: isOverdue ? { kind: "unstarted" } : undefined };
}

function judgeRunning(container: Container, isTask: boolean, now: number): Condition {
  const { health, answer, restarts, pod, startedAt = now } = container;
  const crash = findCrash(container, now);
  if (crash?.isLoop && !answer?.isGood && health !== "healthy")
    return { state: "failing", fault: crash };
  if (isTask && pod === undefined) return { state: "ready" };

  // The result of a health check may be minutes old, so the container's own answer comes first. But Kubernetes sends
  // no requests to a pod that it doesn't consider ready, whatever the pod's containers say.
  const passes = answer?.isGood ?? (health === "healthy" || (health === undefined && !isTask));
  if (passes && pod?.unreadySince === undefined) return { state: "ready" };

  // Kubernetes counts restarts for ever, so only a container that hasn't passed its startup probe since is crashing.
  const recentCrash = pod === undefined || pod.isInStartup ? crash : undefined;
  const age = now - startedAt;
  const isEarly =
    health === "starting" ||
    (health !== "unhealthy" && age < busySeconds) ||
    (health === undefined && !answer?.isSilent && age < startSeconds);
  // Each restart begins a new start period.
  const hasTriedForLong = restarts > 1 && now - (pod?.unreadySince ?? now) > longestWaitSeconds;
  return isEarly && !hasTriedForLong
    ? { state: "starting", fault: recentCrash }
    : { state: "failing", fault: recentCrash ?? { kind: "unready" } };
}

function explainDown(container: Container, now: number): Fault {
  const { state, reason, error, image, pod } = container;
  const detail = error ?? reason ?? "";
  if (state === "paused") return { kind: "paused" };
  if (reason === "Evicted" || (pod?.hasEnded && pod.owner !== "Job"))
    return { kind: "ended-pod", detail: error };

  if (isPullFailure(reason)) {
    const absent = /InvalidImageName|ErrImageNeverPull|code = NotFound|manifest unknown/;
    return { kind: "unpullable-image", image, detail, isAbsent: absent.test(`${reason} ${error}`) };
  }
  if (reason === "Unschedulable" || reason === "SchedulingGated" || reason === "SchedulerError") {
    const waitsForVolume = /unbound .*PersistentVolumeClaims/.test(detail);
    return { kind: "unschedulable", detail, waitsForVolume };
  }
  if (error !== undefined) return { kind: "refused-start", detail };

  return endedOnRequest(container) ? { kind: "stopped" } : describeCrash(container, now);
}

/** Returns whether Kubernetes gives this reason for a container whose image its node can't get. */
export function isPullFailure(reason: string | null | undefined): boolean {
  return /^(?:ErrImage|ImagePull|InvalidImageName|RegistryUnavailable)/.test(reason ?? "");
}

const passingFailure =
  /timeout|timed out|deadline exceeded|context canceled|connection reset|\bEOF\b|too ?many ?requests|: 50[0234] /i;
/** Between two attempts, an older kubelet does not repeat the cause. */
const bareBackOff = /^Back-off pulling image "[^"]+"$/;

/** Returns whether the next attempt may well succeed, after the kubelet has given this message for a pull. */
export function isPassingPullFailure(message: string): boolean {
  return [passingFailure, bareBackOff, /QPS exceeded/].some((form) => form.test(message));
}

/** Returns whether the exit code is one of `docker stop` or `docker kill`. Kubernetes leaves no container stopped. */
export function endedOnRequest({ state, exitCode = 0, pod, wasOutOfMemory }: Container): boolean {
  if (state !== "exited" || pod !== undefined || wasOutOfMemory) return false;
  return [0, killedCode, terminatedCode].includes(exitCode);
}

/** Returns how a running container last ended, or undefined if it has never been restarted. */
export function findCrash(container: Container, now: number): Crash | undefined {
  return container.restarts > 0 ? describeCrash(container, now) : undefined;
}

/** Returns the last end of a container as a crash, whatever its exit code is. */
export function describeCrash(container: Container, now: number): Crash {
  const { state, restarts, exitCode, memoryLimit, wasOutOfMemory, pod } = container;
  // Docker counts a restart when it plans it, and Kubernetes when it has made it.
  const isCounted = state === "running" || (state === "restarting" && pod === undefined);
  return {
    kind: wasOutOfMemory ? "out-of-memory" : "crash",
    exitCode,
    memoryLimit,
    mayBeOutOfMemory: exitCode === killedCode && pod === undefined,
    exits: Math.max(1, restarts + (isCounted ? 0 : 1)),
    isLoop: isLooping(container, now),
  };
}

/** Whether it ends again and again. Kubernetes and Docker count restarts for ever, so the last one must be recent. */
export function isLooping({ restarts, startedAt = 0, state }: Container, now: number): boolean {
  return restarts >= 2 && (state === "restarting" || now - startedAt < startSeconds);
}

export function isCrash(fault: Fault | undefined): fault is Crash {
  return fault?.kind === "crash" || fault?.kind === "out-of-memory";
}

/** Returns what is wrong, to follow the replica's name. It has no counter and no time, so it stays the same text. */
export function describeFault(fault: Fault): string {
  switch (fault.kind) {
    case "out-of-memory":
      return `ran out of memory${describeLimit(fault)}`;
    case "crash":
      if (fault.exitCode === undefined) return "crashed and is restarting";
      return fault.mayBeOutOfMemory
        ? `was killed, probably because it ran out of memory${describeLimit(fault)}`
        : `exited with code ${fault.exitCode}`;
    case "unpullable-image":
      return `can't pull image ${fault.image}: ${shorten(fault.detail)}`;
    case "unschedulable":
      return fault.waitsForVolume
        ? "is waiting for its PVC to be bound to a volume"
        : `can't be scheduled: ${shorten(fault.detail)}`;
    case "refused-start":
      return `can't start: ${shorten(fault.detail)}`;
    case "ended-pod":
      return fault.detail === undefined ? "has ended" : `has ended: ${shorten(fault.detail)}`;
    default:
      return plainTexts[fault.kind];
  }
}

const plainTexts = {
  "lost-node": "is on a node that isn't ready",
  unready: "is running, but isn't ready",
  unstarted: "was created, but has never started",
  undeleted: "was deleted, but hasn't stopped within its grace period",
  stopped: "is stopped",
  paused: "is paused",
} as const;

function describeLimit({ memoryLimit }: Crash): string {
  return memoryLimit === undefined ? "" : ` (memory limit: ${formatBytes(memoryLimit)})`;
}

/** Returns a message of Kubernetes on one line, without what differs from one attempt to the next. */
export function shorten(message: string): string {
  return message
    .replace(/\s+/g, " ")
    .replace(/^.*pods "[^"]+" is forbidden/, "Kubernetes rejected its pod")
    .replace(/^Back-off pulling image "[^"]+": ErrImagePull: | "[\da-f]{64}"/, "")
    .replace(/\.? (?:no new claims to deallocate|preemption:).*/, "");
}
