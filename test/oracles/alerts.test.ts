/** Prometheus evaluates the emitted rules over the series of faults, and of healthy clusters that resemble them. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse, parseAllDocuments, stringify } from "yaml";
import { compose } from "../../targets/compose/target.ts";
import { k8s } from "../../targets/k8s/target.ts";
import { compileText } from "../support/compile.ts";
import { emitFixture } from "../support/fixture.ts";
import { isThere, oracleFolder, run, withOracle } from "./support.ts";

const folder = oracleFolder("alerts");

/** A series is a function of the minute, with a sample every 30 seconds. Undefined means that it is not exported. */
const minutes = 30;
const samples = (series) =>
  Array.from({ length: 2 * minutes + 1 }, (_, index) => series(index / 2) ?? "stale").join(" ");

const limit = 10 * 2 ** 30;
const small = 0.77 * 4 * 2 ** 30;
const constant = (value) => () => value;
const during = (from, to, inside, outside?) => (minute) =>
  minute >= from && minute < to ? inside : outside;

/** The series of a standalone that starts at these minutes, and does not answer for `gap` minutes before each. */
function standalone(starts, series = {}, gap = 0.5) {
  const lastStart = (minute) => starts.findLast((start) => start <= minute) ?? -100;
  const isDown = (minute) => starts.some((start) => minute < start && minute >= start - gap);
  const all = {
    process_start_time_seconds: (_, minute) => 60 * lastStart(minute),
    process_cpu_seconds_total: (age) => age + 1,
    process_resident_memory_bytes: constant(0.5 * limit),
    milvus_querycoord_collection_num: constant(1),
    'milvus_querynode_consume_tt_lag_ms{collection_id="1"}': constant(200),
    ...series,
  };
  const exported = Object.entries(all).map(([name, value]) => [
    name,
    (minute) => (isDown(minute) ? undefined : value(minute - lastStart(minute), minute)),
  ]);
  return { ...Object.fromEntries(exported), up: (minute) => (isDown(minute) ? 0 : 1) };
}

/** The series of a standalone without restarts, by the minute. */
const steady = (series) => ({ ...standalone([]), ...series });

const resident = "process_resident_memory_bytes";
const entities = 'milvus_querynode_entity_size{segment_state="Sealed"}';
const builds = 'milvus_datacoord_index_task_count{index_task_status="in-progress"}';
const jobs =
  'milvus_datacoord_task_count{task_state="JobStateInProgress", task_type="JobTypeIndexJob"}';
const endedTasks = 'milvus_querycoord_task_latency_count{task_type="segment_grow"}';
const counted = "milvus_querycoord_collection_num";
const loads = "milvus_querynode_load_segment_latency_count";
const tasks = 'milvus_querycoord_task_num{querycoord_task_type="segment_grow"}';
const stored = 'milvus_datacoord_channel_checkpoint_unix_seconds{channel_name="c"}';
const served = 'milvus_querycoord_current_target_checkpoint_unix_seconds{channel_name="c"}';
const everyTwoMinutes = Array.from({ length: 13 }, (_, index) => 5 + 2 * index);
const full = { [resident]: constant(0.99 * limit) };

