/** When the memory of a node is nearly full. The doctor and the alerts of `monitor` share these figures. */
import { isTrue } from "../keys/values.ts";
import { isAtLeast } from "../version.ts";

type Settings = (key: string) => string | undefined;

/** Above these shares, Milvus loads no segment: see internal/querynodev2/segments/segment_loader.go. */
const thresholds = {
  memory: { key: "queryCoord.overloadedMemoryThresholdPercentage", percent: 90 },
  disk: { key: "queryNode.maxDiskUsagePercentage", percent: 95 },
} as const;

export const usablePercent = thresholds.memory.percent;

const evictionKey = "queryNode.segcore.tieredStorage.evictionEnabled";

/** The loader adds what the next segment needs, so it refuses somewhat earlier. */
const marginPercent = 10;

/** Returns the percentage at which Milvus stops loading, and that from which the doctor and the alert warn. */
export function fullPercentsOf(
  resource: keyof typeof thresholds,
  setting: Settings,
): { readonly refusal: number; readonly warning: number } {
  const { key, percent } = thresholds[resource];
  const refusal = Number(setting(key)) || percent;
  const margin = evictsSegments(setting) ? 0 : marginPercent;
  return { refusal, warning: Math.min(refusal, percent) - margin };
}

/** Such a node fills up to its watermark by design, and then drops what nobody searches. */
function evictsSegments(setting: Settings): boolean {
  return isTrue(setting(evictionKey));
}

/** A node at half its limit gets no warning, however large its segments may become. */
export const leastShare = 0.6;

/** A process with more than this many times its loaded data is in a peak. Only 2.3 tells the size of that data. */
export const peakFactor = 2;

/** The roles that load merged segments. A streaming node holds only growing ones. */
export const crowdedRoles: readonly string[] = ["standalone", "querynode"];

/**
 * Returns the share of its limit above which a node has no room for a compaction. A standalone merges and indexes the
 * segments, and each node loads the result before it drops the parts. An index build or a load holds a segment twice.
 * On 2.3, the peaks of both roles were seven times the segment (bench/cluster/README.md).
 *
 * Undefined for a node that maps or evicts its segments, because they do not stay in its memory.
 */
export function crowdedShareOf(
  version: string,
  setting: Settings,
  limitBytes: number,
): number | undefined {
  if (evictsSegments(setting) || mapsSegments(version, setting)) return undefined;

  const [factor, defaultMebibytes] = isAtLeast(version, "2.4.0") ? [2, 1024] : [7, 512];
  const segmentMebibytes = Number(setting("dataCoord.segment.maxSize")) || defaultMebibytes;
  return Math.max(leastShare, 1 - (factor * segmentMebibytes * 2 ** 20) / limitBytes);
}

function mapsSegments(version: string, setting: Settings): boolean {
  if (!isAtLeast(version, "2.4.0")) return Boolean(setting("queryNode.mmapDirPath"));
  const switches = ["mmapEnabled", "vectorIndex", "scalarField"];
  return switches.some((name) => isTrue(setting(`queryNode.mmap.${name}`)));
}
