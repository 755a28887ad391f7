/** `explain` knows each symptom that the manual lists, also within a real line. */
import { expect, test } from "vitest";
import { signatures } from "../../src/catalog/signatures.ts";
import { explainLogLine } from "../../src/cli/explain/log-line.ts";
import { systemRules } from "../../src/operate/doctor/rules/index.ts";
import { milvusc } from "../support/command-line.ts";

test("each listed symptom and message leads to its fault", async () => {
  const symptoms = systemRules.flatMap(({ code, symptoms }) =>
    symptoms.map((symptom) => ({ code, text: symptom.replaceAll("`", "") })),
  );
  for (const { code, text } of [...symptoms, ...signatures])
    expect.soft((await milvusc(["explain", text], {})).output, text).toContain(code);
});

test.each([
  [
    "<MilvusException: (code=101, message=collection not loaded[collection=45])>",
    "unloaded-collection",
  ],
  ['{"level":"warn","msg":"apply request took too long","took":"1s"}', "slow-etcd-disk"],
  ['{"code":1800,"message":"user hasn\'t authenticated"}', "Authorization: Bearer"],
  ["UNAUTHENTICATED: missing authorization in header", '"missing authorization in header"'],
  ["dependency failed to start: container milvus-etcd is unhealthy", "broken-health-check"],
  ["dependency failed to start: container milvus-etcd is unhealthy", "unknown-failure"],
  ["dependency failed to start: container milvus-minio exited (1)", "unknown-failure"],
  ['"error":"snap: snapshot file doesn\'t exist"', "damaged-store"],
  ['Conflict. The container name "/milvus-etcd" is already in use by', "foreign-project"],
  ['Error: secret "milvus-root" not found', "absent-secret"],
  ["required variable ROOT is missing a value", "unset-variable"],
  ["milvus-standalone exited with code 132", "unsuitable-processor"],
  ["Exited (137) 2 minutes ago", "out-of-memory"],
  ["etcdserver: user name is empty", "ETCD_AUTH_USER_NAME"],
  ["service unavailable: internal: Milvus Proxy is not ready yet. please wait", "/healthz"],
  ['["fail to update resolver state"] [error="bad resolver state"]', "advertised-loopback"],
  ['no binlog to import, input=[paths:"a/binlogs/insert_log/1/"]: importing data failed', "bucket"],
  ["Drive /data: found backend type fs, expected xl or xl-single", "mc mirror"],
  ['Error: bad member ID arg (strconv.ParseUint: parsing "": invalid syntax)', "lost-etcd-member"],
])("%s leads to %s", (line, words) => expect(explainLogLine(line)).toContain(words));

test.each(["docker compose up", "helm upgrade", "data check: passed", "Milvus was created"])(
  "%s is no symptom",
  (line) => expect(explainLogLine(line)).toBeUndefined(),
);
