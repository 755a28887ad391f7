import { expect, test } from "vitest";
import { compose } from "../review/repository/support.ts";
import { milvusc } from "../support/command-line.ts";

test("a move before the switch to an imported program is told to switch first", async () => {
  const { files } = await milvusc(["import", "docker-compose.yml", "--out", "cluster.mvs"], {
    files: { "docker-compose.yml": compose },
  });
  const edited = files["cluster.mvs"].replace("storage etcd", "storage etcd(3)");
  const { exit, errors } = await milvusc(["build", "--script", "move.sh"], {
    files: { ...files, "cluster.mvs": edited },
  });
  expect([exit, errors]).toEqual([1, expect.stringContaining("`milvusc import`")]);
});
