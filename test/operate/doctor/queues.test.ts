/** A flush that lags and a queue that is full, put into the observations of a standalone with Pulsar. */
import { expect, test } from "vitest";
import { analyse } from "../../../src/operate/doctor/analyse.ts";
import { channelsOf } from "../../../src/operate/doctor/collect/inside/metrics.ts";
import { createDigest } from "../../../src/operate/doctor/logs.ts";
import { savedText } from "./support.ts";

const day = 86_400;

/** The cluster has run for a month, and has space again. */
async function diagnose(change) {
  const seen = JSON.parse(savedText("full-disk.pulsar"));
  const [milvus, pulsar, objects] = ["standalone", "pulsar", "seaweedfs"].map((name) =>
    seen.containers.find(({ service }) => service === name),
  );
  const refusals = pulsar.log.filter(({ text }) => text.includes("non-faulty"));

  for (const container of seen.containers)
    Object.assign(container, { log: [], startedAt: seen.at - 30 * day });
  for (const { space } of [...pulsar.mounts, ...seen.machine.folders]) space.free = space.size;
  for (const channel of Object.keys(milvus.channels.lags)) milvus.channels.lags[channel] = 0;
  milvus.channels.unreadSeconds = 0;

  change({ at: seen.at, milvus, pulsar, objects, refusals });
  return await analyse(seen);
}

async function findLag(seconds, change = () => {}) {
  const { diagnostics } = await diagnose((cluster) => {
    cluster.milvus.channels.checkpoints = { 7: seconds };
    change(cluster);
  });
  return diagnostics.find(({ code }) => code === "lagging-flush");
}

const stopObjects = ({ objects, at }) =>
  Object.assign(objects, { state: "exited", exitCode: 137, endedAt: at - 240 });
const setPulsar =
  (key, value) =>
  ({ pulsar }) =>
    Object.assign(pulsar.variables, { [`PULSAR_PREFIX_${key}`]: value });

test.each([
  ["a buffer waits for its time", 700, undefined],
  ["an idle collection needs no object store", 70, stopObjects],
  [
    "Milvus has just started",
    8 * day,
    ({ milvus, at }) => Object.assign(milvus, { startedAt: at - 30 }),
  ],
  [
    "the old checkpoint is of a dropped collection",
    day,
    ({ milvus }) => Object.assign(milvus.channels.checkpoints, { 8: 30 }),
  ],
  [
    "the user lets buffers wait longer",
    3000,
    ({ milvus }) => Object.assign(milvus.variables, { DATANODE_SEGMENT_SYNCPERIOD: "3600" }),
  ],
])("no lag if %s", async (_, seconds, change) => {
  expect(await findLag(seconds, change)).toBeUndefined();
});

test.each([
  [240, "4 minutes", stopObjects],
  [240, "4 minutes", ({ milvus }) => Object.assign(milvus.channels, { unreadSeconds: 200 })],
  [6 * day, "6 days", undefined],
  [8 * day, "8 days", undefined],
  [1200, "20 minutes", setPulsar("defaultRetentionTimeInMinutes", "60")],
  [1200, "20 minutes", setPulsar("defaultRetentionTimeInMinutes", "-1")],
  [1200, "20 minutes", setPulsar("defaultRetentionSizeInMB", "4096")],
])("a lag of %s seconds is %s (case %#)", async (seconds, period, change) => {
  const { params, seen } = await findLag(seconds, change);
  expect([params.period, seen]).toEqual([
    period,
    [expect.stringContaining("ID 7"), expect.any(String)],
  ]);
  expect(seen[1]).toMatchSnapshot();
});

test("metrics without a checkpoint are no all-clear", async () => {
  const { notLookedAt } = await diagnose(({ milvus }) =>
    Object.assign(milvus.channels, { checkpoints: {} }),
  );
  expect(notLookedAt.map(({ code }) => code)).toContain("flush-lag");
});

test("a collection is as far as its slowest shard", () => {
  const metrics = Object.entries({ "0_7v0": 900, "1_7v1": 400, "2_7v2": 950, "0_8v0": 7e10 }).map(
    ([channel, time]) =>
      `milvus_datacoord_channel_checkpoint_unix_seconds{channel_name="dml_${channel}"} ${time}`,
  );
  expect(channelsOf(metrics.join("\n"), 1000).checkpoints).toEqual({ 7: 600 });
});

test("a bookie that stays stopped in a healthy container gets a restart", async () => {
  const { diagnostics } = await diagnose(({ pulsar, refusals, at }) => {
    pulsar.log = refusals.map((entry) => ({ ...entry, first: at - 120 }));
  });
  expect(diagnostics[0]).toMatchObject({
    code: "stopped-bookie",
    commands: ["docker restart shop-pulsar-1"],
  });
});

test.each([
  ["Not enough non-faulty bookies available", 0, day, true],
  ["Bookie handle is not available", 0, day, true],
  ["Bookie handle is not available", 10, day, false],
  ["Bookie handle is not available", 0, 30, false],
])(
  "%j, %i seconds ago and after %i seconds up, shows a stopped bookie: %s",
  async (text, age, uptime, isStopped) => {
    const { diagnostics } = await diagnose(({ pulsar, at }) => {
      pulsar.startedAt = at - uptime;
      pulsar.log = [{ level: "error", text, count: 8, first: at - age - 3, last: at - age }];
    });
    expect(diagnostics.some(({ code }) => code === "stopped-bookie")).toBe(isStopped);
  },
);

test.each([
  ["context canceled", 0],
  ["context deadline exceeded", 1],
])("Woodpecker's read that ends with `%s` leaves %i entries of the log", (error, count) => {
  const digest = createDigest();
  digest.add(
    '2026-03-01T12:00:00Z [WARN] ["Failed to stat block object"] ' +
      `[segmentFileKey=files/wp/2/0,blockNumber=1 [error="${error}"]] ` +
      '[stack="github.com/zilliztech/woodpecker/server/storage/objectstorage"]',
  );
  expect(digest.result({}).log).toHaveLength(count);
});
