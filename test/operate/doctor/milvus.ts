/**
 * A Milvus in memory that answers what curl would send. Routes, required fields, codes and the shapes of the answers
 * follow internal/distributed/proxy/httpserver of Milvus 2.6.11 and 3.0.0, and for the first API a real 2.3.5.
 */
import { endOfReply } from "../../../src/operate/cluster/inside/rest.ts";
import { answerScript } from "./grpc.ts";

export const clock = Date.parse("2026-03-01T12:00:00Z") / 1000;

/** What curl prints. */
export function reply(status: number, body = ""): string {
  return `HTTP/1.1 ${status} X\r\nDate: Sun, 01 Mar 2026 12:00:00 GMT\r\n\r\n${body}`;
}

const field = (name, type, primaryKey = false) => ({ name, type, primaryKey });

export function collection(state = "Loaded", more = {}) {
  const fields = [field("id", "Int64", true), field("vector", "FloatVector")];
  return { state, fields, rows: [{ id: 4711, vector: "private" }], hasIndex: true, ...more };
}

/**
 * `collections` has names such as `books` or `shop.books`. `answers` replaces the answer of a route by a body, by
 * `{ http, … }`, by curl's `{ exit }`, or by a function that may return undefined for the usual answer. A method of gRPC
 * counts as a route.
 */
export function createMilvus({ collections = {}, answers = {}, isFirstApi = false, token } = {}) {
  const stored = new Map(
    Object.entries(collections).map(([name, value]) => [
      name.includes(".") ? name : `default.${name}`,
      value,
    ]),
  );
  const requests = [];
  const error = (code, message) => ({ code, message });
  const done = (data = {}) => ({ code: isFirstApi ? 200 : 0, data });
  const nameOf = ({ dbName = "default", collectionName }) => `${dbName}.${collectionName}`;
  const existing =
    (handle, ...required) =>
    (body) => {
      const missing = ["collectionName", ...required].find((key) => !body[key]);
      if (missing) return error(1802, `missing required parameters, error: ${missing}`);
      const own = stored.get(nameOf(body));
      return own ? handle(own, body) : error(100, "collection not found");
    };
  const loaded = (handle) => (own, body) =>
    own.state === "Loaded" ? handle(own, body) : error(101, "collection not loaded");
  const create = (body, fields, more) => {
    stored.set(nameOf(body), collection("NotLoad", { fields, rows: [], hasIndex: false, ...more }));
    return done();
  };
  /** A flush and a load end after their request has returned. */
  const stateOf = (own) => {
    const { state } = own;
    if (own.willLoad) Object.assign(own, { state: "Loaded", willLoad: false });
    return `LoadState${state}`;
  };
  const list = ({ dbName = "default" }) =>
    done(
      [...stored.keys()].flatMap((name) =>
        name.startsWith(`${dbName}.`) ? name.split(".")[1] : [],
      ),
    );
  const describe = existing((own) => done({ fields: own.fields, load: stateOf(own) }));
  const drop = existing((_, body) => stored.delete(nameOf(body)) && done());
  const insert = existing((own, { data }) => {
    const wanted = own.fields.filter(({ primaryKey }) => !(primaryKey && isFirstApi));
    if (Object.keys(data[0]).join() !== wanted.map(({ name }) => name).join())
      return error(1804, "fail to deal the insert data");
    own.rows.push(...data);
    return done({ insertCount: data.length });
  }, "data");
  const query = loaded((own, { filter, outputFields, limit }) => {
    const key = own.fields.find(({ primaryKey }) => primaryKey);
    const fitting = key.type.startsWith("VarChar") ? /^(\w+) \S+ "\w*"$/ : /^(\w+) \S+ \d+$/;
    if (fitting.exec(filter)?.[1] !== key.name) return error(1100, "cannot parse expression");
    const picked = (row) => Object.fromEntries(outputFields.map((name) => [name, row[name]]));
    return done(own.rows.slice(0, limit).map(picked));
  });
  const search = loaded((own) => done(own.rows.map(() => ({ distance: 0 }))));

  const first = {
    collections: list,
    "collections/describe": describe,
    "collections/drop": drop,
    "collections/create": (body) =>
      create(
        body,
        [
          field(body.primaryField, "Int64", true),
          field(body.vectorField, `FloatVector(${body.dimension})`),
        ],
        { state: "Loading", willLoad: true },
      ),
    insert,
    query: existing(query, "filter"),
    search: existing(search, "vector"),
  };
  const second = {
    "databases/list": () =>
      done([...new Set(["default", ...[...stored.keys()].map((name) => name.split(".")[0])])]),
    "collections/list": list,
    "collections/describe": describe,
    "collections/drop": drop,
    "collections/create": (body) =>
      create(
        body,
        body.schema.fields.map((one) => field(one.fieldName, one.dataType, one.isPrimary)),
      ),
    "collections/get_load_state": existing((own) =>
      done({ loadState: stateOf(own), loadProgress: own.percent }),
    ),
    "collections/flush": existing((own) => Object.assign(own, { willFlush: true }) && done()),
    "collections/get_stats": existing((own) => {
      const rowCount = own.flushed ?? 0;
      if (own.willFlush) own.flushed = own.rows.length;
      return done({ rowCount });
    }),
    "indexes/create": existing((own, { indexParams: [{ fieldName }] }) => {
      own.hasIndex = own.fields.some(
        ({ name, type }) => name === fieldName && type === "FloatVector",
      );
      return own.hasIndex ? done() : error(1100, "cannot create index on non-exist field");
    }, "indexParams"),
    "collections/load": existing((own) => {
      if (!own.hasIndex) return error(700, "index not found");
      Object.assign(own, { state: "Loading", willLoad: true });
      return done();
    }),
    "entities/insert": insert,
    "entities/query": existing(query),
    "entities/search": existing(search, "data"),
  };

  const logins = [];
  const calls = [];

  function answer(config: string) {
    const values = (name) =>
      [...config.matchAll(new RegExp(`^${name} = (.*)`, "gm"))].map(([, text]) => JSON.parse(text));
    const url = new URL(values("url")[0]);
    const [data] = values("data-raw");
    const body = data ? JSON.parse(data) : Object.fromEntries(url.searchParams);
    const route = url.pathname.replace(isFirstApi ? "/v1/vector/" : "/v2/vectordb/", "");
    logins.push(
      values("header")
        .find((header) => header.startsWith("Authorization"))
        ?.slice(15),
    );
    requests.push({ origin: url.origin, route, body });
    const handle = (isFirstApi ? first : second)[route];
    if (handle === undefined) return { http: 404 };
    if (token && !values("header").includes(`Authorization: Bearer ${token}`))
      return { http: 401, ...error(1800, "user hasn't authenticated") };
    const other = answers[route];
    return (typeof other === "function" ? other(body, url) : other) ?? handle(body);
  }

  return {
    requests,
    logins,
    calls,
    names: () => [...stored.keys()],
    /** What `curl --fail-early --config -` does with this input. */
    curl(input: string) {
      if (input.startsWith("call()")) return answerScript(input, { stored, answers, calls });
      let output = "";
      for (const config of input.split(/^next\n/m)) {
        const { exit, http = 200, ...body } = answer(config);
        if (exit) return { status: exit, output: output + endOfReply };
        output +=
          reply(http, http === 404 ? "404 page not found" : JSON.stringify(body)) + endOfReply;
      }
      return { status: 0, output };
    },
  };
}
