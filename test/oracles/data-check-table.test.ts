/**
 * Puts a real etcd and a real MinIO into every state that targets/shared/data-check/README.md lists, and compares
 * the verdict with its table. With MILVUSC_OBJECTS=seaweedfs, the object store is SeaweedFS.
 */
import { readFileSync } from "node:fs";
import { beforeAll, describe, expect } from "vitest";
import { isSample, sampleOf } from "../generator/runs.ts";
import { etcd, minio, options, test, until, withStores } from "./data-check/cluster.ts";
import { keysOfChannel, logKeys, logObjects } from "./data-check/woodpecker.ts";
import { segmentKeys, segmentObjects, usedKeys } from "./stores.ts";

const product = process.env.MILVUSC_OBJECTS ?? "minio";

const page = readFileSync(
  new URL("../../targets/shared/data-check/README.md", import.meta.url),
  "utf8",
);
const statesIn = (cell) => [...cell.matchAll(/`(.*?)`/g)].map(([, state]) => state);
function tableOf(header) {
  const [, , ...lines] = page.slice(page.indexOf(header)).split("\n\n")[0].split("\n");
  return lines.map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}

const rows = tableOf("| etcd | markers | segments | queue |").map((cells) => ({
  states: cells.slice(0, 4).map(statesIn),
  start: cells[4],
  running: cells[5],
}));
const rowOf = (states) =>
  rows.find((row) =>
    row.states.every((some, at) => some.length === 0 || some.includes(states[at])),
  );

const markOf = (day, cluster = "aaaaaaaa", state = "7") =>
  `2026-12-0${day}T00:00:00Z_${cluster}_${state}_0000000${day}`;
const [older, newer] = [markOf(1), markOf(2)];
const unfinished = markOf(2, "aaaaaaaa", "");
const empty = (keys) => Object.fromEntries(keys.map((key) => [key, ""]));
const marked = (mark, statuses) => ({
  objects: mark ? { "milvusc-mark": mark } : {},
  keys: Object.fromEntries(
    Object.entries(statuses).map(([name, status]) => [`milvusc/marks/${name}`, status]),
  ),
});
const log = (last) => ({ keys: logKeys({ entry: 7 }), objects: logObjects({ last }, ".") });

/** What each state adds to the stores and to the container's files. */
const states = {
  etcd: {
    empty: { keys: empty(["meta/session/id"]) },
    started: { keys: empty(usedKeys) },
    filled: { keys: empty([...usedKeys, ...segmentKeys(41)]), objects: segmentObjects(41, ".") },
  },
  marks: {
    same: marked(newer, { [newer]: "" }),
    former: marked(older, { [older]: "1", [newer]: "" }),
    first: marked(unfinished, { [unfinished]: "" }),
    "older-etcd": marked(newer, { [older]: "" }),
    "older-objects": marked(older, { [newer]: "" }),
    foreign: marked(newer, { [markOf(2, "bbbbbbbb")]: "" }),
    "etcd-only": marked(undefined, { [newer]: "" }),
    "objects-only": marked(newer, {}),
    none: {},
    lost: { files: { "data-check/held": newer } },
  },
  segments: {
    fine: {},
    foreign: { objects: segmentObjects(77, "."), without: /(?:insert_log|binlog|meta\/s)\/41/ },
    missing: { without: /insert_log/ },
  },
  queue: {
    fine: log(9),
    busy: {
      ...log(9),
      keys: { ...logKeys({ entry: 7 }), [`${keysOfChannel(0)}/segment-assign/5`]: "" },
    },
    behind: log(6),
    unread: { keys: logKeys({ entry: 7 }), objects: { "wp/200/3/0.blk": "x".repeat(99) } },
    foreign: { objects: logObjects({ last: 9 }, ".") },
    empty: { program: "standalone < milvus 2.6.27; storage rocksmq >" },
  },
};

/** Only collections have segments or rows in a queue, and a first start ends with keys in etcd. */
const canOccur = ([etcd, marks, segments, queue]) =>
  (etcd === "filled" || (segments !== "missing" && queue !== "empty")) &&
  (marks !== "first" || etcd === "empty");

const combinations = Object.values(states)
  .reduce(
    (all, some) => all.flatMap((start) => Object.keys(some).map((one) => [...start, one])),
    [[]],
  )
  .filter(canOccur);

