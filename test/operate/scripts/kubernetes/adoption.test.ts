/** The move from Compose. killed-moves.test.ts kills it at each request. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lastLineOf } from "../../../support/printed.ts";
import { beforeAdoption, onCompose } from "./compose.ts";
import { at, long, program } from "./team.ts";

test("check, a broken stream, back, and a kill after the copy", long, async () => {
  const { team, folder } = await beforeAdoption();
  const { cluster, docker } = team;
  const before = [...cluster.objects.keys()].sort();
  const checkout = () => team.move(program(), onCompose);

  expect((await team.succeed(folder, "sh move.sh check")).output).toMatch(/downtime: \d/);
  expect([...cluster.objects.keys()].sort()).toEqual(before);
  cluster.podFault = () => ({ rows: "short" });
  expect((await team.fail(folder, "sh move.sh")).output).toContain("sh move.sh back");

  // A checkout without the old files must neither start an empty Milvus nor give the lock up.
  await team.fail(await team.clone(program()), "milvusc apply --yes --move");
  const { output } = await team.succeed(await checkout(), "sh move.sh back");
  expect([lastLineOf(output), docker.isRunning]).toEqual(["Milvus is running.", true]);

  cluster.podFault = () => undefined;
  await team.run(folder, "sh move.sh", at(/^apply -k \. /, "killed"));
  team.rows = "rows";
  const other = await checkout();
  await team.succeed(other, `TAKE_OVER=${team.lock.run} sh move.sh`);
  team.expectRunning();
  expect(docker.containers).toEqual([]);
  for (const one of [folder, other])
    expect(existsSync(join(one, "deploy/compose.yaml"))).toBe(false);

  // The manual deletes the old volumes with this file.
  const old = readFileSync(join(folder, "deploy/compose.old.yaml"), "utf8");
  expect(existsSync(join(folder, "deploy", /file: (data-check[\w.]+)/.exec(old)[1]))).toBe(true);
});
