/** Takes the secrets out of a diagnostic. Each output format prints the result, and never the original. */
import { type SourceFile, type Span, textOfSpan } from "../../text/source.ts";
import type { Diagnostic, Edit } from "../diagnostic.ts";
import { secretsIn } from "./find.ts";
import { hideSecrets, masked, placeholder } from "./hide.ts";

/** For the sentences only, so that the fixes can still be applied. `sources` are the files that they may quote. */
export function withSafeWords(diagnostic: Diagnostic, sources: readonly SourceFile[]): Diagnostic {
  const { message, primaryLabel, labels, why, help, fixes } = diagnostic;
  const hide = (text: string): string => hideSecrets(text, sources);
  return {
    ...diagnostic,
    message: hide(message),
    primaryLabel: primaryLabel && hide(primaryLabel),
    labels: labels.map((label) => ({ ...label, message: hide(label.message) })),
    why: why && hide(why),
    help: help && hide(help),
    fixes: fixes.map((fix) => ({
      ...fix,
      title: fix.edits
        .filter(writesSecret)
        .reduce((title, { text }) => title.replace(text.trim(), placeholder), hide(fix.title)),
    })),
  };
}

/** A fix that would write a secret loses its edits: a tool that applied them with stars would change the password. */
export function withoutSecrets(diagnostic: Diagnostic): Diagnostic {
  const spans = [diagnostic.primary, ...diagnostic.labels.map(({ span }) => span)];
  const { primary, labels, fixes, ...rest } = withSafeWords(diagnostic, [
    ...new Set(spans.map(({ source }) => source)),
  ]);
  return {
    ...rest,
    primary: inMasked(primary),
    labels: labels.map((label) => ({ ...label, span: inMasked(label.span) })),
    fixes: fixes.map((fix) => ({
      ...fix,
      edits: fix.edits.some(writesSecret)
        ? []
        : fix.edits.map((edit) => ({ ...edit, span: inMasked(edit.span) })),
    })),
  };
}

function inMasked(span: Span): Span {
  return { ...span, source: masked(span.source) };
}

function writesSecret({ span, text }: Edit): boolean {
  const { source } = span;
  if (text.trim() === "") return false;
  // The fix may have quoted or escaped the secret.
  const letters = (written: string): string => written.replace(/[\s\p{P}\p{S}]/gu, "");
  const repeatsSecret = secretsIn(source)
    .filter((range) => range.start < span.end && span.start < range.end)
    .some((range) => letters(text).includes(letters(textOfSpan({ ...range, source }))));
  return repeatsSecret || hideSecrets(text, [source]) !== text;
}
