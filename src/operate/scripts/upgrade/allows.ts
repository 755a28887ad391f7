/** `build` may stop for the changes that an upgrade makes, so the plan's edit accepts those that its script handles. */

import type { Edit } from "../../../base/diagnostics/diagnostic.ts";
import { changeSources } from "../../../base/diagnostics/fix.ts";
import { withStatements } from "../../../compiler/syntax/edit.ts";
import { locate } from "../../../compiler/syntax/find.ts";
import { quoted } from "../../../compiler/syntax/tokens.ts";
import { allowancePath, type Resolved } from "../../../ir/origins.ts";
import { allowCodeOf } from "../../../review/changes/allow.ts";
import { findGuardedChanges } from "../../../review/changes/compare.ts";
import { isRefusedByBuild } from "../../../review/changes/guards.ts";
import { isSynced } from "../../../review/changes/installers.ts";
import type { Platform } from "../../../review/changes/platform.ts";
import { type Compile, sameClusterIn } from "./rewrite.ts";
import type { ClusterVersion } from "./versions.ts";

/** The script has a way back, and stops Milvus before it restarts a store. A rolling upgrade restarts none. */
const handledCodes = ["other-milvus-line", "unsafe-store-restart"];

/** Returns `after` with the `allow` statements that `milvusc build` and the check in CI need. */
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

  const reason = `upgraded to ${after.resolved.deployment.milvusVersion} with the upgrade script`;
  const edits = [...new Set(codes)].flatMap((code) => allowEdits(after.resolved, code, reason));
  const sources = changeSources(after.sources, edits);
  const resolved = sameClusterIn(compile(sources).resolved, after.resolved) ?? after.resolved;
  const why =
    "`milvusc build` and `milvusc diff` only accept this step with the new `allow`. Remove it in a later commit.";
  return { ...after, sources, resolved, reasons: [...after.reasons, why] };
}

/** A cluster can have only one `allow` for a code, so one from an earlier step or upgrade gets the new reason. */
function allowEdits(
  { deployment, origins }: Resolved,
  code: string,
  reason: string,
): readonly Edit[] {
  const earlier = deployment.allowances.find((allow) => allow.code === code && !allow.component);
  const written = earlier && locate(origins.placeOf(allowancePath(earlier)))?.item?.values.at(-1);
  return written
    ? [{ span: written.span, text: quoted(reason) }]
    : withStatements(origins.placeOf([]), `allow ${code} ${quoted(reason)}`);
}
