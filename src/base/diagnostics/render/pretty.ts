/** Renders diagnostics for the terminal: the message, the underlined source lines and the help. */

import { joinCautions, withCautionInHelp } from "../cautions.ts";
import { type Diagnostic, sortDiagnostics } from "../diagnostic.ts";
import { withoutSecrets } from "../secrets/diagnostic.ts";
import { printable } from "./cells.ts";
import { excerpt, gutterOf, type Mark } from "./excerpt.ts";
import { type FixStatus, shownFix, untriedStatus } from "./fixes.ts";
import { type Block, describeFolded, placeText, type Shortened, sharedBlocks } from "./folded.ts";
import { limited, limits, omittedText, summaryText } from "./limit.ts";
import { compareConsequences, withoutRepeatedText } from "./order.ts";
import { remark } from "./remark.ts";
import { repeatsByFirst } from "./repeats.ts";
import { type PrettyStyle, paint } from "./style.ts";
import { breaksIn, suggestion } from "./suggestion.ts";
import { wrapLine } from "./wrap.ts";

export type { PrettyStyle } from "./style.ts";

/** The maximum number of edits to preview per fix. That is enough to understand the fix. */
const shownEdits = 30;

const harms = { data: "may cause data loss", start: "may cause startup or connection failures" };

/** Renders all diagnostics, the worst first, with a summary at the end. Empty if there are none. */
export function renderPretty(
  diagnostics: readonly Diagnostic[],
  style: PrettyStyle,
  statusOf?: FixStatus,
): string {
  if (diagnostics.length === 0) return "";
  const texts = partsOf(diagnostics, style, statusOf);
  return [...texts, `${paint(style, "strong", summaryText(diagnostics))}\n`].join("\n");
}

/** Like `renderPretty`, but `summary` is always the last line, and the `shortened` findings take less room. */
export function renderReport(
  diagnostics: readonly Diagnostic[],
  style: PrettyStyle,
  summary: string,
  statusOf?: FixStatus,
  { brief, folded }: Shortened = { brief: [], folded: [] },
  advice = "",
): string {
  const texts = partsOf(diagnostics, style, statusOf, sharedBlocks(brief));
  const minor = folded.length > 0 ? [paint(style, "quiet", describeFolded(folded))] : [];
  const end = [...minor, paint(style, "strong", summary)].map((line) => wrapLine(line, style, 0));
  return [...texts, `${advice}${end.join("\n")}\n`].join("\n");
}

function partsOf(
  diagnostics: readonly Diagnostic[],
  style: PrettyStyle,
  statusOf?: FixStatus,
  shared: readonly Block[] = [],
): readonly string[] {
  const repeats = repeatsByFirst(sortDiagnostics(diagnostics));
  const { shown, omittedCount } = limited([...repeats.keys()], limits.people);
  const own = shown.map((first): Block => {
    const others = repeats.get(first) ?? [];
    const finding = { ...first, caution: joinCautions([first, ...others]) };
    return { finding, also: others.map(placeText) };
  });
  const blocks = [...own, ...shared].sort((a, b) => compareConsequences(a.finding, b.finding));

  const parts = withoutRepeatedText(blocks.map(({ finding }) => finding)).map((finding, index) =>
    renderDiagnostic(finding, style, blocks[index]?.also, statusOf),
  );
  return omittedCount > 0 ? [...parts, `${omittedText(omittedCount)}\n`] : parts;
}

export function renderDiagnostic(
  original: Diagnostic,
  style: PrettyStyle,
  also: readonly string[] = [],
  statusOf: FixStatus = untriedStatus,
): string {
  const diagnostic = withoutSecrets(withCautionInHelp(original));
  const { severity, seen, commands = [] } = diagnostic;
  // What `doctor` finds in a container may have no line in any file.
  const blocks = seen && diagnostic.primary.source.text === "" ? [] : marksBySource(diagnostic);
  const [only, another] = diagnostic.fixes;
  const edits = another === undefined ? (only?.edits ?? []).slice(0, shownEdits) : [];
  const added = edits.reduce((sum, { text }) => sum + breaksIn(text), 0);
  const gutter = gutterOf(
    [...blocks.flat(), ...edits].map(({ span }) => span),
    added,
  );
  const lines = [
    wrapLine(headingOf(diagnostic, style), style),
    ...blocks.flatMap((marks) => excerpt(marks, severity, style, gutter)),
    ...remark("also", also.join("\n") || undefined, style, gutter),
    ...remark("seen", seen?.join("\n") || undefined, style, gutter),
    ...remark("risk", diagnostic.harm && harms[diagnostic.harm], style, gutter),
    ...remark("why", diagnostic.why, style, gutter),
    ...remark("help", diagnostic.help, style, gutter),
    // Commands are never wrapped, so that they can be pasted.
    ...commands.map((line) => " ".repeat(gutter + 11) + printable(line, style.ascii)),
    ...diagnostic.fixes.flatMap((fix, index) => {
      const changed = suggestion(edits, diagnostic.primary.source, style, gutter);
      const { title, preview } = shownFix(fix, diagnostic, changed);
      const status = statusOf(original.fixes[index] ?? fix, original);
      const text = title && status ? `${title} (${status})` : (title ?? status);
      return [
        ...remark("fix", text, style, gutter),
        ...preview,
        // The warnings of a patch are printed once, when it is applied.
        ...remark("note", fix.step === undefined ? fix.warning : undefined, style, gutter),
      ];
    }),
  ];
  return lines.map((line) => `${line}\n`).join("");
}

function headingOf({ severity, code, message }: Diagnostic, style: PrettyStyle): string {
  return (
    paint(style, severity, `${severity}[${code}]`) +
    paint(style, "strong", `: ${printable(message, style.ascii)}`)
  );
}

/** Groups the underlined spans by file, starting with the file of the primary span. */
function marksBySource({ primary, primaryLabel, labels }: Diagnostic): Mark[][] {
  const marks = [
    { span: primary, message: primaryLabel ?? "", primary: true },
    ...labels.map((label) => ({ ...label, primary: false })),
  ];
  return [...Map.groupBy(marks, ({ span }) => span.source).values()];
}
