/** "Ready" needs evidence. Each case changes one answer of a healthy Milvus 2.6, and runs the collector too. */
import { expect, test } from "vitest";
import { examine, isHealthy, listing, metrics, session, summary } from "./cluster.ts";
import { reply } from "./milvus.ts";

const silence = { status: 28 };
const list = (answer) => ({ milvus: { answers: { "collections/list": answer } } });
const check = (...lines) => ({ log: lines.map((line) => `data check: ${line}`) });
const justStarted = { ...isHealthy, StartedAt: "2026-03-01T11:59:40Z" };

test.each([
  ["all answer", {}, "ready"],
  ["Milvus is frozen", { answers: { "/healthz": silence } }, "failing unresponsive-container"],
  [
    "MinIO is frozen",
    { answers: { "/health/cluster": silence } },
    "failing unresponsive-container",
  ],
  [
    "MinIO has no quorum",
    { answers: { "/health/cluster": reply(503) } },
    "failing unknown-failure",
  ],
  [
    "etcd is frozen",
    { answers: { "2379/health": silence, "alarm list": { status: 1 } } },
    "failing unresponsive-container",
  ],
  [
    "etcd wants TLS",
    { answers: { "2379/health": { status: 52 }, "alarm list": { status: 1 } } },
    "running",
  ],
  ["a request hangs", list({ exit: 28 }), "failing unserved-request"],
  ["a request fails", list({ code: 1, message: "service not ready" }), "failing unserved-request"],
  ["a login is wanted", list({ http: 401 }), "running"],
  ["the API is off", list({ exit: 1 }), "running"],
  ["the image has no curl", { answers: { "/healthz": { status: 126 } } }, "running"],
  ["the object store is external", { env: ["MINIO_ADDRESS=store.test:9000"] }, "ready"],
  [
    "no channel is open",
    { answers: { "9091/metrics": metrics("ASSIGNING") } },
    "failing unwritable-log",
  ],
  [
    "no channel is open yet",
    { answers: { "9091/metrics": metrics("ASSIGNING") }, State: justStarted },
    "starting",
  ],
  [
    "a channel has no writer",
    { answers: { "9091/metrics": metrics("ASSIGNED", 0) } },
    "failing unwritable-log",
  ],
  [
    "a channel is a little behind",
    { answers: { "9091/metrics": metrics("ASSIGNED", 0, 15) } },
    "ready",
  ],
  [
    "a channel is behind",
    { answers: { "9091/metrics": metrics("ASSIGNED", 0, 16) } },
    "failing unwritable-log",
  ],
  ["the metrics name no channel", { answers: { "9091/metrics": reply(200) } }, "running"],
  [
    "etcd is empty",
    { answers: { "/datacoord-meta/s/": "", "/datacoord-meta/binlog/": "" } },
    "failing missing-data",
  ],
  [
    "an older collection has left an orphan",
    { answers: { "/insert_log": listing(450, 451) } },
    "ready",
  ],
  [
    "the bucket is empty",
    {
      answers: {
        "/insert_log": {
          status: 2,
          output: "/data:\n.minio.sys\na-bucket\n",
          errors: "No such file",
        },
      },
    },
    "failing missing-objects",
  ],
  [
    "another Milvus is registered",
    { answers: { "/session/": session("172.18.0.2") + session("10.0.0.9") } },
    "failing shared-metadata",
  ],
  [
    "the replaced container is still registered",
    { answers: { "/session/": session("172.18.0.2") + session("10.0.0.9") }, State: justStarted },
    "ready",
  ],
  ["Milvus' sessions are gone", { answers: { "/session/": "" } }, "failing unserved-request"],
  [
    "etcd has keys only below another root path",
    { answers: { "/session/": "", "/datacoord-meta/s/": "", "--limit=1 -- ": "other/kv/gid" } },
    "ready",
  ],
  [
    "the bucket is gone",
    {
      answers: {
        "/datacoord-meta/binlog/": "",
        "/insert_log": { status: 2, output: "/data:\n.minio.sys\n", errors: "No such file" },
      },
    },
    "failing unserved-request",
  ],
  ["the data check passed", check("passed: the marks"), "ready"],
  ["the data check was not done", check("not checked: no curl"), "ready unchecked-data"],
  [
    "the data check was done in part",
    check("passed: the record; not checked: the bucket"),
    "ready unchecked-data",
  ],
  ["the data check warns", check("warning: the mark cannot be written"), "ready unchecked-data"],
  [
    "the stores disagree",
    check("passed: the marks", "warning: the stores disagree: older"),
    "failing disagreeing-stores",
  ],
  [
    "they agree again",
    check("passed: the marks", "warning: the stores disagree: older", "passed: the marks"),
    "ready",
  ],
  [
    "a start was refused before this one",
    {
      ...check("Milvus is not started: etcd is empty"),
      answers: { "/healthz": { status: 7 } },
      State: { Status: "running", StartedAt: "2026-03-01T11:59:58Z" },
    },
    "failing refused-start",
  ],
])("%s", async (_, change, expected) => {
  expect(summary(await examine(change))).toBe(expected);
});