/** `fires` has the minute from which each alert fires without a pause, to the end or to a second minute. No other fires. */
const cases = [
  { name: "half the limit", series: steady({}) },
  {
    name: "a fill that would end at minute 15",
    series: steady({ [resident]: (minute) => Math.min(minute / 15, 0.95) * limit }),
    fires: { MilvusMemoryAlmostFull: [14] },
  },
  {
    name: "the short peak of a load",
    series: steady({ [resident]: during(5, 6, 0.9 * limit, 0.5 * limit) }),
  },
  {
    name: "a peak every other minute, as with steady inserts",
    series: steady({ [resident]: (minute) => (minute > 5 && minute % 2 >= 1 ? 0.9 : 0.6) * limit }),
    fires: { MilvusMemoryAlmostFull: [8] },
  },
  ...[
    ["its loaded data", { [entities]: constant(0.5 * limit) }, { MilvusMemoryAlmostFull: [1.5] }],
    ["a long compaction", { [entities]: constant(0.2 * limit) }, {}],
    ["a long index build", { [entities]: constant(0.5 * limit), [builds]: constant(1) }, {}],
  ].map(([cause, series, fires]) => ({
    name: `70% of a standalone of 2.3, by ${cause}`,
    program: "milvus 2.3.22; standalone { memory 10Gi }",
    series: steady({ [resident]: constant(0.7 * limit), ...series }),
    fires,
  })),
  ...[
    [
      "at rest",
      { [resident]: during(5, 99, small, 0.3 * small) },
      { MilvusMemoryAlmostFull: [16.5] },
    ],
    ["for eight minutes", { [resident]: during(15, 23, small, 0.3 * small) }, {}],
    ["in the first eight minutes", { [resident]: during(0, 8, small, 0.3 * small) }, {}],
    ["during a long index build", { [resident]: constant(small), [jobs]: constant(1) }, {}],
  ].map(([when, series, fires]) => ({
    name: `77% of a standalone of 4Gi, ${when}`,
    program: "milvus 2.6.27; standalone { memory 4Gi }",
    series: steady({ [entities]: constant(0.01 * small), ...series }),
    fires,
  })),
  ...[
    [0.85, {}],
    [0.95, { MilvusMemoryAlmostFull: [1.5] }],
  ].map(([share, fires]) => ({
    name: `${100 * share}% of a standalone with tiered storage`,
    program:
      "milvus 2.6.27; standalone { memory 10Gi }; config { queryNode.segcore.tieredStorage.evictionEnabled true }",
    series: steady({ [resident]: constant(share * limit) }),
    fires,
  })),
  {
    name: "70% of a standalone that has room for an index build",
    series: steady({ [resident]: constant(0.7 * limit), [entities]: constant(0.6 * limit) }),
  },
  ...["mmap.vectorIndex", "segcore.tieredStorage.evictionEnabled"].map((key) => ({
    name: `70% of a small standalone with ${key}`,
    program: `milvus 2.6.27; standalone { memory 5Gi }; config { queryNode.${key} true }`,
    series: steady({ [resident]: constant(0.36 * limit), [entities]: constant(0.3 * limit) }),
  })),
  { name: "no limit", program: "milvus 2.6.27", series: steady(full) },
  {
    name: "mapped files beyond the limit",
    series: steady({
      ...full,
      milvus_querynode_disk_used_size: constant((2 * limit) / 2 ** 20),
      milvus_jemalloc_active_bytes: constant(0.3 * limit),
      go_memstats_heap_inuse_bytes: constant(0.05 * limit),
    }),
  },
  {
    name: "a full heap beside mapped files",
    series: steady({
      ...full,
      milvus_querynode_disk_used_size: constant((2 * limit) / 2 ** 20),
      milvus_jemalloc_active_bytes: constant(0.8 * limit),
      go_memstats_heap_inuse_bytes: constant(0.05 * limit),
    }),
    fires: { MilvusMemoryAlmostFull: [1.5] },
  },
  {
    name: "mapped files on 2.3",
    program: 'milvus 2.3.22; standalone { memory 10Gi }; config { queryNode.mmapDirPath "/m" }',
    series: steady({
      ...full,
      [entities]: constant(limit),
    }),
  },
  {
    name: "files that the program maps on 2.4",
    program:
      "milvus 2.4.24; standalone { memory 10Gi }; config { queryNode.mmap.vectorIndex true }",
    series: steady(full),
  },
  {
    name: "files that a client maps on 2.4",
    program: "milvus 2.4.24; standalone { memory 10Gi }",
    series: steady({ ...full, 'internal_mmap_in_used_space_bytes{type="file"}': constant(1e6) }),
  },
  {
    name: "full memory on 2.4",
    program: "milvus 2.4.24; standalone { memory 10Gi }",
    series: steady({ ...full, 'internal_mmap_in_used_space_bytes{type="file"}': constant(0) }),
    fires: { MilvusMemoryAlmostFull: [1.5] },
  },
  {
    name: "a loop of kills, each during the load",
    series: standalone(everyTwoMinutes, {
      [counted]: (_, minute) => (minute < 5 ? 1 : 0),
      [loads]: (age) => 1 + 10 * Math.min(age, 2),
    }),
    fires: {
      MilvusProcessRestarting: [9.5],
      MilvusProcessMissing: [12],
      MilvusCollectionUnloaded: [13],
    },
  },
  {
    name: "a loop of kills with full memory and an old checkpoint",
    series: standalone(everyTwoMinutes, { ...full, [stored]: constant(-4000) }),
    fires: {
      MilvusMemoryAlmostFull: [1.5],
      MilvusCheckpointOld: [10.5],
      MilvusProcessRestarting: [9.5],
      MilvusProcessMissing: [12],
      MilvusCollectionUnloaded: [13],
    },
  },
  { name: "two updates", series: standalone([5, 10], {}, 1) },
  {
    name: "a clock that is corrected",
    series: steady({ process_start_time_seconds: (minute) => Math.floor(minute) % 2 }),
  },
  {
    name: "a restart with a load of ten minutes",
    series: standalone([5], {
      [counted]: (age) => (age < 10 ? 0 : 1),
      [loads]: (age) => 1 + 4 * Math.min(age, 10),
    }),
  },
  {
    name: "one of two collections is not loaded after a restart, until a client releases it",
    series: standalone([5], {
      [counted]: (_, minute) => (minute < 5 ? 2 : 1),
      'milvus_querynode_consume_tt_lag_ms{collection_id="2"}': (_, minute) =>
        during(0, 5, 200)(minute),
      milvus_querycoord_release_req_count: (_, minute) => during(25, 99, 1)(minute),
    }),
    fires: { MilvusCollectionUnloaded: [8, 24.5] },
  },
  ...[
    "milvus_querycoord_release_req_count",
    'milvus_rootcoord_ddl_req_count{function_name="DropCollection"}',
  ].map((request) => ({
    name: `the first of ${request}`,
    series: steady({ [counted]: during(0, 5, 1, 0), [request]: during(5, 99, 1) }),
  })),
  {
    name: "segments that no node takes",
    series: steady({
      [stored]: (minute) => 60 * minute,
      [served]: (minute) => 60 * Math.min(minute, 5),
    }),
    fires: { MilvusCollectionUnloaded: [10] },
  },
  ...[
    [
      "fail",
      (minute) => 2 * Math.max(0, minute - 5),
      constant(9),
      { MilvusCollectionUnloaded: [9] },
    ],
    ["succeed", (minute) => 2 * minute, (minute) => 2 * minute, {}],
    ["are rare", (minute) => Math.floor(minute / 2), (minute) => Math.floor(minute / 2), {}],
    ["fail once", during(5, 99, 1, 0), constant(9), {}],
  ].map(([outcome, ended, succeeded, fires]) => ({
    name: `the loads of a second copy ${outcome}`,
    program: "milvus 2.6.27; querynode x2 { copies 2 }",
    mode: "distributed",
    series: steady({ [endedTasks]: ended, [loads]: succeeded }),
    fires,
  })),
  {
    name: "segments that no node takes, on 2.3",
    program: "milvus 2.3.22",
    series: steady({ [tasks]: (minute) => (minute > 5 && minute % 1 === 0 ? 3 : 0) }),
    fires: { MilvusCollectionUnloaded: [9.5] },
  },
  {
    name: "a first load that waits for its index, on 2.3",
    program: "milvus 2.3.22",
    series: steady({
      [tasks]: constant(14),
      [builds]: constant(1),
    }),
  },
  {
    name: "a bulk load on 2.3",
    program: "milvus 2.3.22",
    series: steady({ [tasks]: constant(3), [loads]: (minute) => 4 * minute }),
  },
  {
    name: "a count of tasks that is out of date, and a checkpoint that moves every ten minutes",
    series: steady({
      [tasks]: constant(3),
      [stored]: (minute) => 600 * Math.floor(minute / 10),
      [served]: (minute) => 600 * Math.floor((minute - 0.5) / 10),
    }),
  },
  {
    name: "full stores that restart",
    series: steady(
      Object.fromEntries(
        Object.entries({
          etcd_mvcc_db_total_size_in_bytes: 9,
          etcd_server_quota_backend_bytes: 10,
          minio_cluster_capacity_usable_free_bytes: 1,
          minio_cluster_capacity_usable_total_bytes: 100,
        }).map(([name, value]) => [name, (minute) => (minute % 3 < 2 ? value : undefined)]),
      ),
    ),
    fires: { EtcdAlmostFull: [6], ObjectStoreAlmostFull: [6] },
  },
];

