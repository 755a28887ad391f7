/** Counts the collections and rows of a running Milvus, with the client of the doctor. */
import * as z from "zod/mini";
import type { Request } from "../../doctor/collect/inside/rest.ts";
import {
  type Client,
  type Collection,
  defaultDatabase,
  fieldsIn,
  namesIn,
} from "../../doctor/collect/inside/rest-api.ts";
import type { Container } from "../../doctor/observations.ts";

export const countSeconds = 30;

const number = z.coerce.number();
const counted = z.tuple([z.object({ "count(*)": number })]);
const statistics = z.object({ rowCount: number });

/** Returns a phrase such as `2 collections with 500 rows`, which also says what was not counted, and why. */
export async function countRows(client: Client): Promise<string> {
  const { api, send } = client;
  const [named] = api.databases ? await send([api.databases], countSeconds) : [];
  const knowsDatabases = named?.kind === "done";
  const databases = knowsDatabases ? namesIn(named.data) : [defaultDatabase];

  const lists = await send(databases.map(api.list), countSeconds);
  const failed = lists.find(({ kind }) => kind !== "done");
  if (failed) return `not counted, because Milvus did not list its collections: ${failed.text}`;
  const collections = databases.flatMap((dbName, index) =>
    namesIn(lists[index]?.data).map((collectionName) => ({ dbName, collectionName })),
  );

  const { rows, remarks } = await countIn(collections, client);
  const scope = knowsDatabases ? [] : ["only the default database was listed"];
  const total =
    count(collections.length, "collection") +
    (rows === undefined ? "" : ` with ${count(rows, "row")}`);
  return [total, ...remarks, ...scope].join("; ");
}

/** Returns why Milvus has answered no request of the doctor. It quotes no answer, which may contain a password. */
export function explainMissingClient(containers: readonly Container[]): string {
  if (containers.some(({ request }) => request?.outcome === "login"))
    return "Milvus needs a valid login: see --token-env NAME";

  const isFailing = containers.some(
    ({ answer, request }) => answer?.isGood === false || request?.outcome === "failed",
  );
  const reason = isFailing ? "the cluster is not healthy" : "Milvus could not be asked";
  return `${reason}: see \`milvusc doctor\``;
}

/** Only a loaded collection answers a query. The statistics lack unflushed rows, and include deleted ones. */
async function countIn(
  collections: readonly Collection[],
  { api, send }: Client,
): Promise<{ rows: number | undefined; remarks: readonly string[] }> {
  const schemas = await send(collections.map(api.describe), countSeconds);
  const toQuery = (collection: Collection, index: number): Request => {
    const filter = matchAllRows(schemas[index]?.data);
    return api.query({ ...collection, filter, outputFields: ["count(*)"], limit: 0 });
  };
  const answers = await send(collections.map(toQuery), countSeconds);
  const exact = answers.map(({ data }) => counted.safeParse(data).data?.[0]["count(*)"]);

  const unloaded = collections.filter((_, index) => exact[index] === undefined);
  const stored = api.statistics ? await send(unloaded.map(api.statistics), countSeconds) : [];
  const estimates = stored.flatMap(({ data }) => statistics.safeParse(data).data?.rowCount ?? []);

  const missing = unloaded.length - estimates.length;
  const why = answers[exact.indexOf(undefined)]?.text || "Milvus gave no number";
  return {
    rows:
      missing > 0 && missing === collections.length
        ? undefined
        : [...exact, ...estimates].reduce<number>((sum, rows = 0) => sum + rows, 0),
    remarks: [
      ...(estimates.length > 0
        ? [`${count(estimates.length, "collection")} answered no query, so statistics were used`]
        : []),
      ...(missing > 0
        ? [`the rows of ${count(missing, "collection")} were not counted: ${why}`]
        : []),
    ],
  };
}

/** Older versions need a filter. */
function matchAllRows(schema: unknown): string {
  const key = fieldsIn(schema).find(({ isKey }) => isKey);
  if (key === undefined) return "";
  return key.type === "VarChar" ? `${key.name} >= ""` : `${key.name} >= 0 or ${key.name} < 0`;
}

function count(amount: number, noun: string): string {
  return `${amount} ${noun}${amount === 1 ? "" : "s"}`;
}
