/** Takes the secrets out of a diagnostic. Each output format prints the result, and never the original. */
import { type SourceFile, type Span, textOfSpan } from "../../text/source.ts";
import type { Diagnostic, Edit, Fix } from "../diagnostic.ts";
import { hideSecrets, inMasked, leastLength, placeholder } from "./hide.ts";
import { addSecret, secretsAt } from "./known.ts";
import { kindToHide } from "./names.ts";

/** For the sentences only, so that the fixes can still be applied. `sources` are the files that they may quote. */
export function withSafeWords(diagnostic: Diagnostic, sources: readonly SourceFile[]): Diagnostic {
  const { message, primary, primaryLabel, labels, why, help, fixes } = diagnostic;
  const hide = (text: string): string => hideSecrets(withoutQuotesOf(primary, text), sources);
  return {
    ...diagnostic,
    message: hide(message),
    primaryLabel: primaryLabel && hide(primaryLabel),
    labels: labels.map((label) => ({ ...label, message: hide(label.message) })),
    why: why && hide(why),
    help: help && hide(help),
    fixes: fixes.map((fix) => ({
      ...fix,
      title: safeTitle(fix, diagnostic, sources),
      ...(fix.writes && { writes: safeTitle({ ...fix, title: fix.writes }, diagnostic, sources) }),
    })),
  };
}

export function safeTitle(
  { title, edits }: Pick<Fix, "title" | "edits">,
  diagnostic: Diagnostic,
  sources = filesOf(diagnostic),
): string {
  const hidden = hideSecrets(withoutQuotesOf(diagnostic.primary, title), sources);
  return edits
    .filter(writesSecret)
    .reduce((rest, { text }) => rest.replace(text.trim(), placeholder), hidden);
}

/** Returns the diagnostic with safe sentences. An editor applies the fixes itself, so they keep their text. */
export function forEditor(diagnostic: Diagnostic): Diagnostic {
  return withSafeWords(diagnostic, filesOf(diagnostic));
}

function filesOf({ primary, labels }: Diagnostic): readonly SourceFile[] {
  return [...new Set([primary.source, ...labels.map(({ span }) => span.source)])];
}

const bareName = /^"?[\w.-]+"?$/;
const valueAfterName =
  /^(["']?(?:[:=]|,\s*value:|[ \t]+env \w+)?[ \t]*)((?:"(?:[^"\\\n]|\\.)*"|'[^'\n]*'|[^\s,;{}"'][^\s,;]*))/;

/** A name that a fix corrects to that of a secret has a secret as its value, however far off its spelling is. */
export function addMisspeltSecrets(diagnostics: readonly Diagnostic[]): void {
  for (const { span, text } of diagnostics
    .flatMap(({ fixes }) => fixes)
    .flatMap(({ edits }) => edits)) {
    const isRenaming = bareName.test(text) && bareName.test(textOfSpan(span));
    const kind =
      isRenaming && /[._A-Z]/.test(text) ? kindToHide(text.replaceAll('"', "")) : undefined;
    if (kind === undefined || kindToHide(textOfSpan(span).replaceAll('"', ""))) continue;

    const [, gap = "", value] =
      valueAfterName.exec(span.source.text.slice(span.end, span.end + 2000)) ?? [];
    const start = span.end + gap.length;
    if (value !== undefined) addSecret({ ...span, start, end: start + value.length }, kind);
  }
}

/** A fix that would write a secret loses its edits: a tool that applied them with stars would change the password. */
export function withoutSecrets(diagnostic: Diagnostic): Diagnostic {
  const { primary, labels, fixes, ...rest } = forEditor(diagnostic);
  return {
    ...rest,
    primary: inMasked(primary),
    labels: labels.map((label) => ({ ...label, span: inMasked(label.span) })),
    fixes: fixes.map((fix) => {
      const edits = fix.edits.flatMap(aroundSecrets);
      const shown = edits.some(writesSecret) ? [] : edits;
      return { ...fix, edits: shown.map((edit) => ({ ...edit, span: inMasked(edit.span) })) };
    }),
  };
}

/** Hides what a sentence quotes of the underlined secret. `hideSecrets` misses a short value, and one that is cut. */
function withoutQuotesOf(primary: Span, sentence: string): string {
  if (secretsAt(primary).every(({ kind }) => kind === "private")) return sentence;
  const [written, starred] = [textOfSpan(primary), textOfSpan(inMasked(primary))];

  return sentence.replace(/(?<=["`])[^"`]+?(?=(\u2026?)["`])/g, (quoted, cut: string) => {
    const start = cut === "" ? indexOfWord(written, quoted) : written.indexOf(quoted);
    const shown = start === -1 ? quoted : starred.slice(start, start + quoted.length);
    return shown === quoted ? quoted : shown.replace(/\*+/g, placeholder);
  });
}

/** Like `indexOf`, but does not find `1` in `db1`, or `minio` in `shop-minio` and `minio.port`. */
function indexOfWord(text: string, word: string): number {
  for (let index = text.indexOf(word); index !== -1; index = text.indexOf(word, index + 1))
    if (!isPartOfName(text, index, index + word.length)) return index;
  return -1;
}

function isPartOfName(text: string, start: number, end: number): boolean {
  const [before, after] = [text.slice(Math.max(0, start - 2), start), text.slice(end, end + 2)];
  return /\w[.-]?$/.test(before) || /^[.-]?\w/.test(after);
}

/** Splits an edit that repeats a secret as it is into the edits before and after it, which have the same result. */
function aroundSecrets(edit: Edit): readonly Edit[] {
  const edits: Edit[] = [];
  let { span, text } = edit;
  for (const { start, end } of secretsAt(span)) {
    const isWithin = span.start <= start && end <= span.end;
    const index = isWithin ? indexOfWord(text, textOfSpan({ ...span, start, end })) : -1;
    if (index === -1) continue;

    edits.push({ span: { ...span, end: start }, text: text.slice(0, index) });
    [span, text] = [{ ...span, start: end }, text.slice(index + end - start)];
  }
  if (edits.length === 0) return [edit];
  return [...edits, { span, text }].filter((part) => part.text !== textOfSpan(part.span));
}

function writesSecret({ span, text }: Edit): boolean {
  const { source } = span;
  if (text.trim() === "") return false;
  // The fix may have quoted or escaped the secret.
  const letters = (written: string): string => written.replace(/[\s\p{P}\p{S}]/gu, "");
  const words = text.split(/\s+/).map(letters);
  const isRepeated = (written: string): boolean => {
    // A user such as `minio` is also a part of names that don't come from it, such as `shop-minio`.
    if (/^[a-z]+$/.test(written)) return indexOfWord(text, written) !== -1;
    const secret = letters(written);
    return secret.length < leastLength ? words.includes(secret) : words.join("").includes(secret);
  };

  const repeatsSecret = secretsAt(span).some((range) =>
    isRepeated(textOfSpan({ ...range, source })),
  );
  return repeatsSecret || hideSecrets(text, [source]) !== text;
}
