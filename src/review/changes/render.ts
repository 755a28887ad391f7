/**
 * Renders the result of `diff` as terminal text, JSON or Markdown. Each `Difference` is one cluster and target, and
 * gets a heading. Its changes are grouped by rank, which says how bad they are.
 */

import { type Notice, noticeKey, renderNotice } from "../../base/diagnostics/notice.ts";
import { type PrettyStyle, paint, type Tone } from "../../base/diagnostics/render/style.ts";
import { wrapLine, wrapText } from "../../base/diagnostics/render/wrap.ts";
import { oneLine, rangeOf } from "../../base/text/lines.ts";
import { counted } from "../../base/text/lists.ts";
import { escaped, fenced } from "../../base/text/markdown.ts";
import { allowCodeOf } from "./allow.ts";
import type { Difference } from "./difference.ts";
import { accessSectionTitle, headlineOf, nameCluster, nameSection, titles } from "./headings.ts";
import { describeKeptNodes } from "./kept-nodes.ts";
import { type Change, type Rank, ranks } from "./kind.ts";
import { removalSteps } from "./procedures/removal.ts";
import type { ReportedChange, ReportedDifference, ReportedFile } from "./reported.ts";
import { asSentence, joinAlike, predicateOf } from "./sentences.ts";
import { isByHand, linesOfStep, type Step } from "./step.ts";
import { haveSameSubjects, labelOf } from "./subject.ts";
import { withoutRepeats } from "./summary.ts";
import { describeTotals } from "./totals.ts";

const tones: Readonly<Record<Rank, Tone>> = {
  nothing: "fix",
  restart: "fix",
  outage: "warning",
  refused: "warning",
  data: "error",
};

function stepsOf({ procedure, removal }: Difference): readonly Step[] {
  return [...(procedure ? [procedure] : []), ...(removal ? removalSteps(removal) : [])];
}

/** The title if no change was found. It says "nothing changes" only if each changed file was compared or unrelated. */
export function titleOfUnchanged(files: readonly ReportedFile[]): string {
  const areAllFilesAccountedFor = files.every(
    (file) => file.class === "compared" || file.class === "unrelated",
  );
  if (areAllFilesAccountedFor) return titles.nothing;
  const count = notFollowedClause(files);
  return count === undefined ? "no change found" : `no change to Milvus found; ${count}`;
}

/**
 * Counts the changed files whose effect was not traced: "2 files not followed". The first link or submodule is named,
 * because it can stand for many files.
 */
export function notFollowedClause(files: readonly ReportedFile[]): string | undefined {
  const all = files.filter((file) => file.class === "not-followed");
  const named = all.find(({ kind }) => kind !== undefined);
  const example = named ? ` (${all.length > 1 ? "with " : ""}${named.kind} ${named.path})` : "";
  return all.length === 0 ? undefined : `${counted(all.length, "file")} not followed${example}`;
}

/**
 * The lines that say how to accept a risk to data. They are omitted for shared data, which no copy makes safe, for
 * an edit with an unknown effect, which needs another `allow`, and if the change's help says it.
 */
export function acceptanceLine(all: readonly Difference[]): readonly string[] {
  const needsAcceptance = ({ rank, allowed, code, helpNamesAllow }: Change) =>
    allowCodeOf({ code, rank }) === "data-left-behind" &&
    allowed === undefined &&
    code !== "shared-data" &&
    !helpNamesAllow;
  const first = all.find(({ changes }) => changes.some(needsAcceptance));
  if (first === undefined) return [];

  const addition = first.after?.resolved
    ? '`allow data-left-behind "REASON"` to the cluster\'s definition'
    : 'the comment `# milvusc: allow data-left-behind "REASON"` to the YAML file';
  return [
    `If you've copied the data, don't need it, or never started the cluster, add ${addition}.`,
    "Use a reason that you haven't used before. For details on this check, see `milvusc explain data-left-behind`.",
  ];
}

export function abridged(names: readonly string[], most: number): readonly string[] {
  return names.length > most ? [...names.slice(0, most), `${names.length - most} more`] : names;
}

/** Returns the warnings of a difference, except those about parts that are unread but the same on both sides. */
export function warningsBesidesUnread({ warnings, unread = [] }: Difference): readonly Notice[] {
  const unreadKeys = unread.map(noticeKey);
  return warnings.filter((warning) => !unreadKeys.includes(noticeKey(warning)));
}

/**
 * Splits the deployments of a repository into those with something to report, and one line that counts the others.
 * `total` includes the deployments that aren't in `all`, because they have a line elsewhere.
 */
