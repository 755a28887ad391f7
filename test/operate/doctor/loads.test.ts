/** When a load is a fault, and when the doctor may advise to drop or to restore something. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { examine, logOfMilvus, summary } from "./cluster.ts";
import { collection } from "./milvus.ts";
import { createCluster } from "./nodes.ts";
import { savedText } from "./support.ts";

const lastTwoMinutes = Array.from({ length: 25 }, (_, step) => 120 - 5 * step);
const loadWith = (line, books = collection("Loading", { percent: 40 })) =>
  examine({ milvus: { collections: { books } }, answers: logOfMilvus(line, ...lastTwoMinutes) });
const helpOf = ({ diagnostics }) => diagnostics.map(({ help }) => help).join(" ");
const destructive = /rebuild the index|restore a backup/;

test.each([
  '[WARN] ["delegator failed to search, current distribution is not serviceable"] [error="channel not available"]',
  '[WARN] ["failed to manual check current target"] [error="no leader"]',
  '[ERROR] ["failed to query"] [error="collection not fully loaded"]',
  '[WARN] ["failed to load collection"] [error="can\'t change the replica number for loaded collection"]',
  '[WARN] ["failed to load segment"] [error="context deadline exceeded"]',
  '[WARN] ["failed to load segments, delegator not found"]',
])("a load is only slow beside %s", async (line) => {
  const found = await loadWith(line);
  expect(summary(found)).toBe("starting unloaded-collection");
  expect(found.diagnostics[0].seen).toMatchSnapshot();
  expect(helpOf(found)).not.toMatch(destructive);
});

const failure = (cause) => `[WARN] ["failed to load some segments"] [error="${cause}"]`;

test.each([
  ["unreadable, object=files/index_files/4/1/HNSW", "rebuild the index"],
  ["checksum mismatch in files/insert_log/4/1/7", "restore a backup"],
  ["access denied, object=files/index_files/4/1/HNSW", undefined],
  ["the index type is not supported", undefined],
])("a load that keeps failing with %s is stuck. The advice: %s", async (cause, advice) => {
  const found = await loadWith(failure(cause));
  expect(summary(found)).toBe("failing unloaded-collection");
  expect(destructive.exec(helpOf(found))?.[0]).toBe(advice);
});

test("a load that advances while the doctor looks is not stuck, whatever the log says", async () => {
  let percent = 40;
  const books = Object.defineProperty(collection("Loading"), "percent", { get: () => percent++ });
  const found = await loadWith(failure("unreadable, object=files/index_files/4/1/HNSW"), books);
  expect(summary(found)).toBe("starting unloaded-collection");
});

test("a database that etcd may not open is not damaged", async () => {
  const seen = JSON.parse(savedText("0.4/damaged-store"));
  const { log } = seen.containers.find(({ service }) => service === "etcd");
  const panic = log.find(({ text }) => text.includes("failed to open database"));
  log.push({ ...panic, text: "open /etcd/member/snap/db: permission denied" });

  const found = await analyse(seen);
  expect(found.status).toBe("failing");
  expect(helpOf(found)).not.toMatch(destructive);
});

test("a namespace that is being deleted is the only finding, with a way to keep the volumes", async () => {
  const cluster = await createCluster();
  const metadata = { name: "shop", deletionTimestamp: "2026-03-01T11:58:00Z" };
  cluster.lists.namespaces = [{ apiVersion: "v1", kind: "Namespace", metadata }];
  cluster.lists.pods.length = 0;
  for (const workload of cluster.workloads) workload.spec.replicas = 0;

  const { status, codes, diagnostics } = await cluster.examine();
  expect([status, codes]).toEqual(["failing", ["deleted-namespace"]]);
  const { volumeName } = cluster.lists.persistentvolumeclaims[0].spec;
  expect(diagnostics[0].commands).toEqual([
    expect.stringMatching(`patch persistentvolume ${volumeName} .*Retain`),
  ]);

  cluster.lists.persistentvolumeclaims.length = 0;
  for (const kind of ["deployments", "statefulsets"]) cluster.lists[kind].length = 0;
  expect((await cluster.examine()).codes).toEqual(["deleted-namespace"]);
});
