/** Derives the size of a role: that of Milvus' sizing tool, raised only if it cannot load the workloads. */
import type { Workload } from "../../ir/schema.ts";
import { type KeyValues, keyValues } from "../keys/values.ts";
import type { Mode, RoleName } from "../lines.ts";
import { localFolderBytes } from "../milvus/milvus.ts";
import { indexBuilder } from "../milvus/roles.ts";
import { gibibyte as gib } from "../processes.ts";
import { lineOf } from "../version.ts";
import { isKnownToTool, mappedBytesOf } from "./estimate.ts";
import { describeData, formatGib, sumOf } from "./footprint.ts";
import { quantizedAutoindexSince } from "./indexes.ts";
import {
  buildBytesOf,
  isTiered,
  joinAlike,
  type Load,
  loaderLimits,
  loadOf,
  memoryFor,
  roomOfNode,
} from "./load.ts";
import {
  nodeSize,
  type RoleSize,
  sizeWorkloads,
  standaloneDiskBytes,
  standaloneMemoryGib,
} from "./roles.ts";

/** What one copy of the workloads asks of a cluster. */
export interface Demand {
  readonly workloads: readonly Workload[];
  /** The sizes and the mapped files by Milvus' sizing tool. */
  readonly toolSizes: readonly RoleSize[];
  readonly mappedBytes: number;
  /** Undefined with tiered storage. */
  readonly load: Load | undefined;
  readonly builder: RoleName;
  readonly buildBytes: number;
}

/** What the program writes for a role. `nodes` are those of the smallest copy. */
export interface WrittenSize {
  readonly nodes?: number | undefined;
  readonly memoryBytes?: number | undefined;
  readonly hasDiskSetting?: boolean;
}

export function demandOf(
  workloads: readonly Workload[],
  version: string,
  mode: Mode,
  values: KeyValues,
): Demand {
  return {
    workloads,
    toolSizes: sizeWorkloads(workloads, version, mode).roles,
    mappedBytes: sumOf(joinAlike(workloads), (one) => mappedBytesOf(one, version, values)),
    load: isTiered(values) ? undefined : loadOf(workloads, version, values),
    builder: mode === "standalone" ? "standalone" : indexBuilder(lineOf(version)),
    buildBytes: buildBytesOf(workloads, values),
  };
}

export function sizeRole(
  demand: Demand,
  role: RoleName,
  written: WrittenSize,
): RoleSize | undefined {
  const tool = demand.toolSizes.find((size) => size.role === role);
  if (tool === undefined) return undefined;

  if (role === "querynode") return sizeQueryNodes(demand, tool, written);
  if (role === "standalone") return sizeStandalone(demand, tool);
  return role === demand.builder ? sizeBuilders(demand, tool) : tool;
}

/** Returns a disk that the data fills to 80%, the default of `diskHighWatermarkRatio`. */
export function diskFor(bytes: number): number {
  return Math.ceil(bytes / 0.8 / gib) * gib;
}

function sizeQueryNodes(demand: Demand, toolSize: RoleSize, written: WrittenSize): RoleSize {
  const tool = withMappedFiles(toolSize, demand.mappedBytes, written);
  const { load } = demand;
  if (load === undefined) return tool;

  const loadsWith = (nodes: number, memoryBytes: number): boolean =>
    memoryFor(load, nodes) <= nodes * memoryBytes;
  const hasMemory = loadsWith(written.nodes ?? tool.count, written.memoryBytes ?? tool.memoryBytes);
  const size = hasMemory ? tool : { ...tool, ...nextNodes(load, tool) };

  const nodes = Math.min(written.nodes ?? size.count, size.count);
  const room = (written.nodes ?? size.count) * (tool.diskBytes ?? localFolderBytes);
  const hasDisk = written.hasDiskSetting || load.largestDiskBytes <= room * loaderLimits.disk;
  if (hasDisk && size.count === tool.count && size.memoryBytes === tool.memoryBytes) return tool;

  // Only the manifests limit the folder of a node without a disk. A disk would also change the other targets.
  const place = tool.diskBytes === undefined ? "folderBytes" : "diskBytes";
  return {
    ...size,
    ...(!hasDisk && { [place]: diskFor(load.largestDiskBytes / nodes) }),
    because: describeNeed(demand.workloads, load, size.count),
  };
}

