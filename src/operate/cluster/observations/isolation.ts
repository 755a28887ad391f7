/** The part of the observations that says whether the network policies keep others out. */
import * as z from "zod/mini";

const text = z.string();

export const Isolation = z.object({
  /** A connection between two pods that the policies forbid. Missing if no attempt gave an answer. */
  probe: z.optional(z.object({ from: text, to: text, port: z.number(), isOpen: z.boolean() })),
  /** What policies that are not in the files admit to a store. */
  admissions: z.array(z.object({ policy: text, store: text, who: text })),
});

export type Isolation = z.infer<typeof Isolation>;
