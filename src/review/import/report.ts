/** The report of an import. It names lines instead of quoting them, because they may hold passwords. */

import { membersOf } from "../../advice/yaml-rules/view-queries.ts";
import { positionAt } from "../../base/text/lines.ts";
import { listed } from "../../base/text/lists.ts";
import { shellWord } from "../../base/text/shell.ts";
import { type SourceFile, spanOf } from "../../base/text/source.ts";
import { adviseSuccessor } from "../../catalog/stores/withdrawn-images.ts";
import { findSuccessor, listWithdrawnImages } from "../../view/images.ts";
import type { View } from "../../view/view.ts";
import type { Script, ScriptPart } from "../changes/procedures/script.ts";
import { untilFailure } from "../changes/shell.ts";
import type { Step } from "../changes/step.ts";
import type { Note } from "./draft.ts";
import type { Workaround } from "./importer.ts";

export interface Report {
  /** The workloads whose start script was not read, but stated. */
  readonly stated: readonly string[];
  readonly stays: readonly string[];
  readonly changes: readonly string[];
  readonly added: readonly string[];
  readonly lost: readonly string[];
  readonly tasks: readonly Note[];
  readonly advice: readonly string[];
  readonly folder: string;
  readonly handover: Step | undefined;
  readonly next: readonly string[];
  readonly isBrief: boolean;
}

/** The sentences that tell of a script, in place of its commands. */
export interface ScriptAdvice {
  readonly forward: string;
  readonly back: string;
  readonly copy: string;
}

export function renderReport(report: Report, advice?: ScriptAdvice): string {
  const { stated, handover, folder } = report;
  const shown = ({ title, summary = [], commands }: Step, sentence: string | undefined) =>
    section(
      title,
      sentence === undefined ? untilFailure(inFolder(folder, commands)) : [...summary, sentence],
    );
  const proviso =
    stated.length === 0
      ? ""
      : `, provided that the startup script of ${listed(stated)} only sets what you passed with --script-sets`;
  return [
    `Same data${proviso}: milvusc built this cluster file and checked that it uses the same ` +
      "data as your existing files.\n",
    ...section("Stays", report.stays),
    ...section("Changes", report.changes),
    ...section("Added", report.added),
    ...section("Not carried over", report.lost),
    ...section("Before you switch", linesOf(report.tasks)),
    ...section("Note", [...report.advice, ...(handover?.notes ?? [])]),
    ...(handover ? shown(handover, advice?.forward) : []),
    ...section("Then", handover?.afterwards ?? []),
    ...(handover?.back ? shown(handover.back, advice?.back) : []),
    ...section("Next", report.next),
  ].join(report.isBrief ? "" : "\n");
}

export function switchScript(handover: Step, folder: string): Script {
  const part = (name: string, { summary = [], afterwards, commands }: Step): ScriptPart => ({
    name,
    summary: [...summary, ...(afterwards ? ["", "Afterwards:", ...afterwards] : [])],
    commands: inFolder(folder, commands),
  });
  const { lockedSwitch: script, back } = handover;
  if (script && back)
    return {
      parts: [{ ...part("switch", handover), commands: script.commands }],
      back: { ...part("go_back", back), commands: script.back },
      isLocked: true,
    };
  return {
    parts: [part("switch", handover)],
    ...(handover.back && { back: part("go_back", handover.back) }),
  };
}

export function copyScript({ title, commands }: Step, folder: string): Script {
  const summary = [`${title.replace("To copy", "This script copies")}.`];
  return { parts: [{ name: "copy_data", summary, commands: inFolder(folder, commands) }] };
}

export function renderRefusal(
  sources: readonly SourceFile[],
  { obstacles, steps, copying }: Workaround,
  folder: string,
  advice?: ScriptAdvice,
): string {
  const names = sources.map(({ name }) => name).join(", ");
  const start = sources[0] && spanOf(sources[0], 0, 0);
  const lines = [...Map.groupBy(obstacles, ({ help }) => help)].flatMap(([help, group]) => [
    ...linesOf(group.map(({ what, span = start }) => ({ what, span }))),
    `  help: ${help}`,
  ]);
  return [
    ...section(`Cannot import ${names}`, lines),
    ...steps.flatMap((step) =>
      section(
        step.title,
        advice && step === copying ? [advice.copy] : untilFailure(inFolder(folder, step.commands)),
      ),
    ),
  ].join("\n");
}

export function inFolder(folder: string, commands: readonly string[]): readonly string[] {
  const enter = folder === "." || commands.length === 0 ? [] : [`cd -- ${shellWord(folder)}`];
  return [...enter, ...commands];
}

export function linesOf(notes: readonly Note[]): string[] {
  const lines = notes.map(({ what, span }) =>
    span ? `${span.source.name}:${positionAt(span.source, span.start).line}: ${what}` : what,
  );
  return [...new Set(lines)];
}

/** Control characters in names would start new lines, or reach the terminal. */
export function section(title: string, lines: readonly string[]): string[] {
  const all = [`${title}:`, ...lines].map((line) => line.replace(/\p{Cc}/gu, "\ufffd"));
  return lines.length === 0 ? [] : [`${all.join("\n  ")}\n`];
}

/** Returns a note for each withdrawn image that the program keeps, with the way to replace it. */
export function describeWithdrawn(view: View, howToChange: string): readonly string[] {
  const notes = listWithdrawnImages(view).map((withdrawn) => {
    const { image, workload, withdrawal } = withdrawn;
    const members = membersOf(view, workload);
    const successor = findSuccessor(view, withdrawn, members);
    const fix = successor ? ` ${howToChange}` : "";
    return (
      `${image} can no longer be pulled, because ${withdrawal.because}. ` +
      `${adviseSuccessor(image, members, successor)}${fix}`
    );
  });
  return [...new Set(notes)];
}