/** Query nodes get a disk for mapped data that their folder cannot hold. Their memory stays, as its cache. */
function withMappedFiles(size: RoleSize, mappedBytes: number, written: WrittenSize): RoleSize {
  // More replicas than derived do not shrink the disk, because that would restart the others.
  const share = diskFor(mappedBytes / Math.min(written.nodes ?? size.count, size.count));
  if (share === 0 || (size.diskBytes === undefined && share <= localFolderBytes)) return size;

  return {
    ...size,
    diskBytes: (size.diskBytes ?? 0) + share,
    because: `${size.because}; ${formatGib(mappedBytes)} are mapped from disk`,
  };
}

/**
 * The most memory in query nodes of one size, in GiB. Further nodes restart none, so the nodes double only beyond the
 * tool's first size with larger ones.
 */
const mostGibByNode: Readonly<Record<number, number>> = { 8: 8, 16: 128, 32: 576, 64: 2176 };

/** Returns the fewest and smallest nodes that load the data, and have at least the memory of `tool`. */
function nextNodes(load: Load, tool: RoleSize): ReturnType<typeof nodeSize> {
  let leastGib = (tool.count * tool.memoryBytes) / gib;
  for (let nodeGib = tool.memoryBytes / gib; ; nodeGib *= 2) {
    const room = roomOfNode(load, nodeGib * gib);
    if (room === 0) continue;

    const count = Math.ceil(Math.max(load.heldBytes / room, leastGib / nodeGib));
    const mostGib = mostGibByNode[nodeGib] ?? Number.POSITIVE_INFINITY;
    if (count * nodeGib <= mostGib) return nodeSize([count, nodeGib / 4, nodeGib]);
    leastGib = mostGib;
  }
}

function sizeStandalone({ workloads, load, buildBytes }: Demand, toolSize: RoleSize): RoleSize {
  const tool = withClaim(toolSize, workloads);
  const neededBytes = Math.max(load ? memoryFor(load, 1) : 0, buildBytes);
  if (neededBytes <= tool.memoryBytes) return tool;

  const memoryBytes = standaloneMemoryGib(neededBytes / gib) * gib;
  const because = `${describeData(workloads)} need ${formatGib(neededBytes)} of memory`;
  return { ...tool, memoryBytes, because };
}

/** A standalone's disk is a claim with data, so no release of Milvus, and no key, may change this size. */
function localFilesOf(workloads: readonly Workload[]): number {
  const version = quantizedAutoindexSince;
  return loadOf(workloads, version, keyValues(version, new Map())).largestDiskBytes;
}

/** Returns the disk that a standalone needs for its local files, or 0 if they fit into `diskBytes`. */
export function leastDiskForFiles(workloads: readonly Workload[], diskBytes: number): number {
  const bytes = localFilesOf(workloads);
  return bytes > diskBytes * loaderLimits.disk ? diskFor(bytes) : 0;
}

/** Sizes the disk for data that the tool cannot describe. */
function withClaim(size: RoleSize, workloads: readonly Workload[]): RoleSize {
  if (workloads.every(isKnownToTool)) return size;

  const diskBytes = localFilesOf(workloads);
  const isEnough = diskFor(diskBytes) <= (size.diskBytes ?? standaloneDiskBytes);
  return isEnough ? size : { ...size, diskBytes: diskFor(diskBytes) };
}

function sizeBuilders({ buildBytes }: Demand, tool: RoleSize): RoleSize {
  if (buildBytes <= tool.memoryBytes) return tool;

  const memoryBytes = standaloneMemoryGib(buildBytes / gib) * gib;
  const because = `indexing one segment needs ${formatGib(buildBytes)} of memory`;
  return { ...tool, memoryBytes, because };
}

function describeNeed(workloads: readonly Workload[], load: Load, nodes: number): string {
  const { diskBytes, largestDiskBytes } = load;
  const bound = largestDiskBytes > diskBytes ? "up to " : "";
  const onDisk = diskBytes > 0 ? `, and ${bound}${formatGib(largestDiskBytes)} on disk` : "";
  return `${describeData(workloads)} need ${formatGib(memoryFor(load, nodes))} of memory to load${onDisk}`;
}
