/**
 * The fixes that `--unsafe-fixes` applies in any environment. Most have a twin for YAML in src/review/fix/. A rule
 * holds one of them back with an `obstacle`. production-patch.ts has those that need `--as production`.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Deployment } from "../model/schema.ts";
import { lossesOf } from "./storage/losses.ts";

export const closedPorts = "The patch closes ports. Check who uses them.";

/** The warning for the first fix of each code, unless the rule has a more exact one. */
const warnings: ReadonlyMap<string, string> = new Map([
  [
    "unavailable-image",
    "The patch replaces an image. If the cluster has data, make a backup first.",
  ],
  [
    "known-vulnerability",
    "The patch upgrades Milvus, which promises no way back. Make a backup first.",
  ],
  [
    "attu-version-mismatch",
    "The patch changes Attu, which may then not fit another Milvus that you open in it.",
  ],
  [
    "manual-healing",
    "The patch turns on healing: a member is then ready only when it has caught up.",
  ],
  ["exposed-console", closedPorts],
  ["exposed-metrics", closedPorts],
  ["exposed-store", closedPorts],
  [
    "short-start-period",
    "The patch gives Milvus more time to start, so a failed start shows later.",
  ],
]);

/** Returns the diagnostic with a `warning` on its first fix, or with the reason why only the user may apply it. */
export function withUnsafeFix(diagnostic: Diagnostic, deployment: Deployment): Diagnostic {
  const [fix, ...others] = diagnostic.fixes;
  const usual = warnings.get(diagnostic.code);
  if (fix === undefined || fix.safe || usual === undefined) return diagnostic;

  const [loss] = lossesOf(deployment);
  const { warning = usual, ...offer } = fix;
  const obstacle =
    fix.obstacle ??
    (loss && `${loss.group} has no volume for its data, which a new container would lose`);

  const first = obstacle ? { ...offer, obstacle } : { ...offer, warning, step: 0 };
  return { ...diagnostic, fixes: [first, ...others] };
}
