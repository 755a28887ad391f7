/** Renders changes as terminal text, JSON or Markdown. */
import { type PrettyStyle, paint, type Tone, wrap } from "../diagnostics/render/style.ts";
import { rangeOf } from "../text/lines.ts";
import { groupBy } from "../text/lists.ts";
import type { Span } from "../text/source.ts";
import type { Compared } from "./compare.ts";
import { type Change, type Rank, ranks } from "./kind.ts";

/** The changes of one cluster for one target. */
export interface Difference extends Compared {
  readonly cluster: string;
  readonly target: string;
  readonly rank: Rank;
  /** Why nothing was compared, for example because the cluster is new. */
  readonly note?: string;
  readonly placeOf: (change: Change) => Span | undefined;
  /** Returns the reason given in the `allow` that accepts a change, if any. */
  readonly reasonFor: (change: Change) => string | undefined;
}

const titles: Readonly<Record<Rank, string>> = {
  nothing: "nothing changes",
  restart: "rolling restart",
  outage: "outage",
  refused: "refused",
  data: "data at risk",
};
const tones: Readonly<Record<Rank, Tone>> = {
  nothing: "fix",
  restart: "fix",
  outage: "warning",
  refused: "warning",
  data: "error",
};

export function renderPretty(all: readonly Difference[], style: PrettyStyle): string {
  return all.map((one) => prettyDifference(one, style)).join("\n");
}

function prettyDifference(one: Difference, style: PrettyStyle): string {
  const { cluster, target, rank, procedure } = one;
  const title = paint(style, tones[rank], one.note ?? titles[rank]);
  const remarks = (text: string) =>
    (style.columns === undefined ? [text] : wrap(text, Math.max(30, style.columns - 4))).map(
      (line) => `    ${line}`,
    );
  const sections = byRank(one).flatMap(([level, lines]) => [
    "",
    paint(style, tones[level], titles[level]),
    ...lines.flatMap(({ text, place, remarks: all }) => [
      `  ${text}${place === undefined ? "" : paint(style, "quiet", `  (${place})`)}`,
      ...all.flatMap(remarks),
    ]),
  ]);
  const steps = procedure === undefined ? [] : ["", procedure.title, "", ...procedure.commands];
  return `${[paint(style, "strong", `${cluster}, ${target}: `) + title, ...sections, ...steps].join("\n")}\n`;
}

/** Prints the changes as Markdown, for a comment in a pull request. */
export function renderMarkdown(all: readonly Difference[]): string {
  return all
    .map((one) => {
      const { cluster, target, rank, procedure } = one;
      const sections = byRank(one).flatMap(([level, lines]) => [
        `\n**${titles[level]}**\n`,
        ...lines.map(({ text, place, remarks }) =>
          [
            `* ${escaped(text)}${place === undefined ? "" : ` (${place})`}`,
            ...remarks.map(escaped),
          ].join("<br>"),
        ),
      ]);
      const steps =
        procedure === undefined
          ? []
          : [`\n${procedure.title}\n`, "```sh", ...procedure.commands, "```"];
      return `${[`### ${cluster}, ${target}: ${one.note ?? titles[rank]}`, ...sections, ...steps].join("\n")}\n`;
    })
    .join("\n");
}

/** Prints the changes as JSON, for scripts. New versions may only add keys. */
export function renderJson(all: readonly Difference[]): string {
  const differences = all.map(
    ({ cluster, target, rank, note, changes, procedure, placeOf, reasonFor }) => ({
      cluster,
      target,
      rank,
      note,
      changes: changes.map((change) => {
        const { code, rank: own, object, message, why, help } = change;
        const span = placeOf(change);
        const allowed = reasonFor(change);
        return {
          code,
          rank: own,
          object,
          message,
          why,
          help,
          allowed,
          ...(span === undefined ? {} : { file: span.source.name, range: rangeOf(span) }),
        };
      }),
      procedure,
    }),
  );
  return `${JSON.stringify({ version: 1, differences }, null, 2)}\n`;
}

interface Line {
  readonly text: string;
  readonly place: string | undefined;
  readonly remarks: readonly string[];
}

/** Groups the output lines by rank, worst first. Objects with the same message share a line. */
function byRank(one: Difference): readonly (readonly [Rank, readonly Line[]])[] {
  return ranks.toReversed().flatMap((rank) => {
    const own = one.changes.filter((change) => change.rank === rank);
    const groups = groupBy(own, ({ code, message, help }) => `${code} ${message} ${help}`);
    const lines = [...groups.values()].map((group) => lineOf(group, one));
    return lines.length === 0 ? [] : [[rank, lines]];
  });
}

function lineOf(group: readonly Change[], one: Difference): Line {
  const first = group[0] as Change;
  const span = one.placeOf(first);
  const reason = one.reasonFor(first);
  const { line, column } = span === undefined ? { line: 0, column: 0 } : rangeOf(span).start;
  const explains = first.rank === "data" || first.rank === "refused";
  return {
    text: `${group.map(({ object }) => object).join(", ")}: ${first.message}`,
    place: span === undefined ? undefined : `${span.source.name}:${line}:${column}`,
    remarks:
      reason === undefined
        ? [...(explains ? [first.why] : []), ...(first.help === undefined ? [] : [first.help])]
        : [`Allowed: ${reason}`],
  };
}

/** Escapes Markdown characters, because messages can contain user input. */
function escaped(text: string): string {
  return text.replace(/[<>*_[\]|\\]/g, "\\$&");
}
