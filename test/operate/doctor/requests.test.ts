/** The doctor asks as a client asks: reads, `--write`, the login and the address. */

import { describe, expect, test } from "vitest";
import { printObservations } from "../../../src/operate/cluster/observations/observations.ts";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { milvusc } from "../../support/command-line.ts";
import { lastLineOf, linesWith } from "../../support/printed.ts";
import { examine, isHealthy, listing, logOfMilvus, metrics, summary } from "./cluster.ts";
import { clock, collection, createMilvus, reply } from "./milvus.ts";
import { observeWith } from "./support.ts";

const books = { books: collection() };
const withAnswer = (route, answer, more = {}) => ({
  milvus: { collections: books, answers: { [route]: answer } },
  ...more,
});
const writing = { words: ["--write"] };
const routesOf = ({ milvus }) => [...new Set(milvus.requests.map(({ route }) => route))];
const printed = ({ seen }) =>
  milvusc(["doctor", "--from", "a.json"], { files: { "a.json": printObservations(seen) } });
const overQuota = {
  "9091/metrics": `${metrics("ASSIGNED", 0, 0)}\nmilvus_rootcoord_quota_states{name="cluster",quota_states="DiskQuotaExhausted"} 1`,
};
const quotaError = {
  code: 1807,
  message: "request is rejected by limiter, error: quota exceeded[reason=disk quota exceeded]",
};
const rateError = {
  code: 1807,
  message: "request is rejected by limiter, error: rate limit exceeded[rate=0.1]",
};

describe.each([
  ["second", false],
  ["first", true],
])("the %s API", (_, isFirstApi) => {
  test("reads ask for one key of a loaded collection, change nothing, and keep no row or name", async () => {
    const fields = [
      { name: "isbn", type: isFirstApi ? "VarChar(13)" : "VarChar", primaryKey: true },
    ];
    const collections = {
      ...books,
      texts: collection("Loaded", { fields }),
      idle: collection("NotLoad"),
    };
    const found = await examine({ milvus: { collections, isFirstApi } });
    expect(summary(found)).toBe("ready");
    expect(found.line("collections")).toMatchSnapshot();
    expect(found.milvus.requests.filter(({ route }) => route.endsWith("query"))).toMatchObject([
      { body: { collectionName: "books", outputFields: ["id"], limit: 1 } },
      { body: { collectionName: "texts", outputFields: ["isbn"], limit: 1 } },
    ]);
    expect(routesOf(found).join(" ")).not.toMatch(/create|insert|flush|\/load|drop/);
    expect(printObservations(found.seen)).not.toMatch(/4711|books|isbn|idle/);
    expect(found.calls.join()).not.toContain("/api/v1/");
    const { output } = await printed(found);
    expect(output).toMatch(/doctor --write.*\n.*\n$/);
    expect(lastLineOf(output)).toMatchSnapshot();
  });

  test("--write passes each step that the version has, and leaves nothing", async () => {
    const found = await examine({ milvus: { collections: books, isFirstApi }, ...writing });
    expect(found.line("write")).toMatchSnapshot();
    expect([found.milvus.names(), (await printed(found)).exit]).toEqual([["default.books"], 0]);
  });

  test("--write drops a leftover only with the doctor's name and schema, after ten minutes", async () => {
    const fields = [
      { name: "doctor_id", type: "Int64", primaryKey: true },
      { name: "doctor_vector", type: isFirstApi ? "FloatVector(2)" : "FloatVector" },
    ];
    const scratch = collection("Loaded", { fields });
    const kept = {
      [`milvusc_doctor_${clock - 599}_0000000a`]: scratch,
      [`milvusc_doctor_${clock - 600}_0000000b`]: collection(),
      [`milvusc_doctor_${clock - 600}_0000000c_copy`]: scratch,
    };
    const collections = { ...kept, [`milvusc_doctor_${clock - 600}_0000000d`]: scratch };
    expect((await examine({ milvus: { collections, isFirstApi } })).milvus.names()).toHaveLength(4);
    const found = await examine({ milvus: { collections, isFirstApi }, ...writing });
    expect(found.milvus.names()).toEqual(Object.keys(kept).map((name) => `default.${name}`));
  });
});

