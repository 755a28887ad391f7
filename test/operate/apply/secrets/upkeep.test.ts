/** A renewed certificate, a protection that is turned off, and the password that a restore brings back. */

import { execFileSync } from "node:child_process";
import { beforeAll, describe, expect, test } from "vitest";
import { readValidity } from "../../../../src/base/host/crypto.ts";
import { findDroppedProtections } from "../../../../src/review/changes/kinds/protections.ts";
import { lastLineOf } from "../../../support/printed.ts";
import { answer } from "../refusals/example.ts";
import { program, World } from "../world.ts";
import { Milvus } from "./milvus.ts";

const login = "authorization on { root generated secret root }";

async function succeed(world, ...words) {
  const result = await world.apply(["--yes", ...words]);
  expect(result.exit, result.said).toBe(0);
  return result;
}

async function planOf(world, ...words) {
  const { output } = await world.apply(["--dry-run", "--format=json", ...words]);
  const plan = JSON.parse(output);
  return { ...plan, codes: plan.refusals.map(({ code }) => code) };
}

describe("a certificate file on Compose", () => {
  const request =
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 9 -subj /CN=a -keyout -";
  const pem = execFileSync("openssl", request.split(" "), { encoding: "utf8", stdio: "pipe" });
  const { validFrom, validTo } = readValidity(pem);
  const installed = new World(program("compose", "tls server { certificate secret front }"), {
    "deploy/secrets/front/tls.crt": pem,
    "deploy/secrets/front/tls.key": pem,
  });
  installed.time = validFrom + 60;
  beforeAll(() => succeed(installed));

  /** The served dates differ from those of the file by so many seconds. */
  function serving(from, to) {
    const world = installed.copy();
    const [start, end] = [validFrom + from, validTo + to].map((time) =>
      new Date(time * 1000).toUTCString(),
    );
    answer(world.docker, /-skvI/, () => `*  start date: ${start}\n*  expire date: ${end}\n`);
    return world;
  }

  test.each([
    ["is served", 0, 0, []],
    ["is older", 9, 9, []],
    ["lasts longer", 0, -9, ["docker restart shop-standalone-1"]],
    ["is newer, and ends earlier", -9, 9, ["docker restart shop-standalone-1"]],
  ])("%s", async (_, from, to, steps) => {
    expect((await planOf(serving(from, to))).steps).toEqual(steps);
  });

  test("is not taken before its first day, nor with a wrong key", async () => {
    const world = serving(-9, -9);
    world.time = validFrom - 1;
    expect((await planOf(world)).steps).toEqual([]);

    world.pass(60);
    world.host.writeFile("deploy/secrets/front/tls.key", "old");
    expect((await planOf(world)).codes).toEqual(["unusable-secret"]);
  });
});

test.each([
  ["2", "1", ["mutual TLS"]],
  ["1", undefined, ["TLS"]],
  ["1", "2", []],
])("from TLS mode %s to %s, a cluster loses %j", (before, after, dropped) => {
  const [last, wanted] = [before, after].map((mode) => ({
    settings: { "common.security.tlsMode": mode },
  }));
  expect(findDroppedProtections(last, wanted)).toEqual(dropped);
});

test("in production, each end of authentication needs its own `allow`, and the last line names it", async () => {
  const store = "storage minio { credentials generated secret minio }";
  const closed = program("compose", `environment production; ${store}; ${login}`);
  const allowed = program("compose", `${store}; allow dropped-protection "a test"`);
  const world = new World(closed);
  new Milvus(world, "compose");
  await succeed(world);

  world.edit(program("compose", store));
  expect((await planOf(world, "--upgrade", "in-place")).codes).toEqual(["dropped-protection"]);

  world.edit(allowed);
  const { output } = await succeed(world);
  expect(lastLineOf(output)).toMatchSnapshot();

  world.edit(closed);
  await succeed(world);
  await world.destroy(["--yes"]);
  world.edit(allowed);
  expect((await planOf(world)).refusals[0].remedy).toMatchSnapshot();
});

describe("root's default password", () => {
  const installed = new World(program("compose", login));
  beforeAll(() => succeed(installed));

  /** Edits the record as `backup.sh restore` does. A new host has none. */
  function restore(password, { isNewHost = false, isStarted = false }) {
    const world = installed.copy();
    const milvus = new Milvus(world, "compose");
    milvus.password = password;
    if (!isStarted) world.docker.containers = [];

    const [name, labels] = [...world.docker.volumes].find(([name]) => name.includes("-record-"));
    labels["milvusc.content"] = labels["milvusc.content"].replace("{", '{"isRestored":true,');
    if (isNewHost) world.docker.volumes.delete(name);
    return { world, milvus };
  }

  test.each([{}, { isStarted: true }, { isNewHost: true }])(
    "is replaced after a restore: %j",
    async (situation) => {
      const { world, milvus } = restore("Milvus", situation);
      await succeed(world);
      expect(milvus.password).toBe(milvus.stored);

      // Without a restore, clients may depend on it.
      milvus.password = "Milvus";
      expect((await planOf(world)).steps).toEqual([]);
    },
  );

  test("is replaced by the next run, if the first is interrupted", async () => {
    const { world, milvus } = restore("Milvus", {});
    world.fault = (call) =>
      / up .*--wait/.test(call) && !/dry-run/.test(call) ? "ctrl-c" : undefined;
    expect((await world.apply()).exit).not.toBe(0);

    world.fault = () => undefined;
    await succeed(world);
    expect(milvus.password).toBe(milvus.stored);
  });

  test("is the only one that is replaced", async () => {
    const { world, milvus } = restore("of-the-backup", {});
    await succeed(world);
    expect(milvus.password).toBe("of-the-backup");
  });
});
