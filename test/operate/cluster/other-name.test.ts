/** The generated files were started with `docker compose -p staging`. */
import { expect, test } from "vitest";
import { program, World } from "../apply/world.ts";

test.each([true, false])(
  "if the cluster's own project has data (%s), the advice shows the way to it",
  async (hasData) => {
    const world = new World(program("compose"));
    await world.apply();
    await world.destroy(["--yes"]);
    if (!hasData) world.docker.volumes.clear();
    world.docker.project = "staging";
    world.docker.run(["compose", "up"], { cwd: "deploy" });

    const [status, plan] = [await world.status(), await world.apply(["--dry-run"])];
    expect([status.exit, plan.exit]).toEqual([0, 1]);
    for (const { said } of [status, plan]) {
      expect(said).toContain('`project "staging"`');
      expect(said.includes("docker compose -p staging down")).toBe(hasData);
    }

    // That command removes the containers.
    world.docker.containers = [];
    world.docker.project = "shop";
    expect((await world.apply()).exit).toBe(0);
  },
);
