/** The part of the observations that `--write` adds. */
import * as z from "zod/mini";

const WriteStep = z.object({
  name: z.enum(["create", "insert", "flush", "load", "search", "drop"]),
  /** `skipped`: this version lacks the request. `unknown`: it was refused, for example for lack of a privilege. */
  outcome: z.enum(["passed", "skipped", "failed", "unknown", "standby"]),
  text: z.optional(z.string()),
});

/** What `--write` did. */
export const Write = z.object({
  /** Why it did nothing, as a clause. */
  obstacle: z.optional(z.string()),
  steps: z.array(WriteStep),
  /** The leftovers of earlier runs that it dropped. */
  dropped: z.array(z.string()),
  /** Its own collection, if that may still exist. */
  leftover: z.optional(z.string()),
});

export type Write = z.infer<typeof Write>;
export type WriteStep = z.infer<typeof WriteStep>;
