/** What `apply` refuses, and how it keeps its lock, whatever the target is. */
import { describe, expect, test } from "vitest";
import { Output } from "../../../../src/cli/apply/output.ts";
import { Run } from "../../../../src/operate/apply/carry-out.ts";
import { describeService } from "../../../../src/operate/apply/flow/finding.ts";
import { reachesRank } from "../../../../src/operate/apply/plan.ts";
import { refuseChanges } from "../../../../src/operate/apply/refusals.ts";
import { Failure } from "../../../../src/operate/cluster/tools.ts";
import { changeKinds } from "../../../../src/review/changes/compare.ts";
import { partsNamed } from "../../../../src/review/changes/subject.ts";
import { createMemoryHost } from "../../../support/memory-host.ts";

const toChange = (kind) => ({
  ...kind,
  subjects: partsNamed("milvus"),
  message: "changed",
  causes: [],
});
const refusedCodes = (change) =>
  refuseChanges({ changes: [change] }, undefined).map(({ code }) => code);

test("of the changes that need a step or are ranked refused, only mere advice passes", () => {
  const passing = changeKinds
    .filter(({ needsManualStep, rank }) => needsManualStep || ["refused", "data"].includes(rank))
    .filter((kind) => refusedCodes(toChange(kind)).length === 0);
  expect(passing.map(({ code }) => code).sort()).toEqual([
    "changed-profiles",
    "unprotected-claims",
    "variable-place",
  ]);
});

test.each(["other-milvus-line", "skipped-version", "skipped-merge", "older-milvus"])(
  "no `allow` accepts %s",
  (code) => {
    const kind = changeKinds.find((entry) => entry.code === code);
    expect(refusedCodes({ ...toChange(kind), allowed: "copied" })).toEqual([code]);
  },
);

test.each([
  ["nothing", {}, []],
  ["a missing cluster", { presence: "none", steps: [{}], unchecked: ["dry run"] }, ["restart"]],
  ["a step without a ranked change", { steps: [{}] }, ["restart"]],
  ["a step because the tool cannot compare", { steps: [{}], unchecked: ["dry run"] }, []],
  ["an outage", { difference: { changes: [{ rank: "outage" }] } }, ["restart", "outage"]],
  ["an accepted risk", { difference: { changes: [{ rank: "data", allowed: "copied" }] } }, []],
])("--fail-on for %s", (_, parts, failing) => {
  const empty = { difference: { changes: [] }, steps: [], fields: [], removed: [], unchecked: [] };
  const plan = { ...empty, presence: "whole", ...parts };
  expect(["restart", "outage", "data"].filter((rank) => reachesRank(plan, rank))).toEqual(failing);
});

function createEnvironment() {
  let time = 0;
  const wait = async (seconds) => {
    time += seconds;
  };
  return {
    seconds: 60,
    machine: { name: "laptop", now: () => time, wait },
    user: { name: "ada", interruption: new AbortController().signal },
  };
}

describe("a run", () => {
  const done = { ready: ["etcd"], waiting: [], steps: [] };
  const stuck = (isPermanent, steps = []) => ({
    ready: [],
    waiting: ["etcd"],
    steps,
    causes: [{ component: "etcd", reason: "invalid image name", isPermanent }],
  });

  function createRun(states, change = undefined, check = () => undefined) {
    const progress = async () => (states.length > 1 ? states.shift() : states[0]);
    const ignore = () => undefined;
    const listener = { onStep: ignore, onProgress: ignore, onStall: ignore };
    const environment = createEnvironment();
    return new Run(
      { lock: { check }, progress, tools: { change, environment } },
      environment,
      listener,
    );
  }

  test("runs no further step once it has lost the lock", async () => {
    const ran = [];
    const steps = ["first", "second"].map((word) => ({ action: "run", command: [word] }));
    const check = () => (ran.length > 0 ? Promise.reject(new Failure("lost")) : undefined);

    await expect(
      createRun([done], (command) => ran.push(...command), check).carryOut(steps),
    ).rejects.toThrow("lost");
    expect(ran).toEqual(["first"]);
  });

  test("ends at once on what cannot heal, and waits for the rest", async () => {
    await expect(createRun([stuck(true), done]).wait(true)).rejects.toThrow(
      /^etcd .*: invalid image name/,
    );
    await expect(createRun([stuck(false), done]).wait(true)).resolves.toBeUndefined();
  });

  test("repairs a pod only under the lock", async () => {
    const ran = [];
    const states = () => [stuck(false, [{ action: "run", command: ["delete"] }]), done];

    await createRun(states(), (command) => ran.push(...command)).wait(false);
    expect(ran).toEqual([]);
    await createRun(states(), (command) => ran.push(...command)).wait(true);
    expect(ran).toEqual(["delete"]);
  });

  test("stops a step that waits for what cannot heal", async () => {
    const change = (_, { signal }) =>
      new Promise((_, reject) => signal.addEventListener("abort", reject));
    const running = createRun([stuck(true)], change).runStep({
      action: "start-services",
      command: [],
    });
    await expect(running).rejects.toThrow(/^etcd .*: invalid image name/);
  });
});

test("the log of a crash is shown only when the crash repeats", async () => {
  const host = createMemoryHost();
  const output = new Output(host, []);
  const cause = { component: "minio", reason: "exited with 1", readLog: async () => ["FATAL"] };

  for (const isFirstCrash of [true, false]) {
    await output.progress({ ready: [], waiting: ["minio"], causes: [{ ...cause, isFirstCrash }] });
    expect(host.written.errors).toContain("minio: exited with 1");
    expect(host.written.errors.includes("FATAL")).toBe(!isFirstCrash);
  }
});

test("the log of a crash is shown once, without secrets", async () => {
  const host = createMemoryHost();
  const output = new Output(host, [{ name: ".env", text: "ROOT_PASSWORD=first-k3y-Zq\n" }]);
  const log = ["login with first-k3y-Zq failed", "secretAccessKey=second-k3y-Xv", "panic: no etcd"];
  const causes = [{ component: "proxy", reason: "exited with 2", readLog: async () => log }];

  await output.progress({ ready: [], waiting: ["proxy"], causes });
  await output.progress({ ready: [], waiting: ["proxy"], causes });
  expect(host.written.errors.match(/proxy: exited with 2|panic: no etcd|k3y/g)).toEqual([
    "proxy: exited with 2",
    "panic: no etcd",
  ]);
});

test.each([
  ["failing", { request: "passed" }],
  ["failing", { request: "passed", metadata: "failed" }],
  ["failing", { health: "failed" }],
  ["stopped", {}],
  ["running", { health: "passed", request: "unknown" }],
  ["unseen", {}],
])("the last line for %s with %j", (status, outcomes) => {
  const checks = Object.entries(outcomes).map(([name, outcome]) => ({ name, outcome }));
  expect(describeService({ status, checks })).toMatchSnapshot();
});
