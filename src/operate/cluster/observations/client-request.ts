/** The part of the observations that says what came of asking a Milvus for its collections. */
import * as z from "zod/mini";

export const ClientRequest = z.object({
  /** `login`: Milvus wants one, or has refused the request with `text`. */
  outcome: z.enum(["answered", "login", "failed"]),
  text: z.optional(z.string()),
  /** Milvus rejects the login of `--token-env`. */
  isFlagRejected: z.optional(z.boolean()),
  /** Why the program's password is of no use, as a clause. */
  loginProblem: z.optional(z.string()),
  /** Milvus needs a login, and takes `root:Milvus`. */
  takesDefaultLogin: z.optional(z.boolean()),
  /** The roles and grants that declared users have beyond their declared access, as phrases by user. */
  extraGrants: z.optional(z.record(z.string(), z.array(z.string()))),
});

export type ClientRequest = z.infer<typeof ClientRequest>;
