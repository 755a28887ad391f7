/**
 * Which query nodes hold the loaded copies of a collection, and what one copy needs. Source: milvus-io/milvus
 * internal/querycoordv2 (utils/meta.go, meta/replica_manager_helper.go) @2.6.11.
 */
import { hasGroups } from "../../ir/groups.ts";
import { isMilvus, totalBytes, workloadsOf } from "../../ir/queries.ts";
import type { Component, Deployment } from "../../ir/schema.ts";
import { valuesByKey } from "../data-names.ts";
import { type KeyValues, keyValues } from "../keys/values.ts";
import { groupKeys, milvusDefaultGroup } from "../milvus/groups.ts";
import { isTiered, type Load, loaderLimits, loadOf, roomOfNode } from "./load.ts";

/** The query nodes of one resource group, or a standalone. */
export interface Searcher {
  readonly component: Component;
  /** 0 for a group that holds only the collections whose clients name it. */
  readonly copies: number;
}

export function searchersOf(deployment: Deployment): readonly Searcher[] {
  const values = valuesOf(deployment);
  const components = deployment.components.filter(
    (component) => isMilvus(component) && ["querynode", "standalone"].includes(component.role),
  );
  const groups = hasGroups(components) ? loadGroupsIn(values) : [];

  return components.map((component) => ({
    component,
    copies: copiesIn(component.resourceGroup, groups, loadedCopies(values)),
  }));
}

/** How many times Milvus loads each collection, unless a client asks for another number. */
export function loadedCopies({ has, get }: KeyValues): number {
  const copies = has(groupKeys.replicas) ? Number(get(groupKeys.replicas)) : 1;
  return Number.isSafeInteger(copies) && copies > 1 ? copies : 1;
}

/** Returns the groups that the configuration loads collections into. Empty if it names none. */
export function loadGroupsIn(values: KeyValues): readonly string[] {
  const names = values.has(groupKeys.load) ? values.get(groupKeys.load)?.split(",") : undefined;
  return (names ?? []).map((name) => name.trim()).filter(Boolean);
}

/** Returns the copies that a group holds. A single group gets all of them, and of several groups, each gets one. */
export function copiesIn(
  group: string | undefined,
  loadGroups: readonly string[],
  copies: number,
): number {
  if (loadGroups.length === 0) return group === undefined ? copies : 0;
  const mentions = loadGroups.filter((name) => name === (group ?? milvusDefaultGroup)).length;
  return loadGroups.length === 1 ? mentions * copies : mentions;
}

/** Returns the nodes of the smallest copy. Milvus divides five nodes into three and two. */
export function smallestShare(nodes: number, copies: number): number {
  return Math.max(1, Math.floor(nodes / Math.max(1, copies)));
}

export function memoryOfNode({ requirements: { memory } }: Component): number {
  return memory.limit ?? memory.request ?? Number.POSITIVE_INFINITY;
}

export function diskOfNode({ volumes }: Component): number {
  return totalBytes(volumes) || Number.POSITIVE_INFINITY;
}

/** The memory or disk that the smallest copy has. */
export interface Room extends Searcher {
  /** The nodes of `component` that hold this copy. */
  readonly nodes: number;
  /** The part of `bytes` that is in other groups, into which clients may load some of their collections. */
  readonly otherBytes: number;
  readonly bytes: number;
}

export function roomForCopy(
  deployment: Deployment,
  bytesOfNode: (component: Component) => number,
): Room | undefined {
  const searchers = searchersOf(deployment);
  const loaded = searchers.filter(({ copies }) => copies > 0);
  const holders = loaded.length > 0 ? loaded : searchers.slice(0, 1);

  const otherBytes =
    searchers
      .filter((searcher) => !holders.includes(searcher))
      .reduce((sum, { component }) => sum + component.count * bytesOfNode(component), 0) /
    loadedCopies(valuesOf(deployment));

  const rooms = holders.map(({ component, copies }): Room => {
    const nodes = smallestShare(component.count, copies);
    const bytes = nodes * bytesOfNode(component) + otherBytes;
    return { component, copies, nodes, otherBytes, bytes };
  });
  return rooms.sort((a, b) => a.bytes - b.bytes || 0)[0];
}

/** Returns what one copy needs. Undefined without a workload, and with tiered storage. */
export function deploymentLoadOf(deployment: Deployment): Load | undefined {
  const workloads = workloadsOf(deployment);
  if (workloads.length === 0) return undefined;

  const values = valuesOf(deployment);
  return isTiered(values) ? undefined : loadOf(workloads, deployment.milvusVersion, values);
}

/** Returns the fewest nodes like `component` that load a copy. Other rules report a node that holds no segment. */
export function nodesFor(load: Load, component: Component): number {
  const memory = roomOfNode(load, memoryOfNode(component)) || memoryOfNode(component);
  const disk = diskOfNode(component) * loaderLimits.disk;
  return Math.ceil(Math.max(1, (load.heldBytes + load.cacheBytes) / memory, load.diskBytes / disk));
}

export function valuesOf(deployment: Deployment): KeyValues {
  return keyValues(deployment.milvusVersion, valuesByKey(deployment));
}
