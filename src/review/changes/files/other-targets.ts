/** A change can be safe on the target that is compared, and still put data at risk on another one. */

import { defineNotices, message, type Notice } from "../../../base/diagnostics/notice.ts";
import type { Resolved } from "../../../ir/origins.ts";
import type { Change } from "../kind.ts";
import { summarize } from "../summary.ts";

const notice = defineNotices({
  "other-target-risk": {
    effect: "data-at-risk",
    text: message`if you deploy with --target ${"target"}, this change puts data at risk: ${"changes"}`,
  },
});

export function warnOfOtherTarget(target: string, risks: readonly Change[]): Notice {
  return notice("other-target-risk", { target, changes: summarize(risks) });
}

/** The values that decide where data is, on any target. If an edit keeps them, no other target needs a comparison. */
export function dataLocationInputs({ deployment }: Resolved): unknown {
  const { name, mode, milvusVersion, dependencies, dataNames, components } = deployment;
  return [name, mode, milvusVersion, dependencies, dataNames, components.map(({ image }) => image)];
}
