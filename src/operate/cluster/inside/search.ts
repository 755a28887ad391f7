/**
 * Searches loaded collections over gRPC, as most clients do. It writes nothing, and keeps no row. The numbers of the
 * fields are from milvus.proto, schema.proto and common.proto in milvus-io/milvus-proto.
 */

import { compareText, spread } from "../../../base/text/lists.ts";
import type { Answer, Call, CallError, Caller } from "./grpc.ts";
import type { Fields, Message } from "./protobuf.ts";
import { type Collection, fullName, readLimits, scratchTimeOf } from "./rest-api.ts";

/** The first search after a start may have to read an index from the disk. */
const searchSeconds = 30;

export interface Search extends Collection {
  /** Milvus' message. Undefined if the search has worked. */
  readonly error: string | undefined;
}

/**
 * Returns a search for each of the `wanted` collections that is still loaded, or else for a sample. Returns the
 * error if Milvus doesn't list them.
 */
export async function searchCollections(
  call: Caller,
  wanted?: readonly Collection[],
): Promise<readonly Search[] | CallError> {
  const loaded = await listLoaded(call, wanted);
  if ("error" in loaded) return loaded;

  const chosen = wanted
    ? loaded.filter((collection) => wanted.map(fullName).includes(fullName(collection)))
    : spread(loaded, readLimits.queries);
  const schemas = await callAll(
    call,
    chosen.map((collection) => ({ method: "DescribeCollection", fields: nameIn(collection) })),
  );
  const requests = chosen.flatMap((collection, index) => {
    const schema = schemas[index] as Answer;
    return "message" in schema ? [describeSearch(collection, schema.message)] : [];
  });
  const results = await callAll(call, requests);
  const unasked = [...schemas, ...results].find((answer) => "error" in answer && answer.isUnasked);
  if (unasked) return unasked as CallError;

  const answers = results.values();
  return chosen.map((collection, index) => {
    const schema = schemas[index] as Answer;
    const answer = "error" in schema ? schema : (answers.next().value as Answer);
    return { ...collection, error: "error" in answer ? answer.error : undefined };
  });
}

async function callAll(call: Caller, calls: readonly Call[]): Promise<readonly Answer[]> {
  return calls.length === 0 ? [] : await call(calls, searchSeconds);
}

function nameIn({ dbName, collectionName }: Collection): Fields {
  return { 2: dbName, 3: collectionName };
}

async function listLoaded(
  call: Caller,
  wanted: readonly Collection[] | undefined,
): Promise<readonly Collection[] | CallError> {
  const [named] = (await callAll(call, [{ method: "ListDatabases", fields: {} }])) as [Answer];
  if ("error" in named) return named;

  const all = named.message.texts(2).toSorted(compareText);
  const databases = wanted
    ? all.filter((name) => wanted.some(({ dbName }) => dbName === name))
    : spread(all, readLimits.databases);
  const lists = await callAll(
    call,
    databases.map((name) => ({ method: "ShowCollections", fields: { 2: name, 4: 1 } })),
  );
  const failed = lists.find((list) => "error" in list);
  if (failed) return failed;

  return databases.flatMap((dbName, index) =>
    (lists[index] as { message: Message }).message
      .texts(2)
      .filter((name) => scratchTimeOf(name) === undefined)
      .toSorted(compareText)
      .map((collectionName) => ({ dbName, collectionName })),
  );
}

const sparseType = 104;
const textType = 21;

/** By the type of a dense vector: the bytes of the value 1, and how many dimensions they stand for. */
const units: Readonly<Record<number, readonly [bytes: readonly number[], dimensions: number]>> = {
  100: [[0xff], 8], // binary
  101: [[0, 0, 0x80, 0x3f], 1], // float32
  102: [[0, 0x3c], 1], // float16
  103: [[0x80, 0x3f], 1], // bfloat16
  105: [[1], 1], // int8
};

/** Returns a search for one neighbour in the first dense vector field, or else in a sparse one. */
function describeSearch(collection: Collection, description: Message): Call {
  const fields = description.messages(2).flatMap((schema) => schema.messages(4));
  const field =
    fields.find((candidate) => typeOf(candidate) in units) ??
    fields.find((candidate) => typeOf(candidate) === sparseType);
  const parameters = { anns_field: field?.texts(2)[0] ?? "", topk: "1", params: "{}" };
  return {
    method: "Search",
    fields: {
      ...nameIn(collection),
      6: { 1: { 1: "$0", ...(field && describeVector(field)) } },
      7: 1, // The filter is an expression.
      9: Object.entries(parameters).map(([key, value]) => ({ 1: key, 2: value })),
      12: 1, // There is one vector.
      15: 1, // The collection's own consistency level applies.
    },
  };
}

function typeOf(field: Message): number {
  return Number(field.numbers(5)[0]);
}

function describeVector(field: Message): Fields {
  const type = typeOf(field);
  const [bytes, dimensions] = units[type] ?? [];
  if (bytes && dimensions) {
    const size = field.messages(6).find((parameter) => parameter.texts(1)[0] === "dim");
    const length = Number(size?.texts(2)[0]) / dimensions;
    return { 2: type, 3: Uint8Array.from(Array.from({ length }, () => bytes).flat()) };
  }

  // Full-text search computes its sparse vectors itself, and only accepts text.
  const isComputed = field.numbers(16).some(Boolean);
  return isComputed
    ? { 2: textType, 3: "milvusc" }
    : { 2: type, 3: Uint8Array.of(0, 0, 0, 0, 0, 0, 0x80, 0x3f) };
}
