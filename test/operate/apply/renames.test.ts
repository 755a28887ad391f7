/** `apply` after a new `service-name`. */
import { expect, test } from "vitest";
import { program, World } from "./world.ts";

const named = (etcd, milvus) =>
  program("compose", "", { block: `service-name etcd ${etcd}; service-name standalone ${milvus}` });

test("it removes the old containers that a plain `up` has left beside the new ones", {
  timeout: 60_000,
}, async () => {
  const [world, other] = [new World(named("meta", "db")), new World(named("off", "milvus"))];
  await world.apply();
  await other.apply();
  world.edit(named("off", "milvus"));
  world.docker.run(["compose", "up"], { input: other.read("deploy", "compose.yaml") });
  expect(world.docker.containers.length).toEqual(5);

  const { exit, said } = await world.apply();
  const names = world.docker.containers.map(({ Name }) => Name).sort();
  expect([exit, ...names], said).toEqual([0, "/shop-etcd-1", "/shop-milvus-1", "/shop-minio-1"]);
});
