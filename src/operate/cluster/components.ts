/** Defines what `status` and `logs` read from a cluster, whichever target has installed it. */

import { compareText } from "../../base/text/lists.ts";
import { releaseOf } from "../../catalog/images.ts";
import {
  type Condition,
  conditionOf,
  type Fault,
  findCrash,
  isCrash,
  patienceSeconds,
  rememberedSeconds,
} from "./condition.ts";
import type { Container } from "./observations/observations.ts";
import { identityOf, isStore, type Member } from "./system.ts";
import type { Command } from "./tools.ts";

/** The containers of a cluster, and how to reach them. */
export interface Running {
  readonly workloads: readonly Workload[];
  /** When they were read, in seconds since 1970. */
  readonly at: number;
  /** With the operator: returns when its resource was created, or undefined if none can be seen. */
  findResourceTime?(): Promise<number | undefined>;
  /** Where clients connect, as `host:port`. */
  readonly address: string | undefined;
  /** On Compose: the folder from which Milvus was started, if it is not this checkout's. */
  readonly otherFolder?: string | undefined;
  /** Returns the commands that together print the logs of these containers. */
  listLogCommands(containers: readonly Container[], options: LogOptions): readonly LogCommand[];
}

export interface LogOptions {
  readonly follows: boolean;
  /** Asks for the log up to each container's last exit, without what it has logged since. */
  readonly isPrevious: boolean;
  /** The number of last lines of each container. */
  readonly tail: number | undefined;
  /** An age in seconds, or a time in RFC 3339. */
  readonly since: number | string | undefined;
}

export interface LogCommand {
  readonly command: Command;
  readonly cwd?: string;
  /** Set if the tool can't take the tail itself: how many of its last lines to show. */
  readonly lastLines?: number | undefined;
}

/** A Compose service, a Deployment, a StatefulSet, or a pod that has lost its own. */
export interface Workload {
  readonly name: string;
  /** What it runs, such as `querynode`. The members of a store share one name. */
  readonly component: string;
  readonly role: Member["role"];
  /** The number of replicas that Kubernetes keeps. Missing if nothing would replace a container that is removed. */
  readonly wanted?: number | undefined;
  readonly replicas: readonly Replica[];
  /** Set if replicas are missing that should exist by now: why, as far as Kubernetes says. */
  readonly shortfall?: { readonly detail: string | undefined } | undefined;
  /** A pod whose StatefulSet or Deployment is gone. */
  readonly isOrphan?: boolean;
}

/** A container of Compose, or a pod. */
export interface Replica {
  /** The container with its log. Of a pod that is still initializing, it is the init container. */
  readonly container: Container;
  readonly condition: Condition;
  readonly image: string;
  /** It's being deleted, and nothing waits for that. */
  readonly isLeaving?: boolean;
}

export interface Component {
  readonly name: string;
  readonly role: Member["role"];
  /** The number of replicas that it should have. */
  readonly replicas: number;
  readonly ready: number;
  /** `failing`: a replica crashes, has stopped, is missing, or should have been ready by now. */
  readonly state: "ready" | "starting" | "failing" | "stopped";
  /** The tags of its images. There are several during an upgrade. */
  readonly versions: readonly string[];
  readonly restarts: number;
  readonly containers: readonly Container[];
  readonly problems: readonly Problem[];
}

/** What a user should know about a replica, or about the replicas that a component lacks. */
export type Problem =
  | { readonly kind: "fault"; readonly name: string; readonly fault: Fault }
  /** It is ready again. */
  | { readonly kind: "recovered"; readonly name: string; readonly fault: Fault }
  | { readonly kind: "orphan" | "leaving"; readonly name: string }
  | {
      readonly kind: "missing";
      readonly name: string;
      readonly count: number;
      readonly detail: string | undefined;
    };

/** Returns a container of Compose, or the one that decides a pod's condition, as a replica. */
export function toReplica(container: Container, now: number): Replica {
  const condition = conditionOf(container, identityOf(container).role === "task", now);
  return { container, condition, image: container.image };
}

