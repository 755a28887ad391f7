/** Another run takes the lock over while this one is still alive. */
import { describe, expect, test } from "vitest";
import { program, World } from "./world.ts";

const platforms = {
  compose: {
    isRelease: (call) => call.startsWith("docker rm --volumes"),
    takeOver({ docker }) {
      const lock = docker.named("shop-milvusc-lock");
      docker.remove(lock);
      docker.add("shop-milvusc-lock", { ...lock.Config.Labels, "milvusc.holder": "ann@desktop" });
    },
    isLocked: ({ docker }) => docker.named("shop-milvusc-lock") !== undefined,
  },
  k8s: {
    isRelease: (call) => /delete .*milvusc-lock/.test(call),
    takeOver: ({ kubernetes }) =>
      kubernetes.patch("configmap/milvusc-lock-shop", {
        data: { run: "other", holder: "ann@desktop, process 7" },
      }),
    isLocked: ({ kubernetes }) => kubernetes.objects.has("configmap/milvusc-lock-shop"),
  },
};

describe.each(Object.entries(platforms))("on %s", (target, { isRelease, takeOver, isLocked }) => {
  async function applyWithTakeOver(isDue) {
    const world = await World.installed(program(target, "standalone { memory 4Gi }"));
    world.edit(program(target, "standalone { memory 8Gi }"));
    world.beforeCall = (call) => {
      if (!isLocked(world) || !isDue(call)) return;
      world.beforeCall = undefined;
      takeOver(world);
    };
    const run = await world.apply();
    expect(world.beforeCall).toBeUndefined();
    return { ...run, isStillLocked: isLocked(world) };
  }

  test("the old run makes no further step", async () => {
    const { exit, said, steps, isStillLocked } = await applyWithTakeOver((call) =>
      /dry-run/.test(call),
    );
    expect([exit, steps, isStillLocked], said).toEqual([1, [], true]);
    expect(said).toContain("this run no longer holds the lock");
  });

  test("a release that is already under way leaves the new lock", async () => {
    expect((await applyWithTakeOver(isRelease)).isStillLocked).toBe(true);
  });
});
