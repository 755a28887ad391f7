/** The result of `doctor`, as the API returns it. */
import type { Diagnostic } from "../diagnostics/diagnostic.ts";

export interface Diagnosis {
  /** `unseen`: the containers could not be listed. `absent`: there are none yet. */
  readonly status: "failing" | "ready" | "starting" | "absent" | "unseen";
  /** The engine or context, and the project or namespace, as a phrase. */
  readonly subject: string;
  readonly containers: readonly {
    readonly name: string;
    /** `waiting` has never been started. `failing` runs, but should have been ready by now. */
    readonly condition: "ready" | "starting" | "waiting" | "failing" | "down";
    readonly restarts: number;
  }[];
  /** Causes first. Each has `seen` and `commands`. */
  readonly diagnostics: readonly Diagnostic[];
  readonly notLookedAt: readonly { readonly what: string; readonly why: string }[];
}
