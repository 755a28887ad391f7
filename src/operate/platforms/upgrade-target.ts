/** Loads what the plan of an upgrade needs to know about a target. */

import { invariant } from "../../base/diagnostics/diagnostic.ts";
import type { Resolved } from "../../ir/origins.ts";
import { filesFor } from "../../review/changes/files/snapshot.ts";
import type { TargetEntry } from "../../review/changes/platform.ts";
import { withoutContext } from "../scripts/kubernetes/workloads.ts";
import type { UpgradeRequest } from "../scripts/upgrade/plan.ts";
import { loadPlatform } from "./index.ts";

export async function loadTarget(
  entry: TargetEntry,
): Promise<Pick<UpgradeRequest, "platform" | "viewOf">> {
  const [target, reader] = [await entry.load(), await entry.reader()];
  const viewOf = (cluster: Resolved) => {
    const files = filesFor(cluster, target);
    const { value } = reader.read(files, { milvus: cluster.deployment.milvusVersion });
    invariant(value !== undefined, `${entry.name} cannot read its own output`);
    return withoutContext(value);
  };
  return { platform: await loadPlatform(entry), viewOf };
}
