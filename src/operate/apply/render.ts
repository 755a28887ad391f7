/** Prints the plans of `apply` and `destroy` for a terminal. The ranked changes look as they do in `diff`. */

import { renderNotice } from "../../base/diagnostics/notice.ts";
import { type PrettyStyle, paint } from "../../base/diagnostics/render/style.ts";
import { oneLine } from "../../base/text/lines.ts";
import { prettyDifference } from "../../review/changes/render.ts";
import { folderText } from "../../review/repository/files/folders.ts";
import type { Destruction, Refusal } from "./installer.ts";
import type { Plan } from "./plan.ts";
import { printStep } from "./steps/print.ts";
import type { Step } from "./steps/step.ts";
import { listConsequences, renderChanges, signed } from "./wording/changes.ts";

export type Section = readonly [title: string, lines: readonly string[]];

const mostFields = 40;
const mostReasons = 3;

/** After these, the plan compares the wrong containers, and its other refusals follow from that. */
const codesOfWrongProject = ["foreign-project", "other-project"];

/** Returns the plan as text. `folder` is where the steps run. */
export function renderPlan(plan: Plan, folder: string, style: PrettyStyle): string {
  const lines = [
    ...abridge(renderChanges(plan, style), mostFields),
    ...plan.removed.map((object) => signed(style, "-", object)),
  ];

  return [
    prettyDifference({ ...plan.difference, changes: listConsequences(plan) }, style, lines),
    ...plan.notes.map((note) => `\n${note}\n`),
    renderSections(listSections(plan, folder), style),
  ].join("");
}

/** Returns the lists that follow the changes, with their titles. A refused plan has no steps. */
export function listSections(plan: Plan, folder: string): readonly Section[] {
  return [
    ["Not in the cluster file, but will be kept:", plan.kept.map(oneLine)],
    ["Not checked:", plan.unchecked.map(renderNotice).map(oneLine)],
    [`Steps (run in ${folderText(folder)}):`, listSteps(plan)],
  ];
}

/** Returns the plan of `destroy` as text. */
export function renderDestruction(destruction: Destruction, style: PrettyStyle): string {
  const { warnings, removed, stopped = [], kept, unchecked } = destruction;
  const sections: readonly Section[] = [
    ["Will be removed:", removed.map((object) => signed(style, "-", object))],
    ["Will be stopped:", stopped.map(oneLine)],
    ["Will be kept:", kept.map(oneLine)],
    ["Not checked:", unchecked.map(renderNotice).map(oneLine)],
    ["Steps:", listSteps(destruction)],
  ];
  const lines = warnings.map(
    (warning) => `${paint(style, "warning", "warning")}: ${oneLine(renderNotice(warning))}\n`,
  );
  return lines.join("") + renderSections(sections, style);
}

/** Returns the sections that have lines, each after an empty line. */
export function renderSections(sections: readonly Section[], style: PrettyStyle): string {
  return sections
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) => `\n${paint(style, "strong", title)}\n${indent(lines)}`)
    .join("");
}

/**
 * Returns the first remedy, below the reasons that share it. Each further cause gets one line, because its remedy may
 * no longer fit after the first step. JSON has them all in full.
 */
export function renderRefusals(refusals: readonly Refusal[], style: PrettyStyle): string {
  const causes = Map.groupBy(refusals, ({ code, remedy }) => [code, ...remedy].join("\n"));
  const [alike = [], ...further] = causes.values();
  if (alike[0] === undefined) return "";

  const { code, remedy } = alike[0];
  const label = paint(style, "error", "refused");
  const reasons = alike.map(({ reason }) => oneLine(reason));
  const others = (codesOfWrongProject.includes(code) ? [] : further)
    .flatMap((same) => same.slice(0, 1))
    .map((other) => `also ${label}: ${oneLine(other.reason)} (code: ${other.code})`);

  return [
    `${label}: ${abridge(reasons, mostReasons).join("\n         ")}\n`,
    indent([...remedy, paint(style, "quiet", `code: ${code}`)]),
    ...abridge(others, mostReasons).map((line) => `${line}\n`),
  ].join("");
}

function abridge(lines: readonly string[], most: number): readonly string[] {
  const hidden = lines.length - most;
  const more = hidden > 0 ? [`and ${hidden} more (use --format json to list all)`] : [];
  return [...lines.slice(0, most), ...more];
}

function listSteps({ steps, refusals }: Pick<Plan, "steps" | "refusals">): readonly string[] {
  const toLines = (step: Step): readonly string[] =>
    step.needsReadyCluster ? ["# Once the cluster is ready:", printStep(step)] : [printStep(step)];
  return refusals.length > 0 ? [] : steps.flatMap(toLines);
}

function indent(lines: readonly string[]): string {
  return lines.map((line) => `  ${line}\n`).join("");
}
