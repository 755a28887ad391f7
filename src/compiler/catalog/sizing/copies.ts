/**
 * Which query nodes hold the loaded copies of a collection, and what one copy needs. Source: milvus-io/milvus
 * internal/querycoordv2 (utils/meta.go, meta/replica_manager_helper.go) @2.6.11.
 */
import { hasGroups } from "../../model/groups.ts";
import { isMilvus, totalBytes } from "../../model/queries.ts";
import type { Component, Deployment, Workload } from "../../model/schema.ts";
import { valuesByKey } from "../data-names.ts";
import { isTrue, type KeyValues, keyValues } from "../keys/values.ts";
import { groupKeys, milvusDefaultGroup } from "../milvus/groups.ts";
import { footprintOf } from "./footprint.ts";
import { cachedShare, loadedCopies, mappedOf, usableDisk } from "./mapped.ts";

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

export interface CopySize {
  /** With a page cache for mapped data. */
  readonly memoryBytes: number;
  readonly diskBytes: number;
}

/** Returns what one copy needs. Undefined with tiered storage, which keeps only what fits and fetches the rest. */
export function copySizeOf(deployment: Deployment, workload: Workload): CopySize | undefined {
  const values = valuesOf(deployment);
  const footprint = footprintOf(workload, deployment.milvusVersion);
  const isTiered = isTrue(values.get("queryNode.segcore.tieredStorage.evictionEnabled"));
  if (footprint === undefined || isTiered) return undefined;

  const mapped = mappedOf(workload, values);
  return {
    memoryBytes: footprint.loadingBytes - mapped.savedBytes * (1 - cachedShare),
    diskBytes: footprint.diskBytes + mapped.diskBytes / usableDisk,
  };
}

function valuesOf(deployment: Deployment): KeyValues {
  return keyValues(deployment.milvusVersion, valuesByKey(deployment));
}
