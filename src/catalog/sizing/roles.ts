/** Calculates replicas and sizes for a workload, by the rules of the public Milvus sizing tool. */
import type { Workload } from "../../ir/schema.ts";
import type { Footprint, Sized } from "../catalog.ts";
import type { Mode, RoleName } from "../lines.ts";
import { indexBuilder, isIdle, separateCoordinators } from "../milvus/roles.ts";
import { gibibyte as gib } from "../processes.ts";
import { lineOf } from "../version.ts";
import { footprintOf, formatGib, millionsOf768, rawBytes } from "./footprint.ts";
import { indexKindOf } from "./indexes.ts";

export interface RoleSize extends Sized {
  readonly role: RoleName;
  readonly count: number;
}

export interface Sizing {
  readonly footprint: Footprint;
  /** Sizes for every role available in this mode, whether or not the cluster uses it. */
  readonly roles: readonly RoleSize[];
  readonly scale: Scale;
}

/** `version` may be a line (`2.6`) or a release (`2.6.27`). */
export function sizeWorkloads(workloads: readonly Workload[], version: string, mode: Mode): Sizing {
  const footprint = footprintOf(workloads, version);
  return {
    footprint,
    roles: mode === "standalone" ? [standaloneSize(footprint)] : roleSizes(footprint, version),
    scale: scaleOf(workloads),
  };
}

type Size = readonly [count: number, cores: number, memoryGib: number];

interface Row {
  readonly querynode: Size;
  readonly access: Size;
  /** Size of the role that builds indexes. */
  readonly builders: Size;
  /** Size of data nodes, if another role builds indexes. */
  readonly writers: Size;
}

const writers: Size = [1, 2, 8];

/**
 * Role sizes by the memory needed to load the vectors. The first row whose `belowGib` exceeds that memory applies
 * (sizingTool.ts, generateFixedQueryNodeConfig). consts/sizing.ts has the same numbers for 2.5.
 */
const rows: readonly (readonly [belowGib: number, sizes: Row])[] = [
  [8, { querynode: [1, 2, 8], access: [1, 1, 4], builders: [1, 2, 8], writers }],
  [16, { querynode: [1, 4, 16], access: [1, 2, 8], builders: [1, 4, 16], writers }],
  [32, { querynode: [2, 4, 16], access: [1, 2, 8], builders: [2, 4, 16], writers }],
  [48, { querynode: [3, 4, 16], access: [1, 2, 8], builders: [2, 4, 16], writers }],
  [64, { querynode: [4, 4, 16], access: [1, 2, 8], builders: [2, 4, 16], writers }],
  [80, { querynode: [5, 4, 16], access: [1, 2, 8], builders: [4, 4, 16], writers }],
  [96, { querynode: [6, 4, 16], access: [1, 2, 8], builders: [4, 4, 16], writers }],
];

/** Looks up role sizes in `rows`. For 96 GiB or more, calculates them instead (clusterNodesConfigCalculator). */
export function rowFor(loadingGib: number): Row {
  const small = rows.find(([belowGib]) => loadingGib < belowGib);
  if (small !== undefined) return small[1];
  const [cores, memoryGib] =
    loadingGib >= 2048 ? [32, 128] : loadingGib >= 512 ? [16, 64] : [8, 32];
  return {
    querynode: [Math.ceil(loadingGib / memoryGib), cores, memoryGib],
    access: [1, 8, 32],
    builders: [8, 8, 16],
    writers: [1, 8, 32],
  };
}

/** Based on the total cores of all query nodes, in steps of 16 (sizingTool.ts, streamNodeConfigCalculator). */
export function streamingnodeSize(queryCores: number): Size {
  const units = Math.ceil(queryCores / 16);
  if (units <= 1) return [1, 2, 8];
  if (units === 2) return [1, 4, 16];
  if (units <= 4) return [2, 4, 16];
  if (units <= 8) return [2, 8, 32];
  return [Math.ceil((2 * units) / 8), 8, 32];
}

/**
 * Gives a separate coordinator a third of a mixcoord's size, rounded up to half cores and whole GiB. No sizing guidance
 * is published for separate coordinators.
 */
function coordinatorShare([count, cores, memoryGib]: Size): Size {
  return [count, Math.ceil((cores / 3) * 2) / 2, Math.ceil(memoryGib / 3)];
}

function sizeOf(role: RoleName, builder: RoleName, row: Row): Size {
  if (role === builder) return row.builders;
  switch (role) {
    case "standalone":
    case "querynode":
      return row.querynode;
    case "streamingnode":
      return streamingnodeSize(coresOf(row));
    case "datanode":
      return row.writers;
    case "proxy":
    case "mixcoord":
      return row.access;
    default:
      return coordinatorShare(row.access);
  }
}

