/** How the rows and the login after a procedure decide its outcome. Milvus answers through `docker exec curl`. */

import { expect, test } from "vitest";
import { normalizeKey } from "../../../../src/catalog/configuration.ts";
import { Engine } from "../../../../src/operate/cluster/docker/engine.ts";
import { endOfReply } from "../../../../src/operate/cluster/inside/rest.ts";
import { takeBaseline, verifyResult } from "../../../../src/operate/jobs/planning/verify.ts";
import { known } from "../../../../src/view/value.ts";

const container = {
  Id: "1",
  Name: "/shop-standalone-1",
  State: { Status: "running" },
  Config: {
    Image: "milvusdb/milvus:v2.6.27",
    Cmd: ["milvus", "run", "standalone"],
    Labels: { "com.docker.compose.service": "standalone" },
  },
};

/** `rows` has a number for each collection. The times are seconds since the last change of `milvus`. */
function answer({ rows = {}, password, busyUntil, loadingUntil, isReleased }, seconds, request) {
  const body = JSON.parse(JSON.parse(/data-raw = (.*)/.exec(request)[1]));
  const route = /vectordb\/(.*)"/.exec(request)[1];
  if (password && !request.includes(`Bearer root:${password}"`)) return { code: 1800 };
  if (seconds < busyUntil || (route === "entities/query" && seconds < loadingUntil))
    return { code: 503 };

  const data = {
    "databases/list": ["default", "other"],
    "collections/list": body.dbName === "other" ? Object.keys(rows) : [],
    "collections/get_load_state": {
      loadState: isReleased ? "LoadStateNotLoad" : "LoadStateLoaded",
    },
    "entities/query": [{ "count(*)": rows[body.collectionName] }],
    "collections/get_stats": { rowCount: isReleased ? rows[body.collectionName] : 0 },
  };
  return { code: 0, data: data[route] };
}

async function verify(before, after, procedure = {}, { token, named } = {}) {
  let [milvus, seconds, said] = [before, 0, ""];
  const reply = (request) =>
    `HTTP/1.1 200 OK\r\n\r\n${JSON.stringify(answer(milvus, seconds, request))}${endOfReply}`;
  const machine = {
    now: () => seconds,
    wait: async (pause) => {
      seconds += pause;
    },
    run: async (_, [verb], { input }) =>
      verb === "exec" && seconds < milvus.frozenUntil
        ? { status: "late", errors: "", output: "" }
        : {
            status: 0,
            errors: "",
            output:
              { ps: "1", container: JSON.stringify([container]) }[verb] ??
              input.split("next\n").map(reply).join(""),
          },
  };
  const print = (text) => {
    said += text;
  };
  const environment = { machine, user: { interruption: new AbortController().signal } };
  const session = {
    request: { token, allowed: [] },
    report: {},
    environment,
    cluster: { kind: "project", engine: new Engine("docker", environment) },
    built: {
      view: {
        place: {},
        workloads: [],
        settings: new Map(
          named && [[normalizeKey("common.security.defaultRootPassword"), { value: known(named) }]],
        ),
      },
      resolved: { deployment: { authorization: after.password !== undefined } },
    },
    output: {
      print,
      style: {},
      activity: () => undefined,
      failure: ({ message, details }) => print([message, ...details].join("\n")),
    },
  };

  const expectation = { afterwards: ["Delete the copy."], afterLoss: ["Roll back."], ...procedure };
  const { conclusion = { outcome: "applied" } } = after;
  const baseline = await takeBaseline(session, expectation);
  [milvus, seconds] = [after, 0];
  return [await verifyResult(session, conclusion, baseline, expectation), said.trimEnd()];
}

const rows = { books: 500, drafts: 0 };

test.each([
  ["the same rows", { rows }, "applied"],
  ["more rows", { rows: { books: 510, drafts: 0, new: 1 } }, "applied"],
  ["fewer rows", { rows: { ...rows, books: 400 } }, "applied"],
  ["an empty collection", { rows: { books: 0, drafts: 500 } }, "failed"],
  ["a missing collection", { rows: { books: 500 } }, "failed"],
  ["a fault", { rows, conclusion: { outcome: "failed" } }, "failed"],
  [
    "a slow load",
    { rows, loadingUntil: 9999, conclusion: { outcome: "failed", isLate: true } },
    "failed",
  ],
  ["a frozen engine", { rows, frozenUntil: 100 }, "applied"],
  ["a busy host", { rows, busyUntil: 100, loadingUntil: 200 }, "applied"],
  ["no answer", { rows, busyUntil: 9999 }, "applied"],
  ["no load", { rows, loadingUntil: 9999 }, "applied"],
  ["a missing login", { rows, password: "own" }, "applied"],
])("an upgrade that ends with %s", async (_, after, expected) => {
  const [outcome, said] = await verify({ rows }, after);
  expect(said).toMatchSnapshot();
  expect(said.includes("Roll back.")).toBe(expected === "failed" && !after.conclusion?.isLate);
  expect([outcome, said.includes("Delete the copy.")]).toEqual([expected, expected === "applied"]);
});

test.each([
  [{ named: "own" }, "failed"],
  [{ named: "outdated", token: "root:own" }, "failed"],
  [{ named: "outdated" }, "applied"],
])("with the login %j, an upgrade that loses a collection has %s", async (login, outcome) => {
  const result = await verify({ rows, password: "own" }, { password: "own" }, {}, login);
  expect(result[0]).toBe(outcome);
  expect(result[1]).toMatchSnapshot();
});

test("a rejected --token-env ends an upgrade before Milvus stops", async () => {
  const milvus = { rows, password: "own" };
  await expect(verify(milvus, milvus, {}, { named: "own", token: "root:wrong" })).rejects.toThrow(
    "--token-env",
  );
});

test("a released collection is compared by its statistics", async () => {
  const [outcome] = await verify(
    { rows, isReleased: true },
    { rows: { ...rows, books: 0 }, isReleased: true },
  );
  expect(outcome).toBe("failed");
});

test.each([
  ["own", "Milvus", "failed"],
  [undefined, "Milvus", "failed"],
  ["Milvus", "Milvus", "applied"],
  ["own", "earlier", "applied"],
  [undefined, undefined, "applied"],
])("a rollback from the password %s to %s has %s", async (before, after, outcome) => {
  const result = await verify({ rows, password: before }, { password: after }, { restores: {} });
  expect(result[0]).toBe(outcome);
  expect(result[1]).toMatchSnapshot();
});
