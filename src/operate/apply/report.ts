/** Prints a run of `apply` as JSON or Markdown. Both begin as the output of `diff` does. */

import { hideInNotice, renderNotice } from "../../base/diagnostics/notice.ts";
import { fenced } from "../../base/text/markdown.ts";
import type { Difference } from "../../review/changes/difference.ts";
import { renderMarkdown, reportOf, withCode } from "../../review/changes/render.ts";
import { printField } from "./fields.ts";
import type { Refusal } from "./installer.ts";
import type { Plan } from "./plan.ts";
import { listSections, type Section } from "./render.ts";
import { printStep } from "./steps/print.ts";
import { describeBasis, type PlanInputs } from "./teamwork/basis.ts";

export type Outcome =
  "planned" | "unchanged" | "applied" | "refused" | "declined" | "failed" | "interrupted";

/** What a run has come to. The run fills it in as far as it gets. */
export interface Report {
  outcome: Outcome;
  subject?: string;
  /** Where the steps run. */
  folder: string;
  plan?: Plan;
  /** What the plan was made from. */
  inputs?: PlanInputs;
  refusals: readonly Refusal[];
  failure?: string;
  /** The number of the revision that this run has added. */
  revision?: number | undefined;
  /** The revision that runs again, after this run's change has failed. */
  revertedTo?: number;
}

/** Takes the secrets out of a text. It must see each text before that is escaped. */
type Hide = (text: string) => string;

export type ReportJson = ReturnType<typeof toReportJson>;

/** Returns the JSON of `diff` with further keys. Later releases may only add keys. */
export function renderJsonReport(report: Report, hide: Hide): string {
  const hideText = (_: string, value: unknown) => (typeof value === "string" ? hide(value) : value);
  return `${JSON.stringify(toReportJson(report, hide), hideText, 2)}\n`;
}

function toReportJson(report: Report, hide: Hide) {
  const { outcome, subject, plan, inputs, refusals, failure } = report;
  const { fields = [], removed = [], kept = [], unchecked = [], notes = [] } = plan ?? {};
  return {
    version: 1,
    outcome,
    subject,
    differences: plan === undefined ? [] : [reportOf(plan.difference)],
    fields: fields.map(printField),
    removed,
    kept,
    unchecked: unchecked.map(renderNotice),
    warnings: plan?.difference.warnings.map(renderNotice) ?? [],
    notes,
    steps: plan?.refusals.length === 0 ? plan.steps.map((step) => printStep(step)) : [],
    basis: plan && inputs && describeBasis(inputs, plan.steps, hide),
    refusals,
    failure,
    revision: report.revision,
    revertedTo: report.revertedTo,
  };
}

/** Returns a comment for a pull request. */
export function renderMarkdownReport(report: Report, hide: Hide): string {
  const { outcome, subject, folder, plan, refusals, failure } = report;
  const paragraph = (text: string): string => `${withCode(hide(text))}\n`;
  const block = (title: string, lines: readonly string[]): string =>
    `${paragraph(title)}\n${fenced("text", lines.map(hide)).join("\n")}\n`;

  const ofPlan = plan && [
    renderMarkdown([hideInChanges(plan.difference, hide)]),
    ...plan.notes.map(paragraph),
    ...listAll(plan, folder)
      .filter(([, lines]) => lines.length > 0)
      .map(([title, lines]) => block(title, lines)),
  ];
  return [
    ...(ofPlan ?? []),
    ...refusals.map(({ code, reason, remedy }) =>
      block(`Refused (\`${code}\`): ${reason}`, remedy),
    ),
    ...(failure === undefined ? [] : [paragraph(failure)]),
    paragraph(subject === undefined ? `Outcome: ${outcome}` : `Outcome for ${subject}: ${outcome}`),
  ].join("\n");
}

function listAll(plan: Plan, folder: string): readonly Section[] {
  return [
    ["Changes to the installed cluster:", plan.fields.map(printField)],
    ["Not in the cluster file, and will be removed:", plan.removed],
    ...listSections(plan, folder),
  ];
}

function hideInChanges(difference: Difference, hide: Hide): Difference {
  const changes = difference.changes.map((change) => ({
    ...change,
    message: hide(change.message),
    why: hide(change.why),
    ...(change.help !== undefined && { help: hide(change.help) }),
  }));
  return {
    ...difference,
    changes,
    warnings: difference.warnings.map((warning) => hideInNotice(warning, hide)),
  };
}
