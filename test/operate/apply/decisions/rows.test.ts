/** How the rows and the login after a procedure decide its outcome. Milvus answers through `docker exec curl`. */
import { expect, test } from "vitest";
import { normalizeKey } from "../../../../src/compiler/catalog/configuration.ts";
import { known } from "../../../../src/compiler/read/value.ts";
import { takeBaseline, verifyResult } from "../../../../src/operate/apply/procedures/verify.ts";
import { endOfReply } from "../../../../src/operate/doctor/collect/inside/rest.ts";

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
  const session = {
    request: { token },
    report: {},
    environment: { machine, user: { interruption: new AbortController().signal } },
    installer: { doctorOptions: { engine: "docker" } },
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
  ["the same rows", { rows }, "applied", /After: {2}2 collections with 500 rows$/],
  [
    "more rows",
    { rows: { books: 510, drafts: 0, new: 1 } },
    "applied",
    /3 collections with 511 rows$/,
  ],
  [
    "fewer rows",
    { rows: { ...rows, books: 400 } },
    "applied",
    /warning: .*400 rows instead of 500.*$/,
  ],
  [
    "an empty collection",
    { rows: { books: 0, drafts: 500 } },
    "failed",
    /other.books" has 0 rows instead of 500.*Roll back.$/s,
  ],
  [
    "a missing collection",
    { rows: { books: 500 } },
    "failed",
    /other.drafts" no longer exists.*Roll back.$/s,
  ],
  ["a fault", { rows, conclusion: { outcome: "failed" } }, "failed", /Roll back.\nBefore/],
  [
    "a slow load",
    { rows, loadingUntil: 9999, conclusion: { outcome: "failed", isLate: true } },
    "failed",
    /^(?!.*Roll back)/s,
  ],
  ["a frozen engine", { rows, frozenUntil: 100 }, "applied", /After: .* 500 rows$/],
  ["a busy host", { rows, busyUntil: 100, loadingUntil: 200 }, "applied", /After: .* 500 rows$/],
  [
    "no answer",
    { rows, busyUntil: 9999 },
    "applied",
    /After: {2}couldn't count.*\n.*couldn't compare.*$/,
  ],
  [
    "no load",
    { rows, loadingUntil: 9999 },
    "applied",
    /statistics were used instead\n.*couldn't compare.*$/,
  ],
  [
    "a missing login",
    { rows, password: "own" },
    "applied",
    /--token-env NAME\)\n.*couldn't compare.*$/,
  ],
])("an upgrade that ends with %s", async (_, after, expected, pattern) => {
  const [outcome, said] = await verify({ rows }, after);
  expect(said).toMatch(pattern);
  expect([outcome, said.includes("Delete the copy.")]).toEqual([expected, expected === "applied"]);
});

test.each([
  [{ named: "own" }, "failed", /data is missing/],
  [{ named: "outdated", token: "root:own" }, "failed", /data is missing/],
  [
    { named: "outdated" },
    "applied",
    /rejected the root password from the cluster file\n.*couldn't compare/,
  ],
])(
  "with the login %j, an upgrade that loses a collection has %s",
  async (login, outcome, pattern) => {
    const result = await verify({ rows, password: "own" }, { password: "own" }, {}, login);
    expect(result).toEqual([outcome, expect.stringMatching(pattern)]);
  },
);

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
  ["own", "Milvus", "failed", /back to the default, `Milvus`/],
  [undefined, "Milvus", "failed", /back to the default, `Milvus`/],
  ["Milvus", "Milvus", "applied", /warning: .*still the default/],
  ["own", "earlier", "applied", /--token-env.*\nAll passwords are back.*$/],
  [undefined, undefined, "applied", /After: {2}0 collections$/],
])("a rollback from the password %s to %s has %s", async (before, after, outcome, pattern) => {
  const result = await verify({ rows, password: before }, { password: after }, { restores: {} });
  expect(result).toEqual([outcome, expect.stringMatching(pattern)]);
});
