/** `build` and `apply` stop once if a default would change an existing cluster, and `--fix` keeps it as it is. */
import { describe, expect, test } from "vitest";
import { stableVersion } from "../../../src/catalog/version.ts";
import { milvuscOn } from "../../support/command-line.ts";
import { program, targets, World } from "./world.ts";

const install = World.installed;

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

/** Makes the saved state one that milvusc 0.18, or the given release, could have written. */
function forgetRelease({ docker, kubernetes }: World, release?: string): void {
  const strip = (text: string): string => JSON.stringify({ ...JSON.parse(text), release });

  for (const labels of docker.volumes.values())
    if (labels["milvusc.record"]) labels["milvusc.content"] = strip(labels["milvusc.content"]);
  const record = kubernetes.objects.get("configmap/milvusc-record-shop");
  if (record) record.data.record = strip(record.data.record);
}

describe.each(targets)("a cluster that everybody reaches, on %s", (target) => {
  const closed = program(target);
  const open =
    target === "compose"
      ? program(target, "authorization off; expose client 19530")
      : program(target, "", { block: "clients all" });

  // This Kubernetes creates no PVCs, so a stopped cluster has no data there.
  test.each(target === "compose" ? ["running", "stopped"] : ["running"])(
    "stays open if 0.18 deployed it, and it is %s",
    async (state) => {
      const world = await install(open);
      const installed = world.host.files();
      if (state === "stopped") expect((await world.destroy(["--yes"])).exit).toBe(0);
      forgetRelease(world);

      world.clone(closed);
      expect(await refusalsOf(world)).toEqual(["changed-meaning"]);

      const fixed = await world.apply(["--yes", "--fix"]);
      expect(fixed.exit, fixed.said).toBe(0);
      expect({ ...world.host.files(), "cluster.mvs": "" }).toEqual({
        ...installed,
        "cluster.mvs": "",
      });
    },
  );

  test("is only closed by an `allow` for this update, if no earlier files show which are used up", async () => {
    const world = await install(open);
    forgetRelease(world);

    world.clone(program(target, 'allow changed-meaning "fine with me"'));
    expect(await refusalsOf(world)).toEqual(["changed-meaning"]);
    world.clone(program(target, 'allow changed-meaning "0.21: fine with me"'));
    expect(await refusalsOf(world)).toEqual([]);
  });

  test("is closed without a stop if this release deployed it", async () => {
    const world = await install(open);
    world.clone(closed);
    expect(await refusalsOf(world)).toEqual([]);
  });

  test("is closed without a stop if only the earlier files show that the user had opened it", async () => {
    const world = await install(open);
    forgetRelease(world);
    world.edit(closed);
    expect(await refusalsOf(world)).toEqual([]);
  });

  test("stays open if the earlier files are closed, because they may never have been applied", async () => {
    const world = await install(open);
    forgetRelease(world);
    world.clone(closed);
    expect((await milvuscOn(world.host, ["build"])).exit).toBe(0);

    world.edit(program(target, "config { log.level warn }"));
    expect(await refusalsOf(world)).toEqual(["changed-meaning"]);
  });

  test("is not opened by --fix if it was closed", async () => {
    const world = await install(program(target, "expose client 127.0.0.1:19530"));
    forgetRelease(world);
    world.clone(closed);
    expect(await world.apply(["--yes", "--fix"])).toMatchObject({ exit: 0, steps: [] });
    expect(world.read(".", "cluster.mvs")).toBe(closed);
  });
});

test.each(targets.filter((target) => target !== "compose"))(
  "on %s, --fix keeps a cluster with authentication open in a checkout without the files of 0.19",
  async (target) => {
    const login = "authorization on { root unmanaged }";
    const world = await install(program(target, login, { block: "clients all" }));
    forgetRelease(world, "0.19.0");

    world.clone(program(target, login));
    expect(await refusalsOf(world)).toEqual(["changed-meaning"]);

    const fixed = await world.apply(["--yes", "--fix"]);
    expect(fixed, fixed.said).toMatchObject({ exit: 0, steps: [] });
    expect(world.read(".", "cluster.mvs")).toContain("clients all not-inherited");
  },
);
