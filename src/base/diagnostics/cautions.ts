/** A caution says what can go wrong if the user follows a help. It comes from the fixer, and ends the help. */
import type { Diagnostic } from "./diagnostic.ts";

/** Returns each sentence of these findings' cautions once. */
export function joinCautions(findings: readonly Diagnostic[]): string | undefined {
  const sentences = findings.flatMap(({ caution }) => caution?.split(/(?<=\.) (?=[A-Z])/) ?? []);
  return [...new Set(sentences)].join(" ") || undefined;
}

export function withCautionInHelp<T extends Diagnostic>(finding: T): T {
  const { help, caution } = finding;
  if (caution === undefined) return finding;
  return { ...finding, help: `${help ?? ""} ${caution}`.trimStart(), caution: undefined };
}
