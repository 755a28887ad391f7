/** `check --fix` rewrites a list that has the wrong form without losing any of it. */
import { expect, test } from "vitest";
import { milvusc } from "../support/command-line.ts";

async function fixed(list: string): Promise<string | undefined> {
  const files = { "a.mvs": `cluster a distributed <\n  milvus 2.6.27\n  ${list}\n>\n` };
  return (await milvusc(["check", "--fix", "a.mvs"], { files })).files["a.mvs"];
}

test.each([
  ["storage { etcd(3); minio(4), pulsar }", "storage etcd(3), minio(4), pulsar"],
  ["storage etcd\n  minio(4), pulsar", "storage etcd, minio(4), pulsar"],
  ["storage { etcd minio; pulsar }", "storage etcd, minio, pulsar"],
  ['storage { etcd; minio 4 "200 Gi" }', '"200 Gi"'],
])("%j keeps %s", async (list, expected) => {
  expect(await fixed(list)).toContain(expected);
});
