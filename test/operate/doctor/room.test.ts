/** How full a node is, and what the doctor says before, between and after the kills. */

import { expect, test } from "vitest";
import { containersOf } from "../../../src/operate/cluster/kubernetes/pods.ts";
import { renderReport } from "../../../src/operate/doctor/report.ts";
import { findObjection } from "../../../src/operate/doctor/verdict.ts";
import { distribute, examine, isHealthy, metrics, summary } from "./cluster.ts";
import { clock, collection } from "./milvus.ts";
import { diskSpace, memoryFiles } from "./support.ts";

const gibibyte = 2 ** 30;
const HostConfig = { Memory: 4 * gibibyte };
const withMemory = (amounts, more = {}) =>
  examine({ answers: { "memory.max": memoryFiles(amounts) }, standalone: { HostConfig }, ...more });

test.each([
  ["half its limit", { own: 2 }, "ready"],
  ["mapped files up to its limit", { own: 1, files: 3 }, "ready"],
  ["85 % of its limit", { own: 3.4 }, "ready low-room"],
  ["files in a tmpfs", { own: 1, shared: 2.4 }, "ready low-room"],
])("a standalone with %s", async (_, amounts, expected) => {
  for (const version of [1, 2])
    expect(summary(await withMemory({ ...amounts, version }))).toBe(expected);
});

const loaded = (amount) =>
  `milvus_querynode_entity_size{segment_state="Sealed"} ${amount * gibibyte}`;
const oldBuilds = (status) => `milvus_datacoord_index_task_count{index_task_status="${status}"} 1`;
const builds = (state) => `milvus_datacoord_task_count{task_state="JobState${state}"} 1`;
const loads = (count) =>
  `milvus_querynode_load_segment_concurrency{load_type="LoadSegment"} ${count}`;

/** Milvus counts the start of a compaction for no node, and its end for the node that ran it. */
const compactions = (started, ended) =>
  `milvus_datacoord_compaction_task_num{node_id="0",status="executing"} ${started}\n` +
  `milvus_datacoord_compaction_task_num{node_id="3",status="executing"} ${-ended}`;

test.each([
  ["2.3.22", "its loaded data", 2.8, [loaded(2), oldBuilds("finished")], [], ["low-room"]],
  ["2.3.22", "the peak of a compaction", 2.8, [loaded(1)], [], []],
  ["2.3.22", "the peak of an index build", 2.8, [loaded(2), oldBuilds("in-progress")], [], []],
  ["2.3.22", "segments that it maps", 2.8, [loaded(2)], ["QUERYNODE_MMAPDIRPATH=/m"], []],
  ["2.4.24", "indexed vectors", 2.8, [loaded(0.02)], [], ["low-room"]],
  ["2.4.24", "the peak of an index build", 2.8, [oldBuilds("in-progress")], [], []],
  ["2.6.27", "indexed vectors", 3.08, [loaded(0.02)], [], ["low-room"]],
  [
    "2.6.27",
    "ended work",
    2.8,
    [builds("Finished"), compactions(5, 5), loads(0)],
    [],
    ["low-room"],
  ],
  ["2.6.27", "half its limit", 2.1, [loaded(1.9)], [], []],
  ["2.6.27", "the peak of a compaction", 2.8, [compactions(6, 5)], [], []],
  ["2.6.27", "the peak of an index build", 2.8, [builds("InProgress")], [], []],
  ["2.6.27", "the peak of a load", 2.8, [loads(1)], [], []],
  ["2.6.27", "segments that it maps", 2.8, [], ["QUERYNODE_MMAP_VECTORINDEX=true"], []],
  ["2.6.27", "columns that a client maps", 2.8, [loaded(5)], [], []],
  ["2.6.27", "small segments", 3.1, [], ["DATACOORD_SEGMENT_MAXSIZE=256"], []],
])("below 80 %, Milvus %s with 4Gi and %s", async (version, _, own, lines, env, expected) => {
  const answers = {
    "memory.max": memoryFiles({ own }),
    "9091/metrics": [metrics("ASSIGNED", 0, 1), ...lines].join("\n"),
  };
  const change = (containers) => {
    const { Config } = containers.find(({ Name }) => Name.includes("standalone"));
    Config.Image = `milvusdb/milvus:v${version}`;
  };
  const { diagnostics } = await examine({ answers, env, change, standalone: { HostConfig } });
  expect(diagnostics.map(({ code }) => code)).toEqual(expected);
});

