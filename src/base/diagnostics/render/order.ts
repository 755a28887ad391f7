/** Decides what people read first, and what they read only once. JSON and SARIF keep the order of the files. */
import { type Diagnostic, harmRank, severityRank } from "../diagnostic.ts";

/** The findings of programs have no `harm`, so their codes tell what is at stake. */
export const codesByStake = {
  data: [
    "data-left-behind",
    "ephemeral-data",
    "partly-ephemeral-data",
    "misplaced-data",
    "ignored-project",
    "known-data-loss",
    "unsafe-woodpecker-store",
    "unsynced-store",
    "queue-size-limit",
    "manual-healing",
    "unrestorable-backup",
    "backup-beside-data",
  ],
  service: ["interrupted-service"],
  access: [
    "missing-authorization",
    "exposed-store",
    "exposed-console",
    "unclaimed-attu",
    "exposed-metrics",
    "known-vulnerability",
    "default-root-password",
    "open-management-port",
    "enabled-introspection",
  ],
} as const;

const stakes: readonly (readonly string[])[] = Object.values(codesByStake);

function stakeRank({ code }: Diagnostic): number {
  const index = stakes.findIndex((codes) => codes.includes(code));
  return index === -1 ? stakes.length : index;
}

/** A misspelled field comes first, because other findings may only follow from it. */
function typoRank({ code, severity }: Diagnostic): number {
  return code === "unknown-field" && severity === "error" ? 0 : 1;
}

/** For a stable sort: lost data, a failed start, then by severity, and within that by what is at stake. */
export function compareConsequences(one: Diagnostic, other: Diagnostic): number {
  return (
    typoRank(one) - typoRank(other) ||
    harmRank(one) - harmRank(other) ||
    severityRank[one.severity] - severityRank[other.severity] ||
    (one.harm ? 0 : stakeRank(one) - stakeRank(other))
  );
}

/**
 * Leaves out each line of `why` that an earlier finding of the code has. The risk and the help go only if the finding
 * right above has them.
 */
export function withoutRepeatedText(blocks: readonly Diagnostic[]): readonly Diagnostic[] {
  const said = new Set<string>();
  return blocks.map((block, index) => {
    const { code, harm, why, help, caution } = block;
    const isNew = (line: string) => said.size < said.add(`${code}: ${line}`).size;
    const above = blocks[index - 1]?.code === code ? blocks[index - 1] : undefined;
    const hasSameHelp = above && above.help === help && above.caution === caution;
    return {
      ...block,
      why: why?.split("\n").filter(isNew).join("\n") || undefined,
      ...(above?.harm === harm && { harm: undefined }),
      ...(hasSameHelp && { help: undefined, caution: undefined }),
    };
  });
}