export function withoutUnchanged(
  all: readonly Difference[],
  title: string,
  total = all.length,
): {
  readonly shown: readonly Difference[];
  readonly rest?: string;
} {
  const hasNothingToReport = (difference: Difference) => {
    const { changes, unread = [], note } = difference;
    // A note says that the cluster is new or gone, unless it says why it was not read.
    if (changes.length > 0 || (note !== undefined && unread.length === 0)) return false;
    return warningsBesidesUnread(difference).length === 0;
  };
  const [quiet, shown] = [
    all.filter(hasNothingToReport),
    all.filter((one) => !hasNothingToReport(one)),
  ];
  if (total < 2 || quiet.length === 0) return { shown: all };
  const partial = quiet.flatMap(({ cluster, unread = [] }) => (unread.length > 0 ? cluster : []));
  const count = counted(quiet.length, total > quiet.length ? "other deployment" : "deployment");
  const limit =
    partial.length > 0 ? `; not fully read: ${abridged([...new Set(partial)], 3).join(", ")}` : "";
  return { shown, rest: `${count}: ${title}${limit}` };
}

export function renderPretty(all: readonly Difference[], style: PrettyStyle): string {
  return all.map((one) => prettyDifference(one, style)).join("\n");
}

/** Returns one cluster as text, the worst first. `details` stand between its heading and its ranked changes. */
export function prettyDifference(
  one: Difference,
  style: PrettyStyle,
  details: readonly string[] = [],
): string {
  const { rank } = one;
  const opensAccess = one.changes.some((change) => change.opensAccess);
  const tone = opensAccess && rank !== "data" ? "warning" : tones[rank];
  const title = paint(style, tone, headlineOf(one));
  const wrapped = (line: string, indent?: number) => wrapLine(oneLine(line), style, indent);
  const sections = titledSections(one, details).flatMap(({ title, tone, lines }) => [
    "",
    ...(title === undefined ? [] : [paint(style, tone, title)]),
    ...lines.flatMap(({ text, place, remarks: all }) => [
      wrapped(`  ${text}${place === undefined ? "" : paint(style, "quiet", `  (${place})`)}`),
      ...all.map((remark) => wrapped(`    ${remark}`)),
    ]),
  ]);
  const steps = stepsOf(one).flatMap((step) => [
    "",
    wrapped(step.title),
    "",
    ...linesOfStep(step).map((line) => wrapText(oneLine(line), style)),
  ]);
  const [urgent, warnings] = splitWarnings(one, (text) =>
    wrapped(`${paint(style, "warning", "warning")}: ${text}`),
  );
  const heading = paint(style, "strong", `${nameCluster(one)}: `) + title;
  const list = paragraph(details.map((line) => `  ${oneLine(line)}`));

  const body = [...list, ...sections, ...steps];
  const lines = [
    wrapped(heading, 2),
    ...urgent,
    ...body,
    ...(body.length > 0 ? paragraph(warnings) : warnings),
    ...paragraph(describeKeptNodes(one.keptNodes).map((line) => wrapped(line))),
    ...paragraph(describeTotals(one.size).map((line) => wrapped(line))),
  ];
  return `${lines.join("\n")}\n`;
}

/**
 * Returns the warnings to print above the changes, and those to print below them. A risk to data that has no change
 * of its own, such as one on another target, matters more than any milder change.
 */
function splitWarnings(
  { warnings, rank }: Difference,
  format: (text: string) => string,
): [above: string[], below: string[]] {
  const isUrgent = ({ effect }: Notice): boolean => rank !== "data" && effect === "data-at-risk";
  const print = (warning: Notice): string => format(renderNotice(warning));
  return [
    warnings.filter(isUrgent).map(print),
    warnings.filter((warning) => !isUrgent(warning)).map(print),
  ];
}

function paragraph(lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ["", ...lines];
}

/** Prints the changes as Markdown, for a comment in a pull request. */
export function renderMarkdown(all: readonly Difference[]): string {
  return all
    .map((one) => {
      const sections = titledSections(one).flatMap(({ title, lines }) => [
        title === undefined ? "" : `\n**${title}**\n`,
        ...lines.map(({ text, place, remarks }) =>
          [
            `* ${escaped(place === undefined ? text : `${text} (${place})`)}`,
            ...remarks.map(withCode),
          ].join("<br>"),
        ),
      ]);
      const steps = stepsOf(one).flatMap((step) => [
        `\n${withCode(step.title)}\n`,
        ...fenced(isByHand(step) ? "text" : "sh", linesOfStep(step)),
      ]);
      const [urgent, warnings] = splitWarnings(one, (text) => `\n**warning:** ${withCode(text)}`);
      const heading = `### ${escaped(nameCluster(one))}: ${withCode(headlineOf(one))}`;
      const sizes = [describeKeptNodes(one.keptNodes), describeTotals(one.size)]
        .filter((lines) => lines.length > 0)
        .flatMap((lines) => ["", ...fenced("text", lines)]);
      return `${[heading, ...urgent, ...sections, ...steps, ...warnings, ...sizes].join("\n")}\n`;
    })
    .join("\n");
}

/** Prints the changes as JSON, for scripts. New versions may only add keys. */
export function renderJson(all: readonly Difference[], files?: readonly ReportedFile[]): string {
  return `${JSON.stringify({ version: 1, differences: all.map(reportOf), files }, null, 2)}\n`;
}

