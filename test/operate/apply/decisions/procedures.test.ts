/** When `apply` may upgrade or roll back, and what it takes for a copy that it may delete. */
import { expect, test } from "vitest";
import {
  chooseOldVersion,
  refuseLocked,
  refuseRollback,
  settledCodes,
  settlePlan,
} from "../../../../src/operate/apply/procedures/decisions.ts";
import { findCopies as findVolumes } from "../../../../src/operate/apply/procedures/docker.ts";
import { findCopies as findClaims } from "../../../../src/operate/apply/procedures/kubernetes.ts";
import { countRows, explainMissingClient } from "../../../../src/operate/apply/procedures/rows.ts";
import { secondApi } from "../../../../src/operate/doctor/collect/inside/rest-api.ts";

const unfinished = (job, from, isOver = true) => ({
  procedure: { job, isUnfinished: true },
  job,
  from,
  run: "1234abcd",
  isOver,
});
const cluster = (versions, lock = undefined) => ({
  lock,
  roles: versions.map((version) => ({ version, image: "my/milvus" })),
});

test.each([
  [cluster(["2.6.26"]), "2.6.26"],
  [cluster(["2.6.27", "2.6.9"]), "2.6.9"],
  [cluster(["2.6.27"], unfinished("upgrade", "2.6.26")), "2.6.26"],
  [cluster(["2.6.27"], unfinished("upgrade", "2.6.27")), "unfinished-upgrade"],
  [cluster(["3.0.6"]), "older-milvus"],
  [cluster([undefined]), "unknown-version"],
  [cluster([]), "not-installed"],
])("the old side of an upgrade to 2.6.27, case %#", (state, expected) => {
  const from = chooseOldVersion(state, "2.6.27");
  expect(from.code ?? from).toBe(expected);
});

test("only the same job goes on, and only when its last run is over", () => {
  const reason = (lock) => refuseLocked("shop", cluster([], lock), ["upgrade"])?.reason;
  expect(reason(unfinished("upgrade", "2.6.26"))).toBeUndefined();
  expect(reason(unfinished("upgrade", "2.6.26", false))).toContain("a running upgrade");
  expect(reason(unfinished("move", undefined))).toContain("an unfinished move");
});

test("a rollback needs the program of its copy, and does not pass an unfinished upgrade", () => {
  const code = (versions, lock) =>
    refuseRollback(
      cluster([], lock),
      versions.map((version) => ({ version })),
      "2.6.26",
    )?.code;
  expect(code(["2.5.27", "2.6.26"])).toBeUndefined();
  expect(code([], unfinished("upgrade", "2.6.26"))).toBeUndefined();
  expect(code([undefined])).toBe("missing-copy");
  expect(code(["2.5.27"])).toBe("edit-not-undone");
  expect(code(["2.6.26"], unfinished("upgrade", "2.6.27"))).toBe("edit-not-undone");
});

test.each([
  ["upgrade", "other-milvus-line", []],
  ["upgrade", "skipped-version", ["skipped-version"]],
  ["upgrade", "older-milvus", ["older-milvus"]],
  ["rollback", "older-milvus", []],
  ["move", "older-milvus", ["older-milvus"]],
  ["move", "skipped-version", ["skipped-version"]],
])("%s with the change %s", (procedure, code, refused) => {
  const plan = { difference: { changes: [{ code, rank: "data", causes: [] }] } };
  const { refusals } = settlePlan(plan, [{ code: "missing-secret" }], settledCodes[procedure]);
  expect(refusals.map((refusal) => refusal.code)).toEqual(["missing-secret", ...refused]);
});

test("volumes of other projects, of Compose and of the user are no copies", () => {
  const moved = (project) => ({ "milvusc.moved": project, "milvusc.location": `${project}_etcd` });
  const volumes = [
    { Name: "shop-2.6.26" },
    { Name: "shop-test-2.6.26" },
    { Name: "shop-1.4.0" },
    { Name: "shop-2.6.25", Labels: { "com.docker.compose.project": "shop" } },
    { Name: "shop-milvusc-moved-1", Labels: moved("shop") },
    { Name: "shop-test-milvusc-moved-1", Labels: moved("shop-test") },
  ];
  expect(findVolumes(volumes, "shop").flatMap(({ objects }) => objects)).toEqual([
    "volume shop-2.6.26",
    "volume shop_etcd",
  ]);
});

test("a spare that may have the only data, and a clone of a spare, are no copies", () => {
  const spare = (name, state) => ({
    kind: "PersistentVolumeClaim",
    metadata: {
      name,
      labels: { "milvusc/spare": "spare" },
      annotations: { "milvusc/state": state },
    },
  });
  const record = (name) => ({
    kind: "ConfigMap",
    metadata: { name },
    data: { methods: "data-0 pvc" },
  });
  const all = [
    record("milvusc-upgrade-shop-2-6-26"),
    record("milvusc-upgrade-shop-test-2-6-25"),
    spare("data-0-spare", "kept"),
    spare("data-1-spare", "verified"),
    spare("my-clone", "kept"),
  ];
  expect(findClaims(all, "shop").flatMap(({ objects }) => objects)).toEqual([
    "PersistentVolumeClaim data-0-2-6-26",
    "PersistentVolumeClaim data-0-spare",
  ]);
});

test("a count says which rows are estimated or missing", async () => {
  const answers = {
    "databases/list": ["default", "other"],
    "collections/list default": ["loaded", "released"],
    "collections/list other": ["forbidden"],
    "entities/query loaded": [{ "count(*)": 500 }],
    "collections/get_stats released": { rowCount: 20 },
  };
  const answer = ({ path, body }) => {
    const words = [path.replace("/v2/vectordb/", ""), body.collectionName ?? body.dbName];
    const data = answers[words.join(" ").trim()];
    return data ? { kind: "done", data } : { kind: "refused", text: "denied" };
  };
  expect(await countRows({ api: secondApi, send: async (requests) => requests.map(answer) })).toBe(
    "3 collections with 520 rows; 1 collection answered no query, so statistics were used; " +
      "the rows of 1 collection were not counted: denied",
  );
});

test.each([
  [{ request: { outcome: "login" } }, "needs a valid login"],
  [{ request: { outcome: "failed" } }, "not healthy"],
  [{ answer: { isGood: false } }, "not healthy"],
  [{ answer: { isGood: true } }, "could not be asked"],
])("a missing count has its own reason: %j", (milvus, reason) => {
  expect(explainMissingClient([{}, milvus])).toContain(reason);
});
