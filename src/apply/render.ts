/** Prints the plan of `apply`: the ranked changes as `diff` prints them, the values, and the steps. */
import { renderPretty } from "../changes/render.ts";
import { type PrettyStyle, paint } from "../diagnostics/render/style.ts";
import { folderText } from "../repository/files/folders.ts";
import type { Refusal, Step } from "./installer.ts";
import type { Plan } from "./plan.ts";

const mostFields = 40;

export function renderPlan(plan: Plan, folder: string, style: PrettyStyle): string {
  const { difference, fields, notes, refusals, steps } = plan;
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0
      ? []
      : ["", paint(style, "strong", title), ...lines.map((line) => `  ${line}`)];
  const more = fields.length > mostFields ? [`and ${fields.length - mostFields} more`] : [];

  const lines = [
    ...section("From what is installed to the files:", [...fields.slice(0, mostFields), ...more]),
    ...notes.flatMap((note) => ["", note]),
    ...section(
      `Steps, in ${folderText(folder)}:`,
      refusals.length > 0 ? [] : steps.flatMap(stepLines),
    ),
  ];
  return renderPretty([difference], style) + lines.map((line) => `${line}\n`).join("");
}

function stepLines({ text, needsReadyCluster }: Step): readonly string[] {
  return needsReadyCluster ? ["# When all is ready:", text] : [text];
}

export function renderRefusal({ reason, remedy }: Refusal, style: PrettyStyle): string {
  const lines = remedy.map((line) => `  ${line}\n`);
  return `${paint(style, "error", "refused")}: ${reason}\n${lines.join("")}`;
}
