/** The collector: which commands it runs, what it keeps, and what it says when it gets no answer. */

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { createMachine } from "../../../src/base/host/machine.ts";
import {
  engineCommands,
  helmCommands,
  insideCommands,
  kubernetesCommands,
  loginctlCommands,
  systemctlCommands,
} from "../../../src/operate/cluster/commands.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { createDigest } from "../../../src/operate/doctor/logs.ts";
import { renderReport } from "../../../src/operate/doctor/report.ts";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf, linesWith } from "../../support/printed.ts";
import { docker, inspected, observeWith } from "./support.ts";

const reportOf = async (seen) => renderReport(await analyse(seen), { colour: false, ascii: false });

const file = (password = "minioadmin") => `services:
  etcd:
    image: quay.io/coreos/etcd:v3.5.18
  minio:
    image: minio/minio
    environment:
      MINIO_ROOT_PASSWORD: ${password}
  standalone:
    image: milvusdb/milvus:v2.6.27
    command: milvus run standalone
    environment:
      - ETCD_ENDPOINTS=etcd:2379
      - MINIO_ADDRESS=minio:9000
      - MINIO_SECRET_ACCESS_KEY=\${PLAIN}
`;

const containers = (password = "minioadmin", more = {}) => [
  inspected("etcd", "quay.io/coreos/etcd:v3.5.18"),
  inspected("minio", "minio/minio", { env: [`MINIO_ROOT_PASSWORD=${password}`] }),
  inspected("standalone", "milvusdb/milvus:v2.6.27", {
    command: ["milvus", "run", "standalone"],
    env: [
      "ETCD_ENDPOINTS=etcd:2379",
      "MINIO_ADDRESS=minio:9000",
      `MINIO_SECRET_ACCESS_KEY=${password}`,
    ],
    ...more,
  }),
];
const files = { "compose.yaml": file(), ".env": "PLAIN=minioadmin\n" };
const crashed = {
  State: {
    Status: "exited",
    ExitCode: 2,
    StartedAt: "2026-03-01T11:00:00Z",
    FinishedAt: "2026-03-01T11:59:55Z",
  },
};

