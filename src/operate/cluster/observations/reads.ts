/** The part of the observations that says what a client's reads showed. No row is kept. */
import * as z from "zod/mini";

const maybe = z.optional;
const [text, number] = [z.string(), z.number()];
const texts = z.array(text);

const Failure = z.object({ what: text, why: text });

/** Of a distributed cluster: whether each copy of the loaded collections has its leaders and segments. */
const Copies = z.object({
  /** How many collections were asked. */
  asked: number,
  /** The highest number of in-memory replicas that one of them has. */
  most: maybe(number),
  /** `what` is the collection. */
  incomplete: z.array(Failure),
  /** Why Milvus did not tell. `isLate`: it said nothing in time. */
  unknown: maybe(text),
  isLate: maybe(z.boolean()),
});

export const Reads = z.object({
  /** How many collections were listed, were asked for their load state, are loaded, and answered a query. */
  total: number,
  asked: number,
  loaded: number,
  queried: number,
  unlistedDatabases: maybe(number),
  /** Never saved, because a saved file names only the collections that do not work. */
  loadedNames: maybe(texts),
  loading: texts,
  /** Of the collections that are loading, if Milvus tells. `hasRisen` while the doctor looked. */
  progress: maybe(z.array(z.object({ name: text, percent: number, hasRisen: maybe(z.boolean()) }))),
  failures: z.array(Failure),
  /** The collections whose query has failed because no copy has all their data. */
  unserved: maybe(texts),
  copies: maybe(Copies),
  /** The first request that Milvus refused, or for which there was no time, and why. */
  unknown: maybe(text),
});

export type Copies = z.infer<typeof Copies>;
export type Reads = z.infer<typeof Reads>;
