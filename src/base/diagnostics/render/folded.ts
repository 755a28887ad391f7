/** Renders findings without excerpts: one line for each message, with its places and its other keys. */
import { positionAt } from "../../text/lines.ts";
import { counted, listed } from "../../text/lists.ts";
import { joinCautions, withCautionInHelp } from "../cautions.ts";
import { type Diagnostic, sortDiagnostics } from "../diagnostic.ts";
import { withoutSecrets } from "../secrets/diagnostic.ts";
import { printable } from "./cells.ts";
import { compareConsequences } from "./order.ts";
import { remark } from "./remark.ts";
import { type PrettyStyle, paint } from "./style.ts";

const mostFiles = 3;
const mostKeys = 12;
const quotedKey = /"[^"]+"/;

export interface Shortened {
  /** The user must act on these, so they keep their consequence and their help. */
  readonly brief: readonly Diagnostic[];
  /** These are harmless, and share one line with their count and their codes. */
  readonly folded: readonly Diagnostic[];
}

export function renderShortened({ brief, folded }: Shortened, style: PrettyStyle): string {
  const worstFirst = (findings: readonly Diagnostic[]) =>
    sortDiagnostics(findings).sort(compareConsequences);

  const lines = [
    ...[...Map.groupBy(worstFirst(brief), ({ code }) => code).values()].flatMap((findings) => [
      ...headingsOf(findings, style),
      ...remark("help", adviceOf(findings), style, 1),
    ]),
    ...(folded.length > 0 ? [paint(style, "quiet", describeFolded(folded))] : []),
  ];
  return `${lines.join("\n")}\n`;
}

function describeFolded(folded: readonly Diagnostic[]): string {
  const codes = [...new Set(folded.map(({ code }) => code))].sort();
  const count = counted(folded.length, "minor finding isn't", "minor findings aren't");
  return `${count} shown (${listedUpTo(codes, mostKeys)}). Add --verbose to see ${folded.length > 1 ? "them" : "it"}.`;
}

function headingsOf(findings: readonly Diagnostic[], style: PrettyStyle): readonly string[] {
  const subjectOf = (finding: Diagnostic): string =>
    `${finding.code} ${withoutSecrets(finding).message.replace(quotedKey, "")}`;

  return [...Map.groupBy(findings, subjectOf).values()].map((group) => {
    const { severity, code, message } = withoutSecrets(group[0] as Diagnostic);
    const places = printable(`(${linesOf(group)}${otherKeysOf(group)})`, style.ascii);
    const title = paint(style, severity, `${severity}[${code}]`);
    return `${title}: ${printable(message, style.ascii)} ${paint(style, "quiet", places)}`;
  });
}

/** Returns the consequences and helps of one code, each once. A help that only some share begins with their keys. */
function adviceOf(findings: readonly Diagnostic[]): string | undefined {
  const shown = findings.map(withoutSecrets);
  const whys = new Set(shown.flatMap(({ why }) => why?.split("\n") ?? []));
  const byHelp = Map.groupBy(shown, ({ help }) => help);
  const helps = [...byHelp]
    .slice(0, mostKeys)
    .flatMap(([help, sharing]) =>
      help && byHelp.size > 1
        ? `For ${keysOf(sharing) || linesOf(sharing)}: ${help}`
        : (help ?? []),
    );

  const help = [...whys, ...helps].join(" ") || undefined;
  const joined = { ...(findings[0] as Diagnostic), help, caution: joinCautions(findings) };
  return withoutSecrets(withCautionInHelp(joined)).help?.replaceAll("\n", " ");
}

function keysOf(group: readonly Diagnostic[]): string {
  const keys = group.flatMap(({ message }) => quotedKey.exec(message)?.[0] ?? []);
  return listedUpTo([...new Set(keys)], mostFiles);
}

function linesOf(group: readonly Diagnostic[]): string {
  const places = group.map(
    ({ primary: { source, start } }) => `${source.name}:${positionAt(source, start).line}`,
  );
  return listedUpTo([...new Set(places)], mostFiles);
}

function listedUpTo(words: readonly string[], most: number): string {
  const rest = words.length > most ? [`${words.length - most} more`] : [];
  return listed([...words.slice(0, most), ...rest]);
}

/** The first message names one key. Another may matter more. */
function otherKeysOf(group: readonly Diagnostic[]): string {
  const quoted = group.map((finding) => quotedKey.exec(withoutSecrets(finding).message)?.[0]);
  const keys = [...new Set(quoted)].slice(1).filter((key) => key !== undefined);
  return keys.length === 0 ? "" : `; the same applies to ${listedUpTo(keys, mostKeys)}`;
}