test("a sample keeps the requests few, and is never a yes. --strict asks all", async () => {
  const collections = Object.fromEntries(
    Array.from({ length: 1000 }, (_, n) => [`db${n % 100}.c${n}`, collection()]),
  );
  const found = await examine({ milvus: { collections } });
  expect(found.line("collections")).toMatchInlineSnapshot(
    `"unknown: checked 630 of 630 collections: 630 loaded, 5 queried successfully; 37 databases not checked"`,
  );
  expect(found.milvus.requests).toHaveLength(75);
  expect(found.milvus.calls).toHaveLength(63);

  expect(
    (await examine({ milvus: { collections }, words: ["--strict"] })).line("collections"),
  ).toMatchInlineSnapshot(
    `"passed: checked 1000 of 1000 collections: 1000 loaded, 1000 queried successfully"`,
  );

  const milvus = { collections, answers: { ShowCollections: { exit: 1 } } };
  const withoutGrpc = await examine({ milvus });
  expect(withoutGrpc.line("collections")).toMatchInlineSnapshot(
    `"unknown: checked 30 of 630 collections: 30 loaded, 5 queried successfully; 37 databases not checked"`,
  );
  expect(withoutGrpc.milvus.requests).toHaveLength(105);
  expect(
    (await examine({ milvus, words: ["--strict"] })).line("collections"),
  ).toMatchInlineSnapshot(
    `"passed: checked 1000 of 1000 collections: 1000 loaded, 1000 queried successfully"`,
  );
});

const once = (answer) => {
  const left = [answer];
  return () => left.pop();
};
const failure = { code: 503, message: "channel not available" };
const loading = { milvus: { collections: { books: collection("Loading") } } };

test.each([
  ["a query fails", withAnswer("entities/query", failure), "failing unserved-request"],
  ["a query hangs", withAnswer("entities/query", { exit: 28 }), "failing unserved-request"],
  ["a query fails once", withAnswer("entities/query", once(failure)), "ready"],
  ["the list hangs once", withAnswer("collections/list", once({ exit: 28 })), "ready"],
  [
    "a load has failed",
    withAnswer("collections/get_load_state", failure),
    "failing unserved-request",
  ],
  ["a collection is dropped meanwhile", withAnswer("entities/query", { code: 100 }), "ready"],
  ["a privilege is missing", withAnswer("entities/query", { http: 403, code: 65_535 }), "running"],
  ["a rate limit is reached", withAnswer("entities/query", rateError), "running"],
  [
    "databases cannot be listed in this version",
    withAnswer("databases/list", { http: 404 }),
    "ready",
  ],
  ["a collection is loading", loading, "starting unloaded-collection"],
  [
    "a collection is loading after a start",
    { ...loading, State: { ...isHealthy, StartedAt: "2026-03-01T11:59:40Z" } },
    "starting",
  ],
  [
    "a collection is loading, and Milvus keeps failing",
    {
      ...loading,
      answers: logOfMilvus("[ERROR] [loadSegmentFunc] cannot read the index", 20, 12, 5),
    },
    "failing unloaded-collection",
  ],
  ["the disk quota is reached", { answers: overQuota }, "failing denied-writes"],
  [
    "the memory quota is reached",
    { answers: { "9091/metrics": overQuota["9091/metrics"].replace("Disk", "Memory") } },
    "failing exhausted-memory",
  ],
  [
    "a setting denies writes",
    { env: ["QUOTAANDLIMITS_LIMITWRITING_FORCEDENY=true"] },
    "ready denied-writes",
  ],
])("%s", async (_, change, expected) => {
  expect(summary(await examine(change))).toBe(expected);
});

test("a failed query names the collection and Milvus' reason", async () => {
  const { diagnostics } = await examine(withAnswer("entities/query", failure));
  expect(diagnostics[0].seen[0]).toMatchInlineSnapshot(
    `"querying "books" failed: channel not available"`,
  );
});

