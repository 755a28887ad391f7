/**
 * The documented requests of Milvus' REST API, in its two versions. Milvus 2.4 and later have the second. The handlers
 * are in milvus-io/milvus internal/distributed/proxy/httpserver.
 */
import { fieldsOf } from "../../../base/fields.ts";
import type { Request, Send } from "./rest.ts";

/** As the bodies of requests have it. */
export interface Collection {
  readonly dbName: string;
  readonly collectionName: string;
}

export const defaultDatabase = "default";

export function fullName({ dbName, collectionName }: Collection): string {
  return dbName === defaultDatabase ? collectionName : `${dbName}.${collectionName}`;
}

export const readLimits = {
  /** The sizes of a sample, with which a thousand collections take about as long as thirty. */
  databases: 64,
  collections: 30,
  queries: 5,
  requestSeconds: 8,
  /** How long to wait for a collection that is loading, or for a copy that lacks a segment. */
  loadingSeconds: 6,
  copyLooks: 3,
} as const;

/** The fields of the collection that `--write` creates. */
export const scratchFields = { key: "doctor_id", vector: "doctor_vector" } as const;
const scratchVector = [1, 0];

/** A request that a version lacks is missing. */
export interface Api {
  readonly databases?: Request;
  list(dbName: string): Request;
  describe(collection: Collection): Request;
  loadState(collection: Collection): Request;
  query(body: Collection & { filter: string; outputFields: string[]; limit: number }): Request;
  create(scratch: Collection): Request;
  insert(scratch: Collection): Request;
  flush?(scratch: Collection): Request;
  statistics?(scratch: Collection): Request;
  /** Without these two, `create` indexes and loads. */
  index?(scratch: Collection): Request;
  load?(scratch: Collection): Request;
  search(scratch: Collection): Request;
  drop(scratch: Collection): Request;
}

/** A Milvus that has answered. */
export interface Client {
  readonly api: Api;
  readonly send: Send;
}

const v2 = (route: string, body: object): Request => ({ path: `/v2/vectordb/${route}`, body });

export const secondApi: Api = {
  databases: v2("databases/list", {}),
  list: (dbName) => v2("collections/list", { dbName }),
  describe: (collection) => v2("collections/describe", collection),
  loadState: (collection) => v2("collections/get_load_state", collection),
  query: (body) => v2("entities/query", body),
  create: (scratch) =>
    v2("collections/create", {
      ...scratch,
      schema: {
        fields: [
          { fieldName: scratchFields.key, dataType: "Int64", isPrimary: true },
          {
            fieldName: scratchFields.vector,
            dataType: "FloatVector",
            elementTypeParams: { dim: String(scratchVector.length) },
          },
        ],
      },
    }),
  insert: (scratch) =>
    v2("entities/insert", {
      ...scratch,
      data: [{ [scratchFields.key]: 1, [scratchFields.vector]: scratchVector }],
    }),
  flush: (scratch) => v2("collections/flush", scratch),
  statistics: (scratch) => v2("collections/get_stats", scratch),
  index: (scratch) =>
    v2("indexes/create", {
      ...scratch,
      indexParams: [
        { fieldName: scratchFields.vector, indexName: scratchFields.vector, metricType: "L2" },
      ],
    }),
  load: (scratch) => v2("collections/load", scratch),
  search: (scratch) =>
    v2("entities/search", {
      ...scratch,
      data: [scratchVector],
      annsField: scratchFields.vector,
      limit: 1,
    }),
  drop: (scratch) => v2("collections/drop", scratch),
};

const v1 = (route: string, body: object): Request => ({ path: `/v1/vector/${route}`, body });
const describeInV1 = (collection: Collection): Request => ({
  path: `/v1/vector/collections/describe?${new URLSearchParams({ ...collection })}`,
});

export const firstApi: Api = {
  list: (dbName) => ({ path: `/v1/vector/collections?${new URLSearchParams({ dbName })}` }),
  describe: describeInV1,
  loadState: describeInV1,
  query: (body) => v1("query", body),
  create: (scratch) =>
    v1("collections/create", {
      ...scratch,
      dimension: scratchVector.length,
      metricType: "L2",
      primaryField: scratchFields.key,
      vectorField: scratchFields.vector,
    }),
  // This version generates the key.
  insert: (scratch) =>
    v1("insert", { ...scratch, data: [{ [scratchFields.vector]: scratchVector }] }),
  search: (scratch) =>
    v1("search", {
      ...scratch,
      vector: scratchVector,
      limit: 1,
      outputFields: [scratchFields.key],
    }),
  drop: (scratch) => v1("collections/drop", scratch),
};

/** Reads the answer to `list` or `databases`. */
export function namesIn(data: unknown): readonly string[] {
  return Array.isArray(data) ? data.map(String) : [];
}

/** Reads the answer to `loadState`. Undefined if Milvus could not tell. */
export function loadStateIn(data: unknown): "loaded" | "loading" | "released" | undefined {
  const { loadState, load } = fieldsOf(data);
  const state = loadState ?? load;
  if (state === "LoadStateLoaded") return "loaded";
  if (state === "LoadStateLoading") return "loading";
  return state === "LoadStateNotLoad" || state === "LoadStateNotExist" ? "released" : undefined;
}

export interface Field {
  readonly name: string;
  /** Such as `Int64` or `FloatVector`. */
  readonly type: string;
  readonly isKey: boolean;
}

/** Reads the answer to `describe`. */
export function fieldsIn(data: unknown): readonly Field[] {
  const { fields } = fieldsOf(data);
  return (Array.isArray(fields) ? fields.map(fieldsOf) : []).map(({ name, type, primaryKey }) => ({
    name: String(name),
    // The first version appends the length, as in `VarChar(64)`.
    type: String(type).replace(/\(.*/, ""),
    isKey: primaryKey === true,
  }));
}

/** The name has the time of its creation, so that a later run can tell a leftover from a collection in use. */
export function scratchName(seconds: number, suffix: string): string {
  return `milvusc_doctor_${Math.floor(seconds)}_${suffix}`;
}

/** Undefined for any other name. */
export function scratchTimeOf(name: string): number | undefined {
  return Number(/^milvusc_doctor_(\d{10})_[\da-f]{8}$/.exec(name)?.[1]) || undefined;
}
