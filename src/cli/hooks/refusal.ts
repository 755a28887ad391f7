/** The report of the hook `milvusc-diff` for a commit that it stops: what blocks it, and the way on. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { paint } from "../../base/diagnostics/render/style.ts";
import { oneLine } from "../../base/text/lines.ts";
import { counted } from "../../base/text/lists.ts";
import { worstRank } from "../../review/changes/compare.ts";
import { type Difference, followSteps } from "../../review/changes/difference.ts";
import { headlineOf, nameCluster } from "../../review/changes/headings.ts";
import { type Limit, ranks, reaches } from "../../review/changes/kind.ts";
import { acceptanceLine, sectionsOf } from "../../review/changes/render.ts";
import { uncheckedAdvice, uncheckedLines } from "../../review/changes/unchecked.ts";
import { describeResult } from "../../review/changes/verdict.ts";
import type { Outcome } from "../../review/repository/pipeline.ts";
import type { Call } from "../command.ts";
import { styleOf } from "../compiler.ts";
import { limitsOf } from "../diff/fail-on.ts";
import { fullCommand } from "./diff.ts";

/** With these, the report has at most 11 lines besides those about unchecked changes, and pre-commit adds 4. */
const mostChanges = 3;
const mostClusters = 3;

/** Returns the worst cluster with its blocking changes, and the others by name. `base` replaces that of `--against`. */
export function renderRefusal(call: Call, outcome: Outcome, base: string | undefined): string {
  const limits = limitsOf(call);
  const [worst, ...others] = outcome.differences
    .map((difference) => withBlockingChanges(difference, limits))
    .filter(({ changes }) => changes.length > 0)
    .sort((first, second) => ranks.indexOf(second.rank) - ranks.indexOf(first.rank));
  const unchecked = [
    ...uncheckedLines(outcome.differences),
    ...uncheckedAdvice(outcome.differences, limits),
  ];
  if (worst === undefined) return unchecked.map((line) => `${line}\n`).join("");

  const style = styleOf(call.host, call.host.output);
  const heading =
    paint(style, "strong", `${nameCluster(worst)}: `) + paint(style, "error", headlineOf(worst));
  const warnings = outcome.warnings.map((warning) => `warning: ${renderNotice(warning)}`);
  const remedy = worst.procedure || worst.removal ? "the steps" : "the whole report";

  const lines = [
    heading,
    ...describeChanges(worst),
    ...nameOthers(others),
    ...warnings,
    ...acceptanceLine([worst]),
    ...unchecked,
    `For ${remedy}, run \`${fullCommand(call, base)}\`.`,
    describeResult(outcome) ?? "",
  ];
  return lines.map((line) => `${oneLine(line)}\n`).join("");
}

/** Milder changes often only follow from the worst, and go away with it. */
function withBlockingChanges(difference: Difference, limits: readonly Limit[]): Difference {
  const blocking = difference.changes.filter((change) =>
    limits.some((limit) => reaches(change, limit)),
  );
  const rank = worstRank(blocking);
  const changes = blocking.filter((change) => change.rank === rank || change.opensAccess);
  return { ...difference, note: undefined, rank, changes };
}

/** Only the first change has its reason and its help. */
function describeChanges(difference: Difference): readonly string[] {
  const all = sectionsOf(difference).flatMap(({ lines }) => lines);
  const shown = all.length > mostChanges ? all.slice(0, mostChanges - 1) : all;

  const lines = shown.flatMap(({ text, place, remarks }, index) => [
    `  ${text}${place === undefined ? "" : `  (${place})`}`,
    ...(index === 0 ? remarks : []).map(
      (remark) => `    ${remark.replace(followSteps, "move the data first")}`,
    ),
  ]);
  const hidden = all.length - shown.length;
  return hidden > 0 ? [...lines, `  and ${counted(hidden, "more change")}`] : lines;
}

function nameOthers(others: readonly Difference[]): readonly string[] {
  const names = others
    .slice(0, mostClusters)
    .map((other) => `${nameCluster(other)}: ${headlineOf(other)}`);
  const more = others.length > mostClusters ? [`and ${others.length - mostClusters} more`] : [];
  return names.length === 0 ? [] : [`also ${[...names, ...more].join("; ")}`];
}
