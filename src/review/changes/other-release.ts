import { readStamp } from "../../../targets/shared/stamp.ts";
import { defineNotices, message, type Notice } from "../../base/diagnostics/notice.ts";
import type { SourceFile } from "../../base/text/source.ts";
import { toolVersion } from "../../base/version.ts";
import type { Snapshot } from "./files/snapshot.ts";

const notice = defineNotices({
  "other-release": {
    effect: "none",
    text: message`the previous files came from milvusc ${"release"}, and this is ${"current"}. To see what
      changed between them, run \`milvusc explain changelog\`.`,
  },
});

/**
 * Returns a warning if another release of milvusc generated the old files. Its defaults may differ, so a plan can have
 * changes although the cluster file has none.
 */
export function warnOfOtherRelease(before: Snapshot | undefined): readonly Notice[] {
  const release = before?.stamp?.toolVersion;
  if (release === undefined || release === toolVersion) return [];

  return [notice("other-release", { release, current: toolVersion })];
}

/** Returns whether another release of milvusc wrote a generated file. */
export function isFromOtherRelease({ text }: SourceFile): boolean {
  return readStamp(text)?.toolVersion !== toolVersion;
}