test.each([
  ["a few unused pages", { own: 0.5, swap: 0.1 }, "ready"],
  ["a small part", { own: 2, swap: 0.2 }, "ready"],
  ["a small part, which fills its limit", { own: 3.1, swap: 0.2 }, "ready low-room"],
  ["more than its limit allows", { own: 2, swap: 3 }, "ready swapped-memory"],
  ["what its host lacks", { own: 1, swap: 1, available: 0.1 }, "ready swapped-memory"],
  ["the remains of a peak", { own: 1, swap: 1 }, "ready swapped-memory"],
])("a standalone whose swap holds %s", async (_, amounts, expected) => {
  for (const version of [1, 2]) {
    const found = await withMemory({ ...amounts, version });
    expect(summary(found)).toBe(expected);
    if (expected !== "ready") expect(found.diagnostics[0].help).toMatchSnapshot();
  }
});

test("swap counts as memory, but a page that is also resident counts once", async () => {
  const found = await withMemory({ own: 2, swap: 3, swapCached: 0.5 });
  expect(found.room[0].memory).toMatchObject({ used: 5 * gibibyte, swap: 3 * gibibyte });
  expect(renderReport(found, {})).toMatch(/memory 5Gi of 4Gi \(125%\), .*3Gi in swap, disk/);
});

test("the report shows the room, and the warning names the edit", async () => {
  const found = await withMemory({ own: 3.5 });
  expect(renderReport(found, {})).toContain(
    "work-standalone-1: memory 3.5Gi of 4Gi (87%), disk 10Gi of 100Gi (10%)",
  );
  expect(found.room[0].memory).toEqual({
    used: 3.5 * gibibyte,
    limit: 4 * gibibyte,
    host: 32 * gibibyte,
  });
  expect(found.diagnostics[0].help).toContain(" 8G");
});

test.each([
  [{ own: 12, available: 10 }, {}, false],
  [{ own: 0.5, available: 1 }, {}, false],
  [{ own: 26, available: 4 }, {}, true],
  [{ own: 2, available: 0.25 }, { HostConfig }, true],
])("the host decides for %j with %j", async (amounts, standalone, isLow) => {
  const [finding] = (await withMemory(amounts, { standalone })).diagnostics;
  expect(finding?.code).toBe(isLow ? "low-room" : undefined);
  if (isLow) expect(finding.help).toMatchSnapshot();
});

test.each([
  ["QUERYCOORD_OVERLOADEDMEMORYTHRESHOLDPERCENTAGE=70", 2.5, "ready low-room"],
  ["QUERYCOORD_OVERLOADEDMEMORYTHRESHOLDPERCENTAGE=99", 3.4, "ready low-room"],
  ["QUERYNODE_SEGCORE_TIEREDSTORAGE_EVICTIONENABLED=true", 3.4, "ready"],
  ["QUERYNODE_SEGCORE_TIEREDSTORAGE_EVICTIONENABLED=true", 3.7, "ready low-room"],
])("with %s and %f of 4Gi: %s", async (variable, own, expected) => {
  expect(summary(await withMemory({ own }, { env: [variable] }))).toBe(expected);
});

test("the host's own cgroup is not taken for the container's", async () => {
  const output = memoryFiles({ own: 30 }).output.replace(/.*memory\.max.*/, "");
  const found = await examine({ answers: { "memory.max": output }, standalone: { HostConfig } });
  expect(summary(found)).toBe("ready");
  expect(found.notLookedAt).toContainEqual(
    expect.objectContaining({ code: "memory", what: expect.stringContaining("standalone") }),
  );
});

test.each([
  [["LOCAL_STORAGE_SIZE=20"], 10, diskSpace(), false],
  [["LOCAL_STORAGE_SIZE=20"], 18, diskSpace(), true],
  [["LOCAL_STORAGE_SIZE=200"], 18, diskSpace(99, 1), true],
  [[], 0, diskSpace(900, 100), false],
  [[], 0, diskSpace(98, 2), true],
])("with %j and a folder of %iGi, on one disk or another", async (env, size, space, isLow) => {
  const answers = {
    "du -sk -- /var/lib/milvus/data": `${size * 2 ** 20}\t/var/lib/milvus/data\n`,
    "/var/lib /var /": space,
  };
  const [finding] = (await examine({ env, answers })).diagnostics;
  expect(finding?.code).toBe(isLow ? "low-room" : undefined);
  if (isLow) expect(finding.help).toMatchSnapshot();
});

test.each([
  [{ emptyDir: { sizeLimit: "20Gi" } }, {}, 20 * gibibyte],
  [{ emptyDir: {} }, { "ephemeral-storage": "5Gi" }, 5 * gibibyte],
  [{ emptyDir: {} }, {}, undefined],
  [{ persistentVolumeClaim: { claimName: "a" } }, { "ephemeral-storage": "5Gi" }, undefined],
])("a pod's folder on %j with the limits %j may have %s bytes", (volume, limits, bytes) => {
  const volumeMounts = [{ name: "data", mountPath: "/var/lib/milvus" }];
  const spec = {
    containers: [{ name: "querynode", volumeMounts, resources: { limits } }],
    volumes: [{ name: "data", ...volume }],
  };
  expect(containersOf({ metadata: { name: "a" }, spec }, 0)[0].folderLimit).toBe(bytes);
});

