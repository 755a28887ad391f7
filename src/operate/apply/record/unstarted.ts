/** `docker compose create` makes containers from any checkout. Until they start, they say nothing about the data. */
import type { Platform } from "../../../review/changes/platform.ts";
import type { Sides } from "./history.ts";
import { findValidRecord, type Survey } from "./records.ts";
import { compareSummaries, summarizeView } from "./summary.ts";

/** Returns whether no installed Milvus has ever started, and the record has another version or other stores. */
export function isOverruledByRecord(
  { installed, missing }: Sides,
  unstarted: readonly string[],
  survey: Survey,
  platform: Platform,
): boolean {
  const recorded = findValidRecord(survey)?.cluster;
  if (installed === undefined || recorded === undefined) return false;

  const roles = installed.workloads.filter(
    ({ name, product, isTask }) => product === "milvus" && !isTask && !missing.includes(name),
  );
  if (roles.length === 0 || roles.some(({ name }) => !unstarted.includes(name))) return false;

  const created = summarizeView(installed, survey.resolveFolder);
  return (
    created.milvus !== recorded.milvus ||
    compareSummaries(recorded, created, installed, platform).length > 0
  );
}
