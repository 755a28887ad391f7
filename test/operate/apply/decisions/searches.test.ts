/** When `apply` ends, and what it advises, for each course of the doctor's diagnoses. */

import { expect, test } from "vitest";
import { Output } from "../../../../src/cli/apply/output.ts";
import { Timeout } from "../../../../src/operate/apply/carry-out.ts";
import { conclude } from "../../../../src/operate/apply/flow/conclusion.ts";
import { Failure, Interruption } from "../../../../src/operate/cluster/tools.ts";
import { compileText } from "../../../support/compile.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";
import { lastLineOf } from "../../../support/printed.ts";

const [resolved] = compileText("cluster shop standalone < milvus 2.6.27 >").resolved;
const collections = { loaded: ["a", "c"], loading: [], incomplete: [], isComplete: true };
const ready = {
  status: "ready",
  containers: [],
  checks: [],
  diagnostics: [],
  notLookedAt: [],
  collections,
};
const blind = { ...ready, status: "running", collections: undefined };
const late = { ...blind, ranOutOfTime: true };
const stopping = { ...ready, stopping: ["querynode-1"] };
const withLists = (lists) => ({
  ...ready,
  status: "starting",
  collections: { ...collections, ...lists },
});
const loading = withLists({ loaded: ["a"], loading: [{ name: "c", percent: 40 }] });
const incomplete = withLists({ incomplete: [{ name: "c", why: "6 of 12 segments" }] });
const unanswered = {
  ...withLists({}),
  checks: [{ name: "collections", outcome: "failed", text: "a query of c fails" }],
};
const primary = { source: { name: "compose.yaml", text: "services:" }, start: 0, end: 8 };
const withError = (diagnosis, code) => ({
  ...diagnosis,
  status: "failing",
  diagnostics: [{ severity: "error", code, message: "it fails", primary, labels: [], fixes: [] }],
});
const stuck = withError(loading, "unloaded-collection");

/** `doctor` gets the seconds since the steps, and those that it may take. */
async function finish(doctor, steps = {}, controller = new AbortController(), own = {}) {
  const host = createMemoryHost();
  let time = 0;
  const session = {
    host,
    request: { selection: [], allowed: [] },
    report: {},
    built: { files: [], folder: "deploy", resolved },
    planned: { request: { sources: { listClusterFiles: () => [] } } },
    output: new Output(host, []),
    doctor: { diagnose: (_logs, seconds) => doctor(time, seconds) },
    environment: {
      seconds: 1200,
      user: { interruption: controller.signal },
      machine: { now: () => time, wait: (seconds) => (time += seconds) },
    },
    ...own,
  };
  const conclusion = await conclude(session, { isUnchanged: false, ...steps });
  const { output, errors } = host.written;
  return { ...conclusion, time, errors, said: output + errors };
}

/** Only the advice to undo a change has these words. Several tests below need them, so a rewording can't go unnoticed. */
const advisesUndo = (said: string) => said.includes("revert your change to");

const delays = [
  ["a load", loading],
  ["a load with errors in the log", stuck],
  ["a copy", incomplete],
  ["the only copy", withError(incomplete, "incomplete-copy")],
  ["a query", withError(unanswered, "unserved-request")],
  ["an old pod", stopping],
  ["an old pod behind a login", { ...blind, stopping: ["querynode-1"] }],
  ["a doctor without time", late],
];

test.each(delays)("%s is waited for, also by a run without changes", async (_, delay) => {
  for (const isUnchanged of [false, true]) {
    const result = await finish((time) => (time < 900 ? delay : ready), { isUnchanged });
    expect(result).toMatchObject({ outcome: isUnchanged ? "unchanged" : "applied", time: 900 });
    expect(lastLineOf(result.errors)).toMatchSnapshot();
  }
});

test("an error that the doctor finds during the wait is shown", async () => {
  const { errors } = await finish((time) => (time < 900 ? stuck : ready));
  expect(errors).toContain("unloaded-collection: it fails");
});

test.each(delays)("%s fails at the timeout, and is no reason to go back", async (_, delay) => {
  const result = await finish(() => delay);
  expect(result).toMatchObject({ outcome: "failed", isLate: true, time: 1200 });
  expect(result.said).toContain("`milvusc apply`");
  expect(advisesUndo(result.said)).toBe(false);
});

test.each([
  ["a load", loading],
  ["a load of the only copy, which fails searches", withError(incomplete, "incomplete-copy")],
])("at the timeout of %s, the edit is to be kept", async (_, delay) => {
  const { said } = await finish(() => delay);
  expect(lastLineOf(said)).toMatchSnapshot();
});

test("a load that advances is waited for, although the log had its failures before the edit too", async () => {
  const at = (percent) =>
    withError(withLists({ loading: [{ name: "c", percent }] }), "unloaded-collection");
  const doctor = (time) => (time < 500 ? at(Math.floor(time / 25)) : ready);
  expect(await finish(doctor, { before: at(0) })).toMatchObject({ outcome: "applied" });
});

test("a load of a quarter of an hour is only reverted once it stops advancing", async () => {
  const at = (percent) => withLists({ loaded: ["a"], loading: [{ name: "c", percent }] });
  const steps = { before: ready, reverts: true };

  const slow = await finish((time) => (time < 900 ? at(Math.floor(time / 100)) : ready), steps);
  expect([slow.outcome, slow.breakdown]).toEqual(["applied", undefined]);

  const stalled = await finish((time) => at(Math.min(3, Math.floor(time / 100))), steps);
  expect([stalled.breakdown?.message, stalled.time]).toEqual([
    expect.stringContaining('collection "c" hasn'),
    600,
  ]);
});

