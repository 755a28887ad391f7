/** Keeps a report short: harmless findings with the same message share a block, and minor ones are only counted. */
import { positionAt } from "../../text/lines.ts";
import { counted, listed } from "../../text/lists.ts";
import { joinCautions } from "../cautions.ts";
import { type Diagnostic, sortDiagnostics } from "../diagnostic.ts";
import { withoutSecrets } from "../secrets/diagnostic.ts";

const mostKeys = 12;
const quotedKey = /"[^"]+"/;

export interface Shortened {
  /** The user must act on these, so they keep their consequence and their help. */
  readonly brief: readonly Diagnostic[];
  /** These are harmless, and share one line with their count and their codes. */
  readonly folded: readonly Diagnostic[];
}

/** A finding, with the lines that point to others like it. */
export interface Block {
  readonly finding: Diagnostic;
  readonly also: readonly string[];
}

/** Returns one block for each message, whichever key the message quotes. */
export function sharedBlocks(findings: readonly Diagnostic[]): readonly Block[] {
  const subjectOf = (finding: Diagnostic): string =>
    `${finding.code} ${withoutSecrets(finding).message.replace(quotedKey, "")}`;

  return [...Map.groupBy(sortDiagnostics(findings), subjectOf).values()].map((group) => {
    const [first, ...others] = group as [Diagnostic, ...Diagnostic[]];
    const shown = others.slice(0, mostKeys).map((other) => describeOther(other, first));
    const more = others.length - shown.length;
    return {
      finding: { ...first, caution: joinCautions(group) },
      also: more > 0 ? [...shown, `and ${more} more (add --verbose to see them)`] : shown,
    };
  });
}

/** Returns the place of a finding, and whatever sets it apart from the first: its key and its help. */
function describeOther(other: Diagnostic, first: Diagnostic): string {
  const [own, shown] = [withoutSecrets(other), withoutSecrets(first)];
  const key = own.message === shown.message ? undefined : quotedKey.exec(own.message)?.[0];
  const help = own.help === shown.help ? undefined : own.help?.replaceAll("\n", " ");
  return [placeText(other) + (key ? `, ${key}` : ""), help].filter(Boolean).join(". ");
}

export function placeText({ primary: { source, start } }: Diagnostic): string {
  const { line, column } = positionAt(source, start);
  return `${source.name}:${line}:${column}`;
}

export function describeFolded(folded: readonly Diagnostic[]): string {
  const codes = [...new Set(folded.map(({ code }) => code))].sort();
  const rest = codes.length > mostKeys ? [`${codes.length - mostKeys} more`] : [];
  const names = listed([...codes.slice(0, mostKeys), ...rest]);
  const count = counted(folded.length, "minor finding isn't", "minor findings aren't");
  return `${count} shown (${names}). Add --verbose to see ${folded.length > 1 ? "them" : "it"}.`;
}
