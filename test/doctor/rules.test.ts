/** Faults that the live tests cannot cause, put into the observations of a healthy cluster. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { signatures } from "../../src/catalog/signatures.ts";
import { allCodes } from "../../src/codes.ts";
import { analyse } from "../../src/doctor/analyse.ts";
import { createDigest } from "../../src/doctor/logs.ts";
import { systemRules } from "../../src/doctor/rules/index.ts";
import { milvusc } from "../support/command-line.ts";
import { savedNames, savedText } from "./support.ts";

const gibibyte = 2 ** 30;

/** Changes saved observations, an hour after they were taken. */
async function findings(change, name = "ready.hand-written") {
  const seen = JSON.parse(savedText(`0.4/${name}`));
  seen.at += 3600;
  const named = (service) => seen.containers.find((one) => one.service === service);
  change({
    seen,
    at: seen.at,
    milvus: named("standalone"),
    etcd: named("etcd"),
    minio: named("minio"),
  });
  return (await analyse(seen)).diagnostics.map(({ severity, code }) => `${severity} ${code}`);
}

function crash(container, at, exitCode = 1) {
  Object.assign(container, {
    state: "exited",
    exitCode,
    endedAt: at - 5,
    health: undefined,
    answer: undefined,
    etcd: undefined,
  });
}

function entry(text, last, more = {}) {
  return { level: "error", text, count: 20, first: last - 200, last, ...more };
}

const inLogs = signatures.filter(
  ({ from, text }) => from !== "engine" && from !== "client" && !text.includes("waiting for"),
);
/** What a real line has around the signature, where a rule reads that too. */
const around = { "unreachable-store": " minio:9000", "missing-objects": " files/insert_log/1" };

test.each(inLogs)(
  "$text: $code while it fails, and no error after a recovery",
  async ({ code, text, from }) => {
    const line = `${code === "refused-start" ? "" : "[ERROR] "}${text}${around[code] ?? ""}`;
    const digest = createDigest(false);
    digest.add(`2026-03-01T12:00:00Z ${line}`);
    expect(digest.result({}).log).toHaveLength(1);
    const now = await findings(({ at, milvus, etcd }) => {
      const container = from === "etcd" ? etcd : milvus;
      crash(container, at);
      container.log = [entry(line, at - 6)];
      etcd.etcd = undefined;
    });
    // A slow disk does not explain a crash.
    expect(now).toEqual(
      code === "slow-etcd-disk" ? ["error unknown-failure", `warning ${code}`] : [`error ${code}`],
    );
    const past = await findings(({ at, milvus, etcd }) => {
      (from === "etcd" ? etcd : milvus).log = [entry(line, at - 600)];
    });
    expect(past).toEqual([]);
  },
);