function documentsOf({ program, mode = "standalone" }, target) {
  const [cluster] = compileText(
    `cluster a ${mode} < ${program}; storage etcd, minio; monitor >`,
  ).resolved;
  return emitFixture(cluster, target, target.formToRead?.(cluster)).flatMap(({ text }) =>
    parseAllDocuments(text, { merge: true }).map((document) => document.toJS()),
  );
}

/** The rules of each target, and the labels that its Prometheus adds to a series. */
const targets = {
  compose: {
    labels: [],
    rulesOf: (cluster) =>
      parse(documentsOf(cluster, compose)[0].configs["alerts.yml"].content.replaceAll("$$", "$")),
  },
  k8s: {
    labels: ['namespace="a"', 'app_kubernetes_io_name="milvus"', 'app_kubernetes_io_instance="a"'],
    rulesOf: (cluster) =>
      documentsOf(cluster, k8s).find(({ kind }) => kind === "PrometheusRule").spec,
  },
};

function inputOf(selector, series, component, labels) {
  const [name, own = []] = selector.split(/[{}]/);
  const all = [
    own,
    `app_kubernetes_io_component="${component}"`,
    `instance="${component}"`,
    labels,
  ];
  return { series: `${name}{${all.flat().join(", ")}}`, values: samples(series) };
}