test.each([
  ["authorization on { root secret root }", [], "failed"],
  ["authorization on { root secret root }", ["unenforced-policies"], "applied"],
  ["authorization off", [], "applied"],
])("without enforced policies, `%s` and --allow %j end as %s", async (login, allowed, outcome) => {
  const [cluster] = compileText(`cluster shop standalone < milvus 2.6.27; ${login} >`).resolved;
  const [error] = withError(ready, "unenforced-policies").diagnostics;
  const open = { ...ready, diagnostics: [{ ...error, severity: "warning" }] };
  const own = { request: { selection: [], allowed }, built: { files: [], resolved: cluster } };
  expect(await finish(() => open, {}, undefined, own)).toMatchObject({ outcome });
});

test("a namespace that is deleted during the wait is not blamed on the edit", async () => {
  const { outcome, said } = await finish(() => withError(ready, "deleted-namespace"));
  expect(outcome).toBe("failed");
  expect(lastLineOf(said)).toMatchSnapshot();
});

test("a doctor that runs out of time gets more", async () => {
  const result = await finish((_, seconds) => (seconds < 90 ? late : ready));
  expect(result).toMatchObject({ outcome: "applied", time: 10 });
});

test("a load does not end because the doctor loses sight of it", async () => {
  const result = await finish((time) => (time < 20 ? loading : time < 300 ? blind : ready));
  expect(result).toMatchObject({ outcome: "applied", time: 300 });
});

test("a request for the copies that fails once is repeated", async () => {
  const unasked = { ...ready, checks: [{ name: "copies", outcome: "unknown", text: "" }] };
  const result = await finish((time) => (time === 5 ? unasked : time < 100 ? incomplete : ready));
  expect(result).toMatchObject({ outcome: "applied", time: 102 });
});

test.each([
  ["at once", undefined, 0],
  ["after a minute, if the doctor could look before the edit", ready, 60],
])("an unknown login fails no run: it succeeds %s", async (_, before, time) => {
  expect(await finish(() => blind, { before })).toMatchObject({ outcome: "applied", time });
});

test("a fault during a load gets one minute, and then the edit is suspect", async () => {
  const result = await finish((time) =>
    time <= 200 ? loading : withError(loading, "out-of-memory"),
  );
  expect(result).toMatchObject({ outcome: "failed", time: 261 });
  expect(advisesUndo(result.said)).toBe(true);
});

test.each([
  ["out-of-memory", false],
  ["full-disk", true],
])("a lack of memory after the error %s is blamed on the edit: %s", async (earlier, isUndo) => {
  const before = withError(ready, earlier);
  const { outcome, said } = await finish(() => withError(loading, "out-of-memory"), { before });
  expect([outcome, advisesUndo(said)]).toEqual(["failed", isUndo]);
  expect(lastLineOf(said)).toMatchSnapshot();
});

test("a load that failed before the edit is not blamed on it, and may be cured by it", async () => {
  const result = await finish(() => stuck, { before: stuck });
  expect(result).toMatchObject({ outcome: "failed", time: 60 });
  expect(result.said.trimEnd().split("\n").slice(-3)).toMatchSnapshot();
  expect(advisesUndo(result.said)).toBe(false);

  const cured = await finish((time) => (time < 600 ? loading : ready), { before: stuck });
  expect(cured).toMatchObject({ outcome: "applied", time: 600 });
});

test.each([true, false])(
  "a released collection is named, if the list is complete (%s)",
  async (isComplete) => {
    const released = { ...ready, collections: { ...collections, loaded: ["a"], isComplete } };
    const result = await finish((time) => (time < 20 ? loading : released), { before: ready });
    expect(result.outcome).toBe("applied");
    expect(result.said.match(/\b[abc](?=[.,]\s)/g)).toEqual(isComplete ? ["c"] : null);
  },
);

test.each([
  [new Timeout("not ready after 1200 seconds: querynode"), false],
  [new Failure("`kubectl apply` failed"), true],
])(
  "while an old pod hands over, only another failure advises an undo: %s",
  async (failure, isUndo) => {
    const { outcome, said } = await finish(() => stopping, { failure });
    expect([outcome, advisesUndo(said)]).toEqual(["failed", isUndo]);
  },
);

test("Ctrl-C ends the wait", async () => {
  const controller = new AbortController();
  const doctor = () => {
    controller.abort();
    return loading;
  };
  await expect(finish(doctor, {}, controller)).rejects.toThrow(Interruption);
});

test("a load of five minutes is not reverted, even if it is short of memory on the way", async () => {
  const loadingAt = (time) => withLists({ loading: [{ name: "c", percent: 1 + time / 5 }] });
  const doctor = (time) => {
    if (time >= 300) return ready;
    return time > 100 && time < 150
      ? withError(loadingAt(time), "exhausted-memory")
      : loadingAt(time);
  };
  // The wait ends at the first poll after the load.
  expect(await finish(doctor, { reverts: true })).toMatchObject({ outcome: "applied", time: 301 });
});

test("a load that has too little memory to go on is reverted", async () => {
  const { breakdown, time } = await finish(() => withError(loading, "exhausted-memory"), {
    reverts: true,
  });
  expect([breakdown?.message, time]).toEqual([expect.stringContaining("enough memory"), 30]);
});
