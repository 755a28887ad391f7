/**
 * Decides which containers have left the program, and which of them may be removed. Only containers with own names have
 * a mark, because a new label would restart the others. The proof is the name, with settings that milvusc emits.
 */

import type { View } from "../../../view/view.ts";
import { isEmittedName, isProvablyOurs } from "../../cluster/docker/ownership.ts";
import { type EngineContainer, isActive } from "../../cluster/docker/project.ts";
import { identityOf } from "../../cluster/system.ts";

export interface Leftovers {
  /** What must not run beside its successor, or is a way in. */
  readonly removedFirst: readonly EngineContainer[];
  /** The roles of Milvus that serve until the others are ready. */
  readonly removedLast: readonly EngineContainer[];
  /** What stays, but must not run beside its successor. */
  readonly stopped: readonly EngineContainer[];
  /** A line for each container that stays, with the reason. */
  readonly kept: readonly string[];
}

interface Circumstances {
  readonly prunes: boolean;
  /** The mode of the program. */
  readonly mode: View["mode"];
  /** The services whose data would go with their containers. */
  readonly withoutDisk: readonly string[];
  /** What a renamed service replaces. That is no pruning. */
  readonly predecessors?: readonly EngineContainer[];
}

/** Returns what happens to the `orphans`: the containers of the project whose service is in none of its files. */
export function sortLeftovers(
  orphans: readonly EngineContainer[],
  circumstances: Circumstances,
): Leftovers {
  const { prunes, mode, withoutDisk, predecessors = [] } = circumstances;
  const explainStay = (container: EngineContainer): string | undefined => {
    if (!isProvablyOurs(container)) return "milvusc can't confirm that it created this container";
    if (withoutDisk.includes(container.service)) return "contains data that isn't on a volume";
    return prunes || predecessors.includes(container) ? undefined : "you passed --no-prune";
  };
  const isRole = (container: EngineContainer): boolean => identityOf(container).role === "milvus";
  const isSuperseded = (container: EngineContainer): boolean =>
    isRole(container) &&
    (mode === "standalone" || /^standalone$|coord$/.test(identityOf(container).component));
  const mayServeOn = (container: EngineContainer): boolean =>
    isRole(container) &&
    !isSuperseded(container) &&
    container.ports.length === 0 &&
    !predecessors.includes(container);

  const candidates = orphans.filter(
    (container) =>
      isProvablyOurs(container) ||
      isEmittedName(container.service) ||
      identityOf(container).product !== undefined,
  );
  const removed = candidates.filter((container) => explainStay(container) === undefined);
  const kept = candidates.filter((container) => !removed.includes(container));
  return {
    removedFirst: removed.filter((container) => !mayServeOn(container)),
    removedLast: removed.filter(mayServeOn),
    stopped: kept.filter(isProvablyOurs).filter(isSuperseded).filter(isActive),
    kept: kept.map((container) => `${describeContainer(container)}: ${explainStay(container)}`),
  };
}

/**
 * Returns the successors that an interrupted `up` has left beside the containers that they were to replace. They may
 * lack a network or a file, and Compose would keep them.
 */
export function findHalfMade(containers: readonly EngineContainer[]): readonly EngineContainer[] {
  return containers.filter(
    ({ name, startedAt }) =>
      startedAt === undefined &&
      containers.some(({ raw }) => name.startsWith(`${raw.Id.slice(0, 12)}_`)),
  );
}

/** Returns a container as a plan lists it. */
export function describeContainer({ name, service }: EngineContainer): string {
  return `Container ${name} (service "${service}")`;
}

/** Returns the services that keep data of Milvus in their containers, as after `disk off`. */
export function findServicesWithoutDisk(
  running: View | undefined,
  containers: readonly EngineContainer[],
): readonly string[] {
  const stores = running?.stores ?? [];
  const connected = stores.flatMap(({ workloads }) => workloads);
  // The view has only the stores that Milvus connects to.
  const isBareStore = (container: EngineContainer): boolean =>
    isStore(container) &&
    !connected.includes(container.service) &&
    !/^(?:pulsar-broker|woodpecker)/.test(identityOf(container).component) &&
    container.mounts.every(({ kind, isReadOnly }) => kind === "none" || isReadOnly);

  const disks = stores.flatMap((store) => store.disks).filter(({ kind }) => kind === "none");
  return [
    ...disks.map(({ workload }) => workload),
    ...containers.filter(isBareStore).map(({ service }) => service),
  ];
}

/** Returns whether a container runs etcd, an object store or a queue. */
export function isStore(container: EngineContainer): boolean {
  return ["metadata", "objects", "queue"].includes(identityOf(container).role);
}
