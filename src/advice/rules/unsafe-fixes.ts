/**
 * The fixes that `--unsafe-fixes` applies in any environment. Most have a twin for YAML in src/review/fix/. A rule
 * holds one of them back with an `obstacle`. production-patch.ts has those that need `--as production`.
 */
import type { Diagnostic } from "../../base/diagnostics/diagnostic.ts";
import type { Deployment } from "../../ir/schema.ts";
import { lossesOf } from "./storage/losses.ts";

export const closedPorts = "These fixes close ports. Check that no client still needs them.";

/** The warning for the first fix of each code, unless the rule has a more exact one. */
const warnings: ReadonlyMap<string, string> = new Map([
  [
    "unavailable-image",
    "These fixes replace an image. If the cluster already has data, make a backup first.",
  ],
  [
    "known-vulnerability",
    "These fixes upgrade Milvus, and you may not be able to downgrade afterwards. Make a backup first.",
  ],
  [
    "attu-version-mismatch",
    "These fixes change the Attu version, which may then not work with other Milvus instances that you open in it.",
  ],
  [
    "manual-healing",
    "These fixes turn on healing, so an object store replica will only " +
      "become ready after it has caught up with the others.",
  ],
  ["exposed-console", closedPorts],
  ["exposed-metrics", closedPorts],
  ["exposed-store", closedPorts],
  [
    "short-start-period",
    "These fixes give Milvus more time to start, so a failed startup will take longer to show.",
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
    (loss &&
      `${loss.group} has no volume for its data, so recreating its container would lose that data`);

  const first = obstacle ? { ...offer, obstacle } : { ...offer, warning, step: 0 };
  return { ...diagnostic, fixes: [first, ...others] };
}