function coresOf({ querynode: [count, cores] }: Row): number {
  return count * cores;
}

/** Sizes of all roles of a line, except those that are started but do nothing. */
function roleSizes(footprint: Footprint, version: string): readonly RoleSize[] {
  const { loadingBytes, because, diskBytes } = footprint;
  const row = rowFor(loadingBytes / gib);
  const line = lineOf(version);
  const onDisk = diskBytes > 0 ? `, and ${formatGib(diskBytes)} on disk` : "";
  const reasons: Partial<Record<RoleName, string>> = {
    querynode: `${because}${onDisk}`,
    streamingnode: `the query nodes have ${coresOf(row)} cores`,
  };
  for (const role of separateCoordinators(line))
    reasons[role] = `${because}; a third of the size of a mixcoord`;
  const roles = line.roles.distributed.filter((role) => !isIdle(role, line));
  return roles.map((role) => {
    const size = sizeOf(role, indexBuilder(line), row);
    const disk = role === "querynode" ? Math.ceil(diskBytes / size[0] / gib) * gib : 0;
    return {
      role,
      ...nodeSize(size),
      ...(disk > 0 ? { diskBytes: disk } : {}),
      because: reasons[role] ?? because,
    };
  });
}

export function nodeSize([count, cores, memoryGib]: Size): Omit<RoleSize, "role" | "because"> {
  return { count, cpuMillicores: cores * 1000, memoryBytes: memoryGib * gib };
}

/**
 * Rounds up to 8 GiB, 16 GiB or a multiple of 32 GiB. A standalone gets one core per 4 GiB (sizingToolCommon.ts,
 * standaloneNodeConfigCalculator).
 */
export function standaloneMemoryGib(loadingGib: number): number {
  return loadingGib <= 8 ? 8 : loadingGib <= 16 ? 16 : Math.ceil(loadingGib / 32) * 32;
}

/** The Helm chart's default for a standalone (values.yaml 5.0.19). An on-disk index comes on top. */
export const standaloneDiskBytes = 50 * gib;

function standaloneSize({ loadingBytes, diskBytes, because }: Footprint): RoleSize {
  const memoryGib = standaloneMemoryGib(loadingBytes / gib);
  return {
    role: "standalone",
    ...nodeSize([1, memoryGib / 4, memoryGib]),
    ...(diskBytes > 0 ? { diskBytes: standaloneDiskBytes + Math.ceil(diskBytes / gib) * gib } : {}),
    because,
  };
}

/** How a workload compares with the limits of standalone mode and of the sizing rules. */
export interface Scale {
  readonly standalone: "suits" | "distributed-is-recommended" | "is-too-small";
  /** The workload is larger than the sizing rules cover. */
  readonly isBeyondRules: boolean;
  /** Describes the exceeded limit, for use in a message. Empty if no limit is exceeded. */
  readonly because: string;
}

/** The recommended limit and the hard limit for a standalone, in millions of 768-dimensional vectors. */
export function standaloneLimits(workloads: readonly Pick<Workload, "index">[]) {
  const isOnDisk = workloads.every(({ index }) => indexKindOf(index.name)?.name === "diskann");
  return isOnDisk ? { recommended: 50, largest: 500 } : { recommended: 10, largest: 100 };
}

/**
 * Classifies a workload by its size in 768-dimensional vectors (parts/sizingCommon/formSection.tsx).
 * Above 10M (DISKANN: 50M), a distributed cluster is recommended. Above 100M (DISKANN: 500M), it is required.
 * Above 1000M, the sizing rules no longer apply.
 */
export function scaleOf(workloads: readonly Workload[]): Scale {
  const { recommended, largest } = standaloneLimits(workloads);
  const raw = rawBytes(workloads);
  const millions = Math.ceil((10 * raw) / millionsOf768(1)) / 10;
  const passed = [1000, largest, recommended].find((limit) => raw > millionsOf768(limit));
  return {
    standalone:
      passed === undefined
        ? "suits"
        : passed === recommended
          ? "distributed-is-recommended"
          : "is-too-small",
    isBeyondRules: passed === 1000,
    because:
      passed === undefined
        ? ""
        : `above ${passed}M vectors of 768 dimensions; this workload is equivalent to ${millions}M`,
  };
}

/** The size of a role for the smallest workload: milvus-io/milvus.io src/utils/sizingTool.ts. */
export function smallestRoleSizes(role: RoleName): Omit<RoleSize, "role" | "because"> {
  return nodeSize(sizeOf(role, "indexnode", rowFor(0)));
}
