import { toolVersion } from "../../base/version.ts";
import type { Snapshot } from "./files/snapshot.ts";

/**
 * Returns a warning if another release of milvusc generated the old files. Its defaults may differ, so a plan can have
 * changes although the cluster file has none.
 */
export function warnOfOtherRelease(before: Snapshot | undefined): readonly string[] {
  const release = before?.resolved ? undefined : before?.stamp?.toolVersion;
  if (release === undefined || release === toolVersion) return [];

  return [
    `the previous files came from milvusc ${release}, and this is ${toolVersion}. ` +
      "To see what changed between them, run `milvusc explain changelog`.",
  ];
}
