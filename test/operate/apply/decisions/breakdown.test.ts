/** When a fault ends the wait, for each course of a run's progress. */
import { expect, test } from "vitest";
import { Breakdown, BreakdownWatch } from "../../../../src/operate/apply/breakdown.ts";
import { readCrashLines } from "../../../../src/operate/cluster/crash-log.ts";

const milvus = { name: "standalone", role: "milvus", isDown: true };
const etcd = { name: "etcd", role: "store", isDown: true };
const coordinator = { name: "mixcoord", role: "coordinator", isDown: true };

const cause = (fault, more = {}) => ({
  component: "standalone",
  reason: "it fails",
  replica: "a",
  fault,
  ...more,
});
/** It ends every ten seconds. */
const crash = (time, more = {}, kind = "crash") => cause({ kind, exits: 1 + time / 10 }, more);
const failing = (first, ...others) => ({ causes: [first], unready: [milvus, ...others] });
const pending = cause({ kind: "unschedulable", waitsForVolume: false });

/** Returns after how many seconds the run breaks down, if it does within ten minutes. */
async function follow(progressAt, watch = new BreakdownWatch()) {
  for (let time = 0; time < 600; time += 10) {
    const progress = { ready: [], waiting: [], steps: [], ...progressAt(time) };
    watch.note(progress, time);
    const error = await watch.judge(progress, time).catch((thrown) => thrown);
    if (error instanceof Breakdown) return time;
    expect(error).toBeUndefined();
  }
  return "never";
}

test.each([
  ["a crash loop", (time) => failing(crash(time)), 20],
  ["old restarts", () => failing(crash(500)), "never"],
  [
    "a crash loop of a pod that is being replaced",
    (time) => failing(crash(time, { replica: undefined })),
    "never",
  ],
  ["crashes while a store is down", (time) => failing(crash(time), etcd), "never"],
  ["crashes while the coordinator is down", (time) => failing(crash(time), coordinator), "never"],
  [
    "crashes after a store has started",
    (time) => failing(crash(time), ...(time < 30 ? [etcd] : [])),
    120,
  ],
  [
    "crashes on a session that will expire",
    (time) => failing(crash(time, { readLog: async () => ["panic: CompareAndSwap error"] })),
    90,
  ],
  ["a crash loop of a store", (time) => failing(crash(time, { component: "etcd" }), etcd), 90],
  [
    "two kills, and Milvus is ready between them",
    (time) => (time % 60 ? {} : failing(crash(time / 6, {}, "out-of-memory"))),
    60,
  ],
  ["a pod without a node", () => failing(pending), 30],
  [
    "a pod that waits for its volume",
    () => failing(cause({ ...pending.fault, waitsForVolume: true })),
    "never",
  ],
  ["a registry that doesn't answer", () => failing(cause({ kind: "unpullable-image" })), 60],
  [
    "a registry that fails now and then",
    (time) => (time % 50 ? failing(cause({ kind: "unpullable-image" })) : {}),
    "never",
  ],
  ["a failing health check", () => failing(cause({ kind: "unready" })), "never"],
])("%s", async (_, progressAt, seconds) => {
  expect(await follow(progressAt)).toBe(seconds);
});

test("a pod may wait for a node that the user expects", async () => {
  expect(await follow(() => failing(pending), new BreakdownWatch(true))).toBe("never");
});

test("a panic is found above a stack trace of any length", async () => {
  const log = ["start", "panic: no etcd", ...Array(100_000).fill("\tmain.go:1")];
  expect(await readCrashLines(async (count) => log.slice(-count))).toEqual(log.slice(0, 2));
});

test("a panic is found at the end of a line that the C++ core has begun", async () => {
  const log = [
    "COULD NOT CREATE A LOGGINGFILE 1.7!panic: no policy",
    "goroutine 1:",
    "\tmain.go:1",
  ];
  expect(await readCrashLines(async () => log)).toEqual(["panic: no policy"]);
});

test("the data check's refusal is explained by its reason, unless Milvus has started since", async () => {
  const reason = "data check: Milvus is not started: etcd is empty.";
  const refusal = [reason, "data check: No data was changed.", "data check:   sh backup.sh list"];
  expect(await readCrashLines(async () => [...refusal, ...refusal])).toEqual([reason]);

  const later = [...refusal, "data check: passed: the stores are new", "no such flag"];
  expect(await readCrashLines(async () => later)).toEqual(later);
});

test.each([
  [1, 0],
  [-100, "never"],
])("one kill of a replica that was created at %i ends the run: %s", async (createdAt, seconds) => {
  const watch = new BreakdownWatch();
  watch.noteStep(0);
  expect(await follow(() => failing(crash(0, { createdAt }, "out-of-memory")), watch)).toBe(
    seconds,
  );
});
