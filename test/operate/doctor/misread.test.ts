/** Answers and log lines that look like another fault than they are, or like none. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { createDigest } from "../../../src/operate/doctor/logs.ts";
import { firstError } from "../../../src/operate/doctor/rules/state/queries.ts";
import { examine, summary } from "./cluster.ts";
import { collection, reply } from "./milvus.ts";
import { savedNames, savedText } from "./support.ts";

test("a query that Milvus dislikes is no fault of the cluster", async () => {
  const answers = { "entities/query": { code: 1100, message: "a partition key is required" } };
  const found = await examine({ milvus: { collections: { books: collection() }, answers } });
  expect([summary(found), found.line("collections")]).toMatchInlineSnapshot(`
    [
      "running",
      "unknown: querying "books" couldn't be completed: a partition key is required",
    ]
  `);
});

const withFirstApi = (answers) =>
  examine({
    milvus: { isFirstApi: true, collections: { "shop.books": collection("Loading") } },
    answers,
  });

test("the databases of Milvus 2.3 come from etcd", async () => {
  const names = "\x12\x07default\x18\x01 \x01(\ufffd\n\x12\x04shop\x18\ufffd \x01\n";
  const found = await withFirstApi({ "/db-info/": names });
  expect(found.line("collections")).toMatchInlineSnapshot(
    `"failed: collection "shop.books" is still loading"`,
  );
});

test("without etcd's keys, collections in other databases are no all-clear", async () => {
  const found = await withFirstApi({
    "9091/metrics": reply(200, "milvus_rootcoord_collection_num 1"),
  });
  expect(found.line("collections")).toMatchInlineSnapshot(
    `"unknown: didn't check 1 collection outside the default database, because Milvus didn't list its databases"`,
  );
});

test("a Milvus that hangs without its session is restarted", async () => {
  const found = await examine({
    answers: { "9091/healthz": reply(500, "component proxy state is Abnormal") },
    log: ['[WARN] ["session keepalive channel closed"]'],
  });
  expect([summary(found), found.diagnostics[0].commands]).toEqual([
    "failing stalled-etcd",
    ["docker restart work-standalone-1"],
  ]);
});

test.each([
  [["Error: Prefix access is denied: .minio.sys/buckets/.usage.json"], "unwritable-folder"],
  [[], "refused-store-login"],
])(
  "`Access Denied` for another user than MinIO's root, while MinIO logs %j",
  async (minio, code) => {
    const standalone = ['[WARN] ["failed to flush insert data"] [error="Access Denied."]'];
    const found = await examine({
      env: ["MINIO_ACCESS_KEY_ID=someone"],
      log: { standalone, minio },
    });
    expect(summary(found)).toBe(`failing ${code}`);
    expect(JSON.stringify(found.diagnostics)).toContain("write to");
  },
);

test.each([
  ["a second thread aborts", [], ["SIGABRT: abort"]],
  [
    "C++ code logs in between",
    Array(3).fill("I20260301 12:00:00.1 15 knowhere_config.cc:94] Set"),
    [],
  ],
])("the cause of an abort is kept if %s", (_, between, after) => {
  const cause = "runtime/cgo: pthread_create failed: Resource temporarily unavailable";
  const digest = createDigest();
  for (const line of [cause, ...between, "SIGABRT: abort", ...after])
    digest.add(`2026-03-01T12:00:00Z ${line}`);
  expect(digest.result({}).log).toMatchObject([{ text: "SIGABRT: abort", before: [cause] }]);
});

test.each([{ phase: "Lost" }, { volume: "kept" }])(
  "a PVC with %j is not called empty",
  async (change) => {
    const seen = JSON.parse(savedText(savedNames.find((name) => name.includes("pending-claim"))));
    Object.assign(
      seen.objects.claims.find(({ phase }) => phase === "Pending"),
      change,
    );
    expect((await analyse(seen)).diagnostics[0].help).toMatchSnapshot();
  },
);

test("the reason of a C++ exception is shown", () => {
  const lines = [
    "terminate called after throwing an instance of 'std::system_error'",
    "  what():  No space",
    "SIGABRT: abort",
  ];
  const digest = createDigest();
  for (const line of lines) digest.add(`2026-03-01T12:00:00Z ${line}`);
  expect(firstError(digest.result({}).log)).toEqual(lines.map((line) => line.trim()));
});

test("a signal without earlier lines gets those at the end of the log", () => {
  const lines = ["pthread_create failed", "SIGABRT: abort"];
  expect(firstError([{ level: "fatal", text: lines[1], first: 1 }], lines)).toEqual(lines);
});

test("a Milvus without a container is no all-clear, even seconds after `up`", async () => {
  const seen = savedNames
    .filter((name) => name.includes("ready"))
    .map((name) => JSON.parse(savedText(name)))
    .find(({ files, platform }) => files && platform.tool === "docker");
  seen.machine.listeners = [];
  seen.containers = seen.containers
    .filter(({ image }) => !image.includes("/milvus:"))
    .map((one) => ({ ...one, createdAt: seen.at - 1 }));
  expect((await analyse(seen)).diagnostics).toContainEqual(
    expect.objectContaining({ code: "stopped-container", severity: "warning" }),
  );
});