describe("--write", () => {
  const write = async (route, answer, more = {}) => {
    const found = await examine({
      milvus: { answers: { [route]: answer } },
      ...writing,
      ...more,
    });
    return { ...found, exit: (await printed(found)).exit };
  };

  test.each([
    ["create", "collections/create"],
    ["insert", "entities/insert"],
    ["flush", "collections/flush"],
    ["load", "indexes/create"],
    ["load", "collections/load"],
    ["search", "entities/search"],
  ])("names the step %s if %s fails, and drops the collection", async (step, route) => {
    const found = await write(route, failure);
    expect([summary(found), found.exit, found.milvus.names()]).toEqual([
      "failing failed-write",
      1,
      [],
    ]);
    expect(found.diagnostics[0]).toMatchObject({
      message: expect.stringContaining(`"${step}"`),
      seen: ["channel not available"],
    });
  });

  test.each([
    ["collections/get_stats", { rowCount: 0 }],
    ["collections/get_load_state", { loadState: "LoadStateLoading" }],
    ["entities/search", []],
  ])("does not wait for %s for ever", async (route, data) => {
    expect((await write(route, { code: 0, data })).line("write")).toMatchSnapshot();
  });

  test.each([
    ["collections/create", { exit: 28 }],
    ["collections/drop", failure],
  ])("names a collection that %s may leave behind", async (route, answer) => {
    const found = await write(route, answer);
    expect([found.exit, found.line("write")]).toEqual([
      1,
      expect.stringMatching(/milvusc_doctor_\w+/),
    ]);
  });

  test.each([
    ["a privilege", "collections/create", { http: 403, code: 65_535, message: "permission deny" }],
    ["the number of collections", "collections/create", { code: 102 }],
    ["a rate limit", "entities/insert", rateError],
    ["a REST API that is off", "collections/list", { exit: 1 }],
    [
      "a standby that nothing announces",
      "collections/create",
      { code: 65_535, message: "cluster is not primary" },
    ],
  ])("could not try because of %s: no error, and no exit code 0", async (_, route, answer) => {
    const found = await write(route, answer);
    expect([summary(found), found.exit, found.milvus.names()]).toEqual(["running", 2, []]);
  });

  test("a connection that a busy Milvus ends once is no failure, and one that it always ends is", async () => {
    expect((await write("collections/load", once({ exit: 52 }))).exit).toBe(0);
    expect((await write("collections/load", { exit: 52 })).exit).toBe(1);
  });

  test("a version without the request skips the flush", async () => {
    const found = await write("collections/flush", { http: 404 });
    expect([found.exit, found.line("write")]).toEqual([
      0,
      expect.stringContaining("skipped flush"),
    ]);
  });

  test("over the quota, the finding has Milvus' own reason", async () => {
    const found = await write("entities/insert", quotaError, { answers: overQuota });
    expect([summary(found), found.diagnostics[0].seen[1]]).toEqual([
      "failing denied-writes",
      expect.stringContaining(`"insert" step: ${quotaError.message}`),
    ]);
  });

  const second = (service, role) => (containers) => {
    const other = structuredClone(containers[2]);
    Object.assign(other, { Id: "abcdef012345", Name: `/work-${service}-1` });
    other.Config.Labels["com.docker.compose.service"] = service;
    other.Config.Cmd = ["milvus", "run", role];
    containers.push(other);
  };

  test("a standby is expected to refuse", async () => {
    const refusal = { code: 65_535, message: "cluster is not primary, cannot do any DDL/DCL" };
    const found = await write("collections/create", refusal, { change: second("cdc", "cdc") });
    expect([found.exit, found.line("write")]).toMatchInlineSnapshot(`
      [
        0,
        "passed: Milvus is a standby and refuses writes, as it should",
      ]
    `);
  });

  test("needs exactly one deployment", async () => {
    await expect(examine({ ...writing, change: second("other", "standalone") })).rejects.toThrow(
      /^--write /,
    );
  });

  const leftover = { [`milvusc_doctor_${clock - 900}_0000000d`]: collection() };
  test.each([
    ["missing-data", { answers: { "/datacoord-meta/s/": "", "/datacoord-meta/binlog/": "" } }],
    ["missing-data", { answers: { "/insert_log": listing(451, 452) } }],
    ["missing-objects", { answers: { "/insert_log": listing(), ...overQuota } }],
    ["disagreeing-stores", { log: ["data check: warning: the stores disagree: older"] }],
    ["unresponsive-container", { answers: { "/health/cluster": { status: 28 } } }],
  ])("writes nothing after %s", async (code, change) => {
    const found = await examine({ ...change, milvus: { collections: leftover }, ...writing });
    expect(found.line("write")).toMatch(new RegExp(`^unknown: .*${code}`));
    expect(routesOf(found)).toEqual(["collections/list", "databases/list"]);
    expect((await printed(found)).exit).not.toBe(0);
  });

  test("without containers, it does not exit with 0", async () => {
    const found = await observeWith(() => "", ["--write"], {
      files: { "a.mvs": "cluster shop standalone < milvus 2.6.27 >" },
    });
    const { exit, output } = await printed(found);
    expect(exit).toBe(2);
    expect(linesWith(output, /unknown +writes /)).toMatchSnapshot();
  });
});

