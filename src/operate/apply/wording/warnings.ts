/** Sorts the warnings of a program for a plan. Old ones return at each run, and would push the plan off the screen. */

import type { Diagnostic } from "../../../base/diagnostics/diagnostic.ts";
import { printable } from "../../../base/diagnostics/render/cells.ts";
import { type PrettyStyle, paint } from "../../../base/diagnostics/render/style.ts";
import { withoutSecrets } from "../../../base/diagnostics/secrets/diagnostic.ts";
import { rangeOf } from "../../../base/text/lines.ts";
import { type Span, textOfSpan } from "../../../base/text/source.ts";
import type { BuildPlan } from "../../../review/guard/plan.ts";

/**
 * Returns whether a warning is about what was edited since the earlier output: its line causes a change, or it has a
 * word that only the new files have. A change names only one line, also if an edit has several.
 */
export function isFromEdit({ primary }: Diagnostic, { folders }: BuildPlan): boolean {
  const changes = folders
    .flatMap(({ verdict }) => verdict?.differences ?? [])
    .flatMap((difference) => difference.changes);
  if (changes.some(({ at }) => at !== undefined && nameLine(at) === nameLine(primary))) return true;

  const words = textOfSpan(primary).match(/\d[\w.]{3,}|\w{4,}/g) ?? [];
  return folders
    .flatMap(({ states }) => states)
    .some(({ before, after }) =>
      words.some((word) => before?.includes(word) === false && after?.includes(word)),
    );
}

function nameLine(span: Span): string {
  return `${span.source.name}:${rangeOf(span).start.line}`;
}

/** Returns one line for each warning, and then one with the command that shows them in full. */
export function renderBriefly(
  diagnostics: readonly Diagnostic[],
  command: string,
  style: PrettyStyle,
): string {
  const lines = diagnostics.map(withoutSecrets).map(({ severity, code, message, primary }) => {
    const place = paint(style, "quiet", `(${printable(nameLine(primary), style.ascii)})`);
    return `${paint(style, severity, `${severity}[${code}]`)}: ${printable(message, style.ascii)}  ${place}\n`;
  });
  return lines.length === 0 ? "" : `${lines.join("")}For details, run \`${command}\`.\n\n`;
}
