/** `doctor --strict`, `--before-drain` and `--timeout`. */

import { expect, test } from "vitest";
import { describeService } from "../../../src/operate/apply/flow/finding.ts";
import { createSessions } from "../../../src/operate/cluster/session.ts";
import { codesByImpact } from "../../../src/operate/doctor/impacts.ts";
import { systemRules } from "../../../src/operate/doctor/rules/index.ts";
import { describeVerdict, findObjection, verdictOf } from "../../../src/operate/doctor/verdict.ts";
import { milvusc } from "../../support/command-line.ts";
import { linesWith } from "../../support/printed.ts";
import { examine } from "./cluster.ts";
import { reply } from "./milvus.ts";
import { createCluster } from "./nodes.ts";
import { savedText } from "./support.ts";

test.each([
  ["ready.requests", {}, 0, 0],
  ["ready.requests", { ranOutOfTime: true }, 0, 1],
  ["ready.requests", { containers: undefined }, 2, 2],
  ["ready.inside", {}, 0, 0],
  [
    "ready.requests",
    {
      notLookedAt: [
        { what: "whether each member of the object store has all objects", why: "too many" },
      ],
    },
    0,
    1,
  ],
  ["running.login", {}, 0, 1],
  ["stopped", {}, 0, 1],
  ["0.4/absent", {}, 0, 1],
  ["denied-writes", {}, 1, 1],
])("%s with %j exits with %i, and under --strict with %i", async (name, change, usual, strict) => {
  const files = { "a.json": JSON.stringify({ ...JSON.parse(savedText(name)), ...change }) };
  const run = (...more) =>
    milvusc(["doctor", "--from", "a.json", "--format=json", ...more], { files });
  const { exit, output } = await run();
  expect(exit).toBe(usual);
  for (const gate of ["--strict", "--before-drain"]) {
    const ran = await run(gate);
    expect(ran).toMatchObject({ exit: strict, output });
    // The gate gives a reason only if it changes the exit code.
    if (strict === usual) expect(ran.errors).toBe("");
    else expect(linesWith(ran.errors, gate)).toMatchSnapshot();
  }
});

async function isDrainBlocked(change: object): Promise<boolean> {
  const saved = JSON.stringify({ ...JSON.parse(savedText("ready.requests")), ...change });
  const { exit } = await milvusc(["doctor", "--from", "a.json", "--before-drain"], {
    files: { "a.json": saved },
  });
  expect([0, 1]).toContain(exit);
  return exit === 1;
}

test.each([
  ["deployments", true],
  ["the metrics of standalone", true],
  ["the metrics of container standalone", true],
  ["the log of an unknown thing", true],
  ["a subject of no release", true],
  ["the metrics of etcd", false],
  ["the log of standalone", false],
  ["nodes", false],
])("in format 1, skipping %s blocks a drain: %s", async (what, isBlocked) => {
  expect(await isDrainBlocked({ notLookedAt: [{ what, why: "forbidden" }] })).toBe(isBlocked);
});

test.each([
  ["milvus-metrics", true],
  ["a-code-of-a-later-release", true],
  ["constructor", true],
  ["etcd-metrics", false],
])("in format 2, skipping %s blocks a drain: %s", async (code, isBlocked) => {
  const notLookedAt = [{ code, params: { member: "any" }, why: "forbidden" }];
  expect(await isDrainBlocked({ observationsVersion: 2, notLookedAt })).toBe(isBlocked);
});

test("a Milvus that works does not pass without a pod that its workload still counts", async () => {
  const cluster = await createCluster();
  for (const workload of cluster.workloads)
    workload.status = { readyReplicas: workload.spec.replicas };
  expect((await cluster.examine()).missingPods).toBeUndefined();

  cluster.named("pods", "minio-5").metadata.deletionTimestamp = "2026-03-01T12:30:00Z";
  const { missingPods } = await cluster.examine();
  const diagnosis = { status: "ready", diagnostics: [], checks: [], missingPods };
  expect(findObjection(diagnosis, "before-drain")).toMatchObject({
    code: "missing-pods",
    params: { count: "minio has 5 of 6 pods ready" },
  });
});

test.each([
  [["unenforced-policies", "expired-certificate"], undefined],
  [["unenforced-policies", "healing-member"], "healing-member"],
  [["incomplete-objects"], "incomplete-objects"],
  [["of-a-later-release"], "of-a-later-release"],
])("a drain after the warnings %j", (codes, blocking) => {
  const diagnostics = codes.map((code) => ({ code, severity: "warning" }));
  const diagnosis = { status: "ready", diagnostics, checks: [] };
  const reason = findObjection(diagnosis, "before-drain");
  expect(reason?.params.codes).toBe(blocking);
});

test("each rule declares its impact, once", () => {
  const declared = Object.values(codesByImpact).flat();
  expect(declared.toSorted()).toEqual(systemRules.map(({ code }) => code).toSorted());
});

test("the error of an application fails the doctor and --strict, and holds no drain", () => {
  const diagnostics = [{ code: codesByImpact.application[0], severity: "error" }];
  const diagnosis = {
    status: "failing",
    clusterStatus: "ready",
    diagnostics,
    checks: [],
    notLookedAt: [],
  };
  const outcomes = [undefined, "strict", "before-drain"].map(
    (gate) => verdictOf(diagnosis, gate).outcome,
  );
  expect(outcomes).toEqual(["failed", "failed", "passed"]);
  expect(describeVerdict(diagnosis)).toMatchSnapshot();
});

test("a ready cluster with a warning does not pass", async () => {
  const diagnosis = await examine({
    standalone: { RestartCount: 1, Created: "2026-02-01T00:00:00Z" },
  });
  expect(diagnosis.status).toBe("ready");
  expect(findObjection(diagnosis, "strict")).toMatchObject({
    code: "warnings",
    params: { codes: "unexplained-restart" },
  });
});

test.each([
  [undefined, [10, 10, 4]],
  [240, [100, 100, 40]],
  [12, [10, 2]],
])("with a timeout of %s seconds, commands that hang get %j", async (timeout, expected) => {
  const given = [];
  const machine = {
    now: () => given.reduce((sum, seconds) => sum + seconds, 0),
    run: async (_program, _words, { seconds }) => given.push(seconds) && { status: "late" },
  };
  const session = createSessions(machine, () => {}, timeout)("docker", []);
  for (let count = 0; count < 5; count += 1) await session.run(["ps"]);
  expect(given).toEqual(expected);
});

test.each([[["--timeout", "soon"]], [["--timeout", "1m", "--from", "a.json"]]])(
  "%j is refused",
  async (words) => {
    const { exit, errors } = await milvusc(["doctor", ...words]);
    expect(exit).toBe(2);
    expect(errors.split("\n")[0]).toMatchSnapshot();
  },
);

test.each([[{ "--config -": { status: "late" } }], [{ "9091/healthz": reply(500, "Abnormal") }]])(
  "with a store that is down and %j, `apply` does not say that Milvus serves",
  async (answers) => {
    const diagnosis = await examine({
      answers: { ...answers, "/minio/health/cluster": reply(503) },
    });
    expect(describeService(diagnosis)).toMatchSnapshot();
  },
);
