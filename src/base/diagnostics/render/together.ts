/** Joins the findings of one `group` into one block for people. JSON and SARIF keep them apart. */
import { joinCautions } from "../cautions.ts";
import { type Diagnostic, isError } from "../diagnostic.ts";

export interface Block extends Diagnostic {
  /** The other findings of the group, each of which keeps its heading. */
  readonly further?: readonly Diagnostic[];
}

export function blocksOf(sorted: readonly Diagnostic[]): readonly Block[] {
  if (sorted.every(({ group }) => group === undefined)) return sorted;
  return [...Map.groupBy(sorted, (finding) => finding.group ?? finding).values()].flatMap(joined);
}

function joined(findings: readonly Diagnostic[]): readonly Block[] {
  const first = findings.find(isError) ?? findings[0];
  const further = findings.filter((finding) => finding !== first);
  if (first === undefined || further.length === 0) return findings;

  const all = [first, ...further];
  const labelOf = ({ code, primaryLabel }: Diagnostic) =>
    primaryLabel ? `${code}, ${primaryLabel}` : code;
  const labels = [
    ...further.map((finding) => ({ span: finding.primary, message: labelOf(finding) })),
    ...all.flatMap((finding) => finding.labels),
  ];
  const [why, help] = [linesOf(all, "why"), linesOf(all, "help")];
  const caution = joinCautions(all);
  return [{ ...first, further, primaryLabel: labelOf(first), labels, why, help, caution }];
}

/** Returns each text once. If they differ, each begins with the codes that it is about. */
function linesOf(findings: readonly Diagnostic[], field: "why" | "help"): string | undefined {
  const byText = Map.groupBy(findings, (finding) => finding[field]);
  if (byText.size === 1) return findings[0]?.[field];

  const codesOf = (sharing: readonly Diagnostic[]) =>
    [...new Set(sharing.map(({ code }) => code))].join(", ");
  return [...byText]
    .flatMap(([text, sharing]) => (text ? `${codesOf(sharing)}: ${text}` : []))
    .join("\n");
}
