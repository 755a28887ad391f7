import { expect, test } from "vitest";
import { contentHash } from "../../../src/base/text/hash.ts";
import { program, World } from "./world.ts";

/** Returns a generated file with the header of milvusc 0.17.0, and a hash that matches it. */
function backdate(text: string): string {
  const older = text.replace(/milvusc \d+\.\d+\.\d+/, "milvusc 0.17.0");
  const hash = contentHash(older.replace(/^# milvusc:hash .*\n/m, ""));
  return older.replace(/(?<=milvusc:hash )\S+/, hash);
}

test("apply says once that another release generated the previous files", async () => {
  const world = new World(program("compose"));
  await world.apply();
  const path = "deploy/compose.yaml";
  world.host.writeFile(path, backdate(world.host.files()[path]));

  world.edit(program("compose", "config { log.level warn }"));
  const { exit, said } = await world.apply();
  expect(exit, said).toBe(0);
  expect(said.match(/milvusc 0\.17\.0/g), said).toHaveLength(1);
  expect(said).toContain("changelog");

  expect((await world.apply()).said).not.toContain("changelog");
});
