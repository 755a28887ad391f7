/** Tells whether a message may advise `milvusc apply`, which leaves some clusters to the tool that installs them. */

import { gitOpsToolIn } from "../../compiler/model/gitops.ts";
import type { View } from "../../compiler/read/view.ts";

/** False for a part of a parent chart, and for a folder that Argo CD or Flux installs. */
export function canApply({ hasParent, files }: View): boolean {
  return !hasParent && gitOpsToolIn(files) === undefined;
}

/** Returns the command with which an upgrade to another release series begins, in backticks. */
export function upgradeCommand(view: View): string {
  return canApply(view) ? "`milvusc apply --upgrade copy`" : "`milvusc upgrade --to VERSION`";
}
