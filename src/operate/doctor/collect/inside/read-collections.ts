/** Reads as a client does: the load state of some collections, and one key of a few loaded ones. It loads nothing. */

import { compareText } from "../../../../base/text/lists.ts";
import type { Reads } from "../../observations.ts";
import type { Session } from "../session.ts";
import { errorCodes, type Request, type Result } from "./rest.ts";
import {
  type Client,
  type Collection,
  defaultDatabase,
  fieldsIn,
  loadStateIn,
  namesIn,
  scratchTimeOf,
} from "./rest-api.ts";

/** With these, a thousand collections take about as long as thirty. */
export const readLimits = {
  databases: 10,
  loadStates: 30,
  queries: 5,
  requestSeconds: 8,
  /** How long to wait for a collection that is loading. */
  loadingSeconds: 6,
} as const;

/** `listed` are the collections of the default database. `otherwise` names the databases if Milvus does not. */
export async function readCollections(
  client: Client,
  listed: readonly string[],
  { machine }: Session,
  otherwise: () => Promise<readonly string[]>,
): Promise<Reads> {
  const end = machine.now() + readLimits.loadingSeconds;
  let reads = await readOnce(client, listed, otherwise);
  // A client may release a collection between two requests, so only a failure that comes twice counts.
  let isRepeated = reads.failures.length > 0;
  while (isRepeated || (reads.loading.length > 0 && machine.now() < end)) {
    await machine.wait(1);
    const again = await readOnce(client, listed, otherwise);
    // The doctor's time is over.
    if (again.unknown !== undefined && reads.unknown === undefined) break;
    isRepeated = reads.failures.length === 0 && again.failures.length > 0;
    reads = again;
  }
  return reads;
}

async function readOnce(
  { api, send }: Client,
  listed: readonly string[],
  otherwise: () => Promise<readonly string[]>,
): Promise<Reads> {
  const reads: Reads = { total: 0, asked: 0, loaded: 0, queried: 0, loading: [], failures: [] };

  /** Sends a request for each subject. Returns the answers, and notes in `reads` why others have none. */
  async function askEach<T>(
    subjects: readonly T[],
    requestFor: (subject: T) => Request,
    whatFor: (subject: T) => string,
  ): Promise<readonly (readonly [subject: T, result: Result])[]> {
    const results = await send(subjects.map(requestFor), readLimits.requestSeconds);
    return subjects.flatMap((subject, index) => {
      const result = results[index] as Result;
      const { kind, code, text } = result;
      if (kind === "done") return [[subject, result] as const];
      // It was dropped after it was listed.
      if (code === errorCodes.collectionNotFound || code === errorCodes.databaseNotFound) return [];
      // Early releases of 2.4 do not list their databases.
      if (kind === "absent") return [];
      if (kind === "refused" || kind === "unasked")
        reads.unknown ??= `${whatFor(subject)}: ${text}`;
      else reads.failures.push({ what: whatFor(subject), why: text });
      return [];
    });
  }

  const databaseLists = await askEach(
    api.databases ? [api.databases] : [],
    (request) => request,
    () => "the list of databases",
  );
  const [[, named] = []] = databaseLists;
  const databases = (named ? namesIn(named.data) : await otherwise()).filter(
    (name) => name !== defaultDatabase,
  );
  const lists = await askEach(
    spread(databases.toSorted(compareText), readLimits.databases - 1),
    api.list,
    (name) => `the list of the database ${name}`,
  );
  reads.unlistedDatabases = databases.length - lists.length || undefined;
  const byDatabase = [
    collectionsOf(defaultDatabase, listed),
    ...lists.map(([dbName, { data }]) => collectionsOf(dbName, namesIn(data))),
  ];
  reads.total = byDatabase.flat().length;

  const states = await askEach(
    spread(byDatabase.flat(), readLimits.loadStates),
    api.loadState,
    (collection) => `the load state of ${fullName(collection)}`,
  );
  reads.asked = states.length;
  const loaded: Collection[] = [];
  for (const [collection, { data, text }] of states) {
    const [state, name] = [loadStateIn(data), fullName(collection)];
    if (state === "loaded") loaded.push(collection);
    // Milvus also says "loading" if it could not get the progress, for example for lack of a privilege.
    else if (state === undefined || text !== "")
      reads.unknown ??= `the load state of ${name}: ${text || "Milvus did not tell"}`;
    else if (state === "loading") reads.loading.push(name);
  }
  reads.loaded = loaded.length;

  const schemas = await askEach(
    spread(loaded, readLimits.queries),
    api.describe,
    (collection) => `the schema of ${fullName(collection)}`,
  );
  const queries = await askEach(
    schemas,
    ([collection, { data }]) => api.query({ ...collection, ...keyQuery(data) }),
    ([collection]) => `a query of ${fullName(collection)}`,
  );
  // Only the number is kept, and no row.
  reads.queried = queries.length;
  return reads;
}

/** Another doctor may be busy with its scratch collection. */
function collectionsOf(dbName: string, names: readonly string[]): readonly Collection[] {
  return names
    .filter((name) => scratchTimeOf(name) === undefined)
    .sort(compareText)
    .map((collectionName) => ({ dbName, collectionName }));
}

function fullName({ dbName, collectionName }: Collection): string {
  return dbName === defaultDatabase ? collectionName : `${dbName}.${collectionName}`;
}

/** At most `count` items, at equal distances. */
function spread<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from(
    { length: count },
    (_, n) => items[Math.floor((n * items.length) / count)] as T,
  );
}

/** Asks for one primary key and no other field. Older versions need a filter, and an empty result is a success too. */
function keyQuery(schema: unknown): { filter: string; outputFields: string[]; limit: number } {
  const { name = "", type } = fieldsIn(schema).find(({ isKey }) => isKey) ?? {};
  const filter = type === "VarChar" ? `${name} != ""` : `${name} >= 0`;
  return { filter, outputFields: [name], limit: 1 };
}
