/** The part of the observations that only an application has. Releases before 0.18 saved none of it. */
import * as z from "zod/mini";

const texts = z.array(z.string());

export const ApplicationFacts = z.object({
  /** The client library that its log shows. */
  library: z.optional(z.enum(["python", "node", "java", "go"])),
  /** The time of the last line of its log. */
  lastLineAt: z.optional(z.number()),
  /** The variables that concern Milvus and are not empty, but whose values are not kept or not known. */
  hiddenVariables: texts,
  /** It may have further variables, as from a Secret. */
  hasUnreadVariables: z.optional(z.boolean()),
  /** It logs in as root, with another password than the one in Milvus' settings. */
  contradictsRoot: z.optional(z.boolean()),
  /** Of the names in its variables and its log, those that lead to something else than Milvus. Missing if not known. */
  otherHosts: z.optional(texts),
  /** Of a pod. */
  namespace: z.optional(z.string()),
  /** Another container of its pod may listen on localhost. */
  hasSidecar: z.optional(z.boolean()),
  /** What Compose has started it with. */
  composeFiles: z.optional(texts),
  envFiles: z.optional(texts),
});

export type ApplicationFacts = z.infer<typeof ApplicationFacts>;
