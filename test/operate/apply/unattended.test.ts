/** The searches decide whether a change stays, and the plan says beforehand what will happen. */

import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { patience, runs } from "../../generator/runs.ts";
import { collection } from "../doctor/milvus.ts";
import { changed, historyOf, withMemory } from "./sabotage.ts";
import { serveSearches } from "./searches.ts";
import { program, targets, World } from "./world.ts";

const wasReverted = (world) => historyOf(world).some((line) => line.includes("revert"));

const failures = { "3Gi": "memory", "5Gi": "panic", "6Gi": "never ready", "9Gi": "no search" };
const harmless = ["7Gi", "8Gi"];

test.each(targets)("on %s, the outcome is what the plan has promised", patience, async (target) => {
  const story = fc.record({
    size: fc.constantFrom(...Object.keys(failures), ...harmless),
    canSearch: fc.boolean(),
    words: fc.constantFrom([], ["--timeout=10m"], ["--no-revert", "--timeout=6m"]),
  });
  const property = fc.asyncProperty(story, async ({ size, canSearch, words }) => {
    const world = await changed(target, withMemory(target, size));
    if (canSearch) serveSearches(world);
    const { exit, said } = await world.apply(["--yes", ...words]);

    const promises = !words.includes("--no-revert");
    expect(said.includes("milvusc will revert"), said).toBe(promises);
    expect(said.includes("searches in 1 loaded collection"), said).toBe(promises && canSearch);
    expect(said.includes("Searches can't be tested"), said).toBe(promises && !canSearch);

    const fails = size in failures && (canSearch || size !== "9Gi");
    expect([exit, wasReverted(world)], said).toEqual([Number(fails), fails && promises]);
  });
  const fixed = ["6Gi", "9Gi"].map((size) => ({ size, canSearch: true, words: [] }));
  await fc.assert(property, runs(20, ...fixed));
});

test("a Milvus that isn't ready at a short --timeout is reverted then", async () => {
  const world = await changed("k8s", withMemory("k8s", "6Gi"));
  const began = world.time;
  const { said } = await world.apply(["--yes", "--timeout=150s"]);
  expect([wasReverted(world), world.time - began < 240], said).toEqual([true, true]);
});

test.each([
  ["drops", (stored) => stored.delete("default.books")],
  ["releases", (stored) => Object.assign(stored.get("default.books"), { state: "NotLoad" })],
])("a client that %s the sampled collection causes no revert", async (_, act) => {
  const world = await changed("compose", withMemory("compose", "9Gi"));
  const { stored } = serveSearches(world);
  world.beforeCall = (call) =>
    void (call.includes("up -d --wait") && !call.includes("dry-run") && act(stored));

  const { exit, said } = await world.apply();
  expect([exit, wasReverted(world)], said).toEqual([0, false]);
});

test("of 1,000 collections, five are searched, each with a vector of its type", async () => {
  const world = await changed("compose", withMemory("compose", "8Gi"));
  const types = [100, 101, 102, 104, 105];
  const collections = Array.from({ length: 1000 }, (_, number) => [
    `default.c${1000 + number}`,
    collection("Loaded", { vectorType: types[Math.floor(number / 200)] }),
  ]);
  const { stored, calls } = serveSearches(world, new Map(collections));
  await world.apply();

  const vectors = [...stored.values()].flatMap(({ searchedWith }) => searchedWith ?? []);
  expect(vectors.map((vector) => Number(vector.numbers(2)[0]))).toEqual(types);
  expect(calls.filter((method) => method === "Search")).toHaveLength(10);
});

describe.each(targets)("after a revert on %s", (target) => {
  test("the same change is refused, also next to another one", async () => {
    const world = await changed(target, withMemory(target, "5Gi"));
    await world.apply();

    world.edit(program(target, "standalone { memory 5Gi }; config { log.level debug }"));
    const refused = await world.apply();
    expect([refused.exit, refused.changed], refused.said).toEqual([1, []]);
    expect(refused.said).toContain("code: failed-change");

    const allowed = await world.apply(["--dry-run", "--allow", "failed-change"]);
    expect(allowed.exit, allowed.said).toBe(0);

    world.edit(program(target, "standalone { memory 8Gi }; config { log.level debug }"));
    const corrected = await world.apply();
    expect(corrected.exit, corrected.said).toBe(0);
  });
});

test.each(["compose", "k8s"])(
  "production on %s doesn't lose its backup unasked",
  async (target) => {
    const backup =
      'backup "0 2 * * *" { to s3 "s3.example.com:443" { bucket dumps; credentials identity } }';
    const production =
      "environment production; storage minio { credentials generated secret store }";
    const block = target === "compose" ? "scheduler crontab" : "";
    const world = await World.installed(program(target, `${production}; ${backup}`, { block }));
    world.clone(program(target, production), { "deploy/.env": world.read("deploy", ".env") ?? "" });

    const { exit, said } = await world.apply();
    expect([exit, said.includes("code: dropped-protection")], said).toEqual([1, true]);
  },
);

test("with `restart always`, a container that never starts keeps the volumes of a stopped cluster", async () => {
  const world = await World.installed(program("compose", "", { block: "restart always" }));
  const namesOf = () => world.docker.containers.map(({ Name }) => Name);

  await world.stop();
  expect(namesOf()).toEqual(["/shop-keeper"]);
  expect(world.calls.find((call) => call.includes("--name=shop-keeper"))).toContain(
    "--volume=shop_etcd:/kept/shop_etcd:ro",
  );

  expect((await world.apply()).exit).toBe(0);
  expect(namesOf()).not.toContain("/shop-keeper");
});

test("a saved plan binds the value of a label", async () => {
  const labelled = (value) =>
    program("k8s", "", { block: `label object all cost-centre "${value}"` });
  const world = await World.installed(program("k8s"));
  world.edit(labelled("5000"));
  const { output } = await world.apply(["--dry-run", "--format=json"]);
  world.host.writeFile("plan.json", output);

  world.edit(labelled("9999"));
  const { said } = await world.apply(["--plan=plan.json"]);
  expect(said).toContain("code: stale-plan");
});
