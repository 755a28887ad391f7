/** Decides where a fix is shown, so that it is shown once: in the help, in its title, or as changed lines. */
import type { Diagnostic, Fix } from "../diagnostic.ts";

/** Says whether a command applies a fix, such as "--fix can do this". */
export type FixStatus = (fix: Fix, diagnostic: Diagnostic) => string | undefined;

/** The options of `check` that apply a fix. Undefined if only the user can decide on it. */
export function optionsFor({ safe, warning }: Fix): string | undefined {
  if (safe) return "--fix";
  return warning === undefined ? undefined : "--fix --unsafe-fixes";
}

/** Makes no promise, because `check --fix` skips a fix that leads to another error. */
export function untriedStatus(fix: Fix): string | undefined {
  if (fix.obstacle) return skippedStatus(fix.obstacle);
  const options = optionsFor(fix);
  return options && `try \`milvusc check ${options}\``;
}

export function skippedStatus(reason: string): string {
  return `--fix skips this because ${reason}`;
}

export interface ShownFix {
  /** Undefined if the help says the same. */
  readonly title?: string;
  readonly preview: readonly string[];
}

/** `preview` has the lines that the fix changes. */
export function shownFix(fix: Fix, diagnostic: Diagnostic, preview: readonly string[]): ShownFix {
  const { title } = fix;
  // The titles of several fixes are a list to choose from.
  if (diagnostic.fixes.length > 1) return { title, preview: [] };
  if (isInHelp(fix, diagnostic)) return { preview: [] };
  if (replacesUnderlined(fix, diagnostic) || removesUnderlined(fix, diagnostic))
    return { title, preview: [] };
  const text = fix.writes;
  const isInPreview = text !== undefined && preview.some((line) => line.includes(text));
  return { title: isInPreview ? describePreview(fix, preview) : title, preview };
}

/** A new line has the number of the line that it pushes down, so it could be taken for a replacement. */
function describePreview({ edits }: Fix, preview: readonly string[]): string {
  const addsLines = edits.every(({ span, text }) => span.start === span.end && text.includes("\n"));
  if (!addsLines) return "apply this change";
  return preview.length === 1 ? "add this line" : "add these lines";
}

function isInHelp(fix: Fix, diagnostic: Diagnostic): boolean {
  const { help = "" } = diagnostic;
  // If the help offers a choice, the title tells which way `--fix` takes.
  if (optionsFor(fix) !== undefined && /\bor\b/i.test(help)) return false;
  if (removesUnderlined(fix, diagnostic)) return help.startsWith("Remove ");
  const text = fix.writes;
  return text !== undefined && help.includes(`\`${text}\``);
}

function replacesUnderlined(fix: Fix, { primary }: Diagnostic): boolean {
  return fix.edits.every(
    ({ span, text }) =>
      text === fix.writes &&
      span.source === primary.source &&
      span.start === primary.start &&
      span.end === primary.end,
  );
}

function removesUnderlined({ title, edits }: Fix, { primary }: Diagnostic): boolean {
  return (
    title.startsWith("remove ") &&
    edits.every(
      ({ span, text }) =>
        text === "" &&
        span.source === primary.source &&
        span.start <= primary.start &&
        span.end >= primary.end,
    )
  );
}