/**
 * Returns the components: first the roles of Milvus, then its stores, then the rest. `deployed` has the number of
 * replicas that each was deployed with, for those whose platform doesn't know.
 */
export function listComponents(
  { workloads, at }: Pick<Running, "workloads" | "at">,
  deployed: ReadonlyMap<string, number> = new Map(),
): readonly Component[] {
  const rankOf = (component: Component): number =>
    component.role === "milvus" ? 0 : isStore(component) ? 1 : 2;

  return [...Map.groupBy(workloads, ({ component }) => component)]
    .map(([name, parts]) => joinWorkloads(name, parts, deployed.get(name) ?? 0, at))
    .sort((one, other) => rankOf(one) - rankOf(other) || compareText(one.name, other.name));
}

function joinWorkloads(
  name: string,
  parts: readonly Workload[],
  deployed: number,
  now: number,
): Component {
  const all = parts.flatMap((part) => part.replicas);
  const present = all.filter(({ isLeaving }) => !isLeaving);
  const ready = present.filter(({ condition }) => condition.state === "ready").length;

  const countOf = ({ wanted, replicas }: Workload): number =>
    wanted ?? replicas.filter(({ isLeaving }) => !isLeaving).length;
  const known = parts.reduce((sum, part) => sum + countOf(part), 0);
  const isKnown = parts.some(({ wanted }) => wanted !== undefined) || present.length === 0;
  const replicas = isKnown ? known : Math.max(known, deployed);
  const shortfall =
    replicas > known ? { detail: undefined } : parts.find((part) => part.shortfall)?.shortfall;

  const chooseState = (): Component["state"] => {
    if (present.length === 0 ? replicas === 0 : present.every(isAtRest)) return "stopped";
    if (shortfall || present.some((replica) => isBroken(replica, now))) return "failing";
    return ready >= Math.max(replicas, present.length) ? "ready" : "starting";
  };
  const state = chooseState();

  const count = replicas - present.length;
  const problems: readonly Problem[] = [
    ...(shortfall && count > 0 ? [{ kind: "missing", name, count, ...shortfall } as const] : []),
    ...parts.flatMap((part) =>
      part.replicas.flatMap((replica) => listProblems(replica, part, now)),
    ),
  ];
  return {
    name,
    role: parts[0]?.role ?? "other",
    replicas,
    ready,
    state,
    versions: [...new Set(present.map(({ image }) => releaseOf(image)))].filter(Boolean),
    restarts: present.reduce((sum, { container }) => sum + container.restarts, 0),
    containers: all.map(({ container }) => container),
    problems,
  };
}

/** Returns whether a container of Compose stays as it is until somebody starts it. */
function isAtRest({ container, condition: { fault } }: Replica): boolean {
  if (container.pod !== undefined) return false;
  // Docker restarts such a container after a crash, unless it was being stopped. Milvus may crash while it shuts down.
  const wasBeingStopped =
    fault?.kind === "crash" &&
    container.state === "exited" &&
    (container.restartPolicy === "always" || container.restartPolicy === "unless-stopped");
  return fault?.kind === "stopped" || fault?.kind === "unstarted" || wasBeingStopped;
}

function isBroken({ container, condition: { state, fault } }: Replica, now: number): boolean {
  if (fault?.kind === "unschedulable" && fault.waitsForVolume)
    return now - container.createdAt > patienceSeconds;
  return fault !== undefined && !(state === "starting" && isCrash(fault));
}

function listProblems(replica: Replica, { isOrphan }: Workload, now: number): readonly Problem[] {
  const { container, condition, isLeaving } = replica;
  const { name, startedAt = 0 } = container;
  if (isLeaving) return [{ kind: "leaving", name }];
  if (condition.fault) return [{ kind: "fault", name, fault: condition.fault }];

  const crash = now - startedAt < rememberedSeconds ? findCrash(container, now) : undefined;
  return [
    ...(crash?.kind === "out-of-memory"
      ? [{ kind: "recovered", name, fault: crash } as const]
      : []),
    ...(isOrphan ? [{ kind: "orphan", name } as const] : []),
  ];
}
