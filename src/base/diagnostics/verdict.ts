/** The conclusion of a command. Each command has its own policy for reaching one, and all share the exit codes. */

import type { Notice } from "./notice.ts";

export interface Verdict {
  /** `undecided` means that the command could not inspect what it was asked about. */
  readonly outcome: "passed" | "failed" | "undecided";
  /** Why the outcome is not `passed`, the most important reason first. */
  readonly reasons: readonly Notice[];
  /** The skipped checks that limit what the outcome proves. */
  readonly gaps: readonly Notice[];
}

/** Returns a verdict that fails if there is any reason to. */
export function verdictFrom(reasons: readonly Notice[], gaps: readonly Notice[] = []): Verdict {
  return { outcome: reasons.length > 0 ? "failed" : "passed", reasons, gaps };
}
