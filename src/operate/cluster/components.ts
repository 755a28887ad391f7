/** Defines what `status` and `logs` read from a cluster, whichever target has installed it. */

import { compareText } from "../../base/text/lists.ts";
import { releaseOf } from "../../compiler/catalog/images.ts";
import type { Container } from "./observations/observations.ts";
import { conditionOf, identityOf, isStore, type Member } from "./system.ts";
import type { Command } from "./tools.ts";

/** The containers of a cluster, and how to reach them. */
export interface Running {
  readonly components: readonly Component[];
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

/** A Compose service, a Deployment, a StatefulSet or a Job. */
export interface Workload {
  /** What it runs, such as `querynode`. The members of a store share one name. */
  readonly component: string;
  readonly role: Member["role"];
  /** The number of replicas that it should have. */
  readonly replicas: number;
  /** One for each replica that exists. Of a pod that is still initializing, it is the init container. */
  readonly containers: readonly Container[];
  readonly images: readonly string[];
}

export interface Component {
  readonly name: string;
  readonly role: Member["role"];
  readonly replicas: number;
  readonly ready: number;
  /** `failing`: a replica crashes, has stopped, or should have been ready by now. */
  readonly state: "ready" | "starting" | "failing" | "stopped";
  /** The tags of its images. There are several during an upgrade. */
  readonly versions: readonly string[];
  readonly restarts: number;
  readonly containers: readonly Container[];
}

/** Returns the components of these workloads: first the roles of Milvus, then its stores, then the rest. */
export function listComponents(workloads: readonly Workload[], now: number): readonly Component[] {
  const rankOf = (component: Component): number =>
    component.role === "milvus" ? 0 : isStore(component) ? 1 : 2;

  return [...Map.groupBy(workloads, ({ component }) => component)]
    .map(([name, parts]) => joinWorkloads(name, parts, now))
    .sort((one, other) => rankOf(one) - rankOf(other) || compareText(one.name, other.name));
}

function joinWorkloads(name: string, parts: readonly Workload[], now: number): Component {
  const containers = parts.flatMap((part) => part.containers);
  const replicas = parts.reduce((sum, part) => sum + part.replicas, 0);
  const conditions = containers.map((container) =>
    conditionOf(container, identityOf(container).role, now),
  );
  const ready = conditions.filter((condition) => condition === "ready").length;

  const chooseState = (): Component["state"] => {
    if (replicas === 0) return "stopped";
    if (conditions.some((condition) => condition === "failing" || condition === "down"))
      return containers.every(hasStopped) ? "stopped" : "failing";
    return ready >= Math.max(replicas, containers.length) ? "ready" : "starting";
  };

  return {
    name,
    role: parts[0]?.role ?? "other",
    replicas,
    ready,
    state: chooseState(),
    versions: [...new Set(parts.flatMap(({ images }) => images.map(releaseOf)))].filter(Boolean),
    restarts: containers.reduce((sum, { restarts }) => sum + restarts, 0),
    containers,
  };
}

/** Kubernetes starts a container again when it ends, so only a container of Compose stays stopped. */
function hasStopped({ state, pod }: Container): boolean {
  return state === "exited" && pod === undefined;
}
