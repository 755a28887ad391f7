/** What is seen now comes first, and no remedy starts Milvus on an etcd that is older than its objects. */
import { describe, expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { examine, isHealthy, listing, logOfMilvus, summary } from "./cluster.ts";
import { clock, reply } from "./milvus.ts";
import { docker, inspected, observeWith, savedText } from "./support.ts";

const exited = (ExitCode) => ({
  Status: "exited",
  ExitCode,
  StartedAt: "2026-03-01T11:00:00Z",
  FinishedAt: "2026-03-01T11:59:55Z",
});
const commandsOf = ({ diagnostics }) => diagnostics.flatMap(({ commands }) => commands);

describe("etcd and the objects", () => {
  const idAt = (age) => String(BigInt((clock - age) * 1000) << 18n);
  const value = (bytes) => ({ kvs: [{ value: Buffer.from(bytes).toString("base64") }] });
  const nanoseconds = (age) => BigInt(clock - age) * 10n ** 9n;
  const createdAt = (age) => {
    const digits = Array.from({ length: 9 }, (_, n) =>
      Number((nanoseconds(age) >> BigInt(7 * n)) & 127n),
    );
    return value([0x18, 1, 0x28, ...digits.map((digit, n) => (n < 8 ? digit | 128 : digit))]);
  };
  const usedAt = (age) => value(Buffer.from(nanoseconds(age).toString(16), "hex"));
  const folder = "/data/a-bucket/files/insert_log";
  const entry = (parent, id, age) =>
    `${folder}:\ntotal 0\n\n${folder}/${parent}:\ntotal 0\ndrwxr-xr-x 3 root root 4096 ${clock - age} ${id}\n`;
  const known = idAt(9000);
  const stopped = (segment, age, more = {}) =>
    examine({
      State: exited(143),
      answers: {
        "/insert_log": listing(known),
        "/datacoord-meta/s/": `by-dev/meta/datacoord-meta/s/${known}/1/2`,
        "/datacoord-meta/binlog/": "",
        [`/s/${known}/`]: "a key",
        "/gid/timestamp": usedAt(5000),
        [`insert_log/${known}`]: entry(known, 7, age),
        [`insert_log/${known}/7`]: entry(`${known}/7`, segment, age),
        ...more,
      },
    });

  test.each([
    ["written by a later run", idAt(4000), 3000],
    ["written later in the same run", known, 4990],
    ["of a later run, whose files have older times", idAt(4000), 6000],
  ])("a segment %s withholds the start", async (_, segment, age) => {
    const found = await stopped(segment, age);
    expect([summary(found), commandsOf(found)]).toEqual(["failing missing-data", []]);
    expect(found.diagnostics[0].message).toMatchSnapshot();
  });

  test.each([
    ["an orphan from etcd's own time", 6000, {}],
    ["a known segment that a copy has given a new time", 10, { [`/7/${known}`]: "a key" }],
  ])("%s does not", async (_, age, more) => {
    expect(commandsOf(await stopped(known, age, more))).toEqual(["docker start work-standalone-1"]);
  });

  test("no start is advised if the time did not suffice to compare them", async () => {
    const found = await stopped(known, 6000, { [`insert_log/${known}/7`]: { status: "late" } });
    expect([commandsOf(found), found.diagnostics[0].help]).toEqual([
      [],
      expect.stringMatching(/^[^`]*`milvusc doctor`/),
    ]);
  });

  const running = (objectAge, etcdAge, log = []) =>
    examine({
      log,
      answers: {
        "/insert_log": listing(idAt(objectAge)),
        "/datacoord-meta/s/": "",
        "/datacoord-meta/binlog/": "",
        "/db-info/1": createdAt(etcdAge),
      },
    });

  test.each([
    ["from before etcd's first start", [9000, 3600], "failing missing-data"],
    ["from this run of Milvus", [3600, 9000], "ready"],
    ["from an earlier run, which etcd may have missed", [5000, 9000], "ready missing-data"],
    ["after the data check has passed", [9000, 3600, ["data check: passed: the marks"]], "ready"],
  ])("one unknown collection %s", async (_, values, expected) => {
    expect(summary(await running(...values))).toBe(expected);
  });

  test("no other remedy starts Milvus before the stopped stores were compared", async () => {
    const seen = JSON.parse(savedText("stopped"));
    seen.containers.find(({ service }) => service === "minio").memoryLimit = 2 ** 31;
    const found = await analyse(seen);
    expect(summary(found)).toContain("unapplied-change");
    expect(commandsOf(found).join("\n")).not.toMatch(/ up |standalone/);
  });
});

test.each([
  ["waits", { answers: { "/healthz": { status: 7 } }, State: { ...isHealthy, Health: undefined } }],
  ["was stopped", { State: exited(143) }],
  ["has lost its lease", { State: exited(80) }],
])("a store that has crashed comes first with its own lines, while Milvus %s", async (_, more) => {
  const found = await examine({
    ...more,
    change: ([etcd]) => Object.assign(etcd, { State: exited(2) }),
    log: {
      etcd: ["panic: freepages: failed to get all reachable pages", "its last words"],
      standalone: ["[WARN] dial tcp: lookup etcd: no such host", "[WARN] Access Denied."],
    },
  });
  expect(summary(found)).toBe("failing unknown-failure");
  expect(found.diagnostics[0].seen.join("\n")).toMatchSnapshot();
});

test("an error that etcd sends to a Milvus that starts is no lost connection", async () => {
  const line = `{"level":"warn","msg":"retrying of unary invoker failed","error":"desc = etcdserver: authentication is not enabled"}`;
  const found = await examine({
    log: [line],
    answers: { "/healthz": reply(500) },
    State: { Status: "running", StartedAt: "2026-03-01T11:59:00Z", Health: { Status: "starting" } },
  });
  expect(summary(found)).toBe("starting");
});

describe("the address of etcd is blamed only with proof", () => {
  const retry = (error) =>
    `{"level":"warn","msg":"retrying of unary invoker failed","target":"etcd-endpoints://0xc0/etcd:2379","error":"rpc error: ${error}"}`;
  const late = retry("code = DeadlineExceeded desc = context deadline exceeded");

  test.each(["ERROR", "WARN"])("cancelled calls do not hide the %s before them", async (level) => {
    const cause = `[${level}] ["proxy can't create creds"] [error="tls: private key does not match public key"]`;
    const cancelled = ["watch", "save", "load", "revoke", "list"].map(
      (call) => `[WARN] ["failed to ${call}"] [error="context canceled"]`,
    );
    const log = [cause, ...cancelled, retry("code = Canceled desc = context canceled")];
    const found = await examine({ log, State: exited(1) });
    expect(summary(found)).toBe("failing unknown-failure");
    expect(found.diagnostics[0].seen).toContain(cause);
  });

  test.each([
    ["Milvus has exited", { log: [late], State: exited(1) }],
    ["Milvus runs", { log: [late, late, late] }],
    ["the probe is late", { answers: { "etcd:2379/health": { status: 28 } } }],
  ])("timeouts mean a slow etcd, if %s", async (_, situation) => {
    const [{ message, help, commands }] = (await examine(situation)).diagnostics;
    expect(message).toMatchSnapshot();
    expect([help, ...commands].join()).not.toMatch(/name|network|recreate/);
  });

  test("a refused connection is proof", async () => {
    const log = [retry("dial tcp 172.18.0.2:2379: connect: connection refused")];
    const { diagnostics } = await examine({ log, State: exited(1) });
    expect(diagnostics[0].message).toMatchInlineSnapshot(`""standalone" can't reach etcd"`);
  });
});

describe("disks", () => {
  const df = (flag, all, free) => ({
    [`df -P${flag} /data`]: `Filesystem\n/dev/a ${all} ${all - free} ${free} 1% /data\n`,
  });
  const roomy = df("k", 614_400, 614_400);
  const full = "[WARN] Storage backend has reached its minimum free drive threshold";
  const withLogin = { milvus: { token: "a:b" } };

  test.each([
    ["no inodes", { answers: { ...roomy, ...df("i", 3000, 0) } }, "inodes"],
    ["no fixed number of inodes", { answers: { ...roomy, ...df("i", 0, 0) } }, undefined],
    ["space again", { answers: { ...roomy, ...logOfMilvus(full, 40) } }, undefined],
    [
      "space again, while no request can be sent",
      { answers: { ...roomy, ...logOfMilvus(full, 40) }, ...withLogin },
      "freed",
    ],
  ])("%s", async (_, change, variant) => {
    const { diagnostics } = await examine(change);
    expect(diagnostics.map((finding) => finding.variant)).toEqual(variant ? [variant] : []);
  });

  test("a read-only disk is no refused login", async () => {
    const answers = {
      "/proc/self/mounts": "/dev/a /data ext4 ro,relatime 0 0\n",
      ...logOfMilvus("[WARN] Access Denied.", 1),
    };
    expect(summary(await examine({ answers }))).toBe("failing unwritable-folder");
    const unmarked = await examine({ answers: logOfMilvus("[WARN] Access Denied.", 1) });
    expect(summary(unmarked)).toBe("failing unwritable-folder");
  });
});

test("an error that keeps being logged counts only while no request refutes it", async () => {
  const ages = Array.from({ length: 20 }, (_, n) => 100 - 5 * n);
  const answers = logOfMilvus("[WARN] Failed to stat block object: context canceled", ...ages);
  expect(summary(await examine({ answers }))).toBe("ready");
  expect(summary(await examine({ answers, milvus: { token: "a:b" } }))).toBe(
    "running repeated-error",
  );
});

test.each([
  ["ETCD_ROOTPATH", "querynode", "etcd.rootPath"],
  ["ETCD_ROOTPATH", "mixcoord", "etcd.rootPath"],
  ["MINIO_BUCKETNAME", "datanode", "minio.bucketName"],
  ["MINIO_BUCKETNAME", "proxy", undefined],
])("only %s of the %s differs", async (name, odd, key) => {
  const found = await examine({
    change(containers) {
      const template = containers.pop();
      for (const role of ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"]) {
        const own = structuredClone(template);
        Object.assign(own, {
          Id: Buffer.from(role.padEnd(8)).toString("hex"),
          Name: `/work-${role}-1`,
        });
        own.Config.Labels["com.docker.compose.service"] = role;
        own.Config.Cmd = ["milvus", "run", role];
        if (role === odd) own.Config.Env.push(`${name}=other`);
        containers.push(own);
      }
    },
  });
  expect([summary(found), found.diagnostics[0]?.params]).toEqual([
    key ? "failing divergent-role" : "ready",
    key && { who: `"${odd}"`, key },
  ]);
});

describe("the project's folder was renamed from /former to /work", () => {
  const file = `name: work
services:
  milvus:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment: {ETCD_USE_EMBED: "true", ETCD_DATA_DIR: /var/lib/milvus/etcd, COMMON_STORAGETYPE: local}
    volumes: [./data:/var/lib/milvus]
`;
  const look = async (withFiles) => {
    const milvus = inspected("milvus", "milvusdb/milvus:v2.6.27", {
      command: ["milvus", "run", "standalone"],
      env: [
        "ETCD_USE_EMBED=true",
        "ETCD_DATA_DIR=/var/lib/milvus/etcd",
        "COMMON_STORAGETYPE=local",
      ],
      State: exited(143),
      Mounts: [{ Type: "bind", Source: "/former/data", Destination: "/var/lib/milvus" }],
    });
    milvus.Config.Labels["com.docker.compose.project.working_dir"] = "/former";
    milvus.Config.Labels["com.docker.compose.project.config_files"] = "/former/compose.yaml";
    const hasFiles = (path) => withFiles.some((folder) => path.startsWith(folder));
    // The engine has created the former folder again.
    const statusOf = (path) =>
      /\.\w+$/.test(path) && !hasFiles(path) ? null : { user: 0, group: 0, mode: 0o755 };
    const here = { ServerVersion: "28", Name: "here", DockerRootDir: "/d" };
    const { seen } = await observeWith(
      (words) => (words[1] === "info" ? here : docker([milvus])(words)),
      [],
      { files: { "compose.yaml": file }, machine: { hasFiles, statusOf } },
    );
    return await analyse(seen);
  };

  test("`up` gives the containers the new paths", async () => {
    const found = await look(["/work/data"]);
    expect([summary(found), commandsOf(found)]).toEqual([
      "failing moved-project",
      ["docker compose up -d"],
    ]);
  });

  test("not if the data has stayed behind", async () => {
    const found = await look(["/former/data"]);
    expect(summary(found)).toContain("drifted-data");
    expect(commandsOf(found)).not.toContain("docker compose up -d");
  });

  test("not if the former folder still has its Compose file", async () => {
    expect(summary(await look(["/former/compose.yaml"]))).toContain("foreign-project");
  });
});

test("a copy counts only if it has files, and was made after its container stopped", async () => {
  const commandsWith = async (change) => {
    const seen = JSON.parse(savedText("stopped.copied"));
    change(seen.machine.folders.find(({ path }) => path.includes("saved-")));
    return commandsOf(await analyse(seen));
  };
  const up = "docker compose up -d";
  expect(await commandsWith(() => {})).toEqual([up]);
  expect(
    await commandsWith((copy) => Object.assign(copy, { filledSince: undefined })),
  ).not.toContain(up);
  expect(await commandsWith((copy) => Object.assign(copy, { filledSince: 1 }))).not.toContain(up);
});
