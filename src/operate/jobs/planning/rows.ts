/** Counts the rows of each collection, and compares two counts. */
import * as z from "zod/mini";
import { counted } from "../../../base/text/lists.ts";
import { type Connection, requestSeconds } from "../../apply/procedures/client.ts";
import { errorCodes, type Request, type Result } from "../../cluster/inside/rest.ts";
import {
  type Collection,
  defaultDatabase,
  fieldsIn,
  loadStateIn,
  namesIn,
  scratchTimeOf,
} from "../../cluster/inside/rest-api.ts";

const number = z.coerce.number();
const queriedCount = z.tuple([z.object({ "count(*)": number })]);
const statistics = z.object({ rowCount: number });

export interface CollectionCount extends Collection {
  readonly rows: number | undefined;
  /** Only a loaded collection answers a query. The statistics lack unflushed rows, and include deleted ones. */
  readonly isExact: boolean;
}

/** `isPending`: Milvus is busy or still loading, so a later count may know more. */
export type Count = { readonly isPending: boolean } & (
  | {
      readonly kind: "counted";
      readonly collections: readonly CollectionCount[];
      readonly hasAllDatabases: boolean;
    }
  | { readonly kind: "unknown"; readonly why: string }
);

/** Returns the rows of each collection. If nothing lists the databases, it asks those of an `earlier` count. */
export async function countRows(connection: Connection, earlier?: Count): Promise<Count> {
  const { api, send } = connection;
  const [named] = api.databases ? await send([api.databases], requestSeconds) : [];
  const listed = named?.kind === "done" ? namesIn(named.data) : await connection.findDatabases();
  const seenBefore = collectionsOf(earlier).map(({ dbName }) => dbName);
  const databases = listed ?? [...new Set([defaultDatabase, ...seenBefore])];

  const lists = await send(databases.map(api.list), requestSeconds);
  const failed = lists.find(
    ({ kind, code }) => kind !== "done" && code !== errorCodes.databaseNotFound,
  );
  if (failed)
    return {
      kind: "unknown",
      why: "Milvus didn't list its collections",
      isPending: mayPass(failed),
    };

  const collections = databases.flatMap((dbName, index) =>
    namesIn(lists[index]?.data)
      .filter((name) => scratchTimeOf(name) === undefined)
      .map((collectionName) => ({ dbName, collectionName })),
  );
  return {
    kind: "counted",
    hasAllDatabases: listed !== undefined,
    ...(await countIn(collections, connection)),
  };
}

async function countIn(
  collections: readonly Collection[],
  { api, send }: Connection,
): Promise<{ collections: readonly CollectionCount[]; isPending: boolean }> {
  const ask = async (
    some: readonly Collection[],
    toRequest: (collection: Collection) => Request,
  ) => {
    const results = await send(some.map(toRequest), requestSeconds);
    return new Map(some.map((collection, index) => [collection, results[index]]));
  };

  const states = await ask(collections, api.loadState);
  const loaded = collections.filter(
    (collection) => loadStateIn(states.get(collection)?.data) !== "released",
  );
  const schemas = await ask(loaded, api.describe);
  const answers = await ask(loaded, (collection) => {
    const filter = matchAllRows(schemas.get(collection)?.data);
    return api.query({ ...collection, filter, outputFields: ["count(*)"], limit: 0 });
  });
  const exactRows = (collection: Collection): number | undefined =>
    queriedCount.safeParse(answers.get(collection)?.data).data?.[0]["count(*)"];

  const unanswered = collections.filter((collection) => exactRows(collection) === undefined);
  const estimates = api.statistics && (await ask(unanswered, api.statistics));
  return {
    collections: collections.map((collection) => ({
      ...collection,
      rows:
        exactRows(collection) ??
        statistics.safeParse(estimates?.get(collection)?.data).data?.rowCount,
      isExact: !unanswered.includes(collection),
    })),
    isPending: [...answers.values(), ...(estimates?.values() ?? [])].some(mayPass),
  };
}

function mayPass(result: Result | undefined): boolean {
  return result !== undefined && !["done", "refused", "absent"].includes(result.kind);
}

/** Older versions need a filter. */
function matchAllRows(schema: unknown): string {
  const key = fieldsIn(schema).find(({ isKey }) => isKey);
  if (key === undefined) return "";
  return key.type === "VarChar" ? `${key.name} >= ""` : `${key.name} >= 0 or ${key.name} < 0`;
}

function collectionsOf(count: Count | undefined): readonly CollectionCount[] {
  return count?.kind === "counted" ? count.collections : [];
}

export interface CountChange {
  /** Clients may write and delete between two counts, so `fewer` is no failure. */
  readonly kind: "missing" | "empty" | "fewer" | "uncompared";
  readonly before: CollectionCount;
  readonly after?: CollectionCount;
}

/** Returns the collections that are not seen to have at least their earlier rows. Empty if a whole count is unknown. */
export function compareCounts(earlier: Count, later: Count): readonly CountChange[] {
  if (later.kind === "unknown") return [];

  const byName = new Map(
    later.collections.map((collection) => [nameCollection(collection), collection]),
  );
  return collectionsOf(earlier).flatMap((before): CountChange | [] => {
    const after = byName.get(nameCollection(before));
    if (after === undefined) return { kind: "missing", before };

    const lacksUnflushedRows = before.isExact && !after.isExact;
    if (before.rows === undefined || after.rows === undefined || lacksUnflushedRows)
      return { kind: "uncompared", before, after };
    if (after.rows >= before.rows) return [];
    return { kind: after.rows === 0 ? "empty" : "fewer", before, after };
  });
}

export function isLoss({ kind }: CountChange): boolean {
  return kind === "missing" || kind === "empty";
}

export function nameCollection({ dbName, collectionName }: Collection): string {
  return dbName === defaultDatabase ? collectionName : `${dbName}.${collectionName}`;
}

/** Returns a phrase such as `2 collections with 500 rows`, which also says what was not counted. */
export function describeCount(count: Count): string {
  if (count.kind === "unknown") return `couldn't count the rows, because ${count.why}`;

  const { collections, hasAllDatabases } = count;
  const numbers = collections.flatMap(({ rows }) => rows ?? []);
  const uncounted = collections.length - numbers.length;
  const estimated = collections.filter(({ isExact }) => !isExact).length - uncounted;
  const total = numbers.reduce((sum, rows) => sum + rows, 0);
  return [
    counted(collections.length, "collection") +
      (numbers.length > 0 ? ` with ${counted(total, "row")}` : ""),
    ...(estimated > 0
      ? [`${counted(estimated, "collection")} couldn't be queried, so statistics were used instead`]
      : []),
    ...(uncounted > 0 ? [`the rows in ${counted(uncounted, "collection")} weren't counted`] : []),
    ...(hasAllDatabases ? [] : ["Milvus didn't list its databases"]),
  ].join("; ");
}
