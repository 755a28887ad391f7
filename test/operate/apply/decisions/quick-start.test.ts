/** A Compose that accepts `start_interval` on any engine. refusals/ has the example for an older one. */
import { expect, test } from "vitest";
import { answer, describeEngine } from "../refusals/example.ts";
import { program, World } from "../world.ts";

test.each([
  ["20.10.24", "Docker 20.10.24"],
  ["5.6.1", "Podman 5.6.1"],
  ["25.0.0", undefined],
])("`quick-start on` with the engine %s warns of %s", async (version, engine) => {
  const world = new World(program("compose", "", { block: "quick-start on" }));
  describeEngine(world, { ServerVersion: version });
  answer(world.docker, /^compose version/, () => "Docker Compose version v5.1.0");

  const { exit, said } = await world.apply(["--dry-run"]);
  expect(exit).toBe(0);
  expect(/^warning: `quick-start on`.* (\w+ \d+\.\d+\.\d+)/m.exec(said)?.[1]).toBe(engine);
});
