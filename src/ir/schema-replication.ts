/** IR types (see schema.ts) for a cluster and its standby. */
import * as z from "zod/mini";
import { Name } from "./schema-texts.ts";

/** One cluster of a pair. */
export const Site = z.strictObject({
  name: Name,
  /** What Milvus calls the cluster: the prefix of its channels. Undefined if only known at run time. */
  id: z.optional(Name),
  /** The channels are this text, followed by a number from 0. Undefined if they are only known at run time. */
  channels: z.optional(z.strictObject({ prefix: Name, count: z.int() })),
  /** Where the other cluster reaches this one. Undefined if the program does not say. */
  url: z.optional(Name),
  /** The role that clients connect to. */
  access: Name,
  authorization: z.boolean(),
  /** The targets that have a block. */
  targets: z.array(Name),
  /** The names by which commands find the cluster, on each target. */
  project: Name,
  /** Set if `service-name` renames cdc. */
  cdcService: z.optional(Name),
  namespaces: z.record(Name, Name),
  contexts: z.optional(z.record(Name, Name)),
  release: Name,
  nameOverride: z.optional(Name),
  fullnameOverride: z.optional(Name),
  resource: Name,
});

/** Both clusters have the same value. The direction is that of the first pairing, which a switchover reverses. */
export const Replication = z.strictObject({ primary: Site, standby: Site });

export type Site = z.infer<typeof Site>;
export type Replication = z.infer<typeof Replication>;
