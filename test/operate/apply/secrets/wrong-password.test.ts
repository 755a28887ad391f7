/** A checkout whose `.env` or Secret has another root password than Milvus, or none. */
import { expect, test } from "vitest";
import { program, World } from "../world.ts";
import { Milvus } from "./milvus.ts";

const login = "authorization on { root generated secret root }";

async function install(target: string, version: string) {
  const world = new World(program(target, login, { version }));
  const milvus = new Milvus(world, target);
  milvus.readsPassword = !version.startsWith("2.3");
  expect((await world.apply()).exit).toBe(0);

  world.edit(program(target, `${login}; standalone { memory 4Gi }`, { version }));
  return { world, milvus };
}

test.each([
  ["compose", "2.3.22"],
  ["compose", "2.6.27"],
  ["k8s", "2.6.27"],
])(
  "on %s, Milvus %s keeps the password that works until it's asked to change it",
  async (target, version) => {
    const { world, milvus } = await install(target, version);
    const working = milvus.password;
    milvus.stored = "edited-password";

    const refused = await world.apply(["--yes", "--allow=wrong-root-password"]);
    expect(refused).toMatchObject({ exit: 1, changed: [] });
    expect(refused.said).not.toContain(working);

    expect((await world.apply(["--yes", "--set-root-password"])).exit).toBe(0);
    expect(milvus.password).toBe("edited-password");
  },
);

test("a password that was changed with a client and then stored is applied", async () => {
  const { world, milvus } = await install("compose", "2.3.22");
  milvus.password = milvus.stored = "set-by-a-client";
  expect((await world.apply()).exit).toBe(0);
});

test("if Milvus can't be asked, only --allow replaces its containers' password", async () => {
  const { world, milvus } = await install("compose", "2.3.22");
  milvus.password = milvus.stored = "set-by-a-client";
  for (const { State } of world.docker.containers) State.Status = "exited";

  expect(await world.apply()).toMatchObject({ exit: 1, changed: [] });
  expect((await world.apply(["--yes", "--allow=wrong-root-password"])).exit).toBe(0);
});

test("copying the password into a new clone isn't drift", async () => {
  const { world } = await install("compose", "2.6.27");
  world.clone(program("compose", login));

  const { exit, output } = await world.apply(["--dry-run", "--fail-on=restart"]);
  expect(output).toContain("copy ROOT_PASSWORD from the containers");
  expect(exit).toBe(0);
});
