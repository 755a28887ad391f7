/** When the memory of a node is nearly full. The doctor and the alerts of `monitor` share these figures. */
import { isTrue } from "../keys/values.ts";
import { isAtLeast } from "../version.ts";

/** Ten points below the share at which Milvus stops loading. */
export const fullShare = 0.8;

/** A node at half its limit gets no warning, however large its segments may become. */
export const leastShare = 0.6;

/** A process with more than this many times its loaded data is in a peak, which passes. */
export const peakFactor = 2;

/** The roles that load merged segments. A streaming node holds only growing ones. */
export const crowdedRoles: readonly string[] = ["standalone", "querynode"];

/**
 * Returns the share of its limit above which a node has no room for a compaction. A standalone merges and indexes the
 * segments, and each node loads the result before it drops the parts. An index build or a load holds a segment twice.
 * On 2.3, the peaks of both roles were seven times the segment (bench/cluster/README.md).
 */
export function crowdedShareOf(
  version: string,
  segmentMebibytes: string | undefined,
  limitBytes: number,
): number {
  const [factor, defaultMebibytes] = isAtLeast(version, "2.4.0") ? [2, 1024] : [7, 512];
  const workBytes = factor * (Number(segmentMebibytes) || defaultMebibytes) * 2 ** 20;
  return Math.max(leastShare, 1 - workBytes / limitBytes);
}

/** Returns whether the settings map the sealed segments. Their size then does not tell a peak from a full node. */
export function mapsSegments(
  version: string,
  setting: (key: string) => string | undefined,
): boolean {
  if (!isAtLeast(version, "2.4.0")) return Boolean(setting("queryNode.mmapDirPath"));
  const switches = ["mmapEnabled", "vectorIndex", "scalarField"];
  return switches.some((name) => isTrue(setting(`queryNode.mmap.${name}`)));
}