export function reportOf(difference: Difference): ReportedDifference {
  const { cluster, target, rank, note, removal, size, keptNodes } = difference;
  const warnings = difference.warnings.map(renderNotice);
  const procedure = difference.procedure && reportedProcedure(difference.procedure);
  const changes = reportedChanges(difference.changes);
  const unchecked = difference.unchecked && reportedChanges(difference.unchecked);
  return {
    cluster,
    target,
    rank,
    note,
    changes,
    ...(unchecked && { unchecked }),
    procedure,
    removal,
    warnings,
    size,
    keptNodes,
  };
}

function reportedChanges(changes: readonly Change[]): readonly ReportedChange[] {
  return changes.map(
    ({ code, rank, opensAccess, subjects, message, why, help, allowed, gaps, at }) => ({
      code,
      rank,
      ...(opensAccess && { opensAccess }),
      object: labelOf({ subjects }),
      message,
      why,
      help,
      allowed,
      ...(gaps && { gaps: gaps.map(renderNotice) }),
      ...(at === undefined ? {} : { file: at.source.name, range: rangeOf(at) }),
    }),
  );
}

function reportedProcedure({ title, commands, accept }: Step): ReportedDifference["procedure"] {
  return { title, commands, ...(accept !== undefined && { accept }) };
}

interface ChangeLine {
  readonly text: string;
  readonly place: string | undefined;
  readonly remarks: readonly string[];
}

interface Section {
  readonly title: string | undefined;
  readonly tone: Tone;
  readonly lines: readonly ChangeLine[];
}

/** A single section needs no title if it directly follows a heading that states its rank. */
function titledSections(one: Difference, details: readonly string[] = []): readonly Section[] {
  const sections = sectionsOf(one).map((section) => ({
    ...section,
    lines: withSharedRemarks(section.lines),
  }));
  const isSaid = sections.length === 1 && details.length === 0 && one.note === undefined;
  return isSaid ? sections.map((section) => ({ ...section, title: undefined })) : sections;
}

/** Neighbouring lines with the same remarks have them only once, after the last of those lines. */
function withSharedRemarks(lines: readonly ChangeLine[]): readonly ChangeLine[] {
  return lines.map((line, index) =>
    lines[index + 1]?.remarks.join() === line.remarks.join() ? { ...line, remarks: [] } : line,
  );
}

/** A workload can't restart while Kubernetes rejects its update, so its line says what the restart depends on. */
function withBlockedRestarts(changes: readonly Change[]): readonly Change[] {
  const rejected = changes.filter(({ code }) => code === "immutable-field");
  return changes.map((change) =>
    ["replaced-together", "rolling-restart"].includes(change.code) &&
    rejected.some((other) => haveSameSubjects(change, other))
      ? { ...change, message: `${change.message}, but only if Kubernetes accepts the update` }
      : change,
  );
}

/** Groups the output lines by rank, worst first. Changes that only open access come before the harmless ones. */
export function sectionsOf({ changes }: Difference): readonly Section[] {
  const all = withBlockedRestarts(withoutRepeats(changes));
  const sections = ranks.toReversed().flatMap((rank): readonly Section[] => {
    const own = all.filter((change) => change.rank === rank);
    const openings = rank === "restart" ? own.filter(({ opensAccess }) => opensAccess) : [];
    const others = own.filter((change) => !openings.includes(change));
    return [
      { title: accessSectionTitle, tone: "warning", lines: linesOf(openings) },
      { title: nameSection(rank, changes), tone: tones[rank], lines: linesOf(others) },
    ];
  });
  return sections.filter(({ lines }) => lines.length > 0);
}

/** Objects with the same message share a line. A reason that several outages share is given once, after the last. */
function linesOf(changes: readonly Change[]): readonly ChangeLine[] {
  const groups = Map.groupBy(
    changes,
    (change) => `${change.code} ${predicateOf(change)} ${change.help} ${change.allowed}`,
  );
  return [...groups.values()].map((group, index, all) =>
    lineOf(group, group[0]?.rank === "outage" && all[index + 1]?.[0]?.why === group[0].why),
  );
}

function lineOf(group: readonly Change[], isExplainedBelow: boolean): ChangeLine {
  const first = group[0] as Change;
  const { at: span, allowed: reason } = first;
  const { line, column } = span === undefined ? { line: 0, column: 0 } : rangeOf(span).start;
  const explains = first.needsManualStep || (first.rank !== "restart" && !isExplainedBelow);
  return {
    text: asSentence(joinAlike(group)),
    place: span === undefined ? undefined : `${span.source.name}:${line}:${column}`,
    remarks:
      reason === undefined
        ? [...(explains ? [first.why] : []), ...(first.help === undefined ? [] : [first.help])]
        : [`Accepted with \`allow\`: ${reason}`],
  };
}

/** Escapes a sentence for Markdown. Code spans stay as they are, because Markdown does not interpret their text. */
export function withCode(text: string): string {
  const parts = text.split(/(?<=^| )(`[^`\r\n]+`)(?!`)/);
  return parts.map((part, index) => (index % 2 === 0 ? escaped(part) : part)).join("");
}
