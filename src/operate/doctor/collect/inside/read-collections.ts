/** Reads as a client does: the load state of the collections, and one key of the loaded ones. It loads nothing. */

import { fieldsOf } from "../../../../base/fields.ts";
import { compareText, spread } from "../../../../base/text/lists.ts";
import type { Caller } from "../../../cluster/inside/grpc.ts";
import { errorCodes, type Request, type Result } from "../../../cluster/inside/rest.ts";
import {
  type Client,
  type Collection,
  defaultDatabase,
  fieldsIn,
  fullName,
  loadStateIn,
  namesIn,
  readLimits,
  scratchTimeOf,
} from "../../../cluster/inside/rest-api.ts";
import type { Container, Reads } from "../../../cluster/observations/observations.ts";
import type { ReadSession } from "../../../cluster/session.ts";
import { identityOf } from "../../../cluster/system.ts";
import { listLoads, readCopies } from "./read-copies.ts";
import { callInTurns, sendInTurns } from "./turns.ts";

/** A Milvus that has listed the collections of its default database. */
export interface Connection {
  readonly milvus: Container;
  readonly client: Client;
  readonly call: Caller;
  readonly collections: readonly string[];
}

/** Finds the databases without Milvus, for a REST API that does not list them. */
type ListDatabases = () => Promise<readonly string[]>;

/** How Milvus 2.3 to 3.0 say that no copy has all the data of a loaded collection. */
const unservedText =
  /channel not available|segment lacks|not serviceable|no available shard|node not found/i;

/** What the looks of one run share. */
interface Reader extends Connection {
  readonly otherwise: ListDatabases;
  /** Returns all items, or a sample of this size. */
  choose<T>(items: readonly T[], count: number): readonly T[];
  /** The names of the collections that have answered a query. They get no second one. */
  readonly answered: Set<string>;
}

interface Look {
  readonly reads: Reads;
  /** The loaded collections that were to be queried. */
  readonly chosen: readonly Collection[];
}

/** `isRecovering`: a query node has started lately, so any collection may lack the segments of its predecessor. */
export async function readCollections(
  { client, call, ...connection }: Connection,
  session: ReadSession,
  isRecovering: boolean,
  otherwise: ListDatabases,
): Promise<Reads> {
  const reader: Reader = {
    ...connection,
    client: { ...client, send: sendInTurns(client.send, session) },
    call: callInTurns(call, session),
    otherwise,
    choose: session.asksAll ? (items) => items : spread,
    answered: new Set(),
  };
  const { reads, chosen } = await readUntilSteady(reader, session);
  if (!isProxy(reader.milvus) || chosen.length === 0) return reads;

  // Milvus does not list a segment that no copy has. So a query must first show that one copy is whole.
  const copies = await readCopies(reader.call, chosen, isRecovering, session.machine.wait);
  return { ...reads, copies };
}

/** Returns the last look. A load gets a few seconds to end, and a failure a second attempt. */
async function readUntilSteady(reader: Reader, { machine }: ReadSession): Promise<Look> {
  const end = machine.now() + readLimits.loadingSeconds;
  const first = await readOnce(reader);

  // A client may release a collection between two requests, so only a failure that comes twice counts.
  let look = first;
  let isRepeated = look.reads.failures.length > 0;
  while (isRepeated || (look.reads.loading.length > 0 && machine.now() < end)) {
    await machine.wait(1);
    const again = await readOnce(reader);
    // The doctor's time is over.
    if (again.reads.unknown !== undefined && look.reads.unknown === undefined) break;
    isRepeated = look.reads.failures.length === 0 && again.reads.failures.length > 0;
    look = again;
  }

  const firstPercents = new Map(first.reads.progress?.map(({ name, percent }) => [name, percent]));
  for (const load of look.reads.progress ?? [])
    if (load.percent > (firstPercents.get(load.name) ?? 100)) load.hasRisen = true;
  return look;
}

