/** The move from Compose. killed-moves.test.ts kills it at each request. */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lastLineOf } from "../../../support/printed.ts";
import { foreignContainers } from "../neighbours.ts";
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

test("containers that share our labels are neither stopped nor deleted", long, async () => {
  const { team, folder } = await beforeAdoption();
  const { docker } = team;
  for (const [index, labels] of foreignContainers.entries()) {
    const pairs = Object.entries(labels).map(([key, value]) => [
      `com.docker.compose.${key}`,
      value,
    ]);
    docker.add(`other-${index}`, Object.fromEntries(pairs));
  }
  const others = structuredClone(
    docker.containers.filter(({ Name }) => Name.startsWith("/other-")),
  );

  await team.run(folder, "sh move.sh", at(/^exec -i .*\nunpack/s, "refused"));
  await team.succeed(folder, "sh move.sh back");
  await team.succeed(folder, "sh move.sh");
  expect(docker.containers).toEqual(others);
});

test(
  "each drive of MinIO goes to the pod with its number, and each member of etcd gets the snapshot",
  long,
  async () => {
    const { team, folder } = await beforeAdoption(
      "etcd(3), woodpecker, minio(4) { sync on; heal on }",
    );
    await team.succeed(folder, "sh move.sh");
    const rowsIn = (store, length) =>
      Array.from({ length }, (_, number) => team.cluster.pvc(`data-${store}-${number}`).rows);
    expect(rowsIn("minio", 4)).toEqual([
      "minio-0 rows",
      "minio-1 rows",
      "minio-2 rows",
      "minio-3 rows",
    ]);
    expect(rowsIn("etcd", 3)).toEqual(["etcd-0 rows", "etcd-0 rows", "etcd-0 rows"]);
  },
);

test("`apply --rollback` starts Milvus on Compose again", long, async () => {
  const { team, folder } = await beforeAdoption();
  team.cluster.podFault = () => ({ rows: "short" });
  await team.run(folder, "milvusc apply --yes --move");
  expect(team.docker.isRunning).toBe(false);

  await team.succeed(folder, "milvusc apply --yes --rollback");
  expect([team.docker.isRunning, team.lock]).toEqual([true, undefined]);
});
