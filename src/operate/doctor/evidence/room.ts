/** Says how full each node is that holds loaded data. */

import { hasMetric } from "../../../catalog/milvus/exported-metrics.ts";
import {
  crowdedRoles,
  crowdedShareOf,
  fullPercentsOf,
  peakFactor,
  usablePercent,
} from "../../../catalog/milvus/headroom.ts";
import { groupVariable } from "../../../ir/groups.ts";
import { formatAmount } from "../../../ir/quantity.ts";
import { catalogVersion, versionOf } from "../../../view/cluster/cluster.ts";
import { known } from "../../../view/value.ts";
import type { Container } from "../../cluster/observations/observations.ts";
import { settingIn } from "../../cluster/settings.ts";
import { identityOf, type Member, milvusOf, type System } from "../../cluster/system.ts";
import type { Room } from "../diagnosis.ts";
import { readsOf } from "./requests.ts";

const loadingRoles = ["querynode", "streamingnode", "standalone"] as const;

/** Undefined for a container that holds no loaded data. */
export function loadingRoleOf(container: Container): Room["role"] | undefined {
  const { role, component } = identityOf(container);
  return loadingRoles.find((name) => role === "milvus" && name === component);
}

export function listRoom(containers: readonly Container[]): readonly Room[] {
  return containers.flatMap((container) => {
    const { name, service, variables, memory, memoryLimit: limit, localDisk } = container;
    const role = loadingRoleOf(container);
    if (role === undefined || (memory ?? localDisk) === undefined) return [];
    return {
      name,
      service,
      role,
      group: variables[groupVariable],
      memory: memory && { used: withSwap(memory), swap: memory.swap, limit, host: memory.host },
      disk: localDisk && { used: localDisk.used, size: localDisk.size },
    };
  });
}

/** Of a node's memory or local disk. */
export interface Fill {
  readonly used: number;
  readonly size: number;
  /** False if `size` is what the host has left for the node. */
  readonly isLimit: boolean;
}

export function memoryOf({ memory, memoryLimit, memoryShare }: Container): Fill | undefined {
  if (memory === undefined)
    return memoryShare && memoryLimit
      ? { used: memoryShare * memoryLimit, size: memoryLimit, isLimit: true }
      : undefined;
  const size = Math.min(memoryLimit ?? Infinity, memory.used + memory.available);
  return { used: withSwap(memory), size, isLimit: size === memoryLimit };
}

/** Swap hides from Milvus, and from the limit, how much a node really holds. */
function withSwap({ used, swap = 0 }: NonNullable<Container["memory"]>): number {
  return used + swap;
}

/** Returns whether more of a node is in swap than the unused pages that any kernel may move there. */
export function isSwapping({ memory }: Container): boolean {
  return memory?.swap !== undefined && memory.swap > Math.max(128 * 2 ** 20, withSwap(memory) / 10);
}

/** Such as `3.4Gi of 4Gi (85 %)`. */
export function describeFill({ used, size }: Omit<Fill, "isLimit">): string {
  return `${formatAmount(used)} of ${formatAmount(size)} (${Math.floor((100 * used) / size)}%)`;
}

function settingsOf(node: Container, system: System): (key: string) => string | undefined {
  return (key) => settingIn(node, system.running ?? system.file, key);
}

/** Returns the percentage at which Milvus stops loading, and that from which the doctor warns. */
export function thresholdsOf(
  node: Container,
  system: System,
  resource: "memory" | "disk",
): ReturnType<typeof fullPercentsOf> {
  return fullPercentsOf(resource, settingsOf(node, system));
}

/** Returns whether a node, outside of any peak, has too little memory left for the next one. */
export function lacksRoomToCompact(node: Container, { used, size }: Fill, system: System): boolean {
  const isWorking = node.isBuildingIndex || node.isBusy || readsOf(system)?.loading.length;
  if (isWorking || !crowdedRoles.includes(identityOf(node).component)) return false;

  const version = catalogVersion(versionOf(known(node.image), {}));
  // With more loaded than it uses, a client has turned on mmap for a collection.
  const { loadedBytes = 0 } = node;
  const isInPeak =
    hasMetric(version, "milvus_querynode_entity_size") && used >= peakFactor * loadedBytes;
  if (isInPeak || loadedBytes > used) return false;

  const share = crowdedShareOf(version, settingsOf(node, system), size);
  return share !== undefined && used > share * size;
}

/** Returns the nodes whose memory is nearly full, the fullest first. */
export function findFullNodes(system: System): readonly { node: Member; fill: Fill }[] {
  return milvusOf(system)
    .filter((node) => loadingRoleOf(node) && node.condition === "ready")
    .flatMap((node) => {
      const fill = memoryOf(node);
      if (fill === undefined) return [];

      const isFull = 100 * fill.used >= thresholdsOf(node, system, "memory").warning * fill.size;
      return isFull || lacksRoomToCompact(node, fill, system) ? { node, fill } : [];
    })
    .sort((one, other) => other.fill.used / other.fill.size - one.fill.used / one.fill.size);
}

/**
 * Returns the name of a query node whose data the others of its group could not take. A node that is alone in its group
 * does not count, because only its successor can ever take over.
 */
export function findIrreplaceableNode(room: readonly Room[]): string | undefined {
  const nodes = room.flatMap(({ name, role, group, memory }) => {
    if (role !== "querynode" || memory === undefined) return [];
    const usable = ((memory.limit ?? memory.host) * usablePercent) / 100;
    return { name, group, used: memory.used, free: Math.max(0, usable - memory.used) };
  });

  return [...Map.groupBy(nodes, ({ group }) => group).values()]
    .filter((peers) => peers.length > 1)
    .flatMap((peers) => {
      const free = peers.reduce((sum, peer) => sum + peer.free, 0);
      return peers.filter((node) => node.used > free - node.free);
    })[0]?.name;
}
