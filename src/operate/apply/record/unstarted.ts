/** `docker compose create` makes containers from any checkout. Until they start, they say nothing about the data. */
import type { Platform } from "../../../review/changes/platform.ts";
import { type Evidence, readHistory, type Sides } from "./history.ts";
import { findValidRecord } from "./records.ts";
import { compareSummaries } from "./summary.ts";

/** Returns `sides` without the workloads that have never started, if these contradict the record. */
export function overruleUnstarted(
  sides: Sides,
  unstarted: readonly string[],
  evidence: Evidence,
  platform: Platform,
): Sides | undefined {
  const record = unstarted.length > 0 ? findValidRecord(evidence.survey) : undefined;
  if (record === undefined || record.isRestored) return undefined;

  const started = { ...sides, missing: [...sides.missing, ...unstarted] };
  const recorded = readHistory(evidence, started).last;
  const created = readHistory(evidence, sides).last;
  const changes = compareSummaries(recorded, created, sides.wanted, platform);
  return created.milvus !== recorded.milvus || changes.length > 0 ? started : undefined;
}
