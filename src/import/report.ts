/** The report of an import. It names lines instead of quoting them, because they may hold passwords. */

import { untilFailure } from "../changes/shell.ts";
import { positionAt } from "../text/lines.ts";
import { shellWord } from "../text/shell.ts";
import type { SourceFile } from "../text/source.ts";
import type { Note } from "./draft.ts";
import type { Handover } from "./importer.ts";

export interface Report extends Handover {
  readonly stays: readonly string[];
  readonly changes: readonly string[];
  readonly added: readonly string[];
  readonly lost: readonly Note[];
  readonly tasks: readonly Note[];
  readonly folder: string;
}

export function renderReport(report: Report): string {
  const enter = report.folder === "." ? [] : [`cd -- ${shellWord(report.folder)}`];
  return [
    "Same data: the files that this program emits were read back and compared with yours.\n",
    ...section("Stays", report.stays),
    ...section("Changes", report.changes),
    ...section("Added", report.added),
    ...section("Not carried over", linesOf(report.lost)),
    ...section("Before you switch", linesOf(report.tasks)),
    ...section("Note", report.advice),
    ...section("To switch", untilFailure([...enter, ...report.forward])),
    ...section("To go back", untilFailure([...enter, ...report.back])),
  ].join("\n");
}

export function renderRefusal(sources: readonly SourceFile[], notes: readonly Note[]): string {
  const names = sources.map(({ name }) => name).join(", ");
  return section(`Cannot import ${names}`, linesOf(notes)).join("");
}

function linesOf(notes: readonly Note[]): string[] {
  const lines = notes.map(({ what, span }) =>
    span ? `${span.source.name}:${positionAt(span.source, span.start).line}: ${what}` : what,
  );
  return [...new Set(lines)];
}

/** Control characters in names would start new lines, or reach the terminal. */
function section(title: string, lines: readonly string[]): string[] {
  const all = [`${title}:`, ...lines].map((line) => line.replace(/\p{Cc}/gu, "\ufffd"));
  return lines.length === 0 ? [] : [`${all.join("\n  ")}\n`];
}
