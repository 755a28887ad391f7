/** `build` may stop for the changes that an upgrade makes, so the plan's edit accepts those that its script handles. */

import { changeSources } from "../../../base/diagnostics/fix.ts";
import { withStatements } from "../../../compiler/syntax/edit.ts";
import { allowCodeOf } from "../../../review/changes/allow.ts";
import { findGuardedChanges } from "../../../review/changes/compare.ts";
import { isRefusedByBuild } from "../../../review/changes/guards.ts";
import { isSynced } from "../../../review/changes/installers.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { type Compile, sameClusterIn } from "./rewrite.ts";
import type { ClusterVersion } from "./versions.ts";

/** The script has a way back, and stops Milvus before it restarts a store. A rolling upgrade restarts none. */
const handledCodes = ["other-milvus-line", "unsafe-store-restart"];

/** Returns `after` with the `allow` statements that the script's own `milvusc build` needs. */
export function withAllows(
  before: ClusterVersion,
  after: ClusterVersion,
  platform: Platform,
  compile: Compile,
): ClusterVersion {
  const codes = findGuardedChanges(before.view, after.view, platform)
    .filter(({ code }) => handledCodes.includes(code))
    .filter((change) => isRefusedByBuild(change, isSynced(after.view)))
    .map(allowCodeOf);
  if (codes.length === 0) return after;

  const { deployment, origins } = after.resolved;
  const reason = `upgraded to ${deployment.milvusVersion} with the upgrade script`;
  const statements = [...new Set(codes)].map((code) => `allow ${code} "${reason}"`);
  const sources = changeSources(after.sources, withStatements(origins.placeOf([]), ...statements));
  const resolved = sameClusterIn(compile(sources).resolved, after.resolved) ?? after.resolved;
  const why =
    "The script runs `milvusc build`, which only accepts this step with the new `allow`. Remove it in a later commit.";
  return { ...after, sources, resolved, reasons: [...after.reasons, why] };
}
