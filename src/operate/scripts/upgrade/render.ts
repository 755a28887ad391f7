/** Prints an upgrade plan for the terminal, as Markdown for a page or ticket, or as JSON. */

import { type PrettyStyle, paint } from "../../../base/diagnostics/render/style.ts";
import { wrapLine } from "../../../base/diagnostics/render/wrap.ts";
import { escaped, fenced } from "../../../base/text/markdown.ts";
import type { Step } from "../../../review/changes/step.ts";
import type { Plan } from "./plan.ts";

function titleOf({ cluster, versions, platform, rolling }: Plan): string {
  const start = rolling ? "Rolling upgrade of" : "Upgrade";
  return `${start} cluster "${cluster}" from Milvus ${versions[0]} to ${versions.at(-1)} with ${platform}`;
}

function introductionOf({ versions, notes }: Plan): readonly string[] {
  const between = versions.slice(1, -1);
  return [
    ...(between.length === 0
      ? []
      : [`Milvus only supports this upgrade in stages: ${versions.join(", ")}.`]),
    ...notes,
    "If a step fails or is interrupted, run it again. For help, run `milvusc explain upgrades`.",
  ];
}

interface PrintedPart {
  readonly label?: string;
  readonly text?: string;
  readonly code?: { readonly kind: "sh" | "diff"; readonly lines: readonly string[] };
}

/** Splits a step into its printed parts, in display order. */
function partsOf({
  notes = [],
  edits = [],
  commands,
  effect,
  check,
  back,
  cancel,
}: Step): readonly PrintedPart[] {
  const labelled = (label: string, step: Step | undefined): readonly PrintedPart[] =>
    step === undefined
      ? []
      : [
          {
            label,
            text: step.title,
            ...(step.commands.length > 0 && { code: shell(step.commands) }),
          },
        ];
  return [
    ...notes.map((text) => ({ text })),
    ...edits.map(({ file, difference }) => ({
      text: `Change ${file}:`,
      code: { kind: "diff", lines: difference.trimEnd().split("\n").slice(2) } as const,
    })),
    { ...(edits.length > 0 && { text: "Then run:" }), code: shell(commands) },
    ...(effect === undefined ? [] : [{ label: "Effect", text: effect }]),
    ...labelled("Check", check),
    ...labelled("If no new pod has started", cancel),
    ...labelled("Rollback", back),
  ];
}

function shell(lines: readonly string[]) {
  return { kind: "sh", lines } as const;
}

export function renderPretty(plan: Plan, style: PrettyStyle): string {
  const folded = (text: string | undefined): readonly string[] => {
    if (text === undefined) return [];
    return wrapLine(text, style).split("\n");
  };
  const part = ({ label, text, code }: PrintedPart) => [
    ...folded(label === undefined ? text : `${label}: ${text}`).map((line, index) =>
      label === undefined || index > 0
        ? line
        : paint(style, "strong", `${label}:`) + line.slice(label.length + 1),
    ),
    ...(code === undefined ? [] : code.lines.map((line) => `  ${line}`.trimEnd())),
  ];
  return `${[
    paint(style, "strong", titleOf(plan)),
    ...introductionOf(plan).flatMap(folded),
    ...plan.steps.flatMap((step, index) => [
      "",
      paint(style, "note", `${index + 1}. ${step.title}`),
      ...partsOf(step).flatMap(part),
    ]),
  ]
    .join("\n")
    .trimEnd()}\n`;
}

export function renderMarkdown(plan: Plan): string {
  const files = plan.steps.flatMap(({ edits = [] }) => edits.map(({ file }) => file));
  const part = ({ label, text, code }: PrintedPart) => [
    // A file name may contain `_` or `*`. A text that names a file uses no Markdown, so all of it is escaped.
    ...(text === undefined
      ? []
      : [
          (label === undefined ? "" : `**${label}:** `) +
            (files.some((file) => text.includes(file)) ? escaped(text) : text),
          "",
        ]),
    ...(code === undefined ? [] : [...fenced(code.kind, code.lines), ""]),
  ];
  return `${[
    `# ${titleOf(plan)}`,
    "",
    ...introductionOf(plan).flatMap((text) => [text, ""]),
    ...plan.steps.flatMap((step, index) => [
      `## ${index + 1}. ${step.title}`,
      "",
      ...partsOf(step).flatMap(part),
    ]),
  ]
    .join("\n")
    .trimEnd()}\n`;
}

/** Other programs read this JSON, so new versions of milvusc may add keys, but not remove or change them. */
export function renderJson(plan: Plan): string {
  const steps = plan.steps.map(reportedStep);
  return `${JSON.stringify({ version: 1, ...plan, steps, job: undefined }, null, 2)}\n`;
}

/** Converts a step for JSON. All keys but `cancel` are always present, even if their values are empty. */
function reportedStep({
  title,
  notes = [],
  edits = [],
  commands,
  effect = "",
  check,
  back,
  cancel,
}: Step): object {
  const part = (step: Step | undefined) => ({
    text: step?.title ?? "",
    commands: step?.commands ?? [],
  });
  return {
    title,
    notes,
    edits,
    commands,
    effect,
    check: part(check),
    back: part(back),
    cancel: cancel && part(cancel),
  };
}
