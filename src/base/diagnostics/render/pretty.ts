/** Renders diagnostics for the terminal: the message, the underlined source lines and the help. */

import { positionAt } from "../../text/lines.ts";
import { joinCautions, withCautionInHelp } from "../cautions.ts";
import { type Diagnostic, sortDiagnostics } from "../diagnostic.ts";
import { withoutSecrets } from "../secrets/diagnostic.ts";
import { printable } from "./cells.ts";
import { excerpt, gutterOf, type Mark } from "./excerpt.ts";
import { type FixStatus, shownFix, untriedStatus } from "./fixes.ts";
import { renderShortened, type Shortened } from "./folded.ts";
import { limited, limits, omittedText, summaryText } from "./limit.ts";
import { compareConsequences, withoutRepeatedText } from "./order.ts";
import { remark } from "./remark.ts";
import { repeatsByFirst } from "./repeats.ts";
import { type PrettyStyle, paint } from "./style.ts";
import { breaksIn, suggestion } from "./suggestion.ts";
import { type Block, blocksOf } from "./together.ts";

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
  const texts = partsOf(diagnostics, style, statusOf).map(({ text }) => text);
  return [...texts, `${paint(style, "strong", summaryText(diagnostics))}\n`].join("\n");
}

/** Like `renderPretty`, but `summary` is always the last line, and the `shortened` findings have no excerpt. */
export function renderReport(
  diagnostics: readonly Diagnostic[],
  style: PrettyStyle,
  summary: string,
  statusOf?: FixStatus,
  shortened: Shortened = { brief: [], folded: [] },
  advice = "",
): string {
  const parts = partsOf(diagnostics, style, statusOf);
  const texts = parts.map(({ text }) => text);
  const end = `${advice}${paint(style, "strong", summary)}\n`;
  const [worstShort] = [...shortened.brief, ...shortened.folded].sort(compareConsequences);
  if (worstShort === undefined) return [...texts, end].join("\n");

  const short = renderShortened(shortened, style);
  const milder = parts.findIndex(({ of }) => of && compareConsequences(of, worstShort) > 0);
  const all = milder === -1 ? [...texts, short + end] : [...texts.toSpliced(milder, 0, short), end];
  return all.join("\n");
}

interface Part {
  readonly of?: Diagnostic | undefined;
  readonly text: string;
}

function partsOf(
  diagnostics: readonly Diagnostic[],
  style: PrettyStyle,
  statusOf?: FixStatus,
): readonly Part[] {
  const repeats = repeatsByFirst(blocksOf(sortDiagnostics(diagnostics)));
  const { shown, omittedCount } = limited([...repeats.keys()], limits.people);
  const sorted = shown.toSorted(compareConsequences);
  const others = sorted.map((first) => repeats.get(first) ?? []);
  const cautioned = sorted.map((first, index) => ({
    ...first,
    caution: joinCautions([first, ...(others[index] ?? [])]),
  }));

  const parts = withoutRepeatedText(cautioned).map((block, index) => ({
    of: sorted[index],
    text: renderDiagnostic(block, style, others[index], statusOf),
  }));
  return omittedCount > 0 ? [...parts, { text: `${omittedText(omittedCount)}\n` }] : parts;
}

export function renderDiagnostic(
  original: Block,
  style: PrettyStyle,
  repeats: readonly Diagnostic[] = [],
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
    headingOf(diagnostic, style),
    ...(original.further ?? []).map((finding) => headingOf(withoutSecrets(finding), style)),
    ...blocks.flatMap((marks) => excerpt(marks, severity, style, gutter)),
    ...remark("also", repeats.map(placeText).join("\n") || undefined, style, gutter),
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

function placeText({ primary: { source, start } }: Diagnostic): string {
  const { line, column } = positionAt(source, start);
  return `${source.name}:${line}:${column}`;
}

/** Groups the underlined spans by file, starting with the file of the primary span. */
function marksBySource({ primary, primaryLabel, labels }: Diagnostic): Mark[][] {
  const marks = [
    { span: primary, message: primaryLabel ?? "", primary: true },
    ...labels.map((label) => ({ ...label, primary: false })),
  ];
  return [...Map.groupBy(marks, ({ span }) => span.source).values()];
}