describe("commands", () => {
  test("the manual lists each command, and no other", () => {
    const all = [
      engineCommands,
      systemctlCommands,
      loginctlCommands,
      kubernetesCommands,
      helmCommands,
      insideCommands,
    ].flatMap(Object.values);
    const section = readFileSync("src/operate/doctor/README.md", "utf8")
      .split("## What it runs")[1]
      .split("\n## ")[0];
    const listed = [...section.matchAll(/```text\n(.*?)```/gs)].flatMap(([, block]) =>
      block.trim().split("\n"),
    );
    expect(
      listed.map((line) =>
        line
          .replace(/^(?:docker|systemctl|loginctl|kubectl|helm) /, "")
          .replace(/(['"])(.*?)\1/g, "$2"),
      ),
    ).toEqual(all.map((words) => words.join(" ")));
  });

  test("only commands of the list run", async () => {
    const { calls } = await observeWith(docker(containers("minioadmin", { RestartCount: 1 })), [], {
      files,
    });
    const starts = Object.values(engineCommands).map(
      (words) => `docker ${words.join(" ").replace(/ [A-Z]+…?(?: .*)?$/, "")}`,
    );
    expect(
      calls.filter((words) => !starts.some((start) => words.join(" ").startsWith(start))),
    ).toEqual([]);
    expect(
      new Set(
        calls.flatMap((words) =>
          words[1] === "exec" ? words.at(words[2] === "--interactive" ? 4 : 3) : [],
        ),
      ),
    ).toEqual(new Set(["curl", "etcdctl", "grep", "ls", "sh", "timeout"]));
  });

  const run = (script, limits) =>
    createMachine("").run(process.execPath, ["-e", script], { seconds: 60, bytes: 1e6, ...limits });

  test("a program is ended at its time limit and at its cap", async () => {
    expect((await run("setInterval(() => {}, 1000)", { seconds: 0.2 })).status).toBe("late");
    expect((await run("setInterval(() => process.stdout.write('x'.repeat(1e5)), 1)")).status).toBe(
      "long",
    );
    expect(
      (await createMachine("").run("no-such-program", [], { seconds: 60, bytes: 1 })).status,
    ).toBe("missing");
  });
});

describe("passwords", () => {
  test.each(["s3cret-value", 'a "b" \\c:$d e', "p@ss/w+rd=1", "hunter"])(
    "%s is nowhere, and both sides still agree",
    async (password) => {
      const inYaml = JSON.stringify(password.replaceAll("$", "$$$$"));
      const own = {
        "compose.yaml": `${file(inYaml)}  app:\n    image: app\n    environment: {DATABASE_URL: "postgres://a:in-a-url@db/x"}\n`,
        ".env": `# was: former-value\nPLAIN='${password}'\nODD_NAME=application-value\n`,
      };
      const lines = [
        password,
        JSON.stringify(password),
        encodeURIComponent(password),
        "token=only-in-a-log",
      ];
      const answers = docker(
        [
          ...containers(password, crashed),
          inspected("app", "app", { env: ["ODD_NAME=application-value"] }),
        ],
        {
          standalone: lines.map((line, index) => `[ERROR] ${"abcd"[index]} ${line} failed`),
          app: ["[ERROR] private-line"],
        },
      );
      const { seen } = await observeWith(answers, [], { files: own });
      const all = JSON.stringify(seen) + (await reportOf(seen));
      for (const text of [
        ...lines,
        JSON.stringify(password).slice(1, -1),
        "in-a-url",
        "former-value",
        "application-value",
        "private-line",
      ])
        expect(all).not.toContain(text);
      expect((await analyse(seen)).diagnostics.map(({ code }) => code)).toEqual([
        "blocked-connection",
        "missing-command",
        "unknown-failure",
        "unkept-data",
      ]);
    },
  );

  const application = `  app: # was: secret-0
    image: app
    command: [serve, --header, "Authorization: Bearer secret-1"]
    environment:
      <<: *shared
      REDIS_AUTH: secret-2
      PIN: 73737373
      DB_PASSWORD_OLD: |
        secret-3
      MILVUS_URI: http://localhost:19530
    healthcheck: {test: "curl -H 'X-Key: secret-4' localhost", retries: 3}
  worker:
    image: app
    environment:
      - SENTRY_DSN=https://secret-5@sentry.test/1
configs: {own: {content: secret-6}}
`;
  const withApplication = `x-shared: &shared {LICENCE: secret-7}\n${file()}${application}`;

  test.each([
    ["a valid file", withApplication, "MILVUS_URI: http://localhost:19530"],
    ["a file with a syntax error", `${withApplication}  broken: [\n`, "broken: ["],
  ])("of other services, %s keeps no value but the address of Milvus", async (_, text, kept) => {
    const { seen } = await observeWith(docker(containers()), ["compose.yaml"], {
      files: { ...files, "compose.yaml": text },
    });
    expect(JSON.stringify(seen)).not.toMatch(/secret-\d|73737373/);
    const saved = seen.files.main[0].text;
    expect(saved).toContain(kept);
    expect(saved.split("\n").length).toBe(text.split("\n").length);
    const { diagnostics } = await analyse(seen);
    expect(diagnostics.some(({ code }) => code === "invalid-yaml")).toBe(text !== withApplication);
  });

  test("a password of the shell wins over .env, and is hidden too", async () => {
    const { seen } = await observeWith(docker(containers()), [], {
      files,
      variables: { PLAIN: "from-the-shell" },
    });
    expect(JSON.stringify(seen)).not.toContain("from-the-shell");
    expect(await reportOf(seen)).toContain("MINIO_SECRET_ACCESS_KEY");
  });
});

test("data in a relative folder is copied from the working folder", async () => {
  const all = containers();
  all[0].Config.WorkingDir = "/var/lib/etcd/";
  const { seen } = await observeWith(docker(all), [], { files });
  expect(await reportOf(seen)).toContain("docker cp work-etcd-1:/var/lib/etcd/default.etcd/. ");
});

describe("logs", () => {
  test("a line cannot control the terminal", async () => {
    const answers = docker(containers("minioadmin", crashed), {
      standalone: ["[ERROR] a\u001b]0;title\u0007\u001b[2Jb\u001b[31m\rc"],
    });
    const report = await reportOf((await observeWith(answers, [], { files })).seen);
    expect(report).toContain("title");
    expect(report.replaceAll("\n", "")).not.toMatch(/\p{Cc}/u);
  });

  test("a signature outlives any number of other errors, and a dump of threads", () => {
    const digest = createDigest();
    const add = (line) => digest.add(`2026-03-01T12:00:00Z ${line}`);
    add(`[WARN] ${"word ".repeat(500)}etcdserver: mvcc: database space exceeded`);
    for (let count = 0; count < 5000; count += 1)
      add(`[ERROR] ${count.toString(2).replace(/\d/g, (one) => "xy"[one])}`);
    for (const line of [
      "panic: the end",
      "goroutine 1 [running]:",
      "main.run(0x1)",
      "\t/src/main.go:1",
    ])
      add(line);
    const { log, lastLines } = digest.result({});
    expect(log.length).toBeLessThan(20);
    expect(log[0].text).toContain("database space exceeded");
    expect(lastLines.at(-1)).toBe("panic: the end");
  });

  test("the line before a crash is kept, also behind glog's unended line and among other threads' lines", () => {
    const digest = createDigest();
    for (const line of [
      "COULD NOT CREATE A LOGGINGFILE 20260301-120000.7!runtime/cgo: pthread_create failed: try again",
      "[INFO] all is well",
      "COULD NOT CREATE A LOGGINGFILE 20260301-120000.7!SIGABRT: abort",
    ])
      digest.add(`2026-03-01T12:00:00Z ${line}`);
    expect(digest.result({}).log).toMatchObject([
      { text: "SIGABRT: abort", before: ["runtime/cgo: pthread_create failed: try again"] },
    ]);
  });

  test("the warnings that follow a repeated error do not push it out", () => {
    const digest = createDigest();
    const round = [
      "[ERROR] cannot read index_files",
      ...[..."abcdefgh"].map((task) => `[WARN] task ${task} failed`),
    ];
    for (const line of Array(12).fill(round).flat()) digest.add(`2026-03-01T12:00:00Z ${line}`);
    expect(digest.result({}).log.map(({ text }) => text)).toContain(round[0]);
  });

  test("an application that logs a failed connection to its loopback", async () => {
    const line =
      "MilvusException: Fail connecting to server on 127.0.0.1:19530, illegal connection params";
    const { seen } = await observeWith(
      docker([...containers(), inspected("app", "app")], { app: [line] }),
      [],
      { files },
    );
    expect(await reportOf(seen)).toMatch(/error\[misdirected-client\]: .*127\.0\.0\.1/);
  });
});

describe("what cannot be looked at", () => {
  test("an engine that hangs", async () => {
    const { seen } = await observeWith(() => ({ status: "late" }), [], { files });
    expect((await analyse(seen)).status).toBe("unseen");
    expect(linesWith(await reportOf(seen), ": docker ")).toMatchSnapshot();
  });

  test("a log that cannot be read is listed", async () => {
    const answers = docker(containers());
    const refusal = { status: 1, errors: "configured logging driver does not support reading" };
    const { seen } = await observeWith(
      (words, input) => (words[1] === "logs" ? refusal : answers(words, input)),
      [],
      { files },
    );
    const report = await reportOf(seen);
    expect(report).toContain(`standalone: ${refusal.errors}`);
    expect(lastLineOf(report)).toMatchSnapshot();
  });

  test("exit code 2 without an engine, and without a deployment", async () => {
    const { exit, output } = await milvusc(["doctor"], { files });
    expect(exit).toBe(2);
    expect(linesWith(output, ": docker ")).toMatchSnapshot();
    const elsewhere = observeWith(docker(containers()), ["other"], {
      files: { "other/notes.txt": "" },
    });
    await expect(elsewhere).rejects.toMatchObject({
      name: "UsageError",
      help: expect.stringMatching(/ work\b/),
    });
  });
});

describe("finding the deployment", () => {
  test("a program without output is built in memory", async () => {
    const { seen } = await observeWith(docker([]), [], {
      files: { "a.mvs": "cluster shop standalone < milvus 2.6.27 >" },
    });
    expect([seen.place, seen.files.builtFrom, (await analyse(seen)).status]).toEqual([
      "shop",
      "a.mvs",
      "absent",
    ]);
  });

  test.each([
    ["", []],
    ["shop_etcd shop_minio", []],
    ["shop_minio", ["missing-data"]],
  ])("without containers, and with the volumes [%s]", async (volumes, expected) => {
    const { seen } = await observeWith(
      (words) => (words[1] === "volume" ? volumes.replace(" ", "\n") : docker([])(words)),
      [],
      { files: { "a.mvs": "cluster shop standalone < milvus 2.6.27 >" } },
    );
    expect((await analyse(seen)).diagnostics.map(({ code }) => code)).toEqual(expected);
  });

  test("a file with two services of Milvus' image is one deployment", async () => {
    const app = '  app:\n    image: milvusdb/milvus:v2.6.27\n    command: [sleep, "600"]\n';
    const { seen } = await observeWith(docker([]), [], {
      files: { ...files, "compose.yaml": file() + app },
    });
    expect(seen.files.main.map(({ name }) => name)).toEqual(["compose.yaml"]);
  });

  test("the files that Compose was given with -f", async () => {
    const all = containers();
    for (const { Config } of all)
      Config.Labels["com.docker.compose.project.config_files"] =
        "/work/compose.yaml,/work/more.yaml";
    const more = "services: {standalone: {mem_limit: 4g}}\n";
    const { seen } = await observeWith(docker(all), [], { files: { ...files, "more.yaml": more } });
    expect(seen.files.main.map(({ name }) => name)).toEqual(["compose.yaml", "more.yaml"]);
    expect(linesWith(await reportOf(seen), /"standalone".*memory/)).toMatchSnapshot();
  });

  test("the values that Compose was given with --env-file", async () => {
    const all = containers("from-the-file", crashed);
    all[2].State = { ...crashed.State, ExitCode: 143 };
    for (const { Config } of all)
      Config.Labels["com.docker.compose.project.environment_file"] = "/work/live";
    const own = {
      "compose.yaml": file(`\${PLAIN:?}`),
      ".env": "PLAIN=other\n",
      live: "PLAIN=from-the-file\n",
    };
    const { seen } = await observeWith(docker(all), [], { files: own });
    expect(JSON.stringify(seen)).not.toContain("from-the-file");
    expect((await analyse(seen)).diagnostics.map(({ code }) => code)).toEqual([
      "stopped-container",
      "unkept-data",
    ]);
    expect(seen.files.envFiles).toEqual(["live"]);
  });

  const pod = (name, image, instance, args = []) => ({
    metadata: {
      name: `${name}-5d4f-x`,
      labels: { "app.kubernetes.io/instance": instance },
      ownerReferences: [{ kind: "ReplicaSet", name: `${name}-5d4f` }],
    },
    spec: {
      containers: [{ name: "main", image, args, envFrom: [{ secretRef: { name: "keys" } }] }],
    },
    status: {
      containerStatuses: [
        { name: "main", ready: true, state: { running: { startedAt: "2026-03-01T11:00:00Z" } } },
      ],
    },
  });

  test("the pods of the operator and of the chart, and no others", async () => {
    const items = [
      pod("a-milvus-standalone", "milvusdb/milvus:v2.6.27", "a", [
        "/milvus/tools/run.sh",
        "milvus",
        "run",
        "standalone",
      ]),
      pod("a-etcd", "docker.io/milvusdb/etcd:3.5.25-r1", "a-etcd"),
      pod("b-milvus-proxy", "milvusdb/milvus:v2.6.27", "b", ["milvus", "run", "proxy"]),
      pod("b-minio", "minio/minio", "b"),
      pod("photos-minio", "minio/minio", "photos"),
    ];
    const answers = (words) => {
      if (words.includes("secrets")) return { data: { any: btoa("value-of-a-secret") } };
      if (words.includes("logs")) return "2026-03-01T11:59:50Z [WARN] value-of-a-secret";
      return { items: words.includes("pods") ? items : [] };
    };
    const services = async (...words) => {
      const { seen, calls } = await observeWith(answers, [
        "--namespace",
        "search",
        "--context",
        "test",
        ...words,
      ]);
      expect(JSON.stringify(seen)).not.toContain("value-of-a-secret");
      expect(calls.filter((one) => one[1] !== "--context=test")).toEqual([]);
      return seen.containers.map(({ service }) => service);
    };
    expect(await services()).toEqual([
      "a-milvus-standalone",
      "a-etcd",
      "b-milvus-proxy",
      "b-minio",
    ]);
    expect(await services("--release", "a")).toEqual(["a-milvus-standalone", "a-etcd"]);
  });
});

test("the cluster token of etcd, which is often the project's name, is no password", async () => {
  const etcd = inspected("etcd", "etcd", { command: ["etcd", "--initial-cluster-token=work"] });
  const { seen } = await observeWith(docker([etcd, ...containers().slice(1)]), [], { files });
  expect(seen.containers[0].name).toBe("work-etcd-1");
});