describe("a login", () => {
  const token = 'reader:s3cret "value" \\1';
  const variables = { MILVUS_TOKEN: token };
  const milvus = { collections: books, token };
  const words = ["--token-env", "MILVUS_TOKEN"];

  test("is never picked up", async () => {
    const found = await examine({ milvus, options: { variables } });
    expect([summary(found), found.line("request")]).toEqual([
      "running",
      expect.stringContaining("--token-env"),
    ]);
  });

  test("is used if the flag names it, and is in no argument or saved text", async () => {
    const answers = { "entities/insert": { code: 5, message: `no way for ${token}` } };
    const found = await examine({
      milvus: { ...milvus, answers },
      log: [`[WARN] failed for ${token}`],
      words: [...words, "--write"],
      options: { variables },
    });
    expect(found.line("collections")).toMatch(/^passed/);
    expect(found.line("write")).toContain("no way for HIDDEN_");
    expect(JSON.stringify([found.calls, found.seen, await printed(found)])).not.toContain("s3cret");
  });

  test.each([
    ["is wrong", { ...milvus, token: "other" }, "failing rejected-login"],
    ["sees no collection", { token }, "running"],
  ])("that %s confirms nothing", async (_, own, expected) => {
    expect(summary(await examine({ milvus: own, words, options: { variables } }))).toBe(expected);
  });

  test.each([
    [["--token-env", "root:s3cret"], {}, "--token-env isn't set"],
    [words, { MILVUS_TOKEN: "root:s3cret\nurl = x" }, "line break"],
    [[...words, "--from", "a.json"], {}, "cannot be combined"],
  ])("%j is refused without repeating it", async (own, values, text) => {
    const { exit, errors } = await milvusc(["doctor", ...own], { variables: values });
    expect([exit, errors]).toEqual([2, expect.stringContaining(text)]);
    expect(errors).not.toContain("s3cret");
  });
});

describe("the address", () => {
  test.each([
    [[], "http://localhost:19530"],
    [["PROXY_PORT=19600"], "http://localhost:19600"],
    [["COMMON_SECURITY_TLSMODE=1", "PROXY_HTTP_PORT=8080"], "https://localhost:8080"],
  ])("with %j, requests go to %s", async (env, origin) => {
    expect((await examine({ env })).milvus.requests[0].origin).toBe(origin);
  });

  const published = (ports, { env, answers = true, isBound = true } = {}) => ({
    env,
    answers: { "{{json .}}": { ServerVersion: "28", Name: "here", DockerRootDir: "/d" } },
    options: { machine: { answers: async () => answers } },
    change([, , milvus]) {
      const pairs = ports.map((text) => text.split(":"));
      const all = Object.fromEntries(pairs.map(([HostPort, to]) => [`${to}/tcp`, [{ HostPort }]]));
      milvus.HostConfig = { PortBindings: all };
      milvus.NetworkSettings.Ports = isBound ? all : {};
    },
  });

  test.each([
    ["passed", published(["7000:19530"])],
    ["passed", published(["9091:9091", "2379:2379"], { answers: false })],
    ["failed", published(["19530:9091"])],
    ["failed", published(["7000:19531"])],
    ["passed", published(["53100:53100"])],
    ["failed", published(["7000:19530"], { env: ["PROXY_PORT=19600"] })],
    ["failed", published(["7000:19530"], { answers: false })],
    ["failed", published(["7000:19530"], { isBound: false })],
  ])("case %#: %s", async (outcome, change) => {
    const found = await examine(change);
    expect(found.checks.find(({ name }) => name === "address").outcome).toBe(outcome);
    expect(found.line("address")).toMatchSnapshot();
    expect(summary(found)).toBe(outcome === "passed" ? "ready" : "failing misrouted-address");
  });
});

