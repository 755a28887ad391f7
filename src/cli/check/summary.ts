/** The last line of `check`: what was checked, what was found, and what could not be checked. */
import { type Diagnostic, hasErrors } from "../../base/diagnostics/diagnostic.ts";
import { summaryText } from "../../base/diagnostics/render/limit.ts";
import { counted, listed } from "../../base/text/lists.ts";
import type { Tally } from "../../review/check/run.ts";
import type { FixOffer } from "../../review/fix/preview.ts";

/** The notes about something that a program does not show, each with the question that stays open. */
const openQuestions: Readonly<Record<string, string>> = {
  "assumed-survival": "the assumptions behind `survive`",
  "expiring-queue": "whether rows are flushed before the message queue deletes them",
  "short-stop-timeout": "whether nodes can hand off their data within the grace period",
  "unchecked-statement": "the file listed in `passwords`",
};

export function summaryOf(
  tally: Tally,
  diagnostics: readonly Diagnostic[],
  offer: FixOffer,
  failsForGap = false,
): string {
  const { programs, deployments, files, unchecked, foreign, excluded, skipped } = tally;
  const { lacksCluster, templates = [], leftOut = [], open = 0, closed, partly = 0 } = tally;
  const checked = [
    programs > 0 && counted(programs, "cluster file") + (lacksCluster ? " with no cluster" : ""),
    deployments > 0 && `${counted(deployments, "deployment")} in ${counted(files, "YAML file")}`,
  ].filter(Boolean);
  const questions = new Set(
    diagnostics.flatMap(({ code, severity }) => (severity === "note" && openQuestions[code]) || []),
  );
  const found =
    summaryText(diagnostics) ||
    (checked.length > 0 &&
      (lacksCluster && deployments === 0 ? "nothing to check" : "no problems"));
  return [
    [`checked ${checked.join(" and ") || "nothing"}`, found].filter(Boolean).join(": "),
    leftOut.length > 0 && `skipped ${listed(leftOut)} because of --cluster`,
    templates.length > 0 &&
      `not checked: ${listed(templates)} (a cluster without \`standalone\` or \`distributed\` is only a template)`,
    open > 0 &&
      `${counted(open, "cluster is", "clusters are")} open to other hosts without authentication`,
    questions.size > 0 && `not checked: ${listed([...questions])}`,
    partly > 0 && `${counted(partly, "deployment")} could only be partly checked`,
    unchecked > 0 && `${counted(unchecked, "file")} could not be checked`,
    closed > 0 && `${counted(closed, "folder")} could not be read`,
    foreign > 0 && `didn't recognize Milvus in ${counted(foreign, "file")}`,
    excluded > 0 && `.milvusc.yaml excludes ${counted(excluded, "file")}`,
    skipped > 0 && `add --all to check ${counted(skipped, "YAML deployment")} too`,
    diagnostics.length > 0 && describeFixes(offer),
    describeDataFailure(diagnostics),
    failsForGap && describeStrictFailure(tally),
  ]
    .filter(Boolean)
    .join("; ");
}

/** Other warnings pass, so an exit code of 1 without any error needs its reason. */
function describeDataFailure(diagnostics: readonly Diagnostic[]): string | undefined {
  const codes = new Set(diagnostics.filter(({ harm }) => harm === "data").map(({ code }) => code));
  if (codes.size === 0 || hasErrors(diagnostics)) return undefined;
  return `data is at risk, so the check fails until you fix or \`allow\` ${listed([...codes])}`;
}

function describeStrictFailure({ missed = [] }: Tally): string {
  const files = [...new Set(missed.map(({ primary }) => primary.source.name))];
  const named = files.length > 3 ? [...files.slice(0, 2), `${files.length - 2} more`] : files;
  return files.length > 0
    ? `--strict fails because ${listed(named)} couldn't be checked: see \`milvusc explain partly-checked\``
    : "--strict fails unless you add --all, or set `all: false` in .milvusc.yaml";
}

/** Says "up to", because a file that was not checked may use a checked one, and stand against a fix. */
function describeFixes({ fixes, isCertain }: FixOffer): string | undefined {
  const safeCount = fixes.filter(({ safe }) => safe).length;
  if (fixes.length === 0) return undefined;
  if (!isCertain)
    return `add --fix-yaml ${safeCount === 0 ? "--unsafe-fixes " : ""}--diff to see what can be fixed`;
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
