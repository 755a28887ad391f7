/** `status` for several clusters. */
import { expect, test } from "vitest";
import { program, targets, World } from "./world.ts";

const other = (name, block) =>
  `import "../base.mvs"\ncluster ${name} standalone extends base < target k8s { out "${name}"; ${block} } >`;

async function withTeams(target, block = "") {
  const world = await World.installed(program(target, "", { block }));
  world.host.writeFile("base.mvs", "cluster base < milvus 2.6.27 >");
  world.host.writeFile("teams/ads.mvs", other("ads", 'context "ads"'));
  return world;
}

async function readRows(world, words = []) {
  const { exit, output } = await world.status([".", "--format=json", ...words]);
  const rows = JSON.parse(output).clusters.map((row) => [row.cluster, row]);
  return { exit, ...Object.fromEntries(rows) };
}

test.each(targets)("on %s, a row says whether the files have been applied", async (target) => {
  const block = target === "compose" ? "" : 'context "prod"';
  const world = await withTeams(target, block);
  expect(await readRows(world)).toMatchObject({
    shop: { hasChanges: false, error: null, status: { revision: { number: 1 } } },
    ads: { file: "teams/ads.mvs", hasChanges: true, status: { state: "not-installed" } },
  });

  world.edit(`// A comment changes nothing.\n${program(target, "", { block })}`);
  expect((await readRows(world)).shop.hasChanges).toBe(false);
  world.edit(program(target, "standalone { memory 8Gi }", { block }));
  expect([(await readRows(world)).shop.hasChanges, world.changed]).toEqual([true, []]);
});

test("the table has a row for each cluster, also for one that can't be read", async () => {
  const world = await withTeams("compose");
  expect((await world.status(["."])).exit).toBe(0);

  world.host.writeFile("teams/search.mvs", other("search", ""));
  world.fault = (call) => (call.includes("--namespace ads") ? "refused" : undefined);
  const { exit, output } = await world.status(["."]);
  expect(exit).toBe(1);
  expect(output).toMatchSnapshot();
});

test("an unhealthy cluster sets the exit code", async () => {
  const world = await withTeams("compose");
  world.docker.named("shop-etcd-1").State = { Status: "exited", ExitCode: 1 };
  expect(await readRows(world)).toMatchObject({
    exit: 1,
    shop: { status: { state: "unhealthy" } },
  });
});

test.each([
  [[], ["ads"]],
  [["--context=mine"], ["ads", "mine"]],
])("with %j, only the contexts %j are asked", async (words, contexts) => {
  const world = await withTeams("k8s");
  world.contexts = [];
  await readRows(world, words);
  expect([...new Set(world.contexts)].sort()).toEqual(contexts);
});

test("with only a template in this folder, the clusters below it are shown", async () => {
  const world = new World("cluster top < milvus 2.6.27 >", {
    "base.mvs": "cluster base < milvus 2.6.27 >",
    "teams/ads.mvs": other("ads", 'context "ads"'),
  });
  expect((await world.status()).output).toMatch(/^ads +k8s +not-installed/m);
  await expect(world.logs()).rejects.toThrow();
  expect(world.host.written.errors).toContain("skipped ads (teams/ads.mvs)");
});
