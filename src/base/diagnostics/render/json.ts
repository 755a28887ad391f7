/** Renders diagnostics as JSON. New versions may only add keys, because scripts read the output. */
import { rangeOf } from "../../text/lines.ts";
import type { Span } from "../../text/source.ts";
import type { Diagnostic } from "../diagnostic.ts";
import { forPrograms } from "./limit.ts";

export interface DiagnosticsJson {
  readonly version: number;
  readonly diagnostics: readonly ReturnType<typeof diagnosticJson>[];
  readonly omitted?: number;
}

export function renderJson(diagnostics: readonly Diagnostic[]): string {
  const { shown, omittedCount } = forPrograms(diagnostics);
  const report: DiagnosticsJson = {
    version: 1,
    diagnostics: shown.map(diagnosticJson),
    ...(omittedCount === 0 ? {} : { omitted: omittedCount }),
  };
  return `${JSON.stringify(report, null, 2)}\n`;
}

function diagnosticJson(diagnostic: Diagnostic) {
  const { code, severity, message, primary, primaryLabel, labels, why, help } = diagnostic;
  const primaries = primaryLabel === undefined ? [] : [{ span: primary, message: primaryLabel }];
  return {
    code,
    severity,
    message,
    ...place(primary),
    labels: [...primaries, ...labels].map(({ span, message: text }) => ({
      ...place(span),
      message: text,
    })),
    seen: diagnostic.seen,
    harm: diagnostic.harm,
    why,
    help,
    commands: diagnostic.commands,
    fixes: diagnostic.fixes.map(({ title, safe, warning, edits }) => ({
      title,
      safe,
      warning,
      edits: edits.map(({ span, text }) => ({ ...place(span), text })),
    })),
  };
}

function place(span: Span) {
  return { file: span.source.name, range: rangeOf(span) };
}
