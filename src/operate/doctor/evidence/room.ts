/** Says how full each node is that holds loaded data. */

import { groupBy } from "../../../base/text/lists.ts";
import {
  crowdedShareOf,
  mapsSegments,
  peakFactor,
} from "../../../compiler/catalog/milvus/headroom.ts";
import { groupVariable } from "../../../compiler/model/groups.ts";
import { formatAmount } from "../../../compiler/model/quantity.ts";
import { catalogVersion, versionOf } from "../../../compiler/read/cluster/cluster.ts";
import { known } from "../../../compiler/read/value.ts";
import type { Room } from "../diagnosis.ts";
import type { Container } from "../observations.ts";
import { settingIn } from "../settings.ts";
import { identityOf, type Member, milvusOf, type System } from "../system.ts";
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
      memory: memory && { used: memory.used, limit, host: memory.host },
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
  return { used: memory.used, size, isLimit: size === memoryLimit };
}

/** Such as `3.4Gi of 4Gi (85 %)`. */
export function describeFill({ used, size }: Omit<Fill, "isLimit">): string {
  return `${formatAmount(used)} of ${formatAmount(size)} (${Math.floor((100 * used) / size)} %)`;
}

/** Above these shares, Milvus loads no segment: see internal/querynodev2/segments/segment_loader.go. */
const thresholds = {
  memory: { key: "queryCoord.overloadedMemoryThresholdPercentage", percent: 90 },
  disk: { key: "queryNode.maxDiskUsagePercentage", percent: 95 },
} as const;

/** The loader adds what the next segment needs, so it refuses somewhat earlier. */
const marginPercent = 10;

/** Returns the percentage at which Milvus stops loading, and that from which the doctor warns. */
export function thresholdsOf(
  node: Container,
  system: System,
  resource: keyof typeof thresholds,
): { readonly refusal: number; readonly warning: number } {
  const { key, percent } = thresholds[resource];
  const refusal = Number(settingIn(node, system.running ?? system.file, key)) || percent;
  const margin = evictsSegments(node, system) ? 0 : marginPercent;
  return { refusal, warning: Math.min(refusal, percent) - margin };
}

/** Such a node fills up to its watermark by design, and then drops what nobody searches. */
function evictsSegments(node: Container, { running, file }: System): boolean {
  const key = "queryNode.segcore.tieredStorage.evictionEnabled";
  return /^(?:t|true|1)$/i.test(settingIn(node, running ?? file, key) ?? "");
}

/** Returns whether a node, outside of any peak, has too little memory left for the next one. */
export function lacksRoomToCompact(node: Container, { used, size }: Fill, system: System): boolean {
  const { loadedBytes = 0, isBuildingIndex, image } = node;
  const isLoading = Boolean(readsOf(system)?.loading.length);
  const isInPeak = isLoading || isBuildingIndex || used >= peakFactor * loadedBytes;
  if (isInPeak || evictsSegments(node, system)) return false;

  const setting = (key: string): string | undefined =>
    settingIn(node, system.running ?? system.file, key);
  const version = catalogVersion(versionOf(known(image), {}));
  // A client can also map the files of one collection.
  if (loadedBytes > used || mapsSegments(version, setting)) return false;

  return used > size * crowdedShareOf(version, setting("dataCoord.segment.maxSize"), size);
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
    const usable = ((memory.limit ?? memory.host) * thresholds.memory.percent) / 100;
    return { name, group, used: memory.used, free: Math.max(0, usable - memory.used) };
  });

  return [...groupBy(nodes, ({ group }) => group).values()]
    .filter((peers) => peers.length > 1)
    .flatMap((peers) => {
      const free = peers.reduce((sum, peer) => sum + peer.free, 0);
      return peers.filter((node) => node.used > free - node.free);
    })[0]?.name;
}
