/** What `stop` and `destroy` do with the history of a Helm release. */
import { expect, test } from "vitest";
import { program, World } from "./world.ts";

test("`stop` keeps the history, `apply` continues it, and `destroy` deletes it", async () => {
  const world = new World(program("helm"));
  const statuses = () => world.helm.history.map(({ status }) => status);
  await world.apply();
  world.helm.hotfix({ unused: 1 });

  expect((await world.stop()).exit).toBe(0);
  expect(statuses()).toEqual(["superseded", "uninstalled"]);
  expect(await world.stop()).toMatchObject({ exit: 0, steps: [] });
  expect((await world.diagnose()).diagnostics.map(({ code }) => code)).not.toContain(
    "drifted-release",
  );

  expect((await world.apply()).exit).toBe(0);
  expect(statuses()).toEqual(["superseded", "superseded", "deployed"]);
  expect(await world.apply()).toMatchObject({ exit: 0, steps: [] });

  await world.stop();
  expect((await world.destroy(["--yes"])).exit).toBe(0);
  expect(statuses()).toEqual([]);
});