describe("Kubernetes", () => {
  const labelsOf = (role, instance = "a") => ({ "app.kubernetes.io/instance": instance, role });
  const specOf = (role) => ({
    containers: [
      {
        name: "main",
        image: "milvusdb/milvus:v2.6.27",
        args: ["milvus", "run", role],
        ports: role === "proxy" ? [{ name: "milvus", containerPort: 19_530 }] : [],
      },
    ],
  });
  const pod = (role, instance) => ({
    metadata: {
      name: `${role}-1-x`,
      labels: labelsOf(role, instance),
      ownerReferences: [{ kind: "ReplicaSet", name: `${role}-1` }],
    },
    spec: specOf(role),
    status: {
      containerStatuses: [
        { name: "main", ready: true, state: { running: { startedAt: "2026-03-01T11:00:00Z" } } },
      ],
    },
  });
  const scaledToZero = (role) => ({
    kind: "Deployment",
    metadata: {
      name: `${role}-old`,
      labels: labelsOf(role),
      creationTimestamp: "2026-03-01T11:00:00Z",
    },
    spec: { replicas: 0, template: { spec: specOf(role) } },
  });
  const service = (selector, targetPort = "milvus", labels = labelsOf("proxy")) => ({
    metadata: { name: "milvus", labels },
    spec: { selector, ports: [{ port: 19_530, targetPort }] },
  });
  const roles = ["proxy", "mixcoord", "querynode", "datanode", "streamingnode"];
  const good = service({ role: "proxy" });
  const look = async (objects, words = []) => {
    const all = { pods: roles.map((role) => pod(role)), services: [good], ...objects };
    const milvus = createMilvus();
    const answer = (command, input) => {
      if (input !== undefined) return command.includes("--stdin") ? milvus.curl(input) : "";
      if (command.includes("curl")) return reply(200, "OK");
      return command.includes("get")
        ? { items: all[command[command.indexOf("get") + 1]] ?? [] }
        : "";
    };
    return await analyse((await observeWith(answer, ["--namespace", "n", ...words])).seen);
  };

  test.each([
    ["passed", [good]],
    ["passed", [service({ app: "gone" }, 19_530, {}), good]],
    ["passed", [service({ app: "gone" }, 19_530, labelsOf("proxy", "b")), good]],
    ["failed", [service({ role: "typo" })]],
    ["failed", [service({ role: "querynode" })]],
    ["failed", [service({ "app.kubernetes.io/instance": "a" }, 19_530)]],
    ["failed", [service({ role: "proxy" }, 19_531)]],
    ["failed", [service({ role: "proxy" }, "grpc")]],
    ["failed", []],
  ])("case %#: %s", async (outcome, services) => {
    const found = await look({ services });
    const check = found.checks.find(({ name }) => name === "address");
    expect(check.outcome).toBe(outcome);
    expect(check.text).toMatchSnapshot();
    expect(summary(found)).toBe(outcome === "passed" ? "running" : "failing misrouted-address");
  });

  test("a Service leads nowhere until a pod passes its probe", async () => {
    const pods = roles.map((role) => pod(role));
    pods[0].spec.containers[0].startupProbe = { periodSeconds: 60, failureThreshold: 1440 };
    Object.assign(pods[0].status.containerStatuses[0], { ready: false, started: false });
    const found = await look({ pods }, ["--write"]);
    expect([summary(found), found.checks.at(-1).outcome]).toEqual(["starting", "unknown"]);
  });

  test.each(roles)("%s is scaled to 0", async (role) => {
    const pods = roles.filter((other) => other !== role).map((other) => pod(other));
    const found = await look({ pods, deployments: [scaledToZero(role)] });
    expect([summary(found), found.diagnostics[0].commands.at(-1)]).toEqual([
      "failing stopped-container",
      `kubectl -n n scale deployment ${role}-old --replicas=1`,
    ]);
  });

  test("what the operator or an upgrade leaves at 0 is no error", async () => {
    const deployments = ["standalone", "querynode", "indexnode", "rootcoord"].map(scaledToZero);
    expect(summary(await look({ deployments }))).toBe("running");
  });

  test("--write needs one release", async () => {
    const pods = [pod("standalone", "a"), pod("standalone", "b")];
    await expect(look({ pods }, ["--write"])).rejects.toThrow("a and b");
    const { checks } = await look({ pods, services: [service(labelsOf("standalone"), 19_530)] }, [
      "--write",
      "--release",
      "a",
    ]);
    expect(checks.at(-1)).toMatchObject({ name: "write", outcome: "passed" });
  });
});
