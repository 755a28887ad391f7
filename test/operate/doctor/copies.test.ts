/** Which collections are loaded, whether each copy is whole, and what that means for a drain. */

import { expect, test } from "vitest";
import { renderNotice } from "../../../src/base/diagnostics/notice.ts";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { renderSummary } from "../../../src/operate/doctor/report.ts";
import { describeVerdict, findObjection } from "../../../src/operate/doctor/verdict.ts";
import { distribute, examine, metrics, summary } from "./cluster.ts";
import { clock, collection } from "./milvus.ts";
import { createCluster } from "./nodes.ts";

const both = [1, 2];
const books = (segments, copies = [[1], [2]]) => ({
  books: collection("Loaded", { copies, segments }),
});
const look = (milvus, cluster = {}, more = {}) =>
  examine({ milvus, change: distribute(cluster), ...more });
const againstDrain = (found) => {
  const reason = findObjection(found, "before-drain");
  return reason && renderNotice(reason);
};

test("two whole copies pass", async () => {
  const found = await look({ collections: books([both, [1, 3], [2, 1]], [[1], [2, 3]]) });
  expect(found.line("copies")).toMatchInlineSnapshot(
    `"passed: every in-memory replica is fully loaded (1 loaded collection)"`,
  );
  expect(found.collections).toEqual({
    loaded: ["books"],
    loading: [],
    incomplete: [],
    isComplete: true,
    mostReplicas: 2,
  });
  expect(againstDrain(found)).toBeUndefined();
});

test.each([
  ["lacks old segments", books([[1], both, [1]]), {}, 3600],
  ["has no segment", books([[1]]), {}, 3600],
  ["has lost the newest with a node", books([both, [1]]), {}, 600],
  ["has no node", books([[1]], [[1], []]), {}, 3600],
  [
    "has no leader on Milvus 2.3",
    books([both]),
    { GetReplicas: { code: 901, message: "node not found" } },
    3600,
  ],
])("a copy that %s holds the next drain", async (_, collections, answers, nodeAge) => {
  const found = await look({ collections, answers }, { nodeAge, streamingNodes: 2 });
  expect(summary(found)).toBe("starting incomplete-copy");
  expect(found.collections.incomplete).toEqual([{ name: "books", why: expect.any(String) }]);
  expect(againstDrain(found)).toMatchSnapshot();
});

test.each([
  ["querynode", { nodes: 1, streamingNodes: 2 }],
  ["streamingnode", { nodes: 2, streamingNodes: 1 }],
])("a replica that has no %s is a stranded-replica, and no slow start", async (role, cluster) => {
  const found = await look({ collections: books([[1]], [[1], []]) }, cluster);
  expect(summary(found)).toBe("failing stranded-replica");
  expect(found.diagnostics[0].message).toContain(role);
});

test("copies that take new segments at their own pace are whole", async () => {
  const behind = await look({ collections: books([both, both, [1], [1]]) });
  expect(summary(behind)).toBe("ready");

  // Each look finds another segment that only one copy has yet.
  const flushed = [both];
  const growing = () => flushed.push(both) && [...flushed, [2]];
  expect(summary(await look({ collections: books(growing) }, { nodeAge: 600 }))).toBe("ready");
});

test("a collection that a client releases meanwhile is no fault", async () => {
  const answers = { GetReplicas: { code: 400, message: "replica not found" } };
  expect(summary(await look({ collections: books([both]), answers }))).toBe("ready");
});

const lost = {
  code: 503,
  message: "failed to query: segment lacks[segment=7]: channel not available",
};

test.each([
  [10, lost, "starting incomplete-copy"],
  [600, lost, "failing incomplete-copy"],
  [
    600,
    { code: 901, message: "fail to Query on QueryNode 6: node not found" },
    "failing incomplete-copy",
  ],
  [600, { code: 65535, message: "something else" }, "failing unserved-request"],
])("%i seconds after a node's start, a query with %j: %s", async (nodeAge, answer, expected) => {
  const milvus = { collections: books([[1]], [[1]]), answers: { "entities/query": answer } };
  expect(summary(await look(milvus, { nodeAge }))).toBe(expected);
});

test("copies that list no segment are not whole while their query hangs", async () => {
  const found = await look({ collections: books([]), answers: { "entities/query": { exit: 28 } } });
  expect(found.line("copies")).toMatch(/^unknown/);
});

test.each([
  [4, 20, "starting"],
  [3, 20, "ready"],
  [4, 3600, "ready"],
])("Milvus counts %i of 3 nodes, %i seconds after a start: %s", async (count, nodeAge, status) => {
  const answers = {
    "9091/metrics": `${metrics("ASSIGNED", 0, 1)}\nmilvus_querycoord_querynode_num ${count}`,
  };
  const found = await look({ collections: books([both]) }, { nodeAge }, { answers });
  expect(summary(found)).toBe(status);
});