const idOf = (name) => Buffer.from(name).toString("hex");
const memoryCommand = (name) =>
  `${idOf(name)} grep -Hsv ^ *# -- /proc/meminfo /sys/fs/cgroup/memory/memory.stat ` +
  "/sys/fs/cgroup/memory.stat /sys/fs/cgroup/memory.swap.current /sys/fs/cgroup/memory.max";

/** Query nodes with 4Gi, of which each uses so many. */
function withQueryNodes(amounts, more = {}) {
  const files = amounts.map((own, n) => [memoryCommand(`querynode${n + 1}`), memoryFiles({ own })]);
  return examine({
    answers: Object.fromEntries(files),
    change(containers) {
      distribute({ nodes: amounts.length })(containers);
      for (const container of containers) container.HostConfig = HostConfig;
    },
    ...more,
  });
}

test.each([
  [[3.4, 1, 1], undefined],
  [[3.4], undefined],
  [[2.3, 2.3], undefined],
  [[3, 3], "work-querynode-1"],
  [[3.4, 2, 2], "work-querynode-1"],
])("query nodes with %j of 4Gi hold a drain: %s", async (amounts, node) => {
  const found = await withQueryNodes(amounts);
  const reason = findObjection(found, "before-drain");
  expect(reason && [reason.code, reason.params.node]).toEqual(node && ["no-spare-memory", node]);
});

test("a query node that swaps holds a drain if the other has no room for its data", async () => {
  const answers = {
    [memoryCommand("querynode1")]: memoryFiles({ own: 2, swap: 2 }),
    [memoryCommand("querynode2")]: memoryFiles({ own: 1 }),
  };
  const found = await withQueryNodes([2, 1], { answers });
  expect(summary(found)).toBe("ready swapped-memory");
  expect(findObjection(found, "before-drain")).toMatchObject({
    code: "no-spare-memory",
    params: { node: "work-querynode-1" },
  });
});

const refusal = '[WARN] ["load failed"] [error="load segment failed, OOM if load"]';

test.each([
  [{ mixcoord: [refusal], querynode: [refusal] }, [2], '"querynode"'],
  [{ mixcoord: [refusal] }, [3.5], '"querynode"'],
  [{ mixcoord: [refusal] }, [2], "a Milvus node"],
])("a refusal in the logs %j, with %j of 4Gi, is about %s", async (log, amounts, who) => {
  const { diagnostics } = await withQueryNodes(amounts, { log });
  expect(diagnostics.map(({ params }) => params.who)).toEqual([who]);
});

const ago = (seconds) => new Date((clock - seconds) * 1000).toISOString();

test.each([
  ["between two kills", 4, 40, "Loading", true, "error out-of-memory"],
  ["after the engine has forgotten them", 4, 40, "Loading", false, "error out-of-memory"],
  ["that loads slowly after a kill", 1, 600, "Loading", true, "error out-of-memory"],
  ["that has survived its load", 4, 600, "Loaded", true, "warning out-of-memory"],
  ["that loads hours after a kill", 4, 7200, "Loading", true, "warning out-of-memory"],
])("a standalone %s", async (_, RestartCount, age, state, hasEvents, expected) => {
  const events = ["oom", "die"].map((Action) =>
    JSON.stringify({
      Action,
      Actor: { ID: idOf("standalone"), Attributes: { exitCode: "137" } },
      time: clock - age - 1,
    }),
  );
  const { diagnostics } = await examine({
    State: { ...isHealthy, StartedAt: ago(age), FinishedAt: ago(age + 1) },
    standalone: { HostConfig, RestartCount },
    milvus: { collections: { books: collection(state) } },
    answers: {
      "event=die --format {{json .}}": hasEvents ? events.join("\n") : "",
      [`30000 ${idOf("standalone")}`]: `${ago(age + 30)} [INFO] ["load segments"]`,
    },
  });
  const [{ severity, code, help }] = diagnostics;
  expect(`${severity} ${code}`).toBe(expected);
  expect(help).toContain(" 8G");
});

test("a query node below 80 % gets the warning if it could not load a merged segment", async () => {
  const answers = {
    [memoryCommand("querynode1")]: memoryFiles({ own: 2 }),
    [memoryCommand("querynode2")]: memoryFiles({ own: 2.8 }),
    "9091/metrics": `${metrics("ASSIGNED", 0, 1)}\nmilvus_querynode_entity_size ${1.8 * gibibyte}`,
  };
  const { diagnostics } = await withQueryNodes([2, 2.8], { answers });
  expect(diagnostics.map(({ code }) => code)).toEqual(["low-room"]);
  expect(JSON.stringify(diagnostics)).toContain("uses 2.8Gi of 4Gi");
});
