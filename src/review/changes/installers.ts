/** Tells whether a message may advise `milvusc apply`, which leaves some clusters to the tool that installs them. */

import { gitOpsToolIn } from "../../ir/gitops.ts";
import type { View } from "../../view/view.ts";

/** Returns whether the files were generated with `gitops`, so that Argo CD or Flux installs them. */
export function isSynced({ files }: View): boolean {
  return gitOpsToolIn(files) !== undefined;
}

/** False for a part of a parent chart, and for a folder that Argo CD or Flux installs. */
export function canApply(view: View): boolean {
  return !view.hasParent && !isSynced(view);
}

/** Returns the command with which an upgrade to another release series begins, in backticks. */
export function upgradeCommand(view: View): string {
  return canApply(view) ? "`milvusc apply --upgrade copy`" : "`milvusc upgrade --to VERSION`";
}
