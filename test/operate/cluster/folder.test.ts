/** A cluster file without `out`, whose files `build --target NAME --out DIR` has written. */
import { expect, test } from "vitest";
import { UsageError } from "../../../src/base/host/host.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { World } from "../apply/world.ts";

const text = "cluster shop standalone < milvus 2.6.26 >\n";

async function build(...folders) {
  const world = new World(text);
  for (const [target, out] of folders) {
    const words = ["build", "--target", target, "--out", out, "--new-cluster"];
    expect((await milvuscOn(world.host, words)).exit).toBe(0);
  }
  return world;
}

const stateOf = async (world, ...words) =>
  JSON.parse((await world.status(["--format", "json", ...words])).output);

test.each(["compose", "k8s"])("every command finds the only folder, on %s", async (target) => {
  const world = await build([target, "deploy"]);

  expect((await world.apply()).exit).toBe(0);
  expect(await stateOf(world)).toMatchObject({ target, state: "running" });
  expect((await world.logs()).exit).toBe(0);
  expect((await world.destroy(["--dry-run"])).exit).toBe(0);
  expect((await world.stop()).exit).toBe(0);
  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(await stateOf(world)).toMatchObject({ components: [] });
  expect(Object.keys(world.host.files()).filter((path) => !path.startsWith("deploy/"))).toEqual([
    "cluster.mvs",
  ]);
});

test("`upgrade` plans for that folder", async () => {
  const { host } = await build(["compose", "deploy"]);
  const plan = async (...words) => {
    Object.assign(host.written, { output: "", errors: "" });
    return await milvuscOn(host, ["upgrade", "--to", "2.6.27", ...words]);
  };
  const named = await plan("--target", "compose", "--out", "deploy");

  expect(named.exit).toBe(0);
  expect(await plan()).toEqual(named);
});

test("of several folders, only --target chooses one", async () => {
  const world = await build(["compose", "deploy"], ["k8s", "manifests"]);

  await expect(world.apply()).rejects.toThrow(UsageError);
  expect(world.calls).toEqual([]);
  expect(await stateOf(world, "--target", "k8s")).toMatchObject({ target: "k8s" });
});

test("the files of another cluster file with the same cluster name don't count", async () => {
  const world = new World(text, { "other/cluster.mvs": text });
  const words = ["build", "other/cluster.mvs", "--target", "compose", "--out", "other/deploy"];
  expect((await milvuscOn(world.host, words)).exit).toBe(0);

  await expect(world.status()).rejects.toThrow(UsageError);
});