async function readOnce(reader: Reader): Promise<Look> {
  const { milvus, client, call, collections: listed, otherwise, choose, answered } = reader;
  const { api, send } = client;
  const reads: Reads = { total: 0, asked: 0, loaded: 0, queried: 0, loading: [], failures: [] };

  /** Sends a request for each subject. Returns the answers, and notes in `reads` why others have none. */
  async function askEach<T>(
    subjects: readonly T[],
    requestFor: (subject: T) => Request,
    whatFor: (subject: T) => string,
    onError?: (subject: T, result: Result) => void,
  ): Promise<readonly (readonly [subject: T, result: Result])[]> {
    const results = await send(subjects.map(requestFor), readLimits.requestSeconds);
    return subjects.flatMap((subject, index) => {
      const result = results[index] as Result;
      const { kind, text } = result;
      if (kind === "done") return [[subject, result] as const];

      onError?.(subject, result);
      // Early releases of 2.4 do not list their databases.
      if (isGone(result) || kind === "absent") return [];
      if (kind === "refused" || kind === "unasked")
        reads.unknown ??= `${whatFor(subject)} couldn't be completed: ${text}`;
      else reads.failures.push({ what: whatFor(subject), why: text });
      return [];
    });
  }

  const databaseLists = await askEach(
    api.databases ? [api.databases] : [],
    (request) => request,
    () => "listing the databases",
  );
  const [[, named] = []] = databaseLists;
  const databases = (named ? namesIn(named.data) : await otherwise()).filter(
    (name) => name !== defaultDatabase,
  );
  const askedDatabases = choose(databases.toSorted(compareText), readLimits.databases - 1);
  const lists = await askEach(
    askedDatabases,
    api.list,
    (name) => `listing the collections in database "${name}"`,
  );
  reads.unlistedDatabases = databases.length - askedDatabases.length || undefined;
  const byDatabase = [
    collectionsOf(defaultDatabase, listed),
    ...lists.map(([dbName, { data }]) => collectionsOf(dbName, namesIn(data))),
  ];
  reads.total = byDatabase.flat().length;

  const loaded: Collection[] = [];
  const noteLoading = (collection: Collection, percent: unknown): void => {
    const name = fullName(collection);
    reads.loading.push(name);
    reads.progress ??= [];
    if (typeof percent === "number") reads.progress.push({ name, percent });
  };

  // REST needs a request for each collection, and gRPC one for each database.
  const isLarge = reads.total > readLimits.collections;
  const loads = isLarge ? await listLoads(call, byDatabase) : undefined;
  for (const { collection, percent } of loads ?? [])
    if (percent === 100) loaded.push(collection);
    else noteLoading(collection, percent);

  const askedForState = loads ? [] : choose(byDatabase.flat(), readLimits.collections);
  const states = await askEach(
    askedForState,
    api.loadState,
    (collection) => `reading the load state of "${fullName(collection)}"`,
  );
  for (const [collection, { data, text }] of states) {
    const state = loadStateIn(data);
    if (state === "loaded") loaded.push(collection);
    // Milvus also says "loading" if it could not get the progress, for example for lack of a privilege.
    else if (state === undefined || text !== "")
      reads.unknown ??= `couldn't read the load state of "${fullName(collection)}": ${text || "no state given"}`;
    else if (state === "loading") noteLoading(collection, fieldsOf(data).loadProgress);
  }
  reads.asked = loads ? reads.total : askedForState.length;

  const chosen = choose(loaded, isProxy(milvus) ? readLimits.collections : readLimits.queries);
  const gone = new Set<Collection>();
  const noteError = (collection: Collection, result: Result): void => {
    if (isGone(result)) gone.add(collection);
    if (result.kind === "failed" && isProxy(milvus) && unservedText.test(result.text))
      reads.unserved = [...(reads.unserved ?? []), fullName(collection)];
  };
  const schemas = await askEach(
    chosen.filter((collection) => !answered.has(fullName(collection))),
    api.describe,
    (collection) => `reading the schema of "${fullName(collection)}"`,
    noteError,
  );
  const queries = await askEach(
    schemas,
    ([collection, { data }]) => api.query({ ...collection, ...keyQuery(data) }),
    ([collection]) => `querying "${fullName(collection)}"`,
    ([collection], result) => noteError(collection, result),
  );

  // Only the names are kept, and no row.
  for (const [[collection]] of queries) answered.add(fullName(collection));
  reads.queried = chosen.filter((collection) => answered.has(fullName(collection))).length;
  reads.loadedNames = loaded.filter((collection) => !gone.has(collection)).map(fullName);
  reads.loaded = reads.loadedNames.length;
  return { reads, chosen: chosen.filter((collection) => !gone.has(collection)) };
}

/** Returns whether the subject was dropped after it was listed. */
function isGone({ code }: Result): boolean {
  return code === errorCodes.collectionNotFound || code === errorCodes.databaseNotFound;
}

/** A standalone has one copy, and says `Loading` until that is whole. */
function isProxy(milvus: Container): boolean {
  return identityOf(milvus).component === "proxy";
}

/** Another doctor may be busy with its scratch collection. */
function collectionsOf(dbName: string, names: readonly string[]): readonly Collection[] {
  return names
    .filter((name) => scratchTimeOf(name) === undefined)
    .sort(compareText)
    .map((collectionName) => ({ dbName, collectionName }));
}

/** Asks for one primary key and no other field. Older versions need a filter, and an empty result is a success too. */
function keyQuery(schema: unknown): { filter: string; outputFields: string[]; limit: number } {
  const { name = "", type } = fieldsIn(schema).find(({ isKey }) => isKey) ?? {};
  const filter = type === "VarChar" ? `${name} != ""` : `${name} >= 0`;
  return { filter, outputFields: [name], limit: 1 };
}