function expectationsOf(fires) {
  const firing = 'ALERTS{alertstate="firing"}';
  const everFired = {
    expr: `group by (alertname) (last_over_time(${firing}[1h]))`,
    eval_time: `${minutes}m`,
    exp_samples: Object.keys(fires).map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  };
  const withoutPause = Object.entries(fires).flatMap(([name, [from, to = minutes]]) => {
    const isFiring = `(count(ALERTS{alertstate="firing", alertname="${name}"}) or vector(0))`;
    const at = (minute, expr, value) => ({
      expr,
      eval_time: `${60 * minute}s`,
      exp_samples: [{ labels: "{}", value }],
    });
    return [
      at(to, `min_over_time(${isFiring}[${60 * (to - from)}s:30s])`, 1),
      at(minutes, isFiring, to === minutes ? 1 : 0),
    ];
  });
  return [everFired, ...withoutPause];
}

const findPromtool = () =>
  isThere("promtool") ? { oracle: "promtool" } : { reason: "no promtool in the PATH" };

withOracle("promtool", findPromtool, (promtool) => {
  for (const [target, { labels, rulesOf }] of Object.entries(targets))
    test.for(cases)(`${target}: $name`, { timeout: 120_000 }, (scenario, { task }) => {
      const { program = "milvus 2.6.27; standalone { memory 10Gi }", mode, fires = {} } = scenario;
      const input_series = [
        ...["etcd", "minio"].map((store) => inputOf("up", constant(1), store, labels)),
        ...Object.entries(scenario.series).map(([selector, series]) =>
          inputOf(selector, series, "standalone", labels),
        ),
      ];
      const tests = {
        rule_files: ["rules.yml"],
        evaluation_interval: "30s",

        tests: [{ interval: "30s", input_series, promql_expr_test: expectationsOf(fires) }],
      };
      // The series are those of one process, so the other roles of a distributed cluster would be missing.
      const groups = rulesOf({ program, mode }).groups.filter(
        ({ name }) => mode === undefined || !name.endsWith("processes"),
      );
      writeFileSync(join(folder, "rules.yml"), stringify({ groups }));
      writeFileSync(join(folder, "tests.yml"), stringify(tests));

      const { status, stdout, stderr } = run(promtool, ["test", "rules", "tests.yml"], {
        cwd: folder,
      });
      expect(status, stdout + stderr).toBe(0);
      task.meta.cases = 1;
    });
});
