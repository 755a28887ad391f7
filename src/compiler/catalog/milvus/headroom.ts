/** When the memory of a node is nearly full. The doctor and the alerts of `monitor` share these figures. */
import { isAtLeast } from "../version.ts";

/** Ten points below the share at which Milvus stops loading. */
export const fullShare = 0.8;

/** A node at half its limit gets no warning, however large its segments may become. */
const leastShare = 0.6;

/** A process with more than this many times its loaded data is in a peak, which passes. */
export const peakFactor = 2;

/**
 * Returns the share of its limit above which a standalone has no room to compact or index a whole segment. The kernel
 * then kills it below `fullShare`. An index build holds the segment twice. Up to 2.3, a compaction holds each value as
 * an object of Go, and took seven times the segment (bench/cluster/README.md).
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
