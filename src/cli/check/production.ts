/** Names the two ways to a program for production, below the findings that a patch would fix. */
import { isInProductionPatch, namesOtherEnvironment } from "../../advice/rules/production-patch.ts";
import type { CheckOutcome } from "../../review/check/check.ts";
import type { Call } from "../command.ts";

export const starterAdvice =
  "If this is a new cluster, `milvusc init --as production` creates a complete cluster file.\n";

/** Returns no text if the patch would also change a cluster that this run does not check for production. */
export function adviseProduction(call: Call, { diagnostics, clusters = [] }: CheckOutcome): string {
  const patched = clusters.filter((cluster) => !namesOtherEnvironment(cluster));
  if (call.value("as") === "production" && clusters.length > 0 && patched.length === 0)
    return `The fixes for production don't change clusters that set a different \`environment\`.\n${starterAdvice}`;

  const isProduction = patched.every(
    ({ deployment }) => (call.value("as") ?? deployment.environment) === "production",
  );
  const hasPatch = diagnostics.some(
    (finding) => finding.severity !== "note" && isInProductionPatch(finding),
  );
  if (patched.length === 0 || !isProduction || !hasPatch) return "";
  if (call.operands.includes("-")) return starterAdvice;

  const missing = ["as production", "fix", "unsafe-fixes"].filter(
    (option) => !call.has(option.replace(/ .*/, "")),
  );
  if (missing.length === 0) return starterAdvice;

  const options = [...missing, "diff"].map((option) => `--${option}`).join(" ");
  return `To see the fixes as one patch, add \`${options}\`.\n${starterAdvice}`;
}