test.each([
  [{ exit: 1 }, /curl .*gRPC/],
  [{ code: 1401, message: "not permitted" }, /not permitted/],
  [{ exit: 28 }, /^out-of-time: /],
])("after %j, nothing passes for whole", async (GetQuerySegmentInfo, objection) => {
  const found = await look({ collections: books([both]), answers: { GetQuerySegmentInfo } });
  expect(summary(found)).toBe("running");
  expect(`${findObjection(found, "before-drain")?.code}: ${againstDrain(found)}`).toMatch(
    objection,
  );
});

const many = (count, database = () => "default") =>
  Object.fromEntries(
    Array.from({ length: count }, (_, number) => [`${database(number)}.c${number}`, collection()]),
  );
const thorough = { words: ["--before-drain"] };

test("of thousands of collections, the plain doctor sees each load, and names its sample", async () => {
  const collections = many(3000);
  const steady = await look({ collections });
  expect(steady.milvus.calls).toHaveLength(61);
  expect(againstDrain(steady)).toMatchInlineSnapshot(
    `"confirmed that the in-memory replicas are fully loaded for only 30 of 3000 loaded collections"`,
  );
  expect(describeVerdict(steady)).toMatchInlineSnapshot(
    `"Milvus works, but only a sample of the collections was tested. No problems found in the checks that ran. Not checked: 2970 of 3000 loaded collections (\`milvusc doctor --strict\` checks them all)."`,
  );

  collections["default.c1234"] = collection("Loading", { percent: 40 });
  const loading = await look({ collections }, { nodeAge: 600 });
  expect(loading.collections.loading).toEqual([{ name: "c1234", percent: 40 }]);
});

test.each([0, 29, 30, 61, 99])(
  "of 100 collections, a gate finds the late number %i",
  async (late) => {
    const database = (number) => `db${number % 12}`;
    const name = `${database(late)}.c${late}`;
    const lacking = { ...many(100, database), [name]: books([both, [1]]).books };
    const found = await look(
      { collections: lacking },
      { streamingNodes: 2, nodeAge: 600 },
      thorough,
    );
    expect(againstDrain(found)).toContain(`"${name}"`);

    // No copy has the segment, so only a query tells.
    const query = ({ collectionName }) => (collectionName === `c${late}` ? lost : undefined);
    const milvus = { collections: many(100, database), answers: { "entities/query": query } };
    const unserved = await look(milvus, {}, thorough);
    expect(unserved.collections.incomplete).toMatchObject([{ name }]);
    expect(unserved.milvus.requests.length).toBeLessThan(240);
  },
);

test.each([
  [[], undefined],
  [["--timeout", "24s"], "out-of-time"],
])(
  "1,000 collections take four requests each, and all the time that %j leaves",
  async (limit, objection) => {
    let now = clock;
    const intercept = (answer, words) => {
      if (words.includes("--interactive")) now += 1;
      return answer;
    };
    const options = { machine: { now: () => now }, intercept };
    const found = await look(
      { collections: many(1000) },
      {},
      { options, words: ["--before-drain", ...limit] },
    );
    expect(findObjection(found, "before-drain")?.code).toBe(objection);
    expect(found.milvus.requests.length + found.milvus.calls.length).toBeLessThan(4010);
  },
);

test("a collection that is dropped during the look leaves no gap", async () => {
  const query = ({ collectionName }) => (collectionName === "c7" ? { code: 100 } : undefined);
  const milvus = { collections: many(40), answers: { "entities/query": query } };
  const found = await look(milvus, {}, thorough);
  expect(found.line("copies")).toMatchInlineSnapshot(
    `"passed: every in-memory replica is fully loaded (39 loaded collections)"`,
  );
});

test("a standalone is not asked for copies, and a saved file names no collection that works", async () => {
  const collections = { books: collection(), "shop.toys": collection("Loading", { percent: 25 }) };
  const found = await examine({ milvus: { collections } });
  expect(found.milvus.calls).toEqual([]);
  expect(found.collections).toMatchObject({
    loaded: ["books"],
    loading: [{ name: "shop.toys", percent: 25 }],
  });
  expect(printObservations(found.seen)).not.toContain("books");
});

test("behind an unknown login, the report names what was not looked at", async () => {
  const found = await look({ collections: books([[1]]), token: "root:unknown" });
  expect(found).toMatchObject({ status: "running", collections: undefined });
  expect(renderSummary(found, {})).toContain(
    found.notLookedAt.find(({ code }) => code === "loaded-collections").what,
  );
});

test("a pod of Milvus that is stopping holds the next drain, unless its node is off", async () => {
  const cluster = await createCluster();
  const old = structuredClone(cluster.named("pods", "querynode-2"));
  Object.assign(old.metadata, { name: "querynode-old", deletionTimestamp: "2026-03-01T12:30:00Z" });
  cluster.lists.pods.push(old);

  const found = await cluster.examine();
  expect(found.stopping).toEqual(["querynode-old"]);
  expect(findObjection({ ...found, status: "ready" }, "strict")).toMatchObject({
    code: "stopping-pods",
    params: { pods: "querynode-old" },
  });

  cluster.switchOff("node3");
  expect((await cluster.examine()).stopping).toBeUndefined();
});