const cases = [
  ["error unsuitable-processor", ({ milvus, at }) => crash(milvus, at, 132)],
  [
    "error unsuitable-processor",
    ({ seen }) => Object.assign(seen.machine, { architecture: "amd64", instructions: [] }),
    "absent",
  ],
  [
    "warning unsuitable-processor",
    ({ seen }) => Object.assign(seen.machine, { architecture: "amd64", instructions: ["avx"] }),
    "absent",
  ],
  [
    "warning unsupported-page-size",
    ({ seen }) => Object.assign(seen.machine, { pageSize: 65_536 }),
    "absent",
  ],
  [
    "warning old-engine",
    ({ seen }) => Object.assign(seen.platform, { version: "19.03.12" }),
    "absent",
  ],
  [
    "warning old-engine",
    ({ seen }) => Object.assign(seen.platform, { composeVersion: "none" }),
    "absent",
  ],
  [
    "warning small-machine",
    ({ seen }) => Object.assign(seen.machine, { memory: 2 * gibibyte }),
    "absent",
  ],
  [
    "warning full-disk",
    ({ seen }) => Object.assign(seen.machine.space, { free: gibibyte }),
    "absent",
  ],
  [
    "error occupied-host-port",
    ({ seen }) => seen.machine.listeners.push({ address: "0.0.0.0", port: 21_601 }),
    "absent",
  ],
  [
    undefined,
    ({ seen }) => seen.machine.listeners.push({ address: "127.0.0.2", port: 21_601 }),
    "absent",
  ],
  ["warning growing-log", ({ milvus }) => Object.assign(milvus, { logSize: 3 * gibibyte })],
  ["error full-disk", ({ seen }) => Object.assign(seen.machine.space, { free: 0 })],
  ["warning etcd-quota-exceeded", ({ etcd }) => Object.assign(etcd.etcd, { size: 3.9 * gibibyte })],
  [
    "warning slow-etcd-disk",
    ({ etcd }) => Object.assign(etcd.etcd, { syncs: 1000, slowSyncs: 50 }),
  ],
  ["error leaderless-etcd", ({ etcd }) => Object.assign(etcd.etcd, { hasLeader: false })],
  ["error stalled-etcd", ({ milvus, at }) => crash(milvus, at, 80)],
  [
    "warning out-of-memory",
    ({ milvus, at }) =>
      Object.assign(milvus, { restarts: 1, wasOutOfMemory: true, startedAt: at - 300 }),
  ],
  [
    "warning unexplained-restart",
    ({ milvus, at }) => Object.assign(milvus, { restarts: 1, startedAt: at - 300 }),
  ],
  [undefined, ({ milvus, at }) => Object.assign(milvus, { restarts: 1, startedAt: at - 200_000 })],
  [
    "warning repeated-error",
    ({ milvus, at }) => Object.assign(milvus, { log: [entry("[ERROR] something new", at - 1)] }),
  ],
  [
    "error stopped-container",
    ({ seen, etcd }) => seen.containers.splice(seen.containers.indexOf(etcd), 1),
  ],
  [
    "error drifted-data",
    ({ milvus }) => Object.assign(milvus.variables, { MINIO_BUCKETNAME: "other" }),
  ],
  [
    "warning unapplied-change",
    ({ minio }) => Object.assign(minio, { image: "minio/minio:RELEASE.2024-05-28T17-19-04Z" }),
  ],
  [
    "warning unkept-data",
    ({ seen, etcd }) =>
      Object.assign(seen, { files: undefined }) && Object.assign(etcd, { mounts: [] }),
  ],
  [
    "error refused-pod",
    ({ seen, at }) => {
      seen.containers = seen.containers.filter(({ service }) => service !== "etcd");
      seen.objects.events.push({
        object: "StatefulSet/etcd",
        reason: "FailedCreate",
        message: "exceeded quota",
        last: at,
      });
    },
    "ready.kubernetes",
  ],
  [
    "warning stuck-rollout",
    ({ seen, milvus }) => {
      for (const name of ["a-milvus-querynode-0", "a-milvus-querynode-1"]) {
        seen.objects.workloads.push({
          kind: "Deployment",
          name,
          wanted: 1,
          ready: 1,
          createdAt: 0,
        });
        seen.containers.push({ ...milvus, name: `${name}-x`, service: name });
      }
    },
    "ready.kubernetes",
  ],
];

test.each(cases)("case %#: %s", async (expected, change, name) => {
  expect(await findings(change, name)).toEqual(expected ? [expected] : []);
});

test("when etcd runs out of memory, what Milvus logs about it is no finding", async () => {
  const found = await findings(({ at, milvus, etcd }) => {
    crash(etcd, at - 60, 137);
    crash(milvus, at);
    etcd.wasOutOfMemory = true;
    milvus.log = [
      entry("session keepalive channel closed", at - 6),
      entry("etcd:2379 i/o timeout", at - 6),
    ];
  });
  expect(found).toEqual(["error out-of-memory"]);
});

test("no remedy runs `up` while that would leave data behind", async () => {
  const seen = JSON.parse(savedText("0.4/drifted-data"));
  crash(seen.containers[1], seen.at, 0);
  const [stopped, drifted] = (await analyse(seen)).diagnostics;
  expect([stopped.commands, drifted.code]).toEqual([
    ["docker start doctor-hand-minio-1"],
    "drifted-data",
  ]);
});

test("each rule has a test, a code of its own and an explanation", async () => {
  const tested = [
    ...savedNames,
    readFileSync(new URL("health.test.ts", import.meta.url), "utf8"),
    ...inLogs.map(({ code }) => code),
    ...cases.map(([one]) => one ?? ""),
  ];
  const codes = systemRules.map(({ code }) => code);
  expect(codes.filter((code) => !tested.some((one) => one.split(/[ ./"]/).includes(code)))).toEqual(
    [],
  );
  expect(allCodes().filter(({ code }) => codes.includes(code))).toEqual([]);
  expect(signatures.filter(({ code }) => !codes.includes(code))).toEqual([]);
  expect((await milvusc(["explain", "etcd-quota-exceeded"])).output).toContain(
    "database space exceeded",
  );
});