/** The first and the last combination that each row decides. */
const ends = [
  ...new Set(
    rows.flatMap((row) => {
      const decided = combinations.filter((one) => rowOf(one) === row);
      return [decided[0], decided.at(-1)];
    }),
  ),
];

/** All clusters share one bucket, because MinIO takes long to create one. */
const bucket = "table";

function prepare(cluster, combination) {
  const parts = Object.values(states).map((some, at) => some[combination[at]]);
  const merged = (field) => Object.assign({}, ...parts.map((part) => part[field]));
  const kept = (field) =>
    Object.entries(merged(field)).filter(([name]) => !parts[2].without?.test(name));
  const objects = kept("objects").map(([name, text]) => [
    `${cluster.name}/${name.replace("./", "")}`,
    text,
  ]);
  cluster.program = (parts[3].program ?? cluster.program).replace(/ >$/, `; storage ${product} >`);
  Object.assign(cluster.variables, { MINIO_BUCKET_NAME: bucket, MINIO_ROOT_PATH: cluster.name });
  return async () => {
    for (const [path, text] of Object.entries(merged("files"))) cluster.write(path, text);
    await minio.add(bucket, Object.fromEntries(objects));
    await etcd.put(cluster.name, Object.fromEntries(kept("keys")));
  };
}

async function verdictAtStart(cluster, combination) {
  await prepare(cluster, combination)();
  const before = await etcd.values(cluster.name);
  const said = await cluster.run(cluster.container());
  if (said.startsWith("starts data check: passed: ")) return "starts";
  if (!said.startsWith("data check: Milvus is not started: ")) return said;
  expect(await etcd.values(cluster.name)).toEqual(before);
  return "refused";
}

/** Starts on new stores, and fills them while the loop is held. */
async function verdictWhileRunning(cluster, combination) {
  const fill = prepare(cluster, combination);
  cluster.write(
    "bin/sleep",
    `#!/bin/sh\n[ "$1" != 1 ] || echo "# sleeps" >&2\nuntil [ -e ${cluster.at("go")} ]; do /bin/sleep 0.2; done; /bin/sleep 0.2`,
    0o755,
  );
  const container = cluster.container({
    DATA_CHECK_SECONDS: "1",
    PATH: `${cluster.at("bin")}:${process.env.PATH}`,
  });
  const running = cluster.start(container, ["/bin/sleep", "600"]);
  const rounds = () => running.log.split("# sleeps").length - 1;
  await until(() => rounds() === 1);
  await fill();
  cluster.write("go", "");
  await until(() => rounds() > 2 || running.child.signalCode !== null);
  if (running.child.signalCode !== null)
    return running.log.includes("Milvus is stopped") ? "killed" : running.log;
  if (running.log.includes("warning: the stores disagree")) return "warning";
  return /^data check: (?!passed)/m.test(running.log) ? running.log : "runs on";
}

withStores(() => {
  beforeAll(async () => {
    await minio.create(bucket);
    // A deployment starts Milvus only when the store takes a write.
    await minio.add(bucket, { ready: "ready" });
  }, 90_000);

  test("the page names the states that are tested, and each of its rows decides one", () => {
    const named = tableOf("| of | state | means |").flatMap(([, cell]) => statesIn(cell));
    expect(named.sort()).toEqual(Object.values(states).flatMap(Object.keys).sort());
    expect(combinations.filter((one) => rowOf(one) === undefined)).toEqual([]);
    expect(rows.filter((row) => !combinations.some((one) => rowOf(one) === row))).toEqual([]);
  });

  describe("at a start", options, () => {
    test.for(isSample ? ends : combinations)(
      "%s, %s, %s, %s",
      async (combination, { cluster, expect }) => {
        expect(await verdictAtStart(cluster, combination)).toBe(rowOf(combination)?.start);
      },
    );
  });

  describe("while Milvus runs", options, async () => {
    // The loop finds the states as a start does, so the two ends of each row are enough.
    test.for(await sampleOf(ends, 2))(
      "%s, %s, %s, %s",
      async (combination, { cluster, expect }) => {
        expect(await verdictWhileRunning(cluster, combination)).toBe(rowOf(combination)?.running);
      },
    );
  });
}, product);
