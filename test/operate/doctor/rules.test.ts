/** Faults that the live tests cannot cause, put into the observations of a healthy cluster. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { signatures } from "../../../src/catalog/signatures.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { createDigest } from "../../../src/operate/doctor/logs.ts";
import { systemRules } from "../../../src/operate/doctor/rules/index.ts";
import { allCodes } from "../../../src/review/codes.ts";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf } from "../../support/printed.ts";
import { examine, logOfMilvus } from "./cluster.ts";
import { savedNames, savedText } from "./support.ts";

const gibibyte = 2 ** 30;

/** Changes saved observations, an hour after they were taken. */
async function diagnosis(change, name = "ready.hand-written") {
  const saved = savedText(`0.4/${name}`);
  // Before a first start, the withdrawn image of these files is a finding of its own.
  const seen = JSON.parse(
    name === "absent" ? saved.replaceAll("minio/minio:", "milvusdb/minio:") : saved,
  );
  seen.at += 3600;
  const named = (service) => seen.containers.find((one) => one.service === service);
  change({
    seen,
    at: seen.at,
    milvus: named("standalone"),
    etcd: named("etcd"),
    minio: named("minio"),
  });
  return await analyse(seen);
}

async function findings(change, name) {
  return (await diagnosis(change, name)).diagnostics.map(
    ({ severity, code }) => `${severity} ${code}`,
  );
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

const inLogs = readFileSync(new URL("log-lines.txt", import.meta.url), "utf8")
  .split(/^(?=\w)/m)
  .slice(1)
  .flatMap((section) => {
    const [code, ...lines] = section.trim().split("\n  ");
    return lines.map((line) => ({
      code,
      line: line.replace(/^etcd: /, ""),
      isEtcd: line.startsWith("etcd: "),
    }));
  });

/** What the collector keeps of lines that were printed again and again until `last`. */
function digested(last, ...lines) {
  const digest = createDigest();
  for (let before = 190; before >= 0; before -= 10)
    for (const line of lines)
      digest.add(`${new Date((last - before) * 1000).toISOString()} ${line}`);
  return digest.result({}).log;
}

test.each(inLogs)(
  "$code while it fails, and no error after a recovery: $line",
  async ({ code, line, isEtcd }) => {
    const now = await findings(({ at, milvus, etcd, minio }) => {
      // With the login in a file, the doctor cannot see that it is right.
      minio.variables.MINIO_ROOT_PASSWORD_FILE = "/run/secrets/password";
      minio.inherited.push("MINIO_ROOT_PASSWORD_FILE");
      const container = isEtcd ? etcd : milvus;
      crash(container, at);
      container.log = digested(at - 6, line);
      etcd.etcd = undefined;
    });
    // A slow disk does not explain a crash.
    expect(now).toEqual(
      code === "slow-etcd-disk" ? ["error unknown-failure", `warning ${code}`] : [`error ${code}`],
    );
    const past = await findings(({ at, milvus, etcd }) => {
      (isEtcd ? etcd : milvus).log = digested(at - 600, line);
    });
    expect(past).toEqual([]);
  },
);

test.each([
  ["discovery failed", "walpb: crc mismatch", true],
  ["discovery failed", "proto: illegal wireType 7", true],
  ["discovery failed", "proto: Record: illegal tag 0 (wire type 3)", true],
  ["failed to recover v3 backend from snapshot", "snap: snapshot file doesn't exist", false],
  ["failed to decode a request", "proto: illegal wireType 7", false],
])("etcd is rebuilt only if its WAL is damaged: %s, %s", async (msg, error, isRebuilt) => {
  const { diagnostics } = await diagnosis(({ at, etcd }) => {
    crash(etcd, at);
    etcd.log = digested(at - 6, JSON.stringify({ level: "fatal", msg, error }));
  });
  expect(JSON.stringify(diagnostics).includes("--entrypoint etcdutl")).toBe(isRebuilt);
});

const repairedWal =
  '{"level":"warn","msg":"ignored file in WAL directory","path":"0000000000000000-0000000000000000.wal.broken"}';
const unappliedWrite =
  '{"level":"warn","msg":"failed to revoke lease","error":"etcdserver: request timed out"}';

test.each([
  ["and its writes time out", {}, "damaged-store"],
  ["before its last start", { repairedAt: -60 }, "stalled-etcd"],
  ["and its writes timed out long ago", { timedOutAgo: 600 }, "stalled-etcd"],
  ["and a few writes have timed out", { count: 3 }, "stalled-etcd"],
  ["and has crashed since", { hasCrashed: true }, "unknown-failure"],
])("etcd has repaired its WAL %s", async (_, given, code) => {
  const { repairedAt = 0, timedOutAgo = 5, count = 20, hasCrashed } = given;
  const { diagnostics } = await diagnosis(({ at, milvus, etcd }) => {
    crash(milvus, at);
    milvus.log = digested(at - 6, "panic: etcdserver: request timed out");
    etcd.log = [
      entry(repairedWal, etcd.startedAt + repairedAt, { level: "warning", count: 2 }),
      entry(unappliedWrite, at - timedOutAgo, { level: "warning", count }),
    ];
    if (hasCrashed) crash(etcd, at);
  });
  expect(diagnostics[0].code).toBe(code);
  expect(JSON.stringify(diagnostics).includes("--entrypoint etcdutl")).toBe(
    code === "damaged-store",
  );
});

test("each signature of a server's log has a line", () => {
  const lacking = signatures.filter(
    ({ from, code, text }) =>
      !["engine", "client"].includes(from) &&
      !text.includes("waiting for") &&
      !repairedWal.includes(text) &&
      !inLogs.some(
        (one) => one.code === code && one.line.toLowerCase().includes(text.toLowerCase()),
      ),
  );
  expect(lacking).toEqual([]);
});

const crawl =
  (memoryShare) =>
  ({ milvus }) =>
    Object.assign(milvus, { health: "starting", answer: undefined, memoryShare });
const leave =
  (free) =>
  ({ minio }) =>
    Object.assign(minio.mounts[0], { space: { size: 1000 * gibibyte, free } });

/** A container of another project, with this alias on Milvus' network or on another one. */
const stranger =
  (alias, network) =>
  ({ seen, milvus, minio }) => {
    const networks = [{ name: network ?? milvus.networks[0].name, aliases: [alias] }];
    seen.outsiders = [
      { ...minio, name: "shop-s3-1", project: "shop", service: "s3", ports: [], networks },
    ];
  };

const cases = [
  ["error shadowed-store", stranger("minio")],
  [undefined, stranger("s3")],
  [undefined, stranger("minio", "shop_default")],
  [
    "warning unsynced-folder",
    ({ milvus }) => Object.assign(milvus, { unsyncedFolders: ["/var/lib/milvus/nats"] }),
  ],
  [undefined, ({ milvus }) => Object.assign(milvus, { unsyncedFolders: [] })],
  ["error out-of-memory", crawl(0.96)],
  [undefined, crawl(0.95)],
  ["error full-disk", leave(9.9 * gibibyte)],
  [undefined, leave(10 * gibibyte)],
  [
    "warning repeated-error",
    ({ milvus, at }) =>
      Object.assign(milvus, {
        log: digested(at, '[WARN] ["task canceled"] [error="task stale due to leader not found"]'),
      }),
  ],
  [
    undefined,
    ({ milvus, at }) => Object.assign(milvus, { log: digested(at, '[WARN] ["db name is empty"]') }),
  ],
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
    "error docker-snap",
    ({ seen, milvus, at }) => {
      seen.platform.isSnap = true;
      crash(milvus, at, 255);
      milvus.lastLines = ["exec /tini: operation not permitted"];
    },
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

test("an unknown crash shows the lines before its signal, and the errors of a store that is ready", async () => {
  const { diagnostics } = await diagnosis(({ at, milvus, minio }) => {
    crash(milvus, at, 134);
    milvus.log = digested(
      at - 6,
      "[INFO] all is well",
      "runtime/cgo: pthread_create failed: try again",
      "SIGABRT: abort",
    );
    minio.log = digested(at - 6, "Error: drive is faulty");
  });
  expect(diagnostics[0].seen.join("\n")).toMatchInlineSnapshot(`
    ""standalone" exited 5 seconds ago with code 134
    the first error in its log is:
    runtime/cgo: pthread_create failed: try again
    SIGABRT: abort
    "minio" logged this 20 times, most recently 6 seconds ago:
    Error: drive is faulty"
  `);
});

test("an image for another processor is named, although its line is older than its start", async () => {
  const { diagnostics } = await diagnosis(({ seen, at, milvus }) => {
    crash(milvus, at, 255);
    seen.machine.architecture = "amd64";
    const log = digested(at - 6.002, "exec /tini: exec format error");
    Object.assign(milvus, { architecture: "arm64", startedAt: at - 6, log });
  });
  expect(diagnostics.map(({ message }) => message)).toMatchInlineSnapshot(`
    [
      "the image for "standalone" is built for arm64, but the host is amd64",
    ]
  `);
});

test("a user.yaml that was broken after the start is an error", async () => {
  const found = await findings(({ seen, milvus }) => {
    const [file] = seen.files.main;
    const path = "/milvus/configs/user.yaml";
    file.text = file.text.replace("      - ./volumes/milvus", `      - ./user.yaml:${path}\n$&`);
    file.text = file.text.replace("v2.3.5", "v2.6.27");
    milvus.image = milvus.image.replace("v2.3.5", "v2.6.27");
    seen.files.loaded["./user.yaml"] = { name: "user.yaml", text: "log: [" };
    milvus.mounts.push({ path, kind: "folder", source: "/srv/shop/user.yaml" });
  });
  expect(found).toEqual(["error invalid-config-file"]);
});

test.each([
  [134, ["Get signal to exit", "SIGABRT: abort"], "stopped"],
  [134, ["SIGABRT: abort"], "failing"],
  [137, ["Get signal to exit"], "stopped"],
  [137, [], "failing"],
])("one container that ends with %i after %j is %s", async (exitCode, lines, expected) => {
  const { status } = await diagnosis(({ seen, at }) => {
    const [milvus] = seen.containers;
    crash(milvus, at, exitCode);
    milvus.log = lines.map((text, index) =>
      entry(text, at - 7 + index, { count: 1, first: at - 7 + index }),
    );
  }, "ready.embedded");
  expect(status).toBe(expected);
});

test.each([
  [["session keepalive channel closed", "Get signal to exit [signal=interrupt]"], "stalled-etcd"],
  [
    ["Get signal to exit [signal=interrupt]", "session keepalive channel closed"],
    "stopped-container",
  ],
  [
    ["session keepalive channel closed", "Get signal to exit [signal=terminated]"],
    "stopped-container",
  ],
])("a Milvus that ends with 0 after %j has %s", async (lines, expected) => {
  const { diagnostics } = await diagnosis(({ at, milvus }) => {
    crash(milvus, at, 0);
    milvus.log = lines.map((text, index) =>
      entry(text, at - 7 + index, { count: 1, first: at - 7 + index }),
    );
  });
  expect(diagnostics.map(({ code }) => code)).toEqual([expected]);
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

test.each([
  ["no message", () => ({}), true],
  ["a kill", () => ({ exitCode: 137 }), true],
  ["an exit of its own", () => ({ exitCode: 1 }), false],
  ["a panic", (end) => ({ log: [entry("panic: odd", end, { level: "fatal" })] }), false],
  ["a signal", (end) => ({ log: [entry("Get signal to exit", end)] }), false],
  ["an unread log", () => ({ log: undefined }), false],
  ["a log that was read only since", (end) => ({ logStart: end + 100 }), false],
])("is memory the likely cause of a restart with %s?", async (_, change, isLikely) => {
  const { diagnostics } = await diagnosis(({ at, milvus }) => {
    const endedAt = at - 600;
    Object.assign(milvus, {
      restarts: 1,
      endedAt,
      startedAt: endedAt + 1,
      log: [],
      ...change(endedAt),
    });
  });
  const { message, commands } = diagnostics.find(({ code }) => code === "unexplained-restart");
  expect([message.includes("memory"), commands[0].includes("dmesg")]).toEqual([isLikely, isLikely]);
});

test.each(inLogs)("`explain` leads to $code from: $line", async ({ code, line }) => {
  const pasted = `standalone-1  | [2026/03/01 12:00:00.000 +00:00] ${line} [traceID=${"ab".repeat(200)}]`;
  expect((await milvusc(["explain", pasted])).output).toContain(`\n${code} (`);
});

test.each([
  ["etcd says at 12:00 that mvcc: database space exceeded".split(" "), /etcd-quota-exceeded/],
  [["Fail connecting to\n  server on vectors:19530"], /misdirected-client/],
  [["0/3 nodes are available: 3 Insufficient memory."], /unschedulable-pod/],
  [["listen tcp :19530: bind: address already in use"], /^(?!.*occupied).*hidden-configuration/s],
  [['[WARN] ["find no available querycoord, check querycoord state"]'], /^A healthy cluster/],
  [["[ERROR] the flux capacitor of zork is qwzx"], /this message.*milvusc doctor/s],
])("`explain` answers %j", async (words, expected) => {
  const { output, errors } = await milvusc(["explain", ...words]);
  expect(output + errors).toMatch(expected);
});

test("a doctor that ran out of time gives no all-clear, also for a file of an earlier release", async () => {
  const [logCommand] = Object.keys(logOfMilvus(""));
  const { seen } = await examine({ answers: { [logCommand]: { status: "late" } } });
  const notLookedAt = [{ what: "the log of standalone", why: "docker did not answer in time" }];
  const format1 = { ...seen, observationsVersion: 1, ranOutOfTime: undefined, notLookedAt };
  for (const saved of [seen, format1]) {
    const files = { "seen.json": JSON.stringify(saved) };
    const { output } = await milvusc(["doctor", "--from", "seen.json"], { files });
    expect(lastLineOf(output)).toContain("milvusc doctor --timeout");
    expect(lastLineOf(output)).toMatchSnapshot();
  }
});

test("each rule has a test, a code of its own and an explanation", async () => {
  const tested = [
    ...savedNames,
    ...[
      "applications",
      "healing",
      "health",
      "logins",
      "requests",
      "causes",
      "procedures",
      "kubernetes",
      "certificates",
      "members",
      "nodes",
      "isolation",
      "drains",
      "queues",
      "copies",
      "loads",
      "room",
      "server",
      "../apply/users/users",
    ].map((name) => readFileSync(new URL(`${name}.test.ts`, import.meta.url), "utf8")),
    ...inLogs.map(({ code }) => code),
    ...cases.map(([one]) => one ?? ""),
  ];
  const codes = systemRules.map(({ code }) => code);
  expect(codes.filter((code) => !tested.some((one) => one.split(/[ ./"]/).includes(code)))).toEqual(
    [],
  );
  // `check` finds that same fault in the files.
  const ownCodes = codes.filter((code) => code !== "unsafe-woodpecker-store");
  expect(allCodes().filter(({ code }) => ownCodes.includes(code))).toEqual([]);
  expect(signatures.filter(({ code }) => !codes.includes(code))).toEqual([]);
  expect((await milvusc(["explain", "etcd-quota-exceeded"])).output).toContain(
    "database space exceeded",
  );
});
