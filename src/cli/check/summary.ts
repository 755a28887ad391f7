/** The last line of `check`: what was checked, what was found, and what could not be checked. */
import type { Diagnostic, Fix } from "../../base/diagnostics/diagnostic.ts";
import { summaryText } from "../../base/diagnostics/render/limit.ts";
import { counted, listed } from "../../base/text/lists.ts";
import type { Tally } from "../../review/check/run.ts";

export function summaryOf(
  tally: Tally,
  diagnostics: readonly Diagnostic[],
  yamlFixes: readonly Fix[],
): string {
  const { programs, deployments, files, unchecked, foreign, excluded, skipped } = tally;
  const { lacksCluster, templates = [], leftOut = [], open = 0, closed } = tally;
  const checked = [
    programs > 0 && counted(programs, "program") + (lacksCluster ? " with no cluster" : ""),
    deployments > 0 && `${counted(deployments, "deployment")} in ${counted(files, "YAML file")}`,
  ].filter(Boolean);
  const found = summaryText(diagnostics) || (checked.length > 0 && "no problems");
  return [
    [`checked ${checked.join(" and ") || "nothing"}`, found].filter(Boolean).join(": "),
    leftOut.length > 0 && `--cluster leaves out ${listed(leftOut)}`,
    templates.length > 0 &&
      `not checked: ${listed(templates)} (without \`standalone\` or \`distributed\`, a cluster is a template)`,
    open > 0 &&
      `${counted(open, "cluster is", "clusters are")} open to other hosts without a login`,
    unchecked > 0 && `${counted(unchecked, "file")} could not be checked`,
    closed > 0 && `${counted(closed, "folder")} could not be read`,
    foreign > 0 && `${counted(foreign, "file has", "files have")} no Milvus`,
    excluded > 0 && `the project file excludes ${counted(excluded, "file")}`,
    skipped > 0 && `add --all to check ${counted(skipped, "YAML deployment")} too`,
    describeFixes(yamlFixes),
  ]
    .filter(Boolean)
    .join("; ");
}

/** Says "up to", because only `--fix-yaml` pays for the trial that may drop a fix. */
function describeFixes(fixes: readonly Fix[]): string | undefined {
  const safeCount = fixes.filter(({ safe }) => safe).length;
  if (fixes.length === 0) return undefined;
  if (safeCount === 0) return `--fix-yaml --unsafe-fixes can fix up to ${fixes.length}`;

  const withUnsafe = safeCount < fixes.length ? `, or ${fixes.length} with --unsafe-fixes` : "";
  return `--fix-yaml can fix up to ${safeCount}${withUnsafe}`;
}

/** Whether the line is needed without any finding, because silence would be taken for an all-clear. */
export function hasGaps({
  skipped,
  closed,
  lacksCluster = false,
  templates = [],
  leftOut = [],
}: Tally): boolean {
  return skipped + closed > 0 || lacksCluster || templates.length + leftOut.length > 0;
}
