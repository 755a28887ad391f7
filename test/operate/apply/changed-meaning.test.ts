/** `build` and `apply` stop once if a default would change an existing cluster, and `--fix` keeps it as it is. */
import { describe, expect, test } from "vitest";
import { stableVersion } from "../../../src/compiler/catalog/version.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { program, targets, World } from "./world.ts";

async function install(text: string): Promise<World> {
  const world = new World(text);
  const { exit, said } = await world.apply();
  expect(exit, said).toBe(0);
  return world;
}

async function refusalsOf(world: World): Promise<readonly string[]> {
  const { output, changed } = await world.apply(["--yes", "--format", "json"]);
  const codes = JSON.parse(output).refusals.map(({ code }) => code);
  if (codes.length > 0) expect(changed).toEqual([]);
  return codes;
}

describe.each(targets)("a cluster file without a version, on %s", (target) => {
  const version = "2.6.26";
  const pinned = program(target, "", { version });
  const unpinned = pinned.replace(`milvus ${version}`, "");

  test("does not change the version of the earlier files, even with `allow`", async () => {
    const { host } = new World(pinned);
    expect((await milvuscOn(host, ["build"])).exit).toBe(0);

    host.writeFile("cluster.mvs", unpinned.replace("<", '< allow changed-meaning "new defaults"'));
    const files = host.files();
    const stopped = await milvuscOn(host, ["build"]);
    expect(stopped).toMatchObject({ exit: 1, files });
    expect(stopped.errors).toContain("error[changed-meaning]");

    const fixed = await milvuscOn(host, ["build", "--fix"]);
    expect(fixed.exit, fixed.errors).toBe(0);
    expect(fixed.files["cluster.mvs"]).toContain(`milvus ${version}`);
    expect(Object.values(fixed.files).join()).not.toContain(`v${stableVersion}`);
  });

  test("does not change the version of a running cluster, in a checkout without earlier files", async () => {
    const world = await install(pinned);
    world.clone(unpinned);
    expect(await refusalsOf(world)).toEqual(["changed-meaning"]);

    const fixed = await world.apply(["--yes", "--fix"]);
    expect(fixed, fixed.said).toMatchObject({ exit: 0, steps: [] });
    expect(world.read(".", "cluster.mvs")).toContain(`milvus ${version}`);
  });
});
